import { majority, type NodeId } from '@quorate/protocols/core';
import { defineRound, type RoundContext } from '../../../activities/lab/lab.js';
import { defineRoundText } from '../../../activities/lab/prose.js';
import {
  clearBreakpoints,
  findSummary,
  isHeld,
  isIsolated,
  labSpeed,
  listDown,
  listStates,
  listUp,
  offerMoves,
  releaseHeld,
  shortcutMs,
} from '../../../activities/lab/round-parts.js';
import { takeNodes, without } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { areConnected } from '../../../activities/stage/start.js';
import { getPaxosNodeState } from '../../../protocols/paxos/ballots.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import prose from './en.md';
import type { PaxosFacts } from './facts.js';
import { text } from './text.js';

type Context = RoundContext<PaxosFacts>;

/** Starts a run in which every node has all three roles, and none proposes unless its user does. */
async function start(stage: Stage, players: readonly NodeId[], backoffMs: number): Promise<void> {
  await stage.setSpeed(labSpeed);
  await stage.start({ protocol: 'paxos', voters: players, options: { backoffMs, retryMs: 600 } });
  await stage.hold({ event: 'timeout', timer: 'ask' });
  await stage.untilEach(players, (node) => stage.observe(node) !== undefined);
  await stage.waitAtMost(shortcutMs, () => areConnected(stage, players));
}

const finish = ({ stage }: Context) => clearBreakpoints(stage);

/** Returns the running nodes that have a value to propose. */
function listProposers(stage: Stage) {
  return listUp(stage).flatMap((node) => {
    const state = findSummary(stage, node)?.observation;
    return state?.detail['wanted'] === undefined ? [] : { ...state, node };
  });
}

function remarkOnCutProposer({ stage }: Context) {
  const cut = listProposers(stage).find(({ node }) => isIsolated(stage, node));
  return cut !== undefined && { name: 'cut', facts: { node: cut.node } };
}

function checkChosen(context: Context, verdict: string) {
  const [chosen] = listStates(context).flatMap((state) => getPaxosNodeState(state).chosen ?? []);
  return chosen !== undefined && { verdict, facts: { value: chosen.text } };
}

/* The normal case */

export const chooseValue = defineRound<PaxosFacts>({
  text: defineRoundText(prose, 'choose'),
  effort: { taps: 10, waitSeconds: 3 },
  answer: 'majority',
  needsQuorum: true,
  async setUp(stage, players) {
    await start(stage, players, 100);
    return { first: takeNodes(1, players)[0] };
  },
  goals: { propose: { check: (context) => checkChosen(context, 'chosen'), remark: remarkOnCutProposer } },
  finish,
  verdicts: { chosen: 'solved' },
});

/* Duelling proposers */

/** Returns the ballots that a majority has promised, in ascending order. */
function listPromised({ history }: Context) {
  return history.listElections().map(({ node, epoch: ballot }) => ({ node, ballot }));
}

/** Offers each proposer's waiting message. Sending it holds the other phase, so a proposer advances by one phase. */
function listSendMoves(context: Context, mayWin: boolean) {
  const { stage } = context;
  const highest = listPromised(context).at(-1)?.ballot ?? 0;
  const moves = listProposers(stage).flatMap(({ node, role, epoch }) => {
    const [kind, next] = role === 'proposing' ? ['Accept', 'Prepare'] : ['Prepare', 'Accept'];
    if (!isHeld(stage, { kind, from: node }) || (kind === 'Accept' && epoch >= highest && !mayWin)) return [];
    const play = async (): Promise<void> => {
      if (!isHeld(stage, { kind: next, from: node })) await stage.hold({ event: 'send', kind: next }, [node]);
      await releaseHeld(stage, { kind, from: node });
    };
    return { name: `send${kind}`, node, label: text.value.send(kind, epoch), play };
  });
  return offerMoves(stage, moves);
}

function remarkOnDuellists(context: Context) {
  const { stage, facts, hasCrashed } = context;
  const proposers = listProposers(stage).map(({ node }) => node);
  if (listDown(stage).includes(facts.first)) return { name: 'down', facts: { node: facts.first } };
  const node = [facts.first, facts.rival].find(
    (each) => stage.isUp(each) && hasCrashed(each) && !proposers.includes(each),
  );
  return node === undefined ? remarkOnCutProposer(context) : { name: 'restarted', facts: { node } };
}

/** Explains why the proposer with the highest ballot has no button, unless the first proposer is outbidding it. */
function remarkOnHighestBallot(context: Context) {
  const { stage, facts } = context;
  const [highest] = listProposers(stage).toSorted((a, b) => b.epoch - a.epoch);
  return (
    highest?.role === 'proposing' &&
    highest.epoch === listPromised(context).at(-1)?.ballot &&
    highest.node !== facts.first && { name: 'delayed', facts: { node: highest.node } }
  );
}

