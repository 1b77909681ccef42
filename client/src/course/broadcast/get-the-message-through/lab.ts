import type { NodeId } from '@quorate/protocols/core';
import { defineRound, type Goal, type Lab, type RoundContext } from '../../../activities/lab/lab.js';
import { defineRoundText } from '../../../activities/lab/prose.js';
import {
  clearBreakpoints,
  isKnownToBeUp,
  labSpeed,
  listDecided,
  listDown,
} from '../../../activities/lab/round-parts.js';
import type { EventOf } from '../../../activities/lab/run-history.js';
import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { takeNodes, without } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { areConnected } from '../../../activities/stage/start.js';
import type { Json } from '../../../api/types.js';
import { requireControl } from '../../../cluster/cluster.js';
import { defineProse } from '../../../ui/text/prose.js';
import { startWithLeader } from '../../raft/lab-set-up.js';
import { dataMessages, textbookReliableBroadcast, untilStarted } from '../set-up.js';
import prose from './en.md';
import { text } from './text.js';

export type BroadcastFacts = NamedFacts<
  'id' | 'message' | 'otherMessage' | 'sender' | 'node' | 'other',
  'index' | 'incarnation'
> & {
  /** The receivers that delivered the message before the sender crashed. */
  readonly reached: readonly string[];
  readonly missed: readonly string[];
};

type Context = RoundContext<BroadcastFacts>;

/** Number of each node's latest deliveries whose order is compared. */
const maxCompared = 16;
/** Maximum time for the nodes of a new run to connect to each other. */
const connectMs = 1_000;
/** Gossip to ⌈ln N⌉ random voters, which is two in a group of three to seven. */
const fanOutGossip = { variant: 'fan-out', fanOutAmong: 'voters', fanOutExtra: 0 };

async function startBroadcast(stage: Stage, players: readonly NodeId[], protocol: string, options: Json) {
  await stage.setSpeed(labSpeed);
  await stage.start({ protocol, voters: players, options });
  await untilStarted(stage);
  await stage.waitAtMost(connectMs, () => areConnected(stage, players));
}

/* Rounds 1 to 3: the sender crashes. */

/** Starts a run with one breakpoint for the copies to each node. Any player may become the sender. */
async function setUpHeldCopies(
  stage: Stage,
  players: readonly NodeId[],
  protocol: string,
  options: Json = {},
) {
  await startBroadcast(stage, players, protocol, options);
  for (const node of players) await stage.hold({ ...dataMessages, to: [node] }, without(players, node));
  return { sender: takeNodes(1, players)[0] };
}

/** Returns the nodes whose copies are still held, with the ids of their breakpoints. */
function listHolds({ cluster }: Stage) {
  return requireControl(cluster)
    .breakpoints.list()
    .flatMap(({ id, breakpoint: { on } }) =>
      (on.event === 'send' ? (on.to ?? []) : []).map((node) => ({ id, node })),
    );
}

function release(stage: Stage, id: string): Promise<void> {
  return stage.control(({ breakpoints }) => breakpoints.remove(id));
}

function listReleaseMoves({ stage, history }: Context) {
  const matched = history.list('breakpoint').map(({ breakpoint }) => breakpoint);
  return listHolds(stage).flatMap(({ id, node }) => {
    const tab = stage.cluster.nodes.peek().find((each) => each.id === node);
    if (tab === undefined || !matched.includes(id)) return [];
    const label = tab.self ? text.value.receive : text.value.sendTo(tab.name);
    return { name: 'receive', node, label, play: () => release(stage, id) };
  });
}

function identify({ origin, originIncarnation, sequence }: EventOf<'delivery'>): string {
  return [origin, originIncarnation, sequence].join('/');
}

/** Returns the deliveries among the players. A latecomer also runs the protocol, but its copies are not held. */
function listDeliveries({ history, players }: Context) {
  return history
    .list('delivery')
    .filter(({ node, origin }) => players.includes(node) && players.includes(origin));
}

/** Returns the receivers that are known to have delivered a message. */
function listReached(context: Context, id: string): readonly NodeId[] {
  return listDeliveries(context).flatMap((event) =>
    identify(event) === id && event.node !== event.origin ? event.node : [],
  );
}

const crashGoals: { readonly [goal: string]: Goal<BroadcastFacts> } = {
  broadcast: {
    check: (context) => {
      const [first] = listDeliveries(context);
      return first !== undefined && { facts: { sender: first.origin } };
    },
  },
  deliver: {
    moves: listReleaseMoves,
    check: (context) => {
      const first = listDeliveries(context).find(({ node, origin }) => node !== origin);
      if (first === undefined) return false;
      const { origin: sender, preview: message, node } = first;
      // If the sender's incarnation is unknown, no restart may count as a later one.
      const own = context.history
        .list('delivery', sender)
        .findLast((event) => identify(event) === identify(first));
      const incarnation = own?.incarnation ?? Number.MAX_SAFE_INTEGER;
      return { facts: { id: identify(first), sender, message, incarnation, reached: [node] } };
    },
    remark: (context) => {
      const sent = listDeliveries(context);
      return (
        sent.length > 0 &&
        sent.every(({ node, incarnation }) => context.hasCrashed(node, incarnation)) && { name: 'tooEarly' }
      );
    },
  },
  crash: {
    moves: listReleaseMoves,
    awaitsCrashOf: ({ facts }) => [facts.sender],
    check: (context) => {
      const { stage, facts, hasCrashed } = context;
      // A node whose copy is still held cannot have delivered the message.
      const missed = without(
        listHolds(stage).map(({ node }) => node),
        facts.sender,
      );
      if (missed.length === 0) return { verdict: 'tooLate' };
      const reached = [...new Set([...facts.reached, ...listReached(context, facts.id)])];
      return hasCrashed(facts.sender, facts.incarnation) && { facts: { reached, missed } };
    },
    remark: ({ stage, facts }) => {
      const [node] = without(listDown(stage), facts.sender);
      return node !== undefined && { name: 'receiverDown', facts: { node } };
    },
  },
};

