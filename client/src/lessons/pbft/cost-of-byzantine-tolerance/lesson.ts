import type { MessageDisplayInfo, NodeId } from '@quorate/shared/core';
import { textbookRaft } from '../../../protocols/raft/options.js';
import { startRun, watchingSpeed } from '../../common/start.js';
import { defineLesson, type StudentTask } from '../../lesson.js';
import { commit, electionTimeout, electLeader, untilCommitted } from '../../raft/set-up.js';
import { takeNodes, without } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';
import { listExecutedCommands, listViolatedInvariants, splitByBatch } from '../queries.js';
import {
  type HeldProposal,
  proposeFirst,
  proposeNext,
  runPrePreparePhase,
  startPbft,
  untilExecuted,
} from '../set-up.js';
import { type PbftCost, text } from './text.js';

/** One Byzantine leader breaks Raft. PBFT survives it, at a quadratic cost in messages (PBFT, section 4.2). */
export const costOfByzantineTolerance = defineLesson({
  text,
  nodeCount: 7,
  code: {
    path: 'shared/src/protocols/pbft/normal-case.ts',
    functionName: 'markPreparedIfQuorum',
    load: () => import('../../../../../shared/src/protocols/pbft/normal-case.ts?raw'),
  },
  steps: {
    raft: { panel: 'nodes' },
    predictRaft: { panel: 'nodes', answer: 'diverge' },
    violated: { panel: 'invariants' },
    pbft: { panel: 'messages' },
    survived: { panel: 'nodes' },
    predictCost: { answer: 'quadratic' },
    conclusion: {},
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const voters = await startRun(stage, 'raft', 4, textbookRaft);
    const [leader] = voters;
    await stage.hold(electionTimeout);
    await electLeader(stage, leader);
    const index = await commit(stage, leader, pizza, voters);
    const raft = countRaftMessages(stage, index);
    yield { step: 'raft', facts: { leader, pizza, raft }, entry: index, task: equivocate(leader) };

    await stage.setSpeed(watchingSpeed);
    await stage.runTo({ event: 'send', minEntries: 1 }, [leader], () => stage.beginSubmit(leader, tea));
    yield { step: 'predictRaft', facts: { leader, tea }, entry: index + 1 };

    const followers = without(voters, leader);
    const findVictims = () =>
      followers.filter((node) => !listExecutedCommands(stage.events(), node).includes(tea));
    await stage.resume();
    await untilCommitted(stage, leader, voters);
    await stage.until(
      () => findVictims().length === 1 && listViolatedInvariants(stage.cluster.safety()).length > 0,
    );
    const [victim] = takeNodes(1, findVictims());
    yield { step: 'violated', facts: { victim, others: without(followers, victim), tea } };

    const replicas = await startPbft(stage, 4);
    const [primary, , , client] = replicas;
    const cost = await measurePbft(stage, await proposeFirst(stage, client, pizza));
    yield { step: 'pbft', facts: { ...cost, primary, pizza }, task: equivocate(primary) };

    const attack = await proposeNext(stage, client, tea);
    await (await runPrePreparePhase(stage, attack)).release();
    const { matching, conflicting } = splitByBatch(
      stage,
      primary,
      without(replicas, primary),
      attack.sequence,
    );
    await stage.setSpeed(watchingSpeed);
    await stage.resume();
    await untilExecuted(stage, matching, attack.sequence);
    yield { step: 'survived', facts: { victim: takeNodes(1, conflicting)[0], others: matching, tea } };

    const [, , , , , , lastReplica] = await startPbft(stage, 7);
    const proposal = await proposeFirst(stage, lastReplica, pizza);
    yield { step: 'predictCost', facts: { pizza, four: cost.total } };

    const { total: seven } = await measurePbft(stage, proposal);
    yield { step: 'conclusion', facts: { raft, four: cost.total, seven } };
  },
});

function equivocate(node: NodeId): StudentTask {
  return { action: 'becomeByzantine', strategy: 'equivocating', nodes: [node] };
}

/** Counts the messages that replicated and acknowledged the Raft entry at this index. */
function countRaftMessages(stage: Stage, index: number): number {
  return countMessages(
    stage,
    ({ entries, summary }) =>
      (entries > 0 && summary['prevLogIndex'] === index - 1) || summary['matchIndex'] === index,
  );
}

/** Runs until every replica has executed the proposal, pauses, and counts the messages of each phase. */
async function measurePbft(stage: Stage, { sequence, send }: HeldProposal): Promise<PbftCost> {
  await send();
  // At a lower speed, the space-time diagram would be too short for all three phases.
  await stage.setSpeed(watchingSpeed);
  await stage.resume();
  await untilExecuted(stage, stage.status.voters, sequence);
  await stage.pause();
  const count = (phase: string): number =>
    countMessages(stage, ({ kind, summary }) => kind === phase && summary['sequence'] === sequence);
  const [prePrepares, prepares, commits] = [count('PrePrepare'), count('Prepare'), count('Commit')];
  return { prePrepares, prepares, commits, total: prePrepares + prepares + commits };
}

/** Counts the matching messages in the trace. Repeats from one sender to one receiver count once. */
function countMessages(stage: Stage, matches: (message: MessageDisplayInfo) => boolean): number {
  const links = stage
    .events()
    .flatMap((event) => (event.type === 'sent' && matches(event.info) ? `${event.node} ${event.to}` : []));
  return new Set(links).size;
}