export const duel = defineRound<PaxosFacts>({
  text: defineRoundText(prose, 'duel'),
  effort: { taps: 14, waitSeconds: 8 },
  answer: 'forever',
  needsQuorum: true,
  async setUp(stage, players) {
    await start(stage, players, 0);
    for (const node of players) await stage.hold({ event: 'send', kind: 'Accept' }, [node]);
    return { first: takeNodes(1, players)[0] };
  },
  goals: {
    propose: {
      check: (context) => {
        const [first] = listPromised(context);
        if (first === undefined) return checkChosen(context, 'chosenEarly');
        const [rival] = takeNodes(1, without(context.players, first.node));
        return { facts: { first: first.node, rival } };
      },
      remark: remarkOnCutProposer,
    },
    outbid: {
      check: (context) => {
        const promised = listPromised(context);
        const [first] = promised;
        const rival = promised.find(({ node }) => node !== first?.node);
        if (first === undefined || rival === undefined) return checkChosen(context, 'chosenEarly');
        return {
          facts: {
            first: first.node,
            firstBallot: first.ballot,
            rival: rival.node,
            rivalBallot: rival.ballot,
          },
        };
      },
      remark: remarkOnCutProposer,
    },
    retake: {
      moves: (context) => listSendMoves(context, false),
      check: (context) => {
        const { first, rivalBallot } = context.facts;
        const facts = listPromised(context).find(
          ({ node, ballot }) => node === first && ballot > rivalBallot,
        );
        return facts === undefined ? checkChosen(context, 'chosenEarly') : { facts };
      },
      remark: (context) => remarkOnDuellists(context) || remarkOnHighestBallot(context),
    },
    choose: {
      moves: (context) => listSendMoves(context, true),
      check: (context) => checkChosen(context, 'chosen'),
      remark: remarkOnDuellists,
    },
  },
  finish,
  verdicts: { chosen: 'solved', chosenEarly: 'unreachable' },
});

/* Changing a chosen value */

/** Finds a later ballot whose proposer wanted another value. A proposer accepts its own proposal at once. */
function checkChallenge(context: Context) {
  const { pizza, firstBallot } = context.facts;
  for (const state of listStates(context)) {
    const {
      node,
      role,
      epoch: ballot,
      detail: { wanted },
    } = state;
    const { accepted } = getPaxosNodeState(state);
    if (role !== 'proposing' || accepted?.ballot !== ballot || ballot <= firstBallot) continue;
    if (typeof wanted === 'string' && wanted !== pizza)
      return {
        verdict: accepted.value.text === pizza ? 'unchanged' : 'misled',
        facts: { node, ballot, value: wanted },
      };
  }
  return false;
}

export const changeChosenValue = defineRound<PaxosFacts>({
  text: defineRoundText(prose, 'change'),
  effort: { taps: 12, waitSeconds: 5 },
  answer: 'never',
  needsQuorum: { without: 'first' },
  async setUp(stage, players) {
    const { pizza } = exampleValues.value;
    const holders = players.slice(0, majority(players.length));
    const [first] = takeNodes(1, holders);
    await start(stage, players, 100);
    // A node that has learned the value would answer its user without starting a ballot.
    await stage.hold({ event: 'send', kind: 'Accepted' });
    await stage.hold({ event: 'send', kind: 'Accept', exceptTo: holders }, [first]);
    stage.beginSubmit(first, pizza);
    await stage.untilEach(holders, (node) => stage.observe(node)?.detail['acceptedValue'] === pizza);
    await stage.hold({ event: 'timeout', timer: 'ballot' }, [first]);
    return { pizza, first, firstBallot: await stage.until(() => stage.observe(first)?.epoch) };
  },
  goals: {
    crash: {
      awaitsCrashOf: ({ facts }) => [facts.first],
      check: ({ facts, hasCrashed }) => hasCrashed(facts.first) && {},
      remark: (context) => {
        const result = checkChallenge(context);
        return result !== false && result.verdict === 'unchanged' && { name: 'adopted', facts: result.facts };
      },
    },
    challenge: {
      check: (context) => checkChallenge(context) || checkChosen(context, 'learned'),
      remark: (context) => {
        const proposers = listProposers(context.stage);
        const isSame =
          proposers.length > 0 && proposers.every(({ detail }) => detail['wanted'] === context.facts.pizza);
        return isSame ? { name: 'sameValue' } : remarkOnCutProposer(context);
      },
    },
  },
  finish,
  verdicts: { unchanged: 'solved', learned: 'unreachable', misled: 'unreachable' },
});
