import {
  compareIds,
  type Effect,
  emptyLogObservation,
  formatNodeList,
  type NodeId,
  type Observation,
  type Process,
  type ProcessEvent,
  type ProtocolInstance,
} from '../core/index.js';
import { startGracePeriod, toTimeExcludingPauses } from './awake-time.js';
import { onHeartbeat, onHeartbeatTimeout, onSignOfLife, sendPing } from './heartbeat.js';
import { onIncarnationPersisted, recoverIncarnation, refuteSuspicion } from './incarnation.js';
import { applyMemberUpdate } from './members.js';
import type { Ack, DetectorMessage, Ping, PingReq, PingReqResponse } from './messages.js';
import { chooseNodesToMonitor } from './monitoring.js';
import type { DetectorOptions } from './options.js';
import { createDetectorState, type DetectorState, getMemberStatusReport, type MemberState } from './state.js';
import { type DetectorStepContext, heartbeatTimerName, send } from './step.js';
import {
  evaluateSuspicions,
  findProbeForResponse,
  onHelperCannotReachTarget,
  onLinkLost,
} from './suspicion.js';

/**
 * The failure detector process, which combines phi accrual with SWIM. It notifies the layer above whenever it
 * starts or stops suspecting a node.
 */
export const failureDetector: Process<DetectorState, DetectorMessage, DetectorOptions> = {
  create: createDetectorState,
  step,
  observe,
};

/**
 * Wraps the failure detector so that a protocol can list it among its processes (`instances`). `read`
 * extracts the detector's options from the protocol's options.
 *
 * The protocol's message type must include `DetectorMessage`, and its `parseMessage` must pass those messages
 * to `parseDetectorMessage`.
 */
export function createFailureDetectorLayer<Message extends { readonly type: string }, Options>(
  read: (options: Options) => DetectorOptions,
  runsAt: 'servers' | 'all' = 'servers',
): ProtocolInstance<DetectorState, Message | DetectorMessage, Options> {
  const process: Process<DetectorState, DetectorMessage, Options> = {
    ...failureDetector,
    create: (init) => failureDetector.create({ ...init, options: read(init.options) }),
  };
  return { process, runsAt };
}

function step(state: DetectorState, event: ProcessEvent<DetectorMessage>): Effect<DetectorMessage>[] {
  const current: DetectorStepContext = { state, now: toTimeExcludingPauses(state, event.now), effects: [] };
  trackLink(state, event);
  if (event.type === 'start') recoverIncarnation(current, event.disk);
  else if (event.type === 'persisted') {
    if (onIncarnationPersisted(current)) startProbing(current);
  } else if (state.incarnation.current > 0) handle(current, event);
  if (mayChangeSuspicions(event)) evaluateSuspicions(current);
  return current.effects;
}

/**
 * Returns whether suspicions must be re-evaluated after this event. It is false for all messages except the
 * result of an indirect probe, because no other message needs an immediate re-evaluation.
 */
function mayChangeSuspicions(event: ProcessEvent<DetectorMessage>): boolean {
  return event.type !== 'deliver' || event.message.type === 'pingReqResponse';
}

/** Starts watching and pinging peers once the incarnation number is durable. */
function startProbing(step: DetectorStepContext): void {
  chooseNodesToMonitor(step);
  onHeartbeatTimeout(step);
}

function trackLink({ linked }: DetectorState, event: ProcessEvent<DetectorMessage>): void {
  if (event.type === 'peerUp') linked[event.peer] = true;
  if (event.type === 'peerDown') delete linked[event.peer];
}

function handle(step: DetectorStepContext, event: ProcessEvent<DetectorMessage>): void {
  switch (event.type) {
    case 'deliver':
      return onDeliver(step, event.from, event.message);
    case 'timeout':
      if (event.timer === heartbeatTimerName) onHeartbeatTimeout(step);
      return;
    case 'peerUp':
      return onPeerUp(step, event.peer);
    // A closed tab drops its links immediately, which is detected much sooner than silence.
    case 'peerDown':
    case 'connectFailed':
      return onLinkLost(step, event.peer);
    case 'clockJumped':
      return startGracePeriod(step.state, step.now);
    // The detector serves no requests, has no store and depends on no other process.
    default:
      return;
  }
}

/**
 * Pings a newly connected peer unless it is known to be alive. A suspected peer can then refute the
 * suspicion, and an unknown one becomes a member by answering.
 */
function onPeerUp(step: DetectorStepContext, peer: NodeId): void {
  if (step.state.members[peer]?.status !== 'alive') sendPing(step, peer, 0);
}

function onDeliver(step: DetectorStepContext, from: NodeId, message: DetectorMessage): void {
  const { incarnation, suspectedIncarnation, updates } = message;
  onSignOfLife(step, from);
  applyMemberUpdate(step, { node: from, status: 'alive', incarnation });
  for (const update of updates) applyMemberUpdate(step, update);
  if (suspectedIncarnation !== null) refuteSuspicion(step, suspectedIncarnation);
  switch (message.type) {
    case 'ping':
      return onPing(step, from, message);
    case 'ack':
      return onAck(step, from, message);
    case 'pingReq':
      return onPingReq(step, from, message);
    case 'pingReqResponse':
      return onPingReqResponse(step, from, message);
  }
}

function onPing(step: DetectorStepContext, from: NodeId, { sequence, onBehalfOf }: Ping): void {
  send(step, from, { type: 'ack', sequence, onBehalfOf });
}

/**
 * Handles an ACK. A node that probes on behalf of another needs no state to relay the ACK, because the ACK
 * names the node that requested the probe.
 */
function onAck(step: DetectorStepContext, from: NodeId, { sequence, onBehalfOf }: Ack): void {
  if (onBehalfOf === null) return onHeartbeat(step, from, sequence);
  if (!Object.hasOwn(step.state.members, onBehalfOf)) return;
  respond(step, onBehalfOf, sequence, from, true);
}

function onPingReq(step: DetectorStepContext, from: NodeId, { sequence, target, held }: PingReq): void {
  applyMemberUpdate(step, { node: target, ...held });
  if (Object.hasOwn(step.state.linked, target))
    send(step, target, { type: 'ping', sequence, onBehalfOf: from });
  else respond(step, from, sequence, target, false);
}

function respond(
  step: DetectorStepContext,
  to: NodeId,
  sequence: number,
  target: NodeId,
  reached: boolean,
): void {
  const held = getMemberStatusReport(step.state, target);
  send(step, to, { type: 'pingReqResponse', sequence, target, reached, held });
}

function onPingReqResponse(step: DetectorStepContext, from: NodeId, message: PingReqResponse): void {
  const { sequence, target, reached, held } = message;
  applyMemberUpdate(step, { node: target, ...held });
  const probe = findProbeForResponse(step.state, target, sequence);
  if (probe === null) return;
  if (reached) onSignOfLife(step, target);
  else onHelperCannotReachTarget(probe, from);
}

function observe(state: DetectorState): Observation {
  const named = (isNamed: (member: MemberState) => boolean): string => {
    const found = Object.entries(state.members).filter(([, member]) => isNamed(member));
    return formatNodeList(found.map(([node]) => node).sort(compareIds));
  };
  return {
    ...emptyLogObservation,
    role: 'detector',
    detail: {
      incarnation: state.incarnation.current,
      members: Object.keys(state.members).length,
      watched: Object.keys(state.watches).length,
      suspected: named(({ isSuspected }) => isSuspected),
      confirmed: named(({ status }) => status === 'confirmed'),
    },
  };
}
