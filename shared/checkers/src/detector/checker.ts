import {
  defineInvariants,
  type Effect,
  type InvariantChecker,
  ln,
  type NodeId,
  type ProcessEvent,
  type SuspicionChange,
  type Violation,
} from '@quorate/protocols/core';
import { incarnationDiskKey } from '@quorate/protocols/detector/incarnation.js';
import type { DetectorMessage } from '@quorate/protocols/detector/messages.js';
import { computePhi } from '@quorate/protocols/detector/phi.js';
import {
  createMonitoredPeer,
  type DetectorState,
  type MemberState,
  maxMembers,
} from '@quorate/protocols/detector/state.js';
import { ProbeTracker } from './probe-tracker.js';

const descriptions = {
  'incarnation-rises': 'A node’s incarnation number never decreases and is never reused after a restart.',
  'incarnation-needs-disk': 'A node uses only incarnation numbers that it has reserved on disk.',
  'incarnation-is-own':
    'No node records an incarnation number for a member that the member itself has not used.',
  'status-monotonic':
    'A member’s recorded status only advances: an older incarnation never overrides a newer one.',
  'helpers-before-suspicion':
    'A node is suspected only after any available helpers have had time to probe it.',
  'silence-before-suspicion':
    'A node is suspected only after phi has reached the threshold, not counting time for which the detector was paused.',
  'reported-suspicion-needs-silence':
    'A suspicion from another node is indicated only if the suspect has also been silent locally.',
  'refutation-has-time': 'A suspicion is confirmed only after the time allowed for refuting it.',
  'bounded-dissemination':
    'Each update is piggybacked on a limited number of messages, and each message carries a limited number of updates.',
  'within-limits': 'The numbers of watches, samples, helpers and members stay within their limits.',
  'indications-alternate':
    'The suspect and trust indications for a node alternate and match its recorded state.',
  completeness: 'At quiescence, every crashed node is suspected by all running nodes.',
  accuracy: 'At quiescence, no running node is suspected.',
} as const;
type InvariantName = keyof typeof descriptions;
type InvariantFinding = readonly [invariant: InvariantName, reason: string];

/**
 * The detector's invariants: the properties of a failure detector (Chandra and Toueg 1996), SWIM's rules for
 * status updates, and some that are specific to this implementation.
 */
export const detectorInvariants = defineInvariants(descriptions);

type MemberStatus = Pick<MemberState, 'status' | 'incarnation'>;
/** The status that a node records for a member, and the local time at which that status began. */
type ObservedStatus = MemberStatus & { readonly since: number; readonly isOwnSuspicion: boolean };

/** The checker's record of one node, carried from step to step. */
type NodeHistory = {
  /**
   * The highest incarnation number that the node has used. `usedBefore` is the highest before its last
   * restart.
   */
  used: number;
  usedBefore: number;
  reservedLimit: number;
  writing: Map<number, number>;
  /** True once the node has adopted an incarnation number since it last started. */
  hasStarted: boolean;
  verdicts: Map<NodeId, ObservedStatus>;
  indicated: Map<NodeId, boolean>;
  sent: Map<string, number>;
  readonly probing: ProbeTracker;
};

const initialStatus: ObservedStatus = { status: 'alive', incarnation: 0, since: 0, isOwnSuspicion: false };

/** Checks the invariants of all failure detectors in one run. */
export class DetectorChecker implements InvariantChecker<DetectorState, DetectorMessage> {
  readonly invariants = detectorInvariants;
  private readonly nodes = new Map<NodeId, NodeHistory>();

  afterStep(
    node: NodeId,
    state: DetectorState,
    event: ProcessEvent<DetectorMessage>,
    effects: readonly Effect<DetectorMessage>[],
  ): Violation | null {
    const memory = this.memoryOf(node);
    followDisk(memory, event, effects);
    memory.probing.follow(state, event, effects);
    const found =
      checkIncarnation(memory, state) ??
      this.checkVerdicts(memory, state, event) ??
      checkSent(memory, state, effects) ??
      checkIndications(memory, state, effects) ??
      checkSecondHandSuspicion(memory, state, event, effects) ??
      checkCaps(state);
    for (const [of, { status, incarnation, isOwnSuspicion }] of Object.entries(state.members)) {
      const known = memory.verdicts.get(of);
      const isSame = known?.status === status && known.incarnation === incarnation;
      if (isSame && known.isOwnSuspicion === isOwnSuspicion) continue;
      memory.verdicts.set(of, {
        status,
        incarnation,
        isOwnSuspicion,
        since: isSame ? known.since : event.now,
      });
    }
    for (const of of memory.verdicts.keys())
      if (!Object.hasOwn(state.members, of)) memory.verdicts.delete(of);
    return found === null ? null : { invariant: found[0], node, reason: found[1] };
  }

