import {
  compareIds,
  type Effect,
  formatNodeList,
  type NodeId,
  type Observation,
  type Process,
  type ProcessEvent,
} from '../core/index.js';
import { startGracePeriod, toAwakeTime } from './awake-time.js';
import { onHeartbeat, onHeartbeatTimeout, onSignOfLife, ping } from './heartbeat.js';
import { onPersisted, recoverIncarnation, refuteSuspicion } from './incarnation.js';
import { applyUpdate } from './members.js';
import type { Ack, DetectorMessage, Ping, PingReq, PingReqResponse } from './messages.js';
import type { DetectorOptions } from './options.js';
import { createState, type DetectorState, type MemberState, statusReportFor } from './state.js';
import { heartbeatTimer, type Step, send } from './step.js';
import { evaluateSuspicions, findProbe, onHelperUnreachable, onLinkLost } from './suspicion.js';
import { chooseWatched } from './watching.js';

/** The failure detector process, which combines phi accrual with SWIM. It emits `Suspicion` indications. */
export const detector: Process<DetectorState, DetectorMessage, DetectorOptions> = {
  create: createState,
  step,
  observe,
};

function step(state: DetectorState, event: ProcessEvent<DetectorMessage>): Effect<DetectorMessage>[] {
  const current: Step = { state, now: toAwakeTime(state, event.now), effects: [] };
  trackLink(state, event);
  if (event.type === 'start') recoverIncarnation(current, event.disk);
  else if (event.type === 'persisted') {
    if (onPersisted(current)) startProbing(current);
  } else if (state.incarnation.current > 0) handle(current, event);
  if (mayChangeSuspicions(event)) evaluateSuspicions(current);
  return current.effects;
}

/**
 * Returns whether suspicions must be re-evaluated after this event. Among messages, only an indirect probe's
 * result can cause an immediate suspicion. The rest wait for the next timer.
 */
function mayChangeSuspicions(event: ProcessEvent<DetectorMessage>): boolean {
  return event.type !== 'deliver' || event.message.type === 'pingReqResponse';
}

/** Starts watching and pinging peers once the incarnation number is durable. */
function startProbing(step: Step): void {
  chooseWatched(step);
  onHeartbeatTimeout(step);
}

function trackLink({ linked }: DetectorState, event: ProcessEvent<DetectorMessage>): void {
  if (event.type === 'peerUp') linked[event.peer] = true;
  if (event.type === 'peerDown') delete linked[event.peer];
}

function handle(step: Step, event: ProcessEvent<DetectorMessage>): void {
  switch (event.type) {
    case 'deliver':
      return onDeliver(step, event.from, event.message);
    case 'timeout':
      if (event.timer === heartbeatTimer) onHeartbeatTimeout(step);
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
function onPeerUp(step: Step, peer: NodeId): void {
  if (step.state.members[peer]?.status !== 'alive') ping(step, peer, 0);
}

function onDeliver(step: Step, from: NodeId, message: DetectorMessage): void {
  const { incarnation, suspectedIncarnation, updates } = message;
  onSignOfLife(step, from);
  applyUpdate(step, { node: from, status: 'alive', incarnation });
  for (const update of updates) applyUpdate(step, update);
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

function onPing(step: Step, from: NodeId, { sequence, onBehalfOf }: Ping): void {
  send(step, from, { type: 'ack', sequence, onBehalfOf });
}

/**
 * Handles an ACK. A helper keeps no state for indirect probes, because the ACK names the node that requested
 * the probe.
 */
function onAck(step: Step, from: NodeId, { sequence, onBehalfOf }: Ack): void {
  if (onBehalfOf === null) return onHeartbeat(step, from, sequence);
  if (!Object.hasOwn(step.state.members, onBehalfOf)) return;
  respond(step, onBehalfOf, sequence, from, true);
}

function onPingReq(step: Step, from: NodeId, { sequence, target, held }: PingReq): void {
  applyUpdate(step, { node: target, ...held });
  if (Object.hasOwn(step.state.linked, target))
    send(step, target, { type: 'ping', sequence, onBehalfOf: from });
  else respond(step, from, sequence, target, false);
}

function respond(step: Step, to: NodeId, sequence: number, target: NodeId, reached: boolean): void {
  const held = statusReportFor(step.state, target);
  send(step, to, { type: 'pingReqResponse', sequence, target, reached, held });
}

function onPingReqResponse(step: Step, from: NodeId, message: PingReqResponse): void {
  const { sequence, target, reached, held } = message;
  applyUpdate(step, { node: target, ...held });
  const probe = findProbe(step.state, target, sequence);
  if (probe === null) return;
  if (reached) onSignOfLife(step, target);
  else onHelperUnreachable(probe, from);
}

function observe(state: DetectorState): Observation {
  const named = (isNamed: (member: MemberState) => boolean): string => {
    const found = Object.entries(state.members).filter(([, member]) => isNamed(member));
    return formatNodeList(found.map(([node]) => node).sort(compareIds));
  };
  return {
    role: 'detector',
    epoch: 0,
    leader: null,
    firstIndex: 1,
    lastIndex: 0,
    commitIndex: 0,
    appliedIndex: 0,
    logEpochs: [],
    detail: {
      incarnation: state.incarnation.current,
      members: Object.keys(state.members).length,
      watched: Object.keys(state.watches).length,
      suspected: named(({ isSuspected }) => isSuspected),
      confirmed: named(({ status }) => status === 'confirmed'),
    },
  };
}
