import { majority, type NodeId } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { type Ballots, ballotsOf } from './ballots.js';
import { type DecisionHeadline, decisionHeadline } from './decision.js';
import { type Truth, tellSeeds } from './testing/simulated.js';

const isFull = process.env['QUORATE_FULL'] === '1';

test('every Paxos headline matches the actual state of the simulated nodes', () => {
  const told = new Set<string>();
  tellSeeds('paxos', isFull ? 200 : 6, ({ seed, story, when, voters, recent }) => {
    const quorum = { voters, needed: majority(voters.length) };
    const headline = decisionHeadline(story, quorum, when.seenMs);
    told.add(headline.kind);
    if (!recent.some((truth) => isTrue(headline, truth)))
      expect({ seed, when, headline, recent }).toBe('true');
  });
  for (const kind of ['asks', 'proposes', 'chosen', 'crashed']) expect(told).toContain(kind);
});

function isTrue(headline: DecisionHeadline, { nodes }: Truth): boolean {
  const running = [...nodes.values()].flatMap((state) => (state === null ? [] : [ballotsOf(state)]));
  const acceptors = running.filter(({ accepts }) => accepts);
  const votes = (isMeant: (accepted: NonNullable<Ballots['accepted']>) => boolean): number =>
    acceptors.filter(({ accepted }) => accepted !== null && isMeant(accepted)).length;
  const does = (node: NodeId, role: string, ballot: number): boolean => {
    const state = nodes.get(node) ?? null;
    return state?.role === role && state.reign === ballot;
  };
  const isChosen = (text: string): boolean =>
    running.every(({ chosen }) => chosen === null || chosen.text === text);
  switch (headline.kind) {
    case 'nothing':
      return running.every(({ accepted, chosen }) => accepted === null && chosen === null);
    case 'too-few':
      return acceptors.length === headline.up && headline.up < headline.needed;
    case 'asks': {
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
    case 'crashed':
    case 'back':
      return (
        headline.nodes.every((node) => (nodes.get(node) === null) === (headline.kind === 'crashed')) &&
        acceptors.length === headline.up &&
        (headline.chosen === null || isChosen(headline.chosen))
      );
  }
}
