import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import { emptyNarration } from '../../model/narration/index.js';
import type { Screen } from '../../screens/screen.js';
import { submitPresetMessages } from './close-poll.js';

/**
 * Calls `submitPresetMessages` for two messages in the host's tab, and returns which node submitted each.
 * In the test cluster, Ada is Byzantine and Jun is down.
 */
function submittedPresets(own: { readonly running: boolean }): readonly string[] {
  const submitted: string[] = [];
  const voters = ['host', 'ada', 'jun', 'mia'];
  const members = new Map(
    voters.map((node) => [
      node,
      { incarnation: 1, isUp: node !== 'jun', role: '', epoch: 1, observation: null },
    ]),
  );
  const submitAt = (node: string, { value }: { readonly value: string }): void => {
    submitted.push(`${node}: ${value}`);
  };
  const screen: unknown = {
    app: {
      quorate: { status: () => ({ ...own, isMember: true, voters }), submitAt },
      room: signal({ byzantineNodes: [{ node: 'ada' }] }),
    },
    self: { id: 'host' },
    presets: { values: ['kimbap', 'tea', 'pizza'] },
    store: { now: signal({ narration: { ...emptyNarration, members } }) },
    sendMessage: (message: string) => submitted.push(`host: ${message}`),
    act: (action: () => unknown) => action(),
  };
  submitPresetMessages(screen as Screen, 2);
  return submitted;
}

test('another correct node submits the preset messages only when the host’s own node is down', () => {
  expect(submittedPresets({ running: true })).toEqual(['host: kimbap', 'host: tea']);
  expect(submittedPresets({ running: false })).toEqual(['mia: kimbap', 'mia: tea']);
});
