import type { NodeId } from '@quorate/protocols/core';
import { takeNodes, without } from '../../activities/stage/nodes.js';
import type { Hold, Stage } from '../../activities/stage/stage.js';
import { closeUpSpeed, watchingSpeed } from '../../activities/stage/start.js';
import { exampleValues } from '../../ui/text/example-values.js';
import type { RequestIndex } from './break-pbft/slot/slot-messages.js';
import { findQueuedDigest, findSlot, listExecutedCommands } from './queries.js';
import { phaseMs, runPrePreparePhase, startPbft } from './set-up.js';

/* Attacks in which two clients' requests, pizza and tea, compete for sequence number 1. */

/** The clients retransmit regularly, because a Byzantine node can only use requests that arrive after it turns Byzantine. */
const options = { traceRequests: true, retryMinMs: 500, retryMaxMs: 500, requestTimeoutMs: 600_000 };

/** Starts PBFT, and pauses once the primary has both requests. Returns the hold on its PRE-PREPAREs for pizza. */
export async function startWithRivalRequests(stage: Stage, count: number): Promise<Hold> {
  const { pizza, tea } = exampleValues.value;
  await startPbft(stage, count, options);
  const [primary] = takeNodes(1, stage.status.voters);
  const prePrepares = await stage.hold({ event: 'send', kind: 'PrePrepare' });
  for (const [i, client] of getClients(stage).entries()) {
    stage.beginSubmit(client, i === 0 ? pizza : tea);
    await stage.until(() => stage.observe(primary)?.detail['waiting'] === i + 1);
  }
  await stage.pause();
  return prePrepares;
}

/** Lets a Byzantine primary send its PRE-PREPAREs, and pauses. Returns the hold on the PREPAREs. */
export async function sendRivalPrePrepares(
  stage: Stage,
  prePrepares: Hold,
  attackers: readonly NodeId[],
): Promise<Hold> {
  await runUntilRetransmitted(stage, attackers);
  await stage.setSpeed(closeUpSpeed);
  const prepares = await runPrePreparePhase(stage, 1, prePrepares.release);
  // The lessons end before sequence number 2.
  await stage.hold({ event: 'send', kind: 'PrePrepare' });
  return prepares;
}

/**
 * An experiment in which the first `attackerCount` replicas collude. In every phase, they send each correct replica
 * its item of `requests`: 0 for pizza, 1 for tea, or null for nothing. Returns the commands that the correct replicas
 * have executed. It needs a simulation, because a real tab accepts choices only from its own user.
 */
export async function* runAttack(
  stage: Stage,
  attackerCount: number,
  requests: readonly (RequestIndex | null)[],
): AsyncGenerator<void, readonly string[]> {
  const holds = [
    await startWithRivalRequests(stage, attackerCount + requests.length),
    await stage.hold({ event: 'send', kind: 'Prepare' }),
    await stage.hold({ event: 'send', kind: 'Commit' }),
  ];
  const attackers = stage.status.voters.slice(0, attackerCount);
  const correct = without(stage.status.voters, ...attackers);
  const [primary] = takeNodes(1, attackers);
  const getDigest = (client: NodeId) => stage.until(() => findQueuedDigest(stage.events(), primary, client));
  const [first, second] = getClients(stage);
  const slot = { epoch: 0, sequence: 1, digests: [await getDigest(first), await getDigest(second)] as const };
  await stage.control(({ byzantine }, run) => byzantine.deal(attackers, slot, run));
  await runUntilRetransmitted(stage, [primary]);
  yield;

  for (const node of attackers)
    for (const phase of [node === primary ? 'PrePrepare' : 'Prepare', 'Commit'] as const)
      for (const [i, to] of correct.entries())
        await stage.control(({ byzantine }, run) =>
          byzantine.choose(node, { phase, to, request: requests[i] ?? null }, run),
        );
  await stage.setSpeed(watchingSpeed);
  for (const hold of holds) {
    await hold.release();
    await stage.runFor(phaseMs);
  }
  return correct.flatMap((node) => listExecutedCommands(stage.events(), node));
}

/** Returns the backup that has accepted another request than the primary's own. */
export function findDeceivedBackup(stage: Stage): NodeId {
  const { voters } = stage.status;
  const digests = voters.map((node) => findSlot(stage.observe(node), 1)?.digest);
  return takeNodes(
    1,
    voters.filter((_, i) => digests[i] !== digests[0]),
  )[0];
}

function getClients(stage: Stage) {
  return takeNodes(2, stage.status.voters.slice(-2));
}

/** Runs until every replica has both requests and the attackers have received them again, and pauses. */
async function runUntilRetransmitted(stage: Stage, attackers: readonly NodeId[]): Promise<void> {
  const since = stage.status.traceCursor;
  const hasReceived = (node: NodeId, client: NodeId) =>
    stage
      .events(since)
      .some(
        (event) =>
          event.type === 'delivered' && event.node === node && event.info.summary['client'] === client,
      );
  const clients = getClients(stage);
  await stage.resume();
  await stage.until(() => attackers.every((node) => clients.every((client) => hasReceived(node, client))));
  await stage.until(() => stage.status.voters.every((node) => stage.observe(node)?.detail['waiting'] === 2));
  await stage.pause();
}
