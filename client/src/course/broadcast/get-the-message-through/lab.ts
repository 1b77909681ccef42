import type { NodeId } from '@quorate/shared/core';
import { haveAllDecided, labSpeed, listDecided, listUp } from '../../../activities/lab/common/cluster.js';
import {
  createLinksMove,
  createSubmitMove,
  isIsolated,
  listReconnectMoves,
} from '../../../activities/lab/common/moves.js';
import { defineRound, type Lab, type LabStep, type RoundContext } from '../../../activities/lab/lab.js';
import { takeNodes, without } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { areConnected } from '../../../activities/stage/start.js';
import type { Json } from '../../../api/types.js';
import { requireControl } from '../../../cluster/cluster.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { startWithLeader } from '../../raft/lab-set-up.js';
import { dataMessages, textbookReliableBroadcast, untilStarted } from '../set-up.js';
import { type BroadcastFacts, text } from './text.js';

type Context = RoundContext<BroadcastFacts>;
type Step = LabStep<BroadcastFacts>;

/** How long the group watches after the sender's crash. A message could make about fifteen hops in this time. */
const watchMs = 8_000;
/** Time for the copies that were released just before the crash to be delivered and reported. */
const inFlightMs = 1_750;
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

/** Starts a run with one breakpoint for each of the sender's copies, and one for all forwarding by other nodes. */
async function setUpHeldCopies(
  stage: Stage,
  players: readonly NodeId[],
  protocol: string,
  options: Json = {},
) {
  const [sender] = takeNodes(1, players);
  const receivers = without(players, sender);
  await startBroadcast(stage, players, protocol, options);
  for (const node of receivers) await stage.hold({ ...dataMessages, to: [node] }, [sender]);
  await stage.hold(dataMessages, receivers);
  return { sender, tea: exampleValues.value.tea };
}

/** Returns the id of the breakpoint that holds a receiver's copy or, without a receiver, all forwarding. */
function findHold({ cluster }: Stage, receiver?: NodeId): string | undefined {
  const breakpoints = requireControl(cluster).breakpoints.list();
  return breakpoints.find(({ breakpoint: { on } }) => on.event === 'send' && on.to?.[0] === receiver)?.id;
}

async function release(stage: Stage, receiver?: NodeId): Promise<void> {
  const id = findHold(stage, receiver);
  if (id !== undefined) await stage.control(({ breakpoints }) => breakpoints.remove(id));
}

/** Divides the running receivers into those that have delivered the message and those that have not. */
function splitReceivers({ stage, facts }: Context) {
  const receivers = without(listUp(stage), facts.sender);
  const reached = receivers.filter((node) => listDecided(stage, node).includes(facts.tea));
  return { reached, missed: without(receivers, ...reached) };
}

const broadcast: Step = {
  mayLoseQuorum: true,
  settleMs: 500,
  moves: ({ stage, facts }, player) =>
    player === facts.sender ? [createSubmitMove(stage, player, facts.tea, 'broadcast')] : [],
  check: ({ stage, players, facts }) => {
    if (!stage.isUp(facts.sender)) return { verdict: 'tooEarly' };
    const matched = stage.events().flatMap((event) => (event.type === 'breakpoint' ? event.breakpoint : []));
    const targets = players.filter((node) => matched.includes(findHold(stage, node) ?? ''));
    return targets.length > 0 && { facts: { targets } };
  },
};

const crash: Step = {
  mayLoseQuorum: true,
  settleMs: inFlightMs,
  mayClose: ({ facts }, player) => player === facts.sender,
  moves: ({ stage, facts }, player) =>
    facts.targets.includes(player) && findHold(stage, player) !== undefined
      ? [{ name: 'receive', label: text.value.receive, play: () => release(stage, player) }]
      : [],
  check: (context) => {
    const { reached, missed } = splitReceivers(context);
    if (reached.length > 0 && missed.length === 0) return { verdict: 'tooLate' };
    if (context.stage.isUp(context.facts.sender)) return false;
    return reached.length === 0 ? { verdict: 'tooEarly' } : { facts: { reached, missed } };
  },
};

/** Lets the receivers forward. The sender's copies stay held, so reopening its tab does not change the outcome. */
const watch: Step = { mayLoseQuorum: true, enter: ({ stage }) => release(stage) };

const mistimed = { tooEarly: 'lost', tooLate: 'lost' } as const;

const bestEffort = defineRound<BroadcastFacts>({
  text: () => text.value.bestEffort,
  answer: 'never',
  setUp: (stage, players) => setUpHeldCopies(stage, players, 'best-effort'),
  steps: {
    broadcast,
    crash,
    watch: {
      ...watch,
      durationMs: watchMs,
      check: (context) => ({ verdict: splitReceivers(context).missed.length > 0 ? 'partial' : 'tooLate' }),
    },
  },
  verdicts: { partial: 'solved', ...mistimed },
});

