import type { NodeId } from '@quorate/shared/core';
import {
  clearBreakpoints,
  fastForward,
  findLeader,
  findSummary,
  haveAllDecided,
  listDecided,
  listDown,
  listUp,
} from '../../../activities/lab/common/cluster.js';
import {
  createLinksMove,
  createSubmitMove,
  isIsolated,
  listReconnectMoves,
} from '../../../activities/lab/common/moves.js';
import { defineRound, type Lab, type LabStep, type RoundContext } from '../../../activities/lab/lab.js';
import { without } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { startWithLeader } from '../lab-set-up.js';
import { electionTimeout } from '../set-up.js';
import { type RaftFacts, text } from './text.js';

type Context = RoundContext<RaftFacts>;

/** How long the last round waits for the remaining tabs once a majority has recovered. */
const stragglerMs = 20_000;
/** How long the state must be unchanged before tabs count as closed. Members close them at about the same time. */
const closingMs = 1_500;

async function setUp(stage: Stage, players: readonly NodeId[]) {
  const leader = await startWithLeader(stage, players);
  const { pizza, tea, bulgogi } = exampleValues.value;
  const count = players.length;
  const majority = Math.floor(count / 2) + 1;
  return {
    pizza,
    tea,
    bulgogi,
    command: pizza,
    tries: 1,
    leader,
    count,
    majority,
    tolerated: count - majority,
  };
}

/** Also commits a first command, and keeps the leader in place until the breakpoints are cleared. */
async function setUpWithCommand(stage: Stage, players: readonly NodeId[]) {
  const facts = await setUp(stage, players);
  await stage.hold(electionTimeout);
  const { leader, term } = await stage.until(() => findLeader(stage));
  stage.beginSubmit(leader, facts.pizza);
  const isCommitted = (): boolean => haveAllDecided(stage, facts.pizza);
  await fastForward(stage, isCommitted);
  await stage.until(isCommitted);
  return { ...facts, leader, oldLeader: leader, oldTerm: term };
}

function isOldLeaderInPlace({ stage, facts }: Context): boolean {
  return findLeader(stage, [facts.oldLeader])?.term === facts.oldTerm;
}

function nameTry(command: string, number: number): string {
  return number === 1 ? command : `${command} ${number}`;
}

/** Ends a round whose first leader no longer leads. A slow tab can cause that without any crash. */
function concludeWithoutOldLeader({ stage, facts }: Context) {
  return { verdict: stage.isUp(facts.oldLeader) ? 'steppedDown' : 'leaderCrashed' };
}

/** Ends a step once every running node has committed the command. */
function checkCommitted(stage: Stage, command: string) {
  const leader = findLeader(stage);
  return (
    leader !== undefined && haveAllDecided(stage, command) && { facts: { down: listDown(stage), ...leader } }
  );
}

const commit = defineRound<RaftFacts>({
  text: () => text.value.commit,
  answer: 'viaLeader',
  setUp,
  steps: {
    atLeader: {
      moves: ({ stage, facts }, player) =>
        findLeader(stage)?.leader === player ? [createSubmitMove(stage, player, facts.pizza)] : [],
      check: ({ stage, facts }) => checkCommitted(stage, facts.pizza),
    },
    atFollower: {
      moves: ({ stage, facts }, player) =>
        findLeader(stage)?.leader === player ? [] : [createSubmitMove(stage, player, facts.tea)],
      check: ({ stage, facts }) => checkCommitted(stage, facts.tea),
    },
  },
  verdicts: { committed: 'solved' },
});

const failover = defineRound<RaftFacts>({
  text: () => text.value.failover,
  answer: 'timeout',
  setUp: setUpWithCommand,
  steps: {
    close: {
      mayClose: () => true,
      check: (context) => {
        const down = listDown(context.stage);
        if (!isOldLeaderInPlace(context)) return {};
        return down.length > 0 && { verdict: 'followerClosed', facts: { down } };
      },
    },
    elect: {
      enter: ({ stage }) => clearBreakpoints(stage),
      check: ({ stage, facts }) => {
        const elected = findLeader(stage);
        return elected !== undefined && elected.term > facts.oldTerm && { facts: elected };
      },
    },
    submit: {
      moves: ({ stage, facts }, player) => [createSubmitMove(stage, player, facts.tea)],
      check: ({ stage, facts }) => checkCommitted(stage, facts.tea),
    },
  },
  verdicts: { elected: 'solved', followerClosed: 'lost' },
});

/** The group closes tabs and tries a command. Each try has its own command. */
const tryCommand: LabStep<RaftFacts> = {
  mayClose: () => true,
  mayLoseQuorum: true,
  settleMs: closingMs,
  moves: ({ stage, facts }, player) => [createSubmitMove(stage, player, facts.command)],
  check: ({ stage, facts, answers }) => {
    const { command, pizza, tries, tolerated } = facts;
    const down = listDown(stage);
    if (down.length > tolerated)
      return Object.values(answers).includes(command) && { verdict: 'tooMany', facts: { down } };
    if (!haveAllDecided(stage, command)) return false;
    return {
      next: down.length === tolerated ? 'oneMore' : 'tryMore',
      facts: { down, command: nameTry(pizza, tries + 1), tries: tries + 1 },
    };
  },
};

