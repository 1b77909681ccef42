import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { findAssignment } from '../../src/assignments/index.js';
import { readExample } from '../../testing/programs.js';
import type { JobEvent } from './job.js';

// A worker thread can load only compiled code.
const compiled = new URL('../../dist/cli/assignments/job.js', import.meta.url).href;
const { runJob }: typeof import('./job.js') = await import(compiled);

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

const tests = findAssignment('ping', 'en')?.tests.map(({ id }) => id) ?? [];

function start(source: string, onEvent: (event: JobEvent) => void): Promise<void> {
  const controller = new AbortController();
  onTestFinished(() => controller.abort());
  return runJob(
    { assignment: 'ping', language: 'en', source, isGrading: false, runs: 1, tests },
    onEvent,
    controller.signal,
  );
}

it('stops a program that makes the compiler hang', async () => {
  const events: JobEvent[] = [];
  const ended = start(`${'<T>(a = '.repeat(60)}1${')'.repeat(60)}`, (event) => events.push(event));
  vi.advanceTimersByTime(30_000);
  expect(events).toMatchObject([{ kind: 'error', violation: { title: 'Compilation timed out' } }]);
  await ended;
});

it('does not limit the duration of the tests', async () => {
  const kinds: string[] = [];
  await start(readExample('ping.ts'), ({ kind }) => {
    kinds.push(kind);
    vi.advanceTimersByTime(30_000);
  });
  expect(kinds.filter((kind) => kind !== 'progress')).toEqual(tests.map(() => 'result'));
});