function checkRelayed(context: Context) {
  const { reached, missed } = splitReceivers(context);
  return reached.length > 0 && missed.length === 0 && { verdict: 'relayed' };
}

const reliable = defineRound<BroadcastFacts>({
  text: () => text.value.reliable,
  answer: 'relayed',
  setUp: (stage, players) => setUpHeldCopies(stage, players, 'reliable', textbookReliableBroadcast),
  steps: {
    broadcast,
    crash,
    watch: {
      ...watch,
      settleMs: inFlightMs,
      check: (context) => checkRelayed(context) || (context.elapsedMs >= watchMs && {}),
    },
    // If the sender's links did not close, only a timeout reveals the crash, and that takes long in slow motion.
    detect: {
      mayLoseQuorum: true,
      enter: ({ stage }) => stage.setSpeed(1),
      check: (context) =>
        checkRelayed(context) || (context.stage.isUp(context.facts.sender) && { verdict: 'returned' }),
    },
  },
  verdicts: { relayed: 'solved', returned: 'lost', ...mistimed },
});

const gossip = defineRound<BroadcastFacts>({
  text: () => text.value.gossip,
  answer: 'probably',
  setUp: (stage, players) => setUpHeldCopies(stage, players, 'gossip', fanOutGossip),
  steps: {
    broadcast,
    crash,
    watch: {
      ...watch,
      durationMs: watchMs,
      check: (context) => {
        const { missed } = splitReceivers(context);
        return { verdict: missed.length === 0 ? 'spread' : 'missed', facts: { missed } };
      },
    },
  },
  verdicts: { spread: 'solved', missed: 'solved', ...mistimed },
});

/* Rounds 4 and 5: two senders. */

function chooseSenders(players: readonly NodeId[]) {
  const [sender, otherSender] = takeNodes(2, players);
  const { pizza, tea } = exampleValues.value;
  return { sender, otherSender, pizza, tea };
}

function listBroadcastMoves({ stage, facts }: Context, player: NodeId) {
  const message = { [facts.sender]: facts.pizza, [facts.otherSender]: facts.tea }[player];
  return message === undefined ? [] : [createSubmitMove(stage, player, message, 'broadcast')];
}

function checkBothSent({ facts, answers }: Context) {
  return facts.sender in answers && facts.otherSender in answers && {};
}

/** Waits until every running node has delivered both messages, and compares their orders. */
const deliver: Step = {
  mayLoseQuorum: true,
  moves: ({ stage }, player) => listReconnectMoves(stage, player),
  check: ({ stage, facts: { pizza, tea } }) => {
    if (!haveAllDecided(stage, pizza, tea)) return false;
    const firsts = listUp(stage).map((node) =>
      listDecided(stage, node).find((each) => each === pizza || each === tea),
    );
    return { verdict: new Set(firsts).size > 1 ? 'different' : 'same' };
  },
};

const order = defineRound<BroadcastFacts>({
  text: () => text.value.order,
  answer: 'arrival',
  setUp: async (stage, players) => {
    // Frequent anti-entropy lets a reconnected node catch up within seconds.
    await startBroadcast(stage, players, 'reliable', { syncEveryMs: 100 });
    return chooseSenders(players);
  },
  steps: {
    broadcast: {
      mayLoseQuorum: true,
      moves: (context, player) => [
        ...listBroadcastMoves(context, player),
        createLinksMove(context.stage, player),
      ],
      check: checkBothSent,
    },
    deliver,
  },
  verdicts: { different: 'solved', same: 'lost' },
});

const atomic = defineRound<BroadcastFacts>({
  text: () => text.value.atomic,
  answer: 'waits',
  setUp: async (stage, players) => {
    // With PreVote, the partitioned sender does not raise its term, which would distract from the deliveries.
    await startWithLeader(stage, players, { preVote: true });
    return chooseSenders(players);
  },
  steps: {
    cut: {
      moves: ({ stage }, player) => [createLinksMove(stage, player)],
      check: ({ stage, facts }) =>
        (isIsolated(stage, facts.sender) || isIsolated(stage, facts.otherSender)) && {},
    },
    broadcast: { mayLoseQuorum: true, moves: listBroadcastMoves, check: checkBothSent },
    deliver,
  },
  verdicts: { same: 'solved', different: 'lost' },
});

/** A group tries the same two attacks on broadcast protocols with increasingly strong guarantees. */
export const getTheMessageThrough: Lab = {
  text,
  minPlayers: 3,
  simulatedPlayers: 5,
  rounds: [bestEffort, reliable, gossip, order, atomic],
};
