import type { NodeId } from '@quorate/protocols/core';
import { defineRound, type Lab, type RoundContext } from '../../../activities/lab/lab.js';
import { defineRoundText } from '../../../activities/lab/prose.js';
import {
  clearBreakpoints,
  findClaimant,
  haveAllDecided,
  isIsolated,
  isKnownToBeUp,
  listDown,
  listUp,
} from '../../../activities/lab/round-parts.js';
import { compareEvents } from '../../../activities/lab/run-history.js';
import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { defineProse } from '../../../ui/text/prose.js';
import { startWithLeader, untilCommonLeader } from '../lab-set-up.js';
import { electionTimeout } from '../set-up.js';
import { raftByHand } from './by-hand.js';
import prose from './en.md';
import { figure8 } from './figure-8.js';

/** `tolerated` is the largest minority of the `count` nodes. `pizza` is committed during the set-up. */
export type RaftFacts = NamedFacts<
  'pizza' | 'command' | 'node' | 'leader' | 'oldLeader',
  'count' | 'majority' | 'tolerated' | 'reached' | 'index' | 'term' | 'oldTerm'
> & { readonly down: readonly string[] };

type Context = RoundContext<RaftFacts>;

/**
 * In slow motion, a message takes a sixth of Raft's usual range of timeouts, which splits up to half of the elections.
 * This range is three times as wide.
 */
const electionTimeoutMaxMs = 600;

async function setUp(stage: Stage, players: readonly NodeId[]) {
  const leader = await startWithLeader(stage, players, { electionTimeoutMaxMs });
  const count = players.length;
  const majority = Math.floor(count / 2) + 1;
  return { leader, count, majority, tolerated: count - majority };
}

/** Also commits a first command, and keeps the leader in place until the breakpoints are cleared. */
async function setUpWithCommand(stage: Stage, players: readonly NodeId[]) {
  const facts = await setUp(stage, players);
  const { pizza } = exampleValues.value;
  await stage.hold(electionTimeout);
  stage.beginSubmit(facts.leader, pizza);
  await stage.until(() => haveAllDecided(stage, pizza));
  // An election that began before the breakpoint may have replaced the first leader.
  const followed = await untilCommonLeader(stage, players);
  const { leader, term } = await stage.until(() => findClaimant(stage, [followed]));
  return { ...facts, pizza, leader, oldLeader: leader, oldTerm: term };
}

const releaseAll = ({ stage }: Context) => clearBreakpoints(stage);

/** Explains why a follower's crash or isolation causes no election among the others. */
function remarkOnFollower({ stage, players, facts }: Context) {
  const { leader } = stage.status;
  const connected = stage.status.voters.filter(
    (node) => isKnownToBeUp(stage, node) && !isIsolated(stage, node),
  );
  if (leader === null || !connected.includes(leader) || connected.length < facts.majority) return false;
  const [crashed] = listDown(stage);
  const node = crashed ?? players.find((each) => isIsolated(stage, each));
  return (
    node !== undefined && { name: node === crashed ? 'followerDown' : 'followerCut', facts: { node, leader } }
  );
}

const failover = defineRound<RaftFacts>({
  text: defineRoundText(prose, 'failover'),
  effort: { taps: 12, waitSeconds: 16 },
  answer: 'timeout',
  needsQuorum: { without: 'oldLeader' },
  setUp: setUpWithCommand,
  goals: {
    elect: {
      enter: releaseAll,
      remark: remarkOnFollower,
      check: ({ history, facts }) => {
        const won = history
          .listElections()
          .find(({ node, epoch }) => node !== facts.oldLeader && epoch > facts.oldTerm);
        return won !== undefined && { facts: { leader: won.node, term: won.epoch } };
      },
    },
    commit: {
      check: ({ history, facts }) => {
        const entry = history.listCommitted().find(({ epoch }) => epoch >= facts.term);
        return entry !== undefined && { facts: { command: entry.text } };
      },
    },
  },
  verdicts: { elected: 'solved' },
});

/** Returns the commands that a leader committed in their own term, with the nodes that it could not reach then. */
function listCommits({ history }: Context) {
  return history.listCommitted().flatMap(({ event, epoch, index, text: command }) => {
    const role = history.listBefore('role', event).at(-1);
    if (role?.leader !== event.node || role.epoch !== epoch) return [];
    return { command, index, leader: event.node, down: history.listUnreachable(event) };
  });
}

function isReconfigured({ stage, facts }: Context): boolean {
  return stage.status.voters.length !== facts.count;
}

