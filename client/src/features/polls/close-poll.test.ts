import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import { emptyNarration } from '../../model/narration/narration-state.js';
import type { Stores } from '../../stores/index.js';
import { submitPresetMessage } from './close-poll.js';

/**
 * Calls `submitPresetMessage` for two messages in the host's tab, and returns which node submitted each.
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
  const stores: unknown = {
    cluster: {
      status: signal({ run: 'run' }),
      readStatus: () => ({ ...own, isMember: true, voters }),
      byzantineNodes: signal([{ node: 'ada' }]),
      control: { submit: submitAt },
    },
    room: { info: signal({ presets: { values: ['kimbap', 'tea', 'pizza'] } }) },
    roster: { self: { id: 'host' } },
    viewStore: { now: signal({ narration: { ...emptyNarration, members } }) },
    commands: {
      sendMessage: (message: string) => submitted.push(`host: ${message}`),
      act: (action: () => unknown) => action(),
    },
  };
  for (const index of [0, 1]) submitPresetMessage(stores as Stores, index);
  return submitted;
}

test('another correct node submits the preset messages only when the host’s own node is down', () => {
  expect(submittedPresets({ running: true })).toEqual(['host: kimbap', 'host: tea']);
  expect(submittedPresets({ running: false })).toEqual(['mia: kimbap', 'mia: tea']);
});