const majority = defineRound<RaftFacts>({
  text: () => text.value.majority,
  answer: 'minority',
  setUp,
  steps: {
    tryFirst: tryCommand,
    tryMore: tryCommand,
    oneMore: {
      mayClose: ({ stage, facts }) => listUp(stage).length >= facts.majority,
      mayLoseQuorum: true,
      moves: ({ stage, facts }, player) =>
        listUp(stage).length < facts.majority ? [createSubmitMove(stage, player, facts.bulgogi)] : [],
      check: ({ facts, answers }) => Object.values(answers).includes(facts.bulgogi) && {},
    },
    stalled: {
      mayLoseQuorum: true,
      // The request is lost if its client's tab closes, so the others can submit it too.
      moves: ({ stage, facts }, player) => [createSubmitMove(stage, player, facts.bulgogi)],
      check: ({ stage, facts }) => checkCommitted(stage, facts.bulgogi),
    },
  },
  verdicts: { found: 'solved', tooMany: 'lost' },
});

const twoLeaders = defineRound<RaftFacts>({
  text: () => text.value.twoLeaders,
  answer: 'overwritten',
  setUp: setUpWithCommand,
  steps: {
    cut: {
      moves: ({ stage }, player) => [createLinksMove(stage, player)],
      check: (context) => {
        const { stage, players, facts } = context;
        if (!isOldLeaderInPlace(context)) return concludeWithoutOldLeader(context);
        if (without(players, facts.oldLeader).some((node) => isIsolated(stage, node)))
          return { verdict: 'followerCut' };
        return isIsolated(stage, facts.oldLeader) && {};
      },
    },
    elect: {
      enter: ({ stage }) => clearBreakpoints(stage),
      moves: ({ stage, facts }, player) =>
        player === facts.oldLeader ? [] : listReconnectMoves(stage, player),
      check: ({ stage, players, facts }) => {
        if (!isIsolated(stage, facts.oldLeader)) return { next: 'cut' };
        const elected = findLeader(stage, without(players, facts.oldLeader));
        return elected !== undefined && { facts: elected };
      },
    },
    submit: {
      moves: ({ stage, facts: { oldLeader, tea, bulgogi } }, player) => {
        if (player === oldLeader) return [createSubmitMove(stage, player, tea)];
        return listDecided(stage, player).includes(bulgogi) ? [] : [createSubmitMove(stage, player, bulgogi)];
      },
      check: (context) => {
        const { stage, facts, answers } = context;
        const old = findSummary(stage, facts.oldLeader)?.observation;
        if (old === undefined || !isOldLeaderInPlace(context)) return concludeWithoutOldLeader(context);
        const isAppended = answers[facts.oldLeader] === facts.tea && old.lastIndex > old.commitIndex;
        return (
          isAppended && listUp(stage).some((node) => listDecided(stage, node).includes(facts.bulgogi)) && {}
        );
      },
    },
    heal: {
      moves: ({ stage }, player) => listReconnectMoves(stage, player),
      check: ({ stage, facts }) => stage.isUp(facts.oldLeader) && haveAllDecided(stage, facts.bulgogi) && {},
    },
  },
  verdicts: { overwritten: 'solved', followerCut: 'lost', leaderCrashed: 'lost', steppedDown: 'lost' },
});

/** Returns whether a node is down or has restarted. While messages are held, a restarted node applies nothing. */
function hasLostMemory(stage: Stage, node: NodeId): boolean {
  return !stage.isUp(node) || findSummary(stage, node)?.observation.appliedIndex === 0;
}

const outage = defineRound<RaftFacts>({
  text: () => text.value.outage,
  answer: 'log',
  setUp: setUpWithCommand,
  steps: {
    closeAll: {
      // No page can observe that every tab is closed. With messages held, the order of the crashes is irrelevant.
      enter: async ({ stage }) => {
        await stage.hold({ event: 'send' });
      },
      mayClose: ({ stage }, player) => !hasLostMemory(stage, player),
      mayLoseQuorum: true,
      settleMs: closingMs,
      check: ({ stage, players }) => players.every((node) => hasLostMemory(stage, node)) && {},
    },
    reopen: {
      enter: ({ stage }) => clearBreakpoints(stage),
      mayLoseQuorum: true,
      check: ({ stage, facts }) => checkCommitted(stage, facts.pizza),
    },
    stragglers: {
      check: ({ stage, facts, elapsedMs }) =>
        (listDown(stage).length === 0 || elapsedMs >= stragglerMs) && checkCommitted(stage, facts.pizza),
    },
  },
  verdicts: { survived: 'solved' },
});

/** A group finds out which crashes and partitions its Raft cluster survives. */
export const crashRaft: Lab = {
  text,
  minPlayers: 3,
  simulatedPlayers: 5,
  rounds: [commit, failover, majority, twoLeaders, outage],
};