const majority = defineRound<RaftFacts>({
  text: defineRoundText(prose, 'majority'),
  effort: { taps: 15, waitSeconds: 10 },
  answer: 'minority',
  setUp,
  goals: {
    survive: {
      needsQuorum: true,
      check: (context) => {
        if (isReconfigured(context)) return { verdict: 'reconfigured' };
        const facts = listCommits(context).find(({ down }) => down.length === context.facts.tolerated);
        return facts !== undefined && { facts };
      },
      remark: (context) => {
        const {
          stage,
          history,
          facts: { count, tolerated },
        } = context;
        const lastIndex = Math.max(...history.listEntries().map(({ index }) => index));
        const facts = listCommits(context).find(({ index }) => index === lastIndex);
        const lost =
          count -
          stage.status.voters.filter((node) => isKnownToBeUp(stage, node) && !isIsolated(stage, node)).length;
        return facts?.down.length === lost && lost < tolerated && { name: 'tooFew', facts };
      },
    },
    stall: {
      check: (context) => {
        if (isReconfigured(context)) return { verdict: 'reconfigured' };
        const { history, facts } = context;
        const committed = history.listCommitted();
        const request = history.listMinorityRequests().findLast(({ node }) => !facts.down.includes(node));
        if (request === undefined) return false;
        // The node may not have learned of the last commit before its leader crashed.
        const before = committed.filter(
          ({ event, author }) =>
            author !== request.node || (event.node === author && compareEvents(event, request) < 0),
        );
        return {
          facts: {
            node: request.node,
            reached: facts.count - history.listUnreachable(request).length,
            index: Math.max(0, ...before.map(({ index }) => index)),
          },
        };
      },
    },
    recover: {
      needsQuorum: true,
      check: ({ history, facts }) => history.listCommitted().some(({ index }) => index > facts.index) && {},
    },
  },
  verdicts: { found: 'solved', reconfigured: 'unreachable' },
});

/** Returns the commands at whose index some node has stored an entry of a later term. */
function listConflicts({ history }: Context) {
  const entries = history.listEntries();
  return entries.flatMap(({ text: command, index, epoch, event }) => {
    const rivals = entries.filter((rival) => rival.index === index && rival.epoch > epoch);
    if (command === null || rivals.length === 0) return [];
    // An entry that is overwritten at once shares its trace event with its replacement.
    const isOverwritten = rivals.some(
      (rival) => rival.event.node === event.node && compareEvents(event, rival.event) <= 0,
    );
    return { isOverwritten, facts: { command, index, node: event.node, oldTerm: epoch } };
  });
}

function listLeaders(stage: Stage): readonly NodeId[] {
  return listUp(stage).filter((node) => findClaimant(stage, [node]) !== undefined);
}

const twoLeaders = defineRound<RaftFacts>({
  text: defineRoundText(prose, 'twoLeaders'),
  effort: { taps: 13, waitSeconds: 16 },
  answer: 'overwritten',
  needsQuorum: true,
  setUp: setUpWithCommand,
  goals: {
    split: {
      enter: releaseAll,
      // This goal only selects the instruction, so a sample will do. The verdict rests on the next two.
      check: (context) => {
        const { stage } = context;
        const isSplit = stage.cluster.faults.peek().length > 0 && listLeaders(stage).length > 1;
        return (isSplit || listConflicts(context).length > 0) && {};
      },
      remark: (context) => {
        const [node] = listDown(context.stage);
        return node === undefined ? remarkOnFollower(context) : { name: 'crashed', facts: { node } };
      },
    },
    conflict: {
      check: (context) => listConflicts(context)[0] ?? false,
      remark: ({ stage, facts }) =>
        listUp(stage).length === facts.count &&
        stage.cluster.faults.peek().length === 0 && { name: 'healed' },
    },
    heal: { check: (context) => listConflicts(context).find(({ isOverwritten }) => isOverwritten) ?? false },
  },
  verdicts: { overwritten: 'solved' },
});

const outage = defineRound<RaftFacts>({
  text: defineRoundText(prose, 'outage'),
  effort: { taps: 17, waitSeconds: 13 },
  answer: 'log',
  setUp: setUpWithCommand,
  goals: {
    closeAll: {
      // No page can observe that every tab is closed. With messages held, the order of the crashes is irrelevant.
      enter: async ({ stage }) => {
        await stage.hold({ event: 'send' });
      },
      awaitsCrashOf: ({ players, hasCrashed }) => {
        const remaining = players.filter((node) => !hasCrashed(node));
        return remaining.length < players.length ? remaining : [];
      },
      check: ({ players, hasCrashed }) => players.every((node) => hasCrashed(node)) && {},
      remark: ({ players, hasCrashed }) => ({
        name: 'held',
        facts: { down: players.filter((node) => hasCrashed(node)) },
      }),
    },
    recover: {
      needsQuorum: true,
      enter: releaseAll,
      check: ({ history, facts }) => {
        const won = history.listElections().findLast(({ epoch }) => epoch > facts.oldTerm);
        const applied = history
          .list('applied')
          .find(
            (event) =>
              history.listBefore('started', event).some(({ recovered }) => recovered) &&
              history.listBefore('role', event).some(({ epoch }) => epoch > facts.oldTerm),
          );
        return won !== undefined && applied !== undefined && { facts: { leader: won.node, term: won.epoch } };
      },
    },
  },
  verdicts: { survived: 'solved' },
});

/** A group finds out which crashes and partitions its Raft cluster survives. */
export const crashRaft: Lab = {
  text: defineProse(prose),
  protocol: 'raft',
  minPlayers: 3,
  simulatedPlayers: 5,
  rounds: [failover, raftByHand, majority, twoLeaders, outage, figure8],
};