const finish = ({ stage }: Context) => clearBreakpoints(stage);

const bestEffort = defineRound<BroadcastFacts>({
  text: defineRoundText(prose, 'bestEffort'),
  effort: { taps: 13, waitSeconds: 3 },
  answer: 'never',
  setUp: (stage, players) => setUpHeldCopies(stage, players, 'best-effort'),
  goals: crashGoals,
  finish,
  verdicts: { partial: 'solved', tooLate: 'unreachable' },
});

const reliable = defineRound<BroadcastFacts>({
  text: defineRoundText(prose, 'reliable'),
  effort: { taps: 13, waitSeconds: 4 },
  answer: 'relayed',
  setUp: (stage, players) => setUpHeldCopies(stage, players, 'reliable', textbookReliableBroadcast),
  goals: {
    ...crashGoals,
    watch: {
      // Only the receivers may send, so that reopening the sender's tab does not change the outcome.
      enter: async ({ stage, facts }) => {
        await stage.hold(dataMessages, [facts.sender]);
        for (const { id } of listHolds(stage)) await release(stage, id);
      },
      check: (context) => {
        const node = listReached(context, context.facts.id).find((each) =>
          context.facts.missed.includes(each),
        );
        return node !== undefined && { facts: { node } };
      },
      remark: ({ stage, facts }) => isKnownToBeUp(stage, facts.sender) && { name: 'returned' },
    },
  },
  finish,
  verdicts: { relayed: 'solved', tooLate: 'unreachable' },
});

const gossip = defineRound<BroadcastFacts>({
  text: defineRoundText(prose, 'gossip'),
  effort: { taps: 13, waitSeconds: 3 },
  answer: 'probably',
  setUp: (stage, players) => setUpHeldCopies(stage, players, 'gossip', fanOutGossip),
  goals: crashGoals,
  finish,
  verdicts: { spread: 'solved', tooLate: 'unreachable' },
});

/* Rounds 4 and 5: two senders. */

/** Finds two nodes that delivered two different values in opposite orders. */
function findInversion({ history, players }: Context) {
  const earlier = new Map<string, NodeId>();
  for (const other of players) {
    const log = [
      ...new Map(history.list('delivery', other).map((event) => [identify(event), event.preview])),
    ].slice(-maxCompared);
    for (const [i, [first, otherMessage]] of log.entries())
      for (const [second, message] of log.slice(i + 1)) {
        const node = earlier.get(`${second} ${first}`);
        if (node !== undefined && message !== otherMessage)
          return { facts: { node, other, message, otherMessage } };
        earlier.set(`${first} ${second}`, other);
      }
  }
  return false;
}

const order = defineRound<BroadcastFacts>({
  text: defineRoundText(prose, 'order'),
  effort: { taps: 13, waitSeconds: 4 },
  answer: 'arrival',
  setUp: async (stage, players) => {
    // Frequent anti-entropy lets a reconnected node catch up within seconds.
    await startBroadcast(stage, players, 'reliable', { syncEveryMs: 100 });
    return {};
  },
  goals: {
    invert: {
      check: findInversion,
      remark: ({ stage, players }) => {
        const logs = players.map((node) => listDecided(stage, node));
        const isSame = logs.every((log) => log.length > 1 && log.join() === logs[0]?.join());
        return isSame && stage.cluster.faults.peek().length === 0 && { name: 'same' };
      },
    },
  },
  verdicts: { different: 'solved' },
});

const atomic = defineRound<BroadcastFacts>({
  text: defineRoundText(prose, 'atomic'),
  effort: { taps: 13, waitSeconds: 13 },
  answer: 'waits',
  needsQuorum: true,
  setUp: async (stage, players) => {
    // With PreVote, the partitioned sender does not raise its term, which would distract from the deliveries.
    await startWithLeader(stage, players, { preVote: true });
    return {};
  },
  goals: {
    isolate: {
      check: ({ history }) => {
        const [request] = history.listMinorityRequests();
        if (request === undefined) return false;
        return {
          facts: { sender: request.node, index: history.listBefore('applied', request).at(-1)?.last ?? 0 },
        };
      },
    },
    other: {
      check: ({ history, facts }) =>
        history.listCommitted().some(({ author, index }) => author !== facts.sender && index > facts.index) &&
        {},
    },
    heal: {
      check: ({ history, facts }) => {
        const own = history
          .listCommitted()
          .find(
            ({ author, event, index }) =>
              author === facts.sender && event.node === author && index > facts.index,
          );
        return own !== undefined && { facts: { message: own.text, index: own.index } };
      },
    },
  },
  verdicts: { same: 'solved' },
});

/** A group tries the same two attacks on broadcast protocols with increasingly strong guarantees. */
export const getTheMessageThrough: Lab = {
  text: defineProse(prose),
  protocol: 'reliable',
  minPlayers: 3,
  simulatedPlayers: 4,
  rounds: [bestEffort, reliable, gossip, order, atomic],
};
