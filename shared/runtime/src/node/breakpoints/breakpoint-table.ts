import {
  type Effect,
  type InstanceName,
  type MessageDisplayInfo,
  type NodeId,
  type ProcessEvent,
  type Reason,
  serverInstanceName,
} from '@quorate/protocols/core';
import { maxHeldMessages } from '../limits.js';
import type { OutboundPipeline } from '../messages/outbound.js';
import type { RunServices } from '../run-services.js';
import { PauseTriggerDetector } from '../time/stepping.js';
import type { Timers } from '../time/timers.js';
import {
  type BreakpointEvent,
  type BreakpointWithId,
  isPauseTriggerEvent,
  isSecrecyHold,
  type TurnEvent,
} from './breakpoint.js';

/** An outgoing message of the server, before it is mutated, signed and framed. */
export type OutgoingMessage = {
  readonly to: NodeId;
  readonly target: InstanceName;
  readonly message: unknown;
  readonly reasons?: readonly Reason[] | undefined;
};

/** Applies a run's breakpoints to one node's server, and stores the messages and timeouts that they hold. */
export class BreakpointTable {
  isRunSecret = false;
  private readonly run: RunServices;
  private readonly outbound: OutboundPipeline;
  private entries: readonly BreakpointWithId[] = [];
  /** The breakpoints that have already stopped this node. */
  private hitIds = new Set<string>();
  /** The breakpoints that have held a message since the end of the previous step. */
  private readonly holdingIds = new Set<string>();
  private readonly detectors = new Map<string, PauseTriggerDetector>();
  private heldMessages: OutgoingMessage[] = [];
  /** For each held timer, a function that starts it again. */
  private heldTimers = new Map<string, () => void>();

  constructor(run: RunServices, outbound: OutboundPipeline) {
    this.run = run;
    this.outbound = outbound;
  }

  /** Replaces all breakpoints, and releases the messages and timers that none of the new ones holds. */
  replace(entries: readonly BreakpointWithId[]): void {
    const { self } = this.run.node;
    this.isRunSecret = entries.some(isSecrecyHold);
    // Stopping at a breakpoint would show everyone what this node has sent or received.
    this.entries = entries.filter(
      ({ breakpoint: { nodes, action } }) =>
        (nodes?.includes(self) ?? true) && (action === 'hold' || !this.isRunSecret),
    );
    const ids = new Set(this.entries.map(({ id }) => id));
    for (const byId of [this.hitIds, this.detectors])
      for (const id of byId.keys()) if (!ids.has(id)) byId.delete(id);
    this.createDetectors();
    for (const outgoing of this.heldMessages.splice(0)) {
      if (this.matchesSend(outgoing)) this.heldMessages.push(outgoing);
      else
        this.outbound.send(
          serverInstanceName,
          outgoing.to,
          outgoing.target,
          outgoing.message,
          outgoing.reasons,
        );
    }
    this.outbound.sendChosenMessages();
    for (const timer of this.heldTimers.keys())
      if (this.findTimerHold(timer) === undefined) this.releaseTimer(timer);
  }

  /** Returns whether a breakpoint matches an outgoing message. */
  matchesSend(outgoing: Omit<OutgoingMessage, 'target'>): boolean {
    return this.findSendBreakpoints(outgoing).length > 0;
  }

  /** Holds an outgoing message if a breakpoint matches it. Returns false if the caller should send it. */
  holdMessage(outgoing: OutgoingMessage): boolean {
    const matches = this.findSendBreakpoints(outgoing);
    if (matches.length === 0 || this.outbound.isWithheldByPlayer(outgoing.message)) return false;
    const isFull = this.heldMessages.length >= maxHeldMessages;
    if (isFull) this.run.tracer.overflow(serverInstanceName, outgoing.to);
    else this.withhold(outgoing, matches);
    for (const { id, breakpoint } of matches) {
      if (breakpoint.action !== 'hold') this.holdingIds.add(id);
      else if (!isFull) this.traceMatch(id);
    }
    return true;
  }

  /** Holds an expired timer if a breakpoint matches it. Returns false if the timer should fire. */
  holdTimer(timers: Timers, timer: string, durationMs: number): boolean {
    const hold = this.findTimerHold(timer);
    if (hold === undefined) return false;
    this.heldTimers.set(timer, () => timers.set(timer, durationMs));
    this.traceMatch(hold.id);
    return true;
  }

