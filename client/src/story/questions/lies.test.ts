import { noLog } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { noStory } from '../no-story.js';
import type { Story } from '../story.js';
import { answerTo, type Lies, questionsFor, type Topic, tooMany } from './index.js';

const nodes = ['ada', 'jun', 'lea', 'oto'];
const quorum = { voters: nodes, needed: 3 };
const honest: Lies = {
  secret: new Map(),
  revealed: new Set(),
  proved: new Set(),
  hearsay: [],
  areApart: false,
};

/**
 * Builds a narration in which Ada is primary, the nodes in `up` are running, and all nodes have executed the
 * given number of commands.
 */
function told(words: number, up: readonly string[] = nodes): Story {
  const member = (node: string) => {
    const role = node === 'ada' ? 'primary' : 'backup';
    const observation = { ...noLog, role, appliedIndex: words, detail: {} };
    return { life: 1, isUp: up.includes(node), role, reign: 0, observation };
  };
  const word = (index: number) =>
    ({ index, reign: 0, author: 'kim', text: 'tea', request: `${index}`, seenMs: 0 }) as const;
  return {
    ...noStory,
    members: new Map(nodes.map((node) => [node, member(node)] as const)),
    decided: new Map(Array.from({ length: words }, (_, i) => [i + 1, word(i + 1)] as const)),
  };
}

function ask(topic: Topic, lies: Lies) {
  const scene = {
    protocol: 'pbft',
    story: told(1),
    quorum,
    patience: new Map(),
    underWay: new Set<string>(),
    lies,
  };
  const question = questionsFor(scene).find((each) => each.topic === topic);
  return question === undefined
    ? undefined
    : (story: Story, watchedMs: number, now = lies) => {
        const right = answerTo(question, { protocol: 'pbft', story, quorum, lies: now, watchedMs });
        return right === null || right === 'none' ? right : question.choices[right];
      };
}

test('resolves the poll on two colluders among four nodes as divergence, agreement or no progress', () => {
  const club = new Map([['ada', ['colluding']]]);
  expect(ask('same-for-all', { ...honest, secret: club })).toBeUndefined();
  const lies = { ...honest, secret: new Map([...club, ['jun', ['colluding']]]) };
  const answer = ask('same-for-all', lies);
  expect(answer?.(told(2), 1_000)).toBeNull();
  expect(answer?.(told(2), 1_000, { ...lies, areApart: true })).toBe('no');
  expect(answer?.(told(3), 20_000)).toBe('yes');
  expect(answer?.(told(1), 20_000)).toBeNull();
  expect(answer?.(told(1), 90_000)).toBe('neither');
});

test('computes how many colluders form a quorum with each half of the correct nodes', () => {
  const sizes = [4, 5, 6, 7].map((size) => {
    const voters = Array.from({ length: size }, (_, i) => `${i}`);
    const borne = Math.floor((size - 1) / 3);
    return tooMany({ voters, needed: Math.ceil((size + borne + 1) / 2) });
  });
  expect(sizes).toEqual([2, 3, 2, 3]);
});

test('resolves the poll on a silent node as committed, unless another node has also crashed', () => {
  expect(ask('is-next-decided', honest)).toBeUndefined();
  const answer = ask('is-next-decided', { ...honest, secret: new Map([['jun', ['silent']]]) });
  expect(answer?.(told(1), 20_000)).toBeNull();
  expect(answer?.(told(2), 1_000)).toBe('yes');
  expect(answer?.(told(1, ['ada', 'jun', 'lea']), 1_000)).toBeNull();
  expect(answer?.(told(1, ['ada', 'jun', 'lea']), 20_000)).toBe('no');
});

test('does not name an accused node as Byzantine without signed proof', () => {
  const hearsay = [['ada', 'jun', 'lea']] as const;
  const answer = ask('who-lies', { ...honest, hearsay });
  expect(answer?.(told(1), 1_000)).toBe('nobody-knows');
  expect(answer?.(told(1), 1_000, honest)).toBeNull();
  expect(answer?.(told(1), 90_000, honest)).toBe('nobody-knows');
  expect(answer?.(told(1), 1_000, { ...honest, hearsay, proved: new Set(['ada']) })).toBe('ada');
});
