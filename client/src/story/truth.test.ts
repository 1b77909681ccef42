import { majority, type NodeId, type Observation } from '@quorate/shared/core';
import { runnableProtocols } from '@quorate/shared/facts';
import { expect, test } from 'vitest';
import { type Headline, headlineOf } from './headline.js';
import { type History, historyOf } from './history.js';
import type { Moment } from './moments.js';
import { soFar } from './so-far.js';
import { type Truth, tellSeeds } from './testing/simulated.js';
import { hasWord, type Word } from './word.js';

const isFull = process.env['QUORATE_FULL'] === '1';

test.each(runnableProtocols('log'))(
  '%s: every headline, recap and merged log matches the actual state of the simulated nodes',
  (name) => {
    const told = new Set<string>();
    let forks = 0;
    tellSeeds(name, isFull ? 200 : 1, ({ seed, story, when, voters, recent }) => {
      const history = historyOf(story, voters);
      forks += history.branches.length > 1 ? 1 : 0;
      if (!recent.some((truth) => wasWritten(history, truth)))
        expect({ seed, when, history, recent }).toBe('true');
      for (const moment of soFar(story, Number.POSITIVE_INFINITY))
        if (!recent.some((truth) => isStillTrue(moment, truth)))
          expect({ seed, when, moment, recent }).toBe('true');
      const headline = headlineOf(story, { voters, needed: majority(voters.length) }, when.seenMs);
      if (headline === null) return;
      told.add(headline.kind);
      if (!recent.some((truth) => isTrue(headline, truth)))
        expect({ seed, when, headline, recent }).toBe('true');
    });
    for (const kind of ['leads', 'decided']) expect(told).toContain(kind);
    if (isFull && name === 'raft') expect(forks).toBeGreaterThan(0);
  },
);

/**
 * Returns whether each node listed for a branch stores its entries, and no entry shown as uncommitted is
 * committed.
 */
function wasWritten({ branches }: History, { nodes }: Truth): boolean {
  const states = [...nodes.values()].filter((state) => state !== null);
  return branches.every(({ pieces, at }) =>
    pieces.every((piece) => {
      if (piece.kind === 'wordless') return true;
      const { word, isDecided } = piece;
      // In Multi-Paxos, each node may hold the command under a different ballot.
      const has = (state: Observation): boolean =>
        hasWord(state, word) !== false ||
        (isDecided && (state.accepted ?? []).some(([slot]) => slot === word.index));
      const holders = at.flatMap((node) => nodes.get(node) ?? []);
      const isKnown = states.some(
        (state) => state.commitIndex >= word.index && hasWord(state, word) === true,
      );
      return holders.every(has) && (isDecided || !isKnown);
    }),
  );
}

function isStillTrue(moment: Moment, truth: Truth): boolean {
  switch (moment.kind) {
    case 'leads': {
      // The report that this leader stepped down may be delayed. Its successor gets a separate event.
      const isNext = (state: Observation | null): boolean =>
        state !== null && state.leader !== null && state.reign > moment.reign;
      return isTrue({ ...moment, votes: 0 }, truth) || ![...truth.nodes.values()].some(isNext);
    }
    case 'decided':
      // The commit was checked when it appeared as a headline. It remains true even if every node that stores
      // the entry is down.
      return true;
    case 'crashed':
      return moment.nodes.length > 0 && moment.nodes.every((node) => truth.nodes.get(node) === null);
    default:
      // Nodes report cuts exactly as they were injected.
      return moment.kind === 'cut';
  }
}

function isTrue(headline: Headline, { nodes }: Truth): boolean {
  const states = [...nodes.values()].filter((state) => state !== null);
  const leads = (node: NodeId, reign?: number): boolean => {
    const state = nodes.get(node);
    return (
      state?.leader === node && state.votesNeeded === undefined && (reign ?? state.reign) === state.reign
    );
  };
  const has = (word: Word): boolean => states.some((state) => hasWord(state, word) !== false);
  const isDecided = (word: Word): boolean =>
    states.some((state) => state.commitIndex >= word.index && hasWord(state, word) === true);
  switch (headline.kind) {
    case 'leads':
      return leads(headline.node, headline.reign);
    case 'two-lead':
      return leads(headline.node, headline.reign) && leads(headline.stale);
    case 'asks':
      return headline.nodes.every((node) => {
        const state = nodes.get(node);
        return state?.role === 'candidate' && state.reign === headline.reign;
      });
    case 'nobody-leads':
      return [...nodes.keys()].every((node) => !leads(node));
    case 'too-few':
      return states.length === headline.up;
    case 'waits':
      return has(headline.word) && !isDecided(headline.word);
    case 'agreeing': {
      const executed = Math.max(...states.map(({ slots }) => slots?.executed ?? 0));
      const open = states.flatMap(({ slots }) => slots?.shown ?? []);
      return open.some(({ sequence, prepares }) => sequence > executed && prepares === headline.agree);
    }
    // These runs have no Byzantine nodes.
    case 'two-stories':
      return false;
    case 'decided':
      return has(headline.word);
    case 'struck': {
      const state = nodes.get(headline.node) ?? null;
      return state !== null && hasWord(state, headline.word) === false;
    }
    case 'crashed':
      return headline.nodes.every((node) => nodes.get(node) === null) && states.length === headline.up;
    case 'back':
      return headline.nodes.every((node) => nodes.get(node) !== null) && states.length === headline.up;
  }
}
