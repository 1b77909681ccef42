import type { NodeId } from '@quorate/protocols/core';
import type { HoldableEvent } from '@quorate/runtime';
import { anyNodeWildcard, type ContestedSlot, manualPhases } from '@quorate/runtime/faults';
import type { Nodes } from '../../../../activities/stage/nodes.js';
import type { Stage } from '../../../../activities/stage/stage.js';
import { areConnected } from '../../../../activities/stage/start.js';
import { findQueuedDigest } from '../../queries.js';
import { viewTimeout } from '../../set-up.js';
import { formatRequest } from './SlotTables.js';

/** The primary orders one request at a time, and the clients wait for as long as the players take. */
const options = { pipelineMax: 1, traceRequests: true, requestTimeoutMs: 600_000 };

/**
 * Starts PBFT with two pending requests, pizza and tea, and lets `players` play their replicas by hand for
 * sequence number 1. The replicas' timers and the messages of all three phases are held.
 */
export async function startContestedSlot(
  stage: Stage,
  replicas: Nodes<4>,
  players: readonly NodeId[],
  { isSecret }: { readonly isSecret: boolean },
): Promise<ContestedSlot> {
  // The clients are backups, so that they can retransmit their requests to a primary that reloads.
  const [primary, witness, ...clients] = replicas;
  // Unlike those of `Stage.hold`, these breakpoints outlast the script.
  const hold = (on: HoldableEvent) =>
    stage.control(({ breakpoints }, run) => breakpoints.add({ action: 'hold', on }, run));
  await stage.setSpeed(1);
  await stage.start({ protocol: 'pbft', voters: replicas, options });
  await hold(viewTimeout);
  await stage.until(() => replicas.every((node) => stage.observe(node)) && areConnected(stage, replicas));
  await hold({ event: 'timeout', timer: 'status' });
  for (const kind of manualPhases) await hold({ event: 'send', kind });

  const requests = [formatRequest(0), formatRequest(1)] as const;
  const submit = (client: NodeId, value: string): Promise<string> => {
    const since = stage.status.traceCursor;
    stage.beginSubmit(client, value);
    return stage.until(() => findQueuedDigest(stage.events(since), witness, client));
  };
  // The requests reach the primary only once the run is secret, or everyone would know which it should propose.
  await stage.setFaults([{ kind: 'cut', from: anyNodeWildcard, to: primary }]);
  const digests = [await submit(clients[0], requests[0]), await submit(clients[1], requests[1])] as const;
  const slot = { epoch: 0, sequence: 1, digests };
  if (isSecret) await hold({ event: 'report' });
  await stage.control(({ byzantine }, run) => byzantine.deal(players, slot, run));
  await stage.setFaults([]);
  // A simulation has no fixed time for the first phase, in which the clients would retransmit.
  if (stage.cluster.hasSharedClock) await stage.until(() => stage.observe(primary)?.detail['waiting'] === 2);
  return slot;
}
