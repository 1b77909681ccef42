import {
  assert,
  type DiskOp,
  type Effect,
  type LeadershipStatus,
  type LeaseStatus,
  type NodeId,
  type Observation,
  type Process,
  type ProcessEvent,
  unreachable,
  type WriteId,
} from '../core/index.js';
import type { RunningTimer, TraceEventBody } from '../trace/index.js';
import { decodeDiskContents, encodeDiskOps } from './disk/disk-codec.js';
import type { InstanceContext, UntimedEvent } from './instance-context.js';
import { maxEventsBeforeStart } from './limits.js';
import { SendAfterWriteQueue } from './messages/send-after-write-queue.js';
import type { EncodedDiskOp } from './ports.js';
import { ProgramFailure } from './program-failure.js';
import { computeSnapshotDigest } from './snapshots/snapshot-digest.js';
import { InstanceStore } from './store/instance-store.js';
import { Timers } from './time/timers.js';

type AnyProcess = Process<unknown, unknown, unknown>;
type AnyEvent = ProcessEvent<unknown>;
type AnyEffect = Effect<unknown>;

/** A request from the node's local user or administrator. */
type RequestBody = Extract<UntimedEvent, { type: 'propose' | 'read' | 'control' }>;
type Send = Extract<AnyEffect, { type: 'send' }>;
/** A queued event, with the snapshot that accompanied it. */
type QueuedEvent = { readonly body: UntimedEvent; readonly snapshot?: Uint8Array | null };

/**
 * Runs one `Process` with its timers, disk area and store. Performs the effects of the process and feeds
 * their results back as events.
 */
export class Instance {
  readonly store: InstanceStore;
  private readonly context: InstanceContext;
  private readonly process: AnyProcess;
  private readonly area: string;
  private readonly events: QueuedEvent[] = [];
  /** User requests and other processes' outputs that arrived before the disk was open. */
  private readonly earlyEvents: UntimedEvent[] = [];
  private readonly processTimers: Timers;
  private readonly heldSends = new SendAfterWriteQueue<Send>();
  /** The snapshot that arrived with the current step. The `Process` can install it only during this step. */
  private receivedSnapshot: Uint8Array | null = null;
  private state: unknown;
  private phase: 'opening' | 'running' | 'closed' = 'opening';
  private draining = false;
  private role = '';
  /** The process's state as it was last written to the trace, as JSON. */
  private lastTracedState = '';

  constructor(process: AnyProcess, context: InstanceContext) {
    this.process = process;
    this.context = context;
    this.area = `${context.run}/${context.name}`;
    this.processTimers = new Timers(
      context.localClock,
      (timer) => this.onTimerFired(timer),
      context.holdTimer,
    );
    this.store = new InstanceStore(context, {
      area: this.area,
      leadershipStatus: () => this.roleState(),
      isClosed: () => this.isClosed(),
      dispatch: (event) => this.dispatch(event),
      enqueueFollowUp: (body) => this.events.push({ body }),
      runAndDrain: (work) => {
        this.guard(work);
        this.drain();
      },
    });
    const { self, run, voters, options, seed } = context;
    this.state = process.create({ self, run, voters, options, seed });
  }

  get running(): boolean {
    return this.phase === 'running';
  }

  get digest(): string {
    return this.store.digest;
  }

  timers(): { readonly [timer: string]: RunningTimer } {
    return this.processTimers.running();
  }

  observe(): Observation {
    const observation = this.process.observe(this.state);
    return observation.lease === undefined
      ? observation
      : { ...observation, lease: this.toClusterTime(observation.lease) };
  }

  /** Converts a lease's deadlines from the node's possibly skewed clock to cluster time. */
  private toClusterTime({ heldUntilMs, grantedUntilMs }: LeaseStatus): LeaseStatus {
    const when = (ms: number | null): number | null =>
      ms === null ? null : this.context.localClock.toParentMs(ms);
    return { heldUntilMs: when(heldUntilMs), grantedUntilMs: when(grantedUntilMs) };
  }

  setTimer(timer: string, afterMs: number): void {
    this.processTimers.set(timer, afterMs);
  }

  /** Fires a running timer early. Returns false if no timer has that name. */
  fireTimer(timer: string): boolean {
    return this.processTimers.fireNow(timer);
  }

