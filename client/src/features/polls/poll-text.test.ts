import { expect, test } from 'vitest';
import type { PollInfo } from '../../api/types.js';
import type { Stores } from '../../stores/index.js';
import { parseSentenceMarkup } from '../../ui/text/sentence.js';
import { explainPollResult, getPollText } from './poll-text.js';

function storesFor(protocol: string, tabs: readonly string[]): Stores {
  const roster = { tab: (id: string) => tabs.find((tab) => tab === id), nameOf: (id: string) => id };
  return { cluster: { status: { value: { protocol } } }, roster } as unknown as Stores;
}

test('shows a custom poll’s own text even if its topic is named `constructor`', () => {
  const stores = storesFor('raft', []);
  for (const topic of ['own', 'constructor', 'toString']) {
    const pollText = getPollText(stores, { topic, about: ['Why?'], choices: ['constructor', 'tea'] });
    expect(pollText).toMatchObject({ ask: 'Why?', before: '', hint: '' });
    expect(pollText.choices.map(({ text }) => text)).toEqual(['constructor', 'tea']);
  }
  const ready = getPollText(stores, { topic: 'next-leader', about: ['a'], choices: ['constructor', 'b'] });
  expect(ready.choices.map(({ text }) => text)).toEqual(['constructor', 'b']);
});

test('explains the outcome of an election with a reason specific to each protocol', () => {
  const tabs = ['lea', 'jun', 'ada'];
  const why = (protocol: string, ownAnswer: number | null): string => {
    const fact = { isUp: true, missingCommand: null };
    const poll: Partial<PollInfo> = {
      topic: 'next-leader',
      about: ['ada', '1'],
      choices: ['lea', 'jun', 'nobody'],
      nodeStates: [
        { ...fact, node: 'lea', timeoutRemaining: 0.2, missingCommand: 'tea' },
        { ...fact, node: 'jun', timeoutRemaining: 0.6 },
      ],
      correctChoice: 1,
      ownAnswer,
    };
    const description = explainPollResult(storesFor(protocol, tabs), poll as PollInfo);
    return parseSentenceMarkup(description)
      .map(({ text }) => text)
      .join('');
  };
  expect(why('raft', null)).toBe('lea’s log was behind: it lacked tea.');
  expect(why('zab', 0)).toBe('lea’s log was behind: it lacked tea.');
  expect(why('pbft', 0)).toBe('Each view change rotates the primary, and jun was next.');
  expect(why('multi-paxos', 0)).toBe('jun got promises from a quorum in phase 1.');
});

test.each([
  ['raft', 'when-committed'],
  ['multi-paxos', 'when-committed'],
  ['reliable', 'will-deliver'],
])('has no explanation in %s for the choice `constructor` of the topic %s', (protocol, topic) => {
  const poll: Partial<PollInfo> = { topic, choices: ['constructor', 'b'], correctChoice: 0, nodeStates: [] };
  expect(explainPollResult(storesFor(protocol, []), poll as PollInfo)).toBe('');
});
