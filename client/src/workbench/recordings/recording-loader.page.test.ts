import { beforeEach, expect, test, vi } from 'vitest';
import { serialiseRecording } from '../../cluster/recordings/json-lines.js';
import { RecordingLoader } from './recording-loader.js';

beforeEach(() => {
  vi.stubGlobal('location', new URL('https://example.org/playground/'));
  vi.stubGlobal('localStorage', { getItem: () => null });
  vi.stubGlobal('history', { pushState: () => undefined });
  vi.stubGlobal('requestAnimationFrame', () => 0);
  return () => vi.unstubAllGlobals();
});

test('opens a recorded failure on the panel with the messages that led to it', async () => {
  const lines = serialiseRecording({
    version: '2.1.0',
    run: 'r',
    protocol: 'raft',
    options: {},
    voters: ['n1'],
    names: { n1: 'Ada' },
    hiddenWords: [],
    byzantineNodes: [],
    failure: { invariant: 'election-safety', description: '', reason: 'n1 voted twice', atMs: 10 },
    events: [],
  });
  const loader = new RecordingLoader();
  expect(await loader.open(new File([lines.join('\n')], 'run.jsonl'))).toBe(true);
  expect(loader.stores.value.navigation.panel.value).toBe('events');
});