  /** Returns a `state` trace event, or null if the state has not changed since the last call. */
  takeStateChange(): Extract<TraceEventBody, { type: 'state' }> | null {
    const body = { type: 'state', observation: this.observe(), timers: this.timers() } as const;
    const serialised = JSON.stringify(body);
    if (serialised === this.lastTracedState) return null;
    this.lastTracedState = serialised;
    return body;
  }

  /** Opens the disk area, recovers the store and dispatches `start` to the `Process`. */
  start(opened: () => void): void {
    this.context.disk.open(this.area, (error, contents) => {
      if (this.phase === 'closed') return;
      if (error !== null) return this.context.fail('its disk could not be opened', error);
      // Check for sleep before this `Process` starts: `start` must be its first event, and it has no timing
      // assumptions yet.
      this.context.detectSleep();
      this.guard(() => {
        if (this.isClosed()) return;
        const disk = decodeDiskContents(
          contents,
          this.context.usesSnapshotDigests ? computeSnapshotDigest : undefined,
        );
        if (contents.snapshot !== null) this.store.recover(contents.snapshot);
        this.phase = 'running';
        const recovered = contents.log.length > 0 || contents.values.size > 0 || contents.snapshot !== null;
        this.context.trace({ type: 'started', recovered });
        if (contents.snapshot !== null) this.store.traceRestored(contents.snapshot.index);
        this.dispatch({ type: 'start', disk });
        opened();
        for (const event of this.earlyEvents.splice(0)) {
          if (isRequest(event)) this.request(event);
          else this.dispatch(event);
        }
      });
    });
  }

  /**
   * Dispatches a local user's request, deferring it while the instance is starting or the cluster is paused.
   * The caller limits the number of pending requests.
   */
  request(event: RequestBody): void {
    if (this.phase === 'opening') this.earlyEvents.push(event);
    // Other nodes may not have paused yet or may have resumed, so a paused leader could answer from stale
    // state.
    else if (this.context.clock.paused) this.context.clock.schedule(0, () => this.dispatch(event));
    else this.dispatch(event);
  }

  /** Dispatches an event from another process on this node, deferring it until this process has started. */
  dispatchLocal(event: UntimedEvent): void {
    if (this.phase !== 'opening') return this.dispatch(event);
    assert(
      this.earlyEvents.length < maxEventsBeforeStart,
      'the number of events queued before the disk is open stays bounded',
    );
    this.earlyEvents.push(event);
  }

  /** Stops the instance. Writes in progress may still reach the disk. */
  close(): void {
    this.phase = 'closed';
    this.processTimers.cancelAll();
    this.store.sessionExpiry.close();
    this.events.length = 0;
    this.earlyEvents.length = 0;
    this.heldSends.clear();
    this.receivedSnapshot = null;
  }

  /** Passes an event to the `Process`, followed in order by any events that its effects cause. */
  dispatch(body: UntimedEvent): void {
    this.enqueue({ body });
  }

  private enqueue(queued: QueuedEvent): void {
    if (this.phase !== 'running') return;
    if (this.draining) {
      this.events.push(queued);
      return;
    }
    this.context.detectSleep();
    if (!this.running) return;
    this.events.push(queued);
    this.drain();
  }

  private drain(): void {
    this.draining = true;
    this.guard(() => {
      for (let next = this.events.shift(); next !== undefined; next = this.events.shift()) this.step(next);
    });
    this.draining = false;
  }

  /** Delivers a completely received snapshot together with the message that announced it. */
  deliverSnapshot(from: NodeId, message: unknown, data: Uint8Array): void {
    this.enqueue({
      body: { type: 'deliver', from, message, snapshot: this.store.digestField(data) },
      snapshot: data,
    });
  }

  /** Returns whether the instance is closed. A method avoids TypeScript's narrowing of the field. */
  private isClosed(): boolean {
    return this.phase === 'closed';
  }

  private guard(work: () => void): void {
    try {
      work();
    } catch (cause) {
      this.context.fail(
        'an internal assertion failed',
        cause instanceof Error ? cause : new Error(String(cause)),
      );
    }
  }

