import {
  type Effect,
  emptyLogObservation,
  type Observation,
  type Process,
  type ProcessEvent,
  type RequestId,
} from '../../../core/index.js';
import { chooseSessionId } from '../../../store/index.js';
import type { PbftMessage } from '../messages.js';
import type { PbftOptions } from '../options.js';
import { getPrimaryForView } from '../replica-group.js';
import {
  type ClientState,
  createClient,
  incarnationWriteId,
  type PbftClientStepContext,
} from './client-state.js';
import { enqueue, pendingOperations, refuse } from './queue.js';
import { onDeliver } from './replies.js';
import { multicastNewRequests, onPeerDown, onRetryTimeout } from './retries.js';
import { multicastTimer, sendQueuedOperations } from './sending.js';
import { findHighestConfirmedView } from './votes.js';

const incarnationKey = 'incarnation';
/**
 * Size of the range of request numbers that the client reserves at each restart, so that it never reuses a
 * number.
 */
const requestsPerIncarnation = 2 ** 32;
/**
 * The PBFT client, which runs on every node. It signs each request and sends it to the primary. After a
 * timeout it retransmits to all replicas. It accepts a result once enough replicas agree on it.
 */
export const pbftClient: Process<ClientState, PbftMessage, PbftOptions> = {
  create: createClient,
  step,
  observe,
};

function step(state: ClientState, event: ProcessEvent<PbftMessage>): Effect<PbftMessage>[] {
  const step: PbftClientStepContext = { state, now: event.now, effects: [] };
  switch (event.type) {
    case 'start':
      startIncarnation(step, event.disk.values[incarnationKey]);
      break;
    case 'propose':
      submitOperation(step, event.request, 'write', event.operation);
      break;
    case 'read':
      submitOperation(step, event.request, 'read', event.operation);
      break;
    // PBFT supports neither membership changes nor leadership transfer.
    case 'control':
      refuse(step, event.request, 'unsupported');
      break;
    case 'deliver':
      if (state.group.replicas.includes(event.from)) onDeliver(step, event.from, event.message);
      break;
    case 'timeout':
      if (event.timer === multicastTimer) multicastNewRequests(step);
      else onRetryTimeout(step);
      break;
    case 'peerUp':
      if (!state.connectedPeers.includes(event.peer)) state.connectedPeers.push(event.peer);
      break;
    case 'peerDown':
      onPeerDown(step, event.peer);
      break;
    default:
      break;
  }
  sendQueuedOperations(step);
  return step.effects;
}

function startIncarnation(step: PbftClientStepContext, stored: unknown): void {
  const { state } = step;
  state.incarnation = (typeof stored === 'number' ? stored : 0) + 1;
  state.nextNumber = state.incarnation * requestsPerIncarnation + 1;
  state.nextRead = state.nextNumber;
  state.session = chooseSessionId(state.incarnation, state.seed);
  const ops = [{ kind: 'set', key: incarnationKey, value: state.incarnation }] as const;
  step.effects.push({ type: 'persist', write: incarnationWriteId, ops });
}

function submitOperation(
  step: PbftClientStepContext,
  request: RequestId,
  mode: 'write' | 'read',
  operation: Uint8Array,
): void {
  const { state } = step;
  const { options } = state;
  if (operation.length > options.commandBytesMax) return refuse(step, request, 'too-large');
  if (pendingOperations(state).length >= options.clientRequestsMax) return refuse(step, request, 'busy');
  enqueue(step, request, mode, operation);
}

function observe(state: ClientState): Observation {
  const view = findHighestConfirmedView(state.group, state.views);
  return {
    ...emptyLogObservation,
    role: 'client',
    epoch: view,
    leader: getPrimaryForView(state.group, view),
    detail: { session: state.session, waiting: state.waiting.length, messages: state.inFlight.length },
  };
}
