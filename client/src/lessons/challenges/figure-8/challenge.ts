import { textbookRaft } from '../../../protocols/raft/options.js';
import type { Nodes } from '../../stage/nodes.js';
import type { Challenge } from '../challenge.js';
import { findFirstDelivery } from '../common/find-events.js';
import {
  challengeSlowMotionSpeed,
  forceElectionTimeout,
  openClientSessions,
  startWithLeader,
} from '../common/set-up.js';
import { electRival, replicateToMajority, replicateToS2 } from './script.js';
import { text } from './text.js';

/**
 * Raft options for this challenge. Election timeouts are too long to fire on their own. Entries are
 * replicated one at a time, so that replication can stop after a specific entry.
 */
const options = {
  ...textbookRaft,
  electionTimeoutMinMs: 4_000,
  electionTimeoutMaxMs: 6_000,
  entriesPerMessageMax: 1,
  inflightMessagesMax: 1,
};

/**
 * Raft challenge (Figure 8 of the paper): get an entry overwritten although three of five nodes have stored
 * it, without violating an invariant.
 */
export const raftFigure8Challenge: Challenge<Nodes<5>> = {
  text,
  nodeCount: 6,
  setUp: async (stage, { pizza }) => {
    const nodes = await startWithLeader(stage, 'raft', options);
    const [leader, second, third, fourth, last] = nodes;
    await openClientSessions(stage, leader);
    await stage.setSpeed(challengeSlowMotionSpeed);
    const run = await replicateToS2(stage, nodes, pizza);
    await electRival(stage, run);
    const { unsent, toS4 } = await replicateToMajority(stage, run);
    // If the leader crashes at once, the no-op of its new term reaches no follower.
    for (const hold of [unsent, toS4]) await hold.releaseOnResume();
    return [leader, last, second, third, fourth];
  },
  moves: [
    {
      name: 'crash',
      durationMs: 100,
      play: (stage, [leader]) => stage.crash(leader),
    },
    {
      name: 'restart',
      durationMs: 100,
      play: (stage, [, last]) => stage.restart(last),
    },
    { name: 'lastTimesOut', durationMs: 400, play: (stage, [, last]) => forceElectionTimeout(stage, last) },
    {
      name: 'otherTimesOut',
      durationMs: 400,
      play: (stage, [, , second]) => forceElectionTimeout(stage, second),
    },
  ],
  evaluate: (stage, [, last], { pizza }) => {
    const decided = findFirstDelivery(stage, pizza);
    if (decided !== undefined)
      return { state: 'lost', reason: 'committed', decisiveEvent: { event: decided, nodes: [] } };
    const events = stage.events();
    const index = events
      .flatMap((event) => (event.type === 'entryText' ? event.entries : []))
      .find(([, , , words]) => words === pizza)?.[0];
    const over = events.find((event) => event.type === 'applied' && event.last >= (index ?? Infinity));
    if (over !== undefined)
      return { state: 'solved', reason: 'newerTerm', decisiveEvent: { event: over, nodes: [] } };
    const refused = events.findLast(
      (event) =>
        event.type === 'note' &&
        event.code === 'vote-refused' &&
        event.data['to'] === last &&
        event.data['reason'] === 'already-voted',
    );
    if (refused === undefined) return { state: 'open', reason: null };
    return { state: 'open', reason: 'hasVoted', decisiveEvent: { event: refused, nodes: [refused.node] } };
  },
};
