import type { NodeId } from '@quorate/protocols/core';
import { defineRound, type Goal, type Lab, type RoundContext } from '../../../activities/lab/lab.js';
import { defineRoundText } from '../../../activities/lab/prose.js';
import {
  clearBreakpoints,
  findEntryEpoch,
  isHeld,
  isIsolated,
  labSpeed,
  listDown,
  listStates,
  offerAlternatives,
  type ReportedState,
  releaseHeld,
} from '../../../activities/lab/round-parts.js';
import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { takeNodes, without } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { defineProse } from '../../../ui/text/prose.js';
import {
  createExamplePutCommand,
  electionSpeed,
  getEpoch,
  propose,
  rankVoters,
  untilEstablished,
} from '../set-up.js';
import { discoveryByHand } from './by-hand.js';
import prose from './en.md';
import { text } from './text.js';

export type ZabFacts = NamedFacts<
  'pizza' | 'path' | 'first' | 'firstValue' | 'node' | 'value' | 'leader' | 'oldLeader' | 'follower',
  'index' | 'epoch' | 'oldEpoch' | 'counter' | 'firstCounter'
>;

type Context = RoundContext<ZabFacts>;

async function start(stage: Stage, players: readonly NodeId[], retryMs: number): Promise<NodeId> {
  await stage.setSpeed(electionSpeed);
  await stage.start({
    protocol: 'zab',
    voters: players,
    options: { retryMinMs: retryMs, retryMaxMs: retryMs },
  });
  const leader = await untilEstablished(stage, players);
  await stage.setSpeed(labSpeed);
  return leader;
}

/* Ordering two writes */

/** Returns the committed writes in the order of their zxids. */
function listWrites(context: Context) {
  const epochStarts = listStates(context).flatMap(({ logEpochs }) => logEpochs);
  return context.history
    .listCommitted()
    .flatMap(({ text: command, author, index, epoch }) => {
      const [, path, value = ''] = /^put (\/\S+) (.+)/.exec(command) ?? [];
      const [firstIndex] = epochStarts.find(([, each]) => each === epoch) ?? [];
      if (author === null || path === undefined || firstIndex === undefined) return [];
      return { author, index, path, value, epoch, counter: index - firstIndex + 1 };
    })
    .sort((a, b) => a.index - b.index);
}

export const orderWrites = defineRound<ZabFacts>({
  text: defineRoundText(prose, 'write'),
  effort: { taps: 11, waitSeconds: 6 },
  answer: 'zxid',
  needsQuorum: true,
  writePath: '/menu/lunch',
  async setUp(stage, players) {
    await start(stage, players, 250);
    return { first: takeNodes(1, players)[0] };
  },
  goals: {
    write: {
      check: (context) => {
        const [write] = listWrites(context);
        if (write === undefined) return false;
        const {
          author: first,
          value: firstValue,
          index,
          path,
          epoch: oldEpoch,
          counter: firstCounter,
        } = write;
        return { facts: { first, firstValue, index, path, oldEpoch, firstCounter } };
      },
    },
    overwrite: {
      remark: (context) => {
        const { first, index } = context.facts;
        return (
          listWrites(context).some((write) => write.author === first && write.index > index) && {
            name: 'sameNode',
          }
        );
      },
      check: (context) => {
        const { facts } = context;
        const write = listWrites(context).find(
          ({ author, index, path }) => path === facts.path && author !== facts.first && index > facts.index,
        );
        if (write === undefined) return false;
        const { author: node, value, epoch, counter } = write;
        return { facts: { node, value, epoch, counter } };
      },
    },
  },
  verdicts: { ordered: 'solved' },
});

/* The fate of the leader's last proposal */

/** Makes the leader store a proposal whose copies wait. It cannot be committed until the breakpoints are cleared. */
async function setUpProposal(stage: Stage, players: readonly NodeId[]) {
  const { pizza } = exampleValues.value;
  // A client's retry would propose the write again.
  const oldLeader = await start(stage, players, 5_000);
  const followers = without(players, oldLeader);
  // A locked phone must not cause an election, but a follower must be able to rejoin the leader.
  for (const timer of ['tick', 'vote']) await stage.hold({ event: 'timeout', timer });
  await stage.hold({ event: 'send', kind: 'Notification', exceptTo: [oldLeader] }, followers);
  await stage.hold({ event: 'send', kind: 'Ack' });
  for (const node of followers) await stage.hold({ event: 'send', kind: 'Propose', to: [node] });
  const index = await propose(stage, oldLeader, createExamplePutCommand('lunch', pizza), [oldLeader]);
  // This follower loses every tie in an election, so only a more recent history can make it the leader.
  const [follower] = takeNodes(1, rankVoters(followers).toReversed());
  return { pizza, oldLeader, follower, index, oldEpoch: getEpoch(stage, oldLeader) };
}