  afterCrash(node: NodeId): void {
    const memory = this.memoryOf(node);
    const { used, reservedLimit } = memory;
    this.nodes.set(node, { ...createNodeHistory(), used, usedBefore: used, reservedLimit });
  }

  /** Checks completeness and accuracy. Returns the first violation, or null if both hold. */
  atQuiescence(remaining: readonly NodeId[]): Violation | null {
    for (const node of remaining) {
      const { indicated, verdicts, hasStarted } = this.memoryOf(node);
      if (!hasStarted) return { invariant: 'completeness', node, reason: 'has not started' };
      for (const other of verdicts.keys()) {
        const isSuspected = indicated.get(other) === true;
        if (isSuspected === !remaining.includes(other)) continue;
        const invariant = isSuspected ? 'accuracy' : 'completeness';
        return { invariant, node, reason: `${isSuspected ? 'suspects' : 'trusts'} ${other}` };
      }
    }
    return null;
  }

  private memoryOf(node: NodeId): NodeHistory {
    const memory = this.nodes.get(node) ?? createNodeHistory();
    this.nodes.set(node, memory);
    return memory;
  }

  private checkVerdicts(
    memory: NodeHistory,
    state: DetectorState,
    event: ProcessEvent<DetectorMessage>,
  ): InvariantFinding | null {
    for (const [of, member] of Object.entries(state.members)) {
      const { status, incarnation, isOwnSuspicion } = member;
      const known = memory.verdicts.get(of) ?? initialStatus;
      const isSame = known.status === status && known.incarnation === incarnation;
      if (isSame && known.isOwnSuspicion === isOwnSuspicion) continue;
      if (!isSame && !isHigher(member, known)) {
        const reason = `${of}: from ${known.status} ${known.incarnation} to ${status} ${incarnation}`;
        return ['status-monotonic', reason];
      }
      const used = this.nodes.get(of)?.used ?? 0;
      if (incarnation > used) {
        return [
          'incarnation-is-own',
          `${of} is recorded with incarnation ${incarnation}, but has only used ${used}`,
        ];
      }
      const found = checkSuspicion(memory, state, event, of, known);
      if (found !== null) return found;
    }
    return null;
  }
}

/**
 * Checks that a node did not suspect a peer, or confirm it as failed, too early. Returns the violation, or
 * null.
 */
function checkSuspicion(
  { probing }: NodeHistory,
  state: DetectorState,
  event: ProcessEvent<DetectorMessage>,
  of: NodeId,
  known: ObservedStatus,
): InvariantFinding | null {
  const { status, isOwnSuspicion } = state.members[of] ?? known;
  if (status === 'confirmed') {
    const forMs = event.now - known.since;
    // Timers are rounded to whole milliseconds.
    const hadTimeToRefute = known.status === 'suspect' && forMs >= state.options.confirmAfterMs - 1;
    return hadTimeToRefute
      ? null
      : ['refutation-has-time', `${of} is confirmed ${forMs} ms after it was ${known.status}`];
  }
  if (status !== 'suspect' || known.isOwnSuspicion || !isOwnSuspicion) return null;
  if (!probing.haveHelpersFinished(state, of, event.now)) {
    return ['helpers-before-suspicion', `${of} is suspected before the helpers had time to probe it`];
  }
  const watch = state.watches[of];
  if (watch === undefined || probing.isCutOff(of)) return null;
  const silenceMs = probing.silenceMs(of);
  const { acceptablePauseMs, suspectPhiTenths } = state.options;
  // Allow one extra millisecond, because timers are rounded.
  const reached = computePhi(silenceMs - acceptablePauseMs + 1, watch.intervalStats);
  if (10 * reached >= suspectPhiTenths - 0.01) return null;
  const reason = `${of} is suspected after at most ${silenceMs} ms, when phi is ${reached.toFixed(2)}`;
  return ['silence-before-suspicion', reason];
}

/** Returns whether `one` supersedes `other`, comparing incarnation numbers first and then statuses. */
function isHigher(one: MemberStatus, other: MemberStatus): boolean {
  const weight = ({ status }: MemberStatus): number => ['alive', 'suspect', 'confirmed'].indexOf(status);
  if (one.incarnation === other.incarnation) return weight(one) > weight(other);
  return one.incarnation > other.incarnation;
}

function createNodeHistory(): NodeHistory {
  return {
    used: 0,
    usedBefore: 0,
    reservedLimit: 0,
    writing: new Map(),
    hasStarted: false,
    verdicts: new Map(),
    indicated: new Map(),
    sent: new Map(),
    probing: new ProbeTracker(),
  };
}