  private step({ body, snapshot = null }: QueuedEvent): void {
    // `now` comes first because adding a field after a leading spread is slow in Node 20.
    const event: AnyEvent = { now: this.context.localClock.nowMs(), ...body };
    if (event.type === 'clockJumped') this.store.sessionExpiry.reset();
    const effects = this.process.step(this.state, event);
    this.context.onStep?.(this.state, event, effects);
    this.receivedSnapshot = snapshot;
    for (const effect of effects) {
      if (this.phase !== 'running') return;
      this.performEffect(effect);
    }
    this.receivedSnapshot = null;
    if (this.context.tracing) this.traceRole();
    this.context.stepped(event, effects);
  }

  private roleState(): LeadershipStatus {
    return this.process.leadershipStatus?.(this.state) ?? this.observe();
  }

  /**
   * Writes a change of the node's role to the trace immediately. Other state changes wait for the next
   * `state` event.
   */
  private traceRole(): void {
    const { role, epoch, leader } = this.roleState();
    const key = `${role} ${epoch} ${leader}`;
    if (key === this.role) return;
    this.role = key;
    this.context.trace({ type: 'role', role, epoch, leader });
  }

  private performEffect(effect: AnyEffect): void {
    const context = this.context;
    switch (effect.type) {
      case 'send':
        return this.send(effect);
      case 'persist':
        this.traceWritten(effect.ops);
        return this.persist(effect.write, encodeDiskOps(effect.ops));
      case 'setTimer':
        return this.processTimers.set(effect.timer, effect.afterMs);
      case 'cancelTimer':
        return this.processTimers.cancel(effect.timer);
      case 'commit':
        return this.store.apply(effect);
      case 'rollback':
        return this.store.rollback();
      case 'query':
        return this.store.query(effect);
      case 'reply':
        return context.answer(effect.request, effect.result);
      case 'refuse':
        return context.answer(effect.request, effect.error);
      case 'notify':
        return context.notify(effect.notice);
      case 'crash':
        return context.fail('its program failed', new ProgramFailure(effect.reason));
      case 'indicate':
        return context.indicate(effect.output);
      case 'connect':
        return context.connect(effect.peer, true);
      case 'disconnect':
        return context.connect(effect.peer, false);
      case 'takeSnapshot':
        return this.store.takeSnapshot(effect);
      case 'sendSnapshot':
        return context.sendSnapshot(effect.to, effect.message, this.store.latestSnapshot);
      case 'installSnapshot': {
        const data = this.receivedSnapshot;
        assert(data !== null, 'a snapshot is installed once, in the step that receives it');
        this.receivedSnapshot = null;
        return this.store.installSnapshot(effect, data);
      }
      case 'note':
        return context.trace({ type: 'note', code: effect.code, data: effect.data });
      default:
        return unreachable(effect);
    }
  }

  private traceWritten(ops: readonly DiskOp[]): void {
    const { tracing, entryIn, reportEntries, onDiskWrite } = this.context;
    if (!tracing) return;
    onDiskWrite(ops);
    if (entryIn === null || this.roleState().leader !== this.context.self) return;
    reportEntries(ops.flatMap((op) => entryIn(op) ?? []));
  }

  private persist(write: WriteId, ops: readonly EncodedDiskOp[]): void {
    assert(write > this.heldSends.lastDurable, 'write ids increase');
    this.context.disk.write(this.area, ops, (error) => {
      if (this.phase === 'closed') return;
      if (error !== null) return this.context.fail('its disk could not write', error);
      this.context.trace({ type: 'persisted', write, ops: ops.length });
      // Release the held messages first, so that they precede whatever the `Process` sends next.
      this.guard(() => {
        for (const effect of this.heldSends.release(write)) this.emit(effect);
      });
      this.dispatch({ type: 'persisted', write });
    });
  }

  private send(effect: Send): void {
    const held = this.heldSends.hold(effect);
    if (held === 'due') this.emit(effect);
    else if (held === 'lost') this.context.overflow(effect.to);
  }

  private emit({ to, instance, message }: Send): void {
    const { self, name, send } = this.context;
    if (to === self && (instance ?? name) === name) this.dispatch({ type: 'deliver', from: self, message });
    else send(to, instance ?? name, message);
  }

  private onTimerFired(timer: string): void {
    this.context.trace({ type: 'timerFired', timer });
    this.dispatch({ type: 'timeout', timer });
  }
}

function isRequest(event: UntimedEvent): event is RequestBody {
  return event.type === 'propose' || event.type === 'read' || event.type === 'control';
}
