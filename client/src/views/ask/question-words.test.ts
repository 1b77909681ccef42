import { expect, test } from 'vitest';
import type { QuestionInfo } from '../../api/types.js';
import { pieces } from '../../strings/index.js';
import type { Screen } from '../screen.js';
import { reasonOf, wordsOfQuestion } from './question-words.js';

test('shows a poll with an unknown topic verbatim, even if the topic is named like an Object property', () => {
  const screen = {
    profile: { words: 'raft' },
    tab: () => undefined,
    nameOf: (id: string) => id,
  } as unknown as Screen;
  for (const topic of ['own', 'constructor', 'toString']) {
    const pollText = wordsOfQuestion(screen, { topic, about: ['Why?'], choices: ['constructor', 'tea'] });
    expect(pollText).toMatchObject({ ask: 'Why?', before: '', hint: '' });
    expect(pollText.choices.map(({ text }) => text)).toEqual(['constructor', 'tea']);
  }
  const ready = wordsOfQuestion(screen, { topic: 'who-leads', about: ['a'], choices: ['constructor', 'b'] });
  expect(ready.choices.map(({ text }) => text)).toEqual(['constructor', 'b']);
});

test('explains the outcome of an election with a reason specific to each protocol', () => {
  const tabs = ['lea', 'jun', 'ada'];
  const why = (words: string, own: number | null): string => {
    const screen = { tab: (id: string) => tabs.find((tab) => tab === id), nameOf: (id: string) => id };
    const fact = { isUp: true, lacks: null };
    const question: Partial<QuestionInfo> = {
      topic: 'who-leads',
      about: ['ada', '1'],
      choices: ['lea', 'jun', 'nobody'],
      facts: [
        { ...fact, node: 'lea', patience: 0.2, lacks: 'tea' },
        { ...fact, node: 'jun', patience: 0.6 },
      ],
      right: 1,
      own,
    };
    const said = reasonOf({ ...screen, profile: { words } } as unknown as Screen, question as QuestionInfo);
    return pieces(said)
      .map(({ text }) => text)
      .join('');
  };
  expect(why('raft', null)).toBe('lea lacked tea.');
  expect(why('zab', 0)).toBe('lea lacked tea.');
  expect(why('pbft', 0)).toBe('It was jun’s turn.');
  expect(why('multi-paxos', 0)).toBe('A majority promised to follow jun.');
});
