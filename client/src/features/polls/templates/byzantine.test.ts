import { expect, test } from 'vitest';
import { countColludersNeededToBreakSafety } from '../../../model/membership/voters.js';
import { emptyNarration } from '../../../model/narration/narration-state.js';
import { getProtocolView } from '../../../protocols/registry.js';
import { findCorrectPollChoice, type KnownByzantineNodes, type PollTopic, suggestPolls } from './index.js';

const nodes = ['ada', 'jun', 'lea', 'oto'];
const quorum = { voters: nodes, needed: 3 };
const noByzantineNodes: KnownByzantineNodes = {
  revealed: new Set(),
  proved: new Set(),
  unsignedClaims: [],
  hasDiverged: false,
};

function ask(topic: PollTopic, byzantine: KnownByzantineNodes) {
  const scene = {
    protocol: getProtocolView('pbft'),
    narration: emptyNarration,
    quorum,
    electionTimeouts: new Map(),
    sendersInFlight: new Set<string>(),
    byzantine,
  };
  const question = suggestPolls(scene).find((each) => each.topic === topic);
  return question === undefined
    ? undefined
    : (watchedMs: number, now = byzantine) => {
        const right = findCorrectPollChoice(question, {
          protocol: getProtocolView('pbft'),
          narration: emptyNarration,
          quorum,
          byzantine: now,
          watchedMs,
        });
        return right === null || right === 'none' ? right : question.choices[right];
      };
}

test('computes how many colluding nodes are needed to create two conflicting quorums', () => {
  const sizes = [4, 5, 6, 7].map((size) => {
    const voters = Array.from({ length: size }, (_, i) => `${i}`);
    const tolerated = Math.floor((size - 1) / 3);
    return countColludersNeededToBreakSafety({ voters, needed: Math.ceil((size + tolerated + 1) / 2) });
  });
  expect(sizes).toEqual([2, 3, 2, 3]);
});

test('the poll "which node is Byzantine?" accepts a node as the answer only with signed proof', () => {
  const unsignedClaims = [['ada', 'jun', 'lea']] as const;
  const answer = ask('who-is-byzantine', { ...noByzantineNodes, unsignedClaims });
  expect(answer?.(1_000)).toBe('cannot-know');
  expect(answer?.(1_000, noByzantineNodes)).toBeNull();
  expect(answer?.(90_000, noByzantineNodes)).toBe('cannot-know');
  expect(answer?.(1_000, { ...noByzantineNodes, unsignedClaims, proved: new Set(['ada']) })).toBe('ada');
});
