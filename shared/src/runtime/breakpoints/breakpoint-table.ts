import type {
  AnyProtocol,
  Effect,
  InstanceName,
  MessageDisplayInfo,
  NodeId,
  ProcessEvent,
} from '../../core/index.js';
import type { Instance } from '../instance.js';
import { maxHeldMessages } from '../limits.js';
import { PauseTriggerDetector } from '../time/stepping.js';
import {
  type BreakpointEvent,
  type BreakpointHit,
  type BreakpointWithId,
  isPauseTriggerEvent,
} from './breakpoint.js';

/** An outgoing message of the server, before it is mutated, signed and framed. */
export type OutgoingMessage = {
  readonly to: NodeId;
  readonly target: InstanceName;
  readonly message: unknown;
};

export type BreakpointTableDependencies = {
  readonly self: NodeId;
  readonly protocol: AnyProtocol;
  /** Returns the node's server, or undefined if the node is only a client. */
  readonly server: () => Pick<Instance, 'observe' | 'setTimer'> | undefined;
  /** Sends a message that is no longer held. */
  readonly send: (outgoing: OutgoingMessage) => void;
  /** Called when a message is dropped because too many are held. */
  readonly overflow: (to: NodeId) => void;
  /** Called whenever a breakpoint holds a message or a timeout, or stops the node. */
  readonly onMatch: (id: string) => void;
  /** Pauses or crashes the node. */
  readonly stop: (hit: BreakpointHit) => void;
};

/** Applies a run's breakpoints to one node's server, and stores the messages and timeouts that they hold. */
export class BreakpointTable {
  private readonly context: BreakpointTableDependencies;
  private entries: readonly BreakpointWithId[] = [];
  /** The breakpoints that have already stopped this node. */
  private hitIds = new Set<string>();
  /** The breakpoints that have held a message since the end of the previous step. */
  private readonly holdingIds = new Set<string>();
  private readonly detectors = new Map<string, PauseTriggerDetector>();
  private heldMessages: OutgoingMessage[] = [];
  private heldTimers = new Map<string, number>();

  constructor(context: BreakpointTableDependencies) {
    this.context = context;
  }

  /** Replaces all breakpoints, and releases the messages and timers that none of the new ones holds. */
  replace(entries: readonly BreakpointWithId[]): void {
    const { self, send } = this.context;
    this.entries = entries.filter(({ breakpoint }) => breakpoint.nodes?.includes(self) ?? true);
    const ids = new Set(this.entries.map(({ id }) => id));
    for (const byId of [this.hitIds, this.detectors])
      for (const id of byId.keys()) if (!ids.has(id)) byId.delete(id);
    this.createDetectors();
    for (const outgoing of this.heldMessages.splice(0)) {
      if (this.findSendBreakpoints(outgoing).length > 0) this.heldMessages.push(outgoing);
      else send(outgoing);
    }
    for (const timer of this.heldTimers.keys())
      if (this.findTimerHold(timer) === undefined) this.releaseTimer(timer);
  }

  /** Holds an outgoing message if a breakpoint matches it. Returns false if the caller should send it. */
  holdMessage(outgoing: OutgoingMessage): boolean {
    const matches = this.findSendBreakpoints(outgoing);
    if (matches.length === 0) return false;
    const isFull = this.heldMessages.length >= maxHeldMessages;
    if (isFull) this.context.overflow(outgoing.to);
    else this.heldMessages.push(outgoing);
    for (const { id, breakpoint } of matches) {
      if (breakpoint.action !== 'hold') this.holdingIds.add(id);
      else if (!isFull) this.context.onMatch(id);
    }
    return true;
  }

  /** Holds an expired timer if a breakpoint matches it. Returns false if the timer should fire. */
  holdTimer(timer: string, durationMs: number): boolean {
    const hold = this.findTimerHold(timer);
    if (hold === undefined) return false;
    this.heldTimers.set(timer, durationMs);
    this.context.onMatch(hold.id);
    return true;
  }

  /** Starts a held timer again with its full duration. Does nothing if the timer is not held. */
  releaseTimer(timer: string): void {
    const durationMs = this.heldTimers.get(timer);
    if (durationMs === undefined) return;
    this.heldTimers.delete(timer);
    this.context.server()?.setTimer(timer, durationMs);
  }

  /** Stops the node if the server's latest step hit a breakpoint. Call it after every step. */
  afterStep(event: ProcessEvent<unknown>, effects: readonly Effect<unknown>[]): void {
    if (this.entries.length === 0) return;
    for (const effect of effects)
      if (effect.type === 'setTimer' || effect.type === 'cancelTimer') this.heldTimers.delete(effect.timer);
    const hits = this.entries.flatMap(({ id, breakpoint: { action, on } }) =>
      action !== 'hold' && !this.hitIds.has(id) && this.occurred(id, on, event, effects)
        ? { id, action }
        : [],
    );
    this.holdingIds.clear();
    for (const { id } of hits) {
      this.hitIds.add(id);
      this.context.onMatch(id);
    }
    // A node that has crashed can report nothing more, so pauses come first.
    for (const action of ['pause', 'crash'])
      for (const hit of hits) if (hit.action === action) this.context.stop(hit);
  }

  private occurred(
    id: string,
    on: BreakpointEvent,
    event: ProcessEvent<unknown>,
    effects: readonly Effect<unknown>[],
  ): boolean {
    const { self, protocol, server } = this.context;
    switch (on.event) {
      case 'send':
        return this.holdingIds.has(id);
      case 'receive':
        if (event.type !== 'deliver' || !(on.from?.includes(event.from) ?? event.from !== self)) return false;
        return matchesMessage(on, protocol.describe(event.message));
      case 'timeout':
        return event.type === 'timeout' && event.timer === on.timer;
      case 'note':
        return effects.some((effect) => effect.type === 'note' && effect.code === on.code);
      case 'candidacy':
      case 'vote':
      case 'lead':
      case 'commit': {
        const observation = server()?.observe();
        return observation !== undefined && this.detectors.get(id)?.isReached(observation, effects) === true;
      }
    }
  }

  /**
   * Creates a detector for each breakpoint on a candidacy, vote, new leader or commit that has none yet. A
   * detector finds its event by comparing the server's state before and after a step.
   */
  private createDetectors(): void {
    const { self, protocol } = this.context;
    const server = this.context.server();
    if (server === undefined) return;
    for (const { id, breakpoint } of this.entries) {
      const { on } = breakpoint;
      if (!isPauseTriggerEvent(on) || this.detectors.has(id)) continue;
      const condition = { milestone: on.event, committed: on.afterIndex ?? 0 };
      this.detectors.set(id, new PauseTriggerDetector(condition, self, server.observe(), protocol));
    }
  }

  private findSendBreakpoints({ to, message }: OutgoingMessage): readonly BreakpointWithId[] {
    return this.entries.filter(
      ({ breakpoint: { on } }) =>
        on.event === 'send' &&
        (on.to?.includes(to) ?? true) &&
        on.exceptTo?.includes(to) !== true &&
        matchesMessage(on, this.context.protocol.describe(message)),
    );
  }

  private findTimerHold(timer: string): BreakpointWithId | undefined {
    return this.entries.find(
      ({ breakpoint: { action, on } }) => action === 'hold' && on.event === 'timeout' && on.timer === timer,
    );
  }
}

function matchesMessage(
  { kind, minEntries = 0 }: Extract<BreakpointEvent, { event: 'send' | 'receive' }>,
  info: MessageDisplayInfo,
): boolean {
  return (kind === undefined || kind === info.kind) && info.entries >= minEntries;
}
