// @module-tag seeded

import { majority, type NodeId } from '@quorate/shared/core';
import { isSweep, listSeeds } from '@quorate/shared/testing/seeds';
import { expect, test } from 'vitest';
import { type ActualNodeStates, checkNarrationInSimulations } from '../../../testing/narration/simulated.js';
import { getPaxosNodeState, type PaxosNodeState } from './ballots.js';
import { computePaxosHeadline, type PaxosHeadline } from './headline.js';

/** In seed 171, two nodes once changed state at the same instant. */
const seeds = listSeeds([1, 2, 3, 4, 5, 6, 171], 100);

test('every Paxos headline matches the actual state of the simulated nodes', () => {
  const headlineKinds = new Set<string>();
  checkNarrationInSimulations('paxos', seeds, ({ seed, narration, when, voters, recent }) => {
    const quorum = { voters, needed: majority(voters.length) };
    const headline = computePaxosHeadline(narration, quorum);
    headlineKinds.add(headline.kind);
    if (!recent.some((truth) => isTrue(headline, truth)))
      expect({ seed, when, headline, recent }).toBe('true');
  });
  if (isSweep) return;
  for (const kind of ['prepare', 'proposes', 'chosen']) expect(headlineKinds).toContain(kind);
});

function isTrue(headline: PaxosHeadline, { nodes }: ActualNodeStates): boolean {
  const running = [...nodes.values()].flatMap((state) => (state === null ? [] : [getPaxosNodeState(state)]));
  const acceptors = running.filter(({ isAcceptor }) => isAcceptor);
  const votes = (isMeant: (accepted: NonNullable<PaxosNodeState['accepted']>) => boolean): number =>
    acceptors.filter(({ accepted }) => accepted !== null && isMeant(accepted)).length;
  const does = (node: NodeId, role: string, ballot: number): boolean => {
    const state = nodes.get(node) ?? null;
    return state?.role === role && state.epoch === ballot;
  };
  const isChosen = (text: string): boolean =>
    running.every(({ chosen }) => chosen === null || chosen.text === text);
  switch (headline.kind) {
    case 'idle':
      return running.every(({ accepted, chosen }) => accepted === null && chosen === null);
    case 'prepare': {
      const { node, ballot, promises } = headline;
      const promised = acceptors.filter((acceptor) => acceptor.promised === ballot).length;
      return does(node, 'preparing', ballot) && promised === promises;
    }
    case 'proposes': {
      const { node, ballot, value } = headline;
      const isIts = votes((accepted) => accepted.ballot === ballot && accepted.value.text !== value) === 0;
      return (
        does(node, 'proposing', ballot) &&
        isIts &&
        votes((accepted) => accepted.ballot === ballot) === headline.votes
      );
    }
    case 'accepted':
      return votes(({ value }) => value.text === headline.value) > 0;
    case 'chosen':
      return isChosen(headline.value) && headline.votes >= headline.needed;
  }
}
