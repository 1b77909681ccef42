import { expect, test, vi } from 'vitest';
import { createPollAnswers } from '../../../../testing/room/fixtures.js';
import { maxTabs } from '../../members/tabs/roster.js';
import type { Poll } from '../../state/document/poll.js';
import type { DoneCallback } from '../../state/done-callback.js';

const poll: Poll = {
  run: null,
  topic: 'own',
  about: ['Lunch?'],
  choices: ['pizza', 'bulgogi'],
  serial: 1,
  by: 'host',
  phase: 'open',
  outcome: null,
};

const noCommands = { change: () => expect.unreachable(), send: () => expect.unreachable() };

test('counts an answer at once, but acknowledges it and its duplicate only when it is on disk', () => {
  const writes: DoneCallback[] = [];
  const answers = createPollAnswers('host', poll, noCommands, (done) => writes.push(done));
  const acknowledge = vi.fn();
  for (let copy = 0; copy < 2; copy += 1) answers.receiveAnswer('ada', { serial: 1, choice: 1 }, acknowledge);
  expect(answers.counts()?.last).toEqual([0, 1]);
  expect(acknowledge).not.toHaveBeenCalled();
  for (const finish of writes) finish(null);
  expect(acknowledge.mock.calls).toEqual([[null], [null]]);
});

test('a full poll rejects a new participant with `room-full`, but lets the others repeat or change their answers', () => {
  const answers = createPollAnswers('host', poll, noCommands);
  const outcomes: string[] = [];
  const answer = (from: string, choice: number): void =>
    answers.receiveAnswer(from, { serial: 1, choice }, (error) => outcomes.push(error?.code ?? 'ok'));
  for (let i = 0; i < maxTabs; i += 1) answer(`tab${i}`, 0);
  answer('newcomer', 0);
  answer('tab0', 0);
  answer('tab1', 1);
  expect(outcomes.slice(maxTabs - 1)).toEqual(['ok', 'room-full', 'ok', 'ok']);
  expect(answers.counts()?.last).toEqual([maxTabs - 1, 1]);
});