function followDisk(
  memory: NodeHistory,
  event: ProcessEvent<DetectorMessage>,
  effects: readonly Effect<DetectorMessage>[],
): void {
  if (event.type === 'persisted') {
    memory.reservedLimit = Math.max(memory.reservedLimit, memory.writing.get(event.write) ?? 0);
    memory.writing.delete(event.write);
  }
  for (const effect of effects) {
    if (effect.type !== 'persist') continue;
    for (const op of effect.ops) {
      if (op.kind === 'set' && op.key === incarnationDiskKey)
        memory.writing.set(effect.write, Number(op.value));
    }
  }
}

function checkIncarnation(memory: NodeHistory, { incarnation }: DetectorState): InvariantFinding | null {
  const { current } = incarnation;
  const isFirst = !memory.hasStarted && current > 0;
  const lowest = isFirst ? memory.usedBefore + 1 : memory.used;
  if (current > 0 && current < lowest) {
    return ['incarnation-rises', `it uses incarnation ${current} after using ${memory.used}`];
  }
  if (current > 0) memory.hasStarted = true;
  memory.used = Math.max(memory.used, current);
  if (current <= memory.reservedLimit) return null;
  return [
    'incarnation-needs-disk',
    `incarnation ${current} is in use, but only ${memory.reservedLimit} is reserved`,
  ];
}

function checkSent(
  { sent }: NodeHistory,
  state: DetectorState,
  effects: readonly Effect<DetectorMessage>[],
): InvariantFinding | null {
  const nodes = Object.keys(state.members).length + 1;
  const most = Math.ceil(state.options.lambda * ln(nodes + 1));
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    const { updates } = effect.message;
    if (updates.length > state.options.updatesMax) {
      return ['bounded-dissemination', `${updates.length} updates on one message`];
    }
    for (const { node, status, incarnation } of updates) {
      const update = `${node} ${status} ${incarnation}`;
      const times = (sent.get(update) ?? 0) + 1;
      sent.set(update, times);
      if (times > most)
        return ['bounded-dissemination', `${update} was sent on ${times} messages, but the limit is ${most}`];
    }
  }
  return null;
}

function checkIndications(
  { indicated }: NodeHistory,
  state: DetectorState,
  effects: readonly Effect<DetectorMessage>[],
): InvariantFinding | null {
  for (const effect of effects) {
    if (effect.type !== 'indicate') continue;
    const { type, node } = effect.output as SuspicionChange;
    const isSuspected = type === 'suspect';
    if ((indicated.get(node) ?? false) === isSuspected)
      return ['indications-alternate', `${type} was indicated twice in a row for ${node}`];
    indicated.set(node, isSuspected);
  }
  for (const [node, { isSuspected, status }] of Object.entries(state.members)) {
    if (isSuspected !== (indicated.get(node) ?? false))
      return ['indications-alternate', `the state of ${node} does not match the last indication`];
    if (isSuspected && status === 'alive') return ['indications-alternate', `${node} is alive and suspected`];
    if (!isSuspected && status === 'confirmed')
      return ['indications-alternate', `${node} is confirmed and trusted`];
  }
  return null;
}

function checkSecondHandSuspicion(
  { probing, verdicts }: NodeHistory,
  state: DetectorState,
  { now }: ProcessEvent<DetectorMessage>,
  effects: readonly Effect<DetectorMessage>[],
): InvariantFinding | null {
  for (const effect of effects) {
    if (effect.type !== 'indicate') continue;
    const { type, node } = effect.output as SuspicionChange;
    const member = state.members[node];
    if (type === 'trust' || member?.status !== 'suspect' || member.isOwnSuspicion || probing.isCutOff(node))
      continue;
    const watch = state.watches[node];
    const silenceMs =
      watch === undefined ? now - (verdicts.get(node)?.since ?? now) : probing.silenceMs(node);
    // Allow one extra millisecond, because timers are rounded.
    const reached = computePhi(
      silenceMs + 1,
      (watch ?? createMonitoredPeer(now, state.options)).intervalStats,
    );
    if (10 * reached >= state.options.probePhiTenths - 0.01) continue;
    return [
      'reported-suspicion-needs-silence',
      `${node} is suspected on another node’s report after only ${silenceMs} ms of local silence`,
    ];
  }
  return null;
}

function checkCaps({ watches, retried, members, options }: DetectorState): InvariantFinding | null {
  const { watchedMax, windowSize, helpers } = options;
  const watched = Object.values(watches);
  if (watched.length > watchedMax) return ['within-limits', `${watched.length} are watched`];
  if (retried.length > watchedMax) return ['within-limits', `${retried.length} are being retried`];
  if (Object.keys(members).length > maxMembers)
    return ['within-limits', `${Object.keys(members).length} members`];
  for (const { intervals, probe } of watched) {
    if (intervals.length > windowSize)
      return ['within-limits', `a sampling window has ${intervals.length} intervals`];
    if (probe !== null && probe.asked.length > helpers)
      return ['within-limits', `${probe.asked.length} helpers`];
  }
  return null;
}
