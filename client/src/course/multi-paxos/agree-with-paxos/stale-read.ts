import type { NodeId } from '@quorate/protocols/core';
import { defineRound, type RoundContext } from '../../../activities/lab/lab.js';
import { defineRoundText } from '../../../activities/lab/prose.js';
import {
  clearBreakpoints,
  findClaimant,
  isIsolated,
  labSpeed,
  listUp,
  offerAlternatives,
  offerMoves,
} from '../../../activities/lab/round-parts.js';
import { compareEvents } from '../../../activities/lab/run-history.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { electionTimer, path } from '../set-up.js';
import prose from './en.md';
import type { PaxosFacts } from './facts.js';
import { text } from './text.js';

type Context = RoundContext<PaxosFacts>;

const writePrefix = `put ${path} `;
/** At this clock rate, a lease lasts for about half an hour of discussion. */
const slowRate = 0.001;
/** The fastest clock that counts as slowed. It admits the slowest preset in a node's menu. */
const maxSlowRate = 0.01;
const electionTimeout = { event: 'timeout', timer: electionTimer } as const;

function findLeaseHolder(context: Context, among?: readonly NodeId[]) {
  const found = findClaimant(context.stage, among);
  const latest = found && findLatestState(context, found.leader);
  if (!latest?.observation?.lease?.heldUntilMs) return undefined;
  const { node: leader, incarnation, seq: leaseSeq, observation } = latest;
  return { leader, incarnation, leaseSeq, ballot: observation.epoch };
}

function isSlowed({ stage }: Context, node: NodeId): boolean {
  return stage.cluster.faults
    .peek()
    .some(({ fault }) => fault.kind === 'clock' && fault.node === node && fault.rate <= maxSlowRate);
}

function listLeaseReads({ history, facts }: Context) {
  return history.list('note', facts.leader).filter(({ code }) => code === 'read-by-lease');
}

/** Returns the committed writes in log order. */
function listWrites({ history }: Context) {
  return history
    .listCommitted()
    .filter((entry) => entry.text.startsWith(writePrefix))
    .map((entry) => ({ ...entry, value: entry.text.slice(writePrefix.length) }))
    .sort((a, b) => a.index - b.index);
}

/** Returns a later leader's write whose value differs from the last one that was written before its election. */
function findOverwrite(context: Context) {
  const { ballot, pizza } = context.facts;
  const writes = listWrites(context);
  const old = writes.findLast(({ epoch }) => epoch <= ballot)?.value ?? pizza;
  return writes.find((entry) => entry.epoch > ballot && entry.value !== old);
}

/** Reads the trace, because a node sends no new summary when only its lease changes. */
function findLatestState({ history }: Context, node: NodeId) {
  return [...history.list('state', node), ...history.list('keyframe', node)].sort(compareEvents).at(-1);
}

/** Ends the round once the leader has crashed, or has itself reported that its lease is over. */
function checkLeaseEnded(context: Context) {
  const { leader, ballot, incarnation, leaseSeq } = context.facts;
  if (context.hasCrashed(leader, incarnation)) return { verdict: 'crashed' };
  const latest = findLatestState(context, leader);
  if (!latest?.observation || latest.incarnation !== incarnation || latest.seq < leaseSeq) return false;
  const { epoch, lease } = latest.observation;
  return (epoch > ballot || (lease?.heldUntilMs ?? 0) <= latest.atMs) && { verdict: 'leaseEnded' };
}

const awaitsCrashOf = ({ facts }: Context) => [facts.leader];

/** A Multi-Paxos leader with a slow clock serves a read after it has been replaced. */
export const staleRead = defineRound<PaxosFacts>({
  text: defineRoundText(prose, 'lease'),
  effort: { taps: 13, waitSeconds: 12 },
  answer: 'drift',
  needsQuorum: true,
  writePath: path,
  async setUp(stage, players) {
    const { pizza } = exampleValues.value;
    await stage.setSpeed(2 * labSpeed);
    await stage.start({
      protocol: 'multi-paxos',
      voters: players,
      options: { retryMinMs: 250, retryMaxMs: 250 },
    });
    stage.beginSubmit(await stage.untilLeader(), { op: 'put', path, value: pizza });
    await stage.setSpeed(labSpeed);
    await stage.untilEach(players, (node) => (stage.observe(node)?.appliedIndex ?? 0) > 0);
    return { pizza };
  },
  goals: {
    slow: {
      moves: (context) => {
        const { stage } = context;
        const node = findLeaseHolder(context)?.leader;
        if (node === undefined) return [];
        const play = () => stage.addFaults([{ kind: 'clock', node, rate: slowRate }]);
        return offerAlternatives(stage, [{ name: 'slow', node, label: text.value.slowClock, play }]);
      },
      // The first two goals only select the instruction, so a sample will do. The verdict rests on the last two.
      check: (context) => {
        const slowed = context.players.filter((node) => isSlowed(context, node));
        const facts = findLeaseHolder(context, slowed);
        return facts !== undefined && { facts };
      },
      remark: ({ stage }) => {
        const node = listUp(stage).find((each) => isIsolated(stage, each));
        return node !== undefined && { name: 'cutEarly', facts: { node } };
      },
    },
    isolate: {
      // The slow clock has stopped the heartbeats, and the leader must not receive its successor's Prepare.
      enter: async ({ stage }) => {
        await stage.hold(electionTimeout);
      },
      awaitsCrashOf,
      check: (context) => checkLeaseEnded(context) || (isIsolated(context.stage, context.facts.leader) && {}),
    },
    write: {
      enter: ({ stage }) => clearBreakpoints(stage),
      awaitsCrashOf,
      check: (context) => {
        const write = findOverwrite(context);
        if (write === undefined) return checkLeaseEnded(context);
        const earlierRead = listLeaseReads(context).at(-1)?.seq ?? 0;
        return { facts: { value: write.value, index: write.index, earlierRead } };
      },
      remark: (context) =>
        findOverwrite(context) === undefined &&
        listWrites(context).some(({ epoch }) => epoch > context.facts.ballot) && { name: 'unchanged' },
    },
    read: {
      awaitsCrashOf,
      moves: ({ stage, facts: { leader: node } }) =>
        offerMoves(stage, [
          {
            name: 'read',
            node,
            label: text.value.read,
            play: () => stage.beginSubmit(node, { op: 'get', path }),
          },
        ]),
      check: (context) => {
        const { earlierRead, index, pizza } = context.facts;
        const read = listLeaseReads(context).find(
          ({ seq, data }) => seq > earlierRead && Number(data['index']) < index,
        );
        if (read === undefined) return checkLeaseEnded(context);
        const seen = listWrites(context).findLast((write) => write.index <= Number(read.data['index']));
        return { facts: { stale: seen?.value ?? pizza } };
      },
    },
  },
  finish: ({ stage }) => clearBreakpoints(stage),
  verdicts: { stale: 'solved', leaseEnded: 'unreachable', crashed: 'unreachable' },
});