  /** Starts a held timer again with its full duration. Does nothing if the timer is not held. */
  releaseTimer(timer: string): void {
    this.heldTimers.get(timer)?.();
    this.heldTimers.delete(timer);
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
      this.traceMatch(id);
    }
    // A node that has crashed can report nothing more, so pauses come first.
    for (const action of ['pause', 'crash'])
      for (const hit of hits)
        if (hit.action === action) this.run.node.runtime.stopAtBreakpoint(this.run.spec.run, hit);
  }

  private withhold(outgoing: OutgoingMessage, matches: readonly BreakpointWithId[]): void {
    const { node, tracer } = this.run;
    this.heldMessages.push(outgoing);
    if (!node.tracing) return;
    tracer.trace(serverInstanceName, {
      type: 'held',
      to: outgoing.to,
      info: tracer.describeOutgoing(outgoing.message),
      untilResume: matches.every(({ breakpoint }) => breakpoint.action === 'pause'),
    });
  }

  private traceMatch(breakpoint: string): void {
    this.run.tracer.trace(serverInstanceName, { type: 'breakpoint', breakpoint });
  }

  private occurred(
    id: string,
    on: BreakpointEvent,
    event: ProcessEvent<unknown>,
    effects: readonly Effect<unknown>[],
  ): boolean {
    const { node, spec, loops } = this.run;
    switch (on.event) {
      case 'send':
        return this.holdingIds.has(id);
      case 'receive':
        if (event.type !== 'deliver' || !(on.from?.includes(event.from) ?? event.from !== node.self))
          return false;
        return matchesMessage(on, spec.protocol.describe(event.message));
      case 'timeout':
        return event.type === 'timeout' && event.timer === on.timer;
      case 'note':
        return effects.some((effect) => effect.type === 'note' && effect.code === on.code);
      case 'candidacy':
      case 'vote':
      case 'lead':
      case 'commit': {
        const observation = loops.get(serverInstanceName)?.observe();
        return observation !== undefined && this.detectors.get(id)?.isReached(observation, effects) === true;
      }
    }
  }

  /**
   * Creates a detector for each breakpoint on a candidacy, vote, new leader or commit that has none yet. A
   * detector finds its event by comparing the server's state before and after a step.
   */
  private createDetectors(): void {
    const { node, spec, loops } = this.run;
    const server = loops.get(serverInstanceName);
    if (server === undefined) return;
    for (const { id, breakpoint } of this.entries) {
      const { on } = breakpoint;
      if (!isPauseTriggerEvent(on) || this.detectors.has(id)) continue;
      const condition = { milestone: on.event, committed: on.afterIndex ?? 0 };
      this.detectors.set(id, new PauseTriggerDetector(condition, node.self, server.observe(), spec.protocol));
    }
  }

  private findSendBreakpoints({ to, message }: Omit<OutgoingMessage, 'target'>): readonly BreakpointWithId[] {
    const { protocol } = this.run.spec;
    return this.entries.filter(({ breakpoint: { on } }) => {
      if (on.event === 'turn') return awaitsTurn(on, protocol.describe(message));
      return (
        on.event === 'send' &&
        (on.to?.includes(to) ?? true) &&
        on.exceptTo?.includes(to) !== true &&
        matchesMessage(on, protocol.describe(message))
      );
    });
  }

  private findTimerHold(timer: string): BreakpointWithId | undefined {
    return this.entries.find(({ breakpoint: { action, on } }) =>
      on.event === 'turn'
        ? this.isTimerInTurn(on, timer)
        : action === 'hold' && on.event === 'timeout' && on.timer === timer,
    );
  }

  /** A server that lags behind the turn's sequence number keeps the timers with which it catches up. */
  private isTimerInTurn(turn: TurnEvent, timer: string): boolean {
    const { loops, spec } = this.run;
    const own = loops.get(serverInstanceName)?.observe();
    if (own?.slots === undefined || own.epoch < turn.epoch) return false;
    return timer === spec.protocol.mutator?.manual?.suspicionTimer || own.slots.executed + 1 >= turn.sequence;
  }
}

function awaitsTurn(turn: TurnEvent, { kind, epoch, summary }: MessageDisplayInfo): boolean {
  return turn.kinds.includes(kind) && epoch >= turn.epoch && summary['sequence'] === turn.sequence;
}

function matchesMessage(
  { kind, minEntries = 0 }: Extract<BreakpointEvent, { event: 'send' | 'receive' }>,
  info: MessageDisplayInfo,
): boolean {
  return (kind === undefined || kind === info.kind) && info.entries >= minEntries;
}
