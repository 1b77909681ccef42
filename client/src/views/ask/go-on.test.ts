import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import { noStory } from '../../story/index.js';
import type { Screen } from '../screen.js';
import { sayWords } from './go-on.js';

/**
 * Submits two presets from a host's screen on which Ada is Byzantine and Jun is down. Returns each message
 * with the node that submitted it.
 */
function wordsSaid(own: { readonly running: boolean }): readonly string[] {
  const said: string[] = [];
  const voters = ['host', 'ada', 'jun', 'mia'];
  const members = new Map(
    voters.map((node) => [node, { life: 1, isUp: node !== 'jun', role: '', reign: 1, observation: null }]),
  );
  const submitAt = (node: string, { value }: { readonly value: string }): void => {
    said.push(`${node}: ${value}`);
  };
  const screen: unknown = {
    app: {
      quorate: { status: () => ({ ...own, takesPart: true, voters }), submitAt },
      room: signal({ liars: [{ node: 'ada' }] }),
    },
    self: { id: 'host' },
    words: { ready: ['kimbap', 'tea', 'pizza'] },
    store: { now: signal({ story: { ...noStory, members } }) },
    say: (word: string) => said.push(`host: ${word}`),
    act: (action: () => unknown) => action(),
  };
  sayWords(screen as Screen, 2);
  return said;
}

test('submits presets from the host’s node, or from a running correct node if the host’s node is down', () => {
  expect(wordsSaid({ running: true })).toEqual(['host: kimbap', 'host: tea']);
  expect(wordsSaid({ running: false })).toEqual(['mia: kimbap', 'mia: tea']);
});