function hasProposal(state: ReportedState, { index, oldEpoch }: ZabFacts): boolean {
  return findEntryEpoch(state, index) === oldEpoch;
}

/** Returns what became of the proposal. An established leader has committed its whole initial history. */
function checkFate(context: Context) {
  const { facts } = context;
  const leaders = listStates(context)
    .filter(({ role }) => role === 'leading')
    .sort((a, b) => a.epoch - b.epoch);
  const state = leaders.find(
    ({ epoch, commitIndex }) => epoch > facts.oldEpoch || commitIndex >= facts.index,
  );
  if (state === undefined) return false;
  const fate = hasProposal(state, facts) ? 'survived' : 'discarded';
  return {
    verdict: state.epoch === facts.oldEpoch ? 'committedEarly' : fate,
    facts: { leader: state.node, epoch: state.epoch },
  };
}

function isOldLeaderGone(context: Context): boolean {
  return context.hasCrashed(context.facts.oldLeader) || checkFate(context) !== false;
}

const crash: Goal<ZabFacts> = {
  awaitsCrashOf: ({ facts }) => [facts.oldLeader],
  check: (context) => isOldLeaderGone(context) && {},
  remark: ({ stage, facts }) => {
    if (isIsolated(stage, facts.oldLeader)) return { name: 'leaderCut' };
    const [node] = without(listDown(stage), facts.oldLeader);
    return node !== undefined && { name: 'followerDown', facts: { node } };
  },
};

const releaseAll = ({ stage }: Context) => clearBreakpoints(stage);

export const keepProposal = defineRound<ZabFacts>({
  text: defineRoundText(prose, 'keep'),
  effort: { taps: 12, waitSeconds: 7 },
  answer: 'commits',
  needsQuorum: { without: 'oldLeader' },
  setUp: setUpProposal,
  goals: {
    copy: {
      ...crash,
      moves: ({ stage, facts: { follower: node } }) => {
        const copy = { kind: 'Propose', to: node };
        const move = {
          name: 'receive',
          node,
          label: text.value.receive,
          play: () => releaseHeld(stage, copy),
        };
        return isHeld(stage, copy) ? offerAlternatives(stage, [move]) : [];
      },
      check: (context) => {
        const { facts } = context;
        const isCopied = listStates(context).some(
          (state) => state.node !== facts.oldLeader && hasProposal(state, facts),
        );
        return (isCopied || isOldLeaderGone(context)) && {};
      },
    },
    // The usual headline counts the stored copies, which the leader does not know about.
    crash: { ...crash, remark: (context) => crash.remark?.(context) || { name: 'unacknowledged' } },
    recover: { enter: releaseAll, check: checkFate },
  },
  verdicts: { survived: 'solved', discarded: 'unreachable', committedEarly: 'unreachable' },
});

export const discardProposal = defineRound<ZabFacts>({
  text: defineRoundText(prose, 'discard'),
  effort: { taps: 11, waitSeconds: 9 },
  answer: 'deleted',
  needsQuorum: { without: 'oldLeader' },
  setUp: setUpProposal,
  goals: {
    crash,
    recover: {
      enter: releaseAll,
      check: (context) => {
        const fate = checkFate(context);
        return fate !== false && fate.verdict === 'discarded' ? { facts: fate.facts } : fate;
      },
    },
    rejoin: {
      check: (context) => {
        const { facts } = context;
        return (
          listStates(context).some(
            (state) =>
              state.node === facts.oldLeader && state.epoch > facts.oldEpoch && !hasProposal(state, facts),
          ) && {}
        );
      },
      remark: ({ stage, facts }) => isIsolated(stage, facts.oldLeader) && { name: 'stillCut' },
    },
  },
  verdicts: { truncated: 'solved', survived: 'unreachable', committedEarly: 'unreachable' },
});

/** A group finds out what becomes of a crashed ZAB leader's last proposal. */
export const recoverZab: Lab = {
  text: defineProse(prose),
  protocol: 'zab',
  minPlayers: 3,
  simulatedPlayers: 4,
  rounds: [orderWrites, keepProposal, discardProposal, discoveryByHand],
};
