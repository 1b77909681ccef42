import { assert } from '@quorate/protocols/core';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { computeAnswer } from '../../situation/answer.js';
import { getSituationOptions, type Situation, SituationSchema } from '../../situation/index.js';
import { describeProblem, readSituation, writeSituation } from '../index.js';

const read = (text: string) => readSituation(text.replaceAll(' / ', '\n'));

function accept(text: string): Situation {
  const { situation, problems } = read(text);
  assert(situation !== null, problems.map(describeProblem).join());
  return situation;
}

test.each([
  ['rules off: save the vote', { unsafeDisabledRules: ['save-vote'] }],
  [
    'rules: don’t save votes and no consistency check',
    { unsafeDisabledRules: ['log-consistency-check', 'save-vote'] },
  ],
  [
    'without: confirm a read with a majority, dedup',
    { unsafeDisabledRules: ['deduplication', 'confirm-reads'] },
  ],
  ['paxos / 규칙 끄기: 약속 저장', { unsafeDisabledRules: ['save-promises'] }],
  [
    'pbft / rules off: the commit phase; check a NEW-VIEW',
    { unsafeDisabledRules: ['commit-phase', 'check-new-view'] },
  ],
  ['quorum: 2', { quorumSize: 2 }],
  ['pbft / - Quorum size = 2 of 4 # unsafe', { quorumSize: 2 }],
  ['정족수: 4개', { quorumSize: 4 }],
  ['quorum 1', { quorumSize: 1 }],
  ['paxos / quorum: 2', { phase1QuorumSize: 2, phase2QuorumSize: 2 }],
  ['q1: 1 / phase 2 quorum: 4', { phase1QuorumSize: 1, phase2QuorumSize: 4 }],
  ['|Q1| = 4, |Q2| = 1', { phase1QuorumSize: 4, phase2QuorumSize: 1 }],
  ['1단계 정족수: 2', { phase1QuorumSize: 2 }],
])('“%s” changes the run’s options, and is written back', (text, options) => {
  const situation = accept(`${text} / nodes: 4`);
  expect(getSituationOptions(situation)).toMatchObject(options);
  expect(readSituation(writeSituation(situation)).situation).toEqual(situation);
  expect(v.parse(SituationSchema, situation)).toEqual(situation);
});

test.each(['quorum: 3', 'quorum: a majority'])('“%s” of four nodes changes nothing', (text) => {
  expect(accept(`${text} / nodes: 4`)).not.toHaveProperty('quorumSizes');
});

test('Q1 and Q2 remain nodes beside Q3, and questions if they are sentences', () => {
  expect(accept('Q1: 1 / Q2: 1 / Q3: 1').nodes).toHaveLength(3);
  expect(accept('Q1: Who can win the next election? / A: 1 / B: 1 / C: 1').nodes).toHaveLength(3);
});

test.each([
  ['quorum: 1', 'A (term 2): 1 2 / B (term 1): 1 / C (term 1): 1'],
  ['quorum: 1', 'A: 1 1 3 / B: 1 / C: 1 2 3'],
  ['q1: 1', 'A: accepted 3 tea / B: promised 2 / C: promised 2'],
  ['q1: 1', 'A: accepted 3 tea / B: accepted 3 tea / C: accepted 4 pizza'],
])('“%s” makes “%s” possible', (quorum, text) => {
  expect(read(text).problems).toHaveLength(1);
  expect(read(`${quorum} / ${text}`).problems).toEqual([]);
});

test('a larger quorum rules out what a majority allows', () => {
  const text = 'A (term 2): 1 2 / B (term 2): 1 / C (term 1): 1';
  expect(read(text).problems).toEqual([]);
  expect(read(`quorum: 3 / ${text}`).problems).toMatchObject([{ count: 2, needed: 3 }]);
});

test('a reboot in a timeline forgets an unsaved promise', () => {
  const text = 'A: p1 p2 reboot a1X / B: p1 a1X / C: p2';
  expect(accept(text).nodes[0]?.state).toMatchObject({ promised: 2, accepted: null });
  expect(accept(`rules off: save promises / ${text}`).nodes[0]?.state).toMatchObject({
    accepted: { ballot: 1 },
  });
});

test('a stored situation may not set a quorum that its protocol or its nodes rule out', () => {
  const situation = accept('nodes: 3');
  for (const quorumSizes of [{ quorumSize: 4 }, { quorumSize: 0 }, { phase1QuorumSize: 1 }])
    expect(v.is(SituationSchema, { ...situation, quorumSizes })).toBe(false);
});

test('the answer counts with the situation’s quorums', () => {
  expect(computeAnswer(accept('quorum: 1 / A: 1 1 / B: 1 1 / C: 1'))).toMatchObject({
    quorum: 1,
    candidates: [{ canWin: true }, { canWin: true }, { canWin: true }],
  });
  expect(
    computeAnswer(accept('q1: 3, q2: 1 / A: accepted 1 tea / B: promised 1 / C: promised 1')),
  ).toMatchObject({
    chosen: { value: 'tea', isCertain: true },
    proposals: [{ value: 'tea', quorums: [[0, 1, 2]] }],
  });
  expect(computeAnswer(accept('quorum: 1 / A: accepted 1 tea / B: accepted 2 soup / C:'))).toMatchObject({
    chosen: { value: 'soup' },
    alsoChosen: ['tea'],
  });
});
