import {
  assert,
  clientInstanceName,
  type DiskContents,
  type Effect,
  type InstanceName,
  isDeliveredBroadcast,
  listReasons,
  maxReasonsPerStep,
  type NodeId,
  nextUint32,
  type Observation,
  type Process,
  type ProcessEvent,
  serverInstanceName,
  toSuspicionEvent,
  unreachable,
  type WriteId,
} from '@quorate/protocols/core';
import { listInitialWrites } from '../situation/index.js';
import type { RunningTimer, StepCause, TraceEventBody } from '../trace/index.js';
import type { BreakpointTable } from './breakpoints/breakpoint-table.js';
import { decodeDiskContents, encodeDiskOps } from './disk/disk-codec.js';
import { openAfterDiskLoss } from './disk/disk-loss.js';
import { openWithInitialState } from './disk/initial-state.js';
import { maxSlowMotionTimerSpeed, snapshotAbandonTimeoutMs } from './limits.js';
import { ConnectionRequests } from './links/connection-requests.js';
import type { OutboundPipeline } from './messages/outbound.js';
import { staggerCopies } from './messages/outbound.js';
import { SendAfterWriteQueue } from './messages/send-after-write-queue.js';
import { ProgramFailure } from './options.js';
import type { DiskAreaContents, EncodedDiskOp } from './ports.js';
import { type Arrival, ProcessLoop, type Stepper } from './process-loop.js';
import type { RunServices } from './run-services.js';
import { getProcessDefinition } from './run-spec.js';
import type { SnapshotExchange } from './snapshots/snapshot-exchange.js';
import { computeSnapshotDigest } from './snapshots/snapshot-transfer.js';
import { InstanceStore } from './store/instance-store.js';
import { Timers } from './time/timers.js';
import type { UserRequests } from './user-requests.js';

/** A message to send. A response has the `reasons` of the step that handled its request. */
type Send = Extract<Effect<unknown>, { type: 'send' }> & Pick<StepCause, 'reasons'>;

/** The parts of a run that receive the effects of its processes. */
export type EffectTargets = {
  readonly outbound: OutboundPipeline;
  readonly snapshots: SnapshotExchange;
  readonly breakpoints: BreakpointTable;
  readonly requests: UserRequests;
};

/**
 * Runs one `Process` with its timers, disk area and store. Performs the effects of the process and feeds
 * their results back as events.
 */
export class Instance implements Stepper {
  readonly name: InstanceName;
  readonly process: Process<unknown, unknown, unknown>;
  readonly state: unknown;
  readonly loop: ProcessLoop;
  readonly store: InstanceStore;
  readonly connections: ConnectionRequests;
  private readonly run: RunServices;
  private readonly targets: EffectTargets;
  private readonly area: string;
  private readonly processTimers: Timers;
  private readonly heldSends = new SendAfterWriteQueue<Send>();
  /** The snapshot that arrived with the current step. The `Process` can install it only during this step. */
  private receivedSnapshot: Uint8Array | null = null;
  /** What the current step's notes and change of role carry in the trace. */
  private cause: StepCause = {};
  private role = '';
  /** True if the process recovers only to report its typed state, so that nothing it does may take effect. */
  private startsCrashed = false;
  /** The process's state as it was last written to the trace, as JSON. */
  private lastTracedState = '';

  constructor(name: InstanceName, run: RunServices, targets: EffectTargets) {
    const { node, spec, localClock } = run;
    this.name = name;
    this.run = run;
    this.targets = targets;
    this.area = `${spec.run}/${name}`;
    this.process = getProcessDefinition(spec.protocol, name).process;
    this.loop = new ProcessLoop(this, node, localClock);
    this.store = new InstanceStore(run, this.loop, this.area);
    this.connections = new ConnectionRequests(run, this.loop, this.area);
    this.processTimers = new Timers(
      localClock,
      node.sleepDetector,
      (timer) => this.onTimerFired(timer),
      (timer, ms) =>
        name === serverInstanceName && targets.breakpoints.holdTimer(this.processTimers, timer, ms),
    );
    const { voters, options } = spec;
    this.state = this.process.create({
      self: node.self,
      run: spec.run,
      voters,
      options,
      seed: nextUint32(run.random),
    });
  }

  get running(): boolean {
    return this.loop.running;
  }

  get digest(): string {
    return this.store.digest;
  }

  timers(): { readonly [timer: string]: RunningTimer } {
    return this.processTimers.running();
  }

  observe(): Observation {
    return this.loop.observe();
  }

  /** Fires a running timer early. Returns false if no timer has that name. */
  fireTimer(timer: string): boolean {
    return this.processTimers.fireNow(timer);
  }

  /** Returns a `state` trace event, or null if the state has not changed since the last call. */
  takeStateChange(): Extract<TraceEventBody, { type: 'state' }> | null {
    const { timeoutScale } = this.run;
    const body = {
      type: 'state',
      observation: this.observe(),
      timers: this.timers(),
      ...(timeoutScale > 1 && { timeoutScale }),
    } as const;
    const serialised = JSON.stringify(body);
    if (serialised === this.lastTracedState) return null;
    this.lastTracedState = serialised;
    return body;
  }

  /** Opens the disk area, recovers the store and dispatches `start` to the `Process`. */
  start(started: () => void): void {
    const { node, spec } = this.run;
    const { situation, voters, diskLosses = 0 } = spec;
    const isSeeded = this.name === serverInstanceName && diskLosses === 0;
    const line = isSeeded ? situation?.nodes[voters.indexOf(node.self)] : undefined;
    const fail = (error: Error): void => {
      if (!this.loop.isClosed()) node.runtime.fail('its disk could not be opened', error);
    };
    const onOpen = (error: Error | null, contents: DiskAreaContents, isFresh = false): void => {
      if (this.loop.isClosed()) return;
      if (error !== null) return fail(error);
      // Check for sleep before this `Process` starts: `start` must be its first event, and it has no timing
      // assumptions yet.
      node.sleepDetector.check();
      this.startsCrashed = line?.isCrashed === true && !(spec.isRestarted ?? !isFresh);
      this.loop.guard(() => this.recover(contents, isFresh || this.startsCrashed, started));
      if (this.startsCrashed && this.running) node.runtime.crashInitially(spec.run);
    };
    const { disk } = node.options.ports;
    const retain = (lost: DiskContents) => this.process.retainAfterDiskLoss?.(this.state, lost);
    if (diskLosses > 0)
      openAfterDiskLoss(disk, this.area, { count: diskLosses, retain, onWriteError: fail }, onOpen);
    else if (situation === undefined || line === undefined) disk.open(this.area, onOpen);
    else openWithInitialState(disk, this.area, () => listInitialWrites(situation, voters, node.self), onOpen);
  }

  /** `isFresh` means that no earlier incarnation wrote `contents`: they are a situation's, or have just been erased. */
  private recover(contents: DiskAreaContents, isFresh: boolean, started: () => void): void {
    if (this.loop.isClosed()) return;
    const { node, spec, tracer } = this.run;
    const disk = decodeDiskContents(
      contents,
      spec.protocol.signed?.provesSnapshots ? computeSnapshotDigest : undefined,
    );
    if (contents.snapshot !== null) this.store.recover(contents.snapshot);
    const hasState = contents.log.length > 0 || contents.values.size > 0 || contents.snapshot !== null;
    const wasLost = (spec.diskLosses ?? 0) > 0;
    // The typed state is where the run begins, so the screens must not tell of a restart.
    const isDiskLost = isFresh && wasLost;
    this.trace({ type: 'started', recovered: hasState && !isFresh, ...(isDiskLost && { isDiskLost }) });
    if (contents.snapshot !== null) this.store.traceRestored(contents.snapshot.index);
    this.loop.start({ type: 'start', disk: wasLost ? { ...disk, wasLost } : disk }, started);
    if (node.tracing && this.running && this.name === serverInstanceName) tracer.reportDisk(disk);
  }

  /** Stops the instance. Writes in progress may still reach the disk. */
  close(): void {
    this.loop.close();
    this.processTimers.cancelAll();
    this.heldSends.clear();
    this.receivedSnapshot = null;
  }

  /** Performs one step and its effects. Only the loop calls this, because steps must not nest. */
  step(event: ProcessEvent<unknown>, arrival: Arrival | null): void {
    const { node, spec } = this.run;
    const requested = this.process.step(this.state, event);
    const effects = this.startsCrashed ? [] : requested;
    node.options.onStep?.(spec.run, this.name, this.state, event, effects);
    if (node.tracing) this.traceCause(event, arrival, effects);
    this.receivedSnapshot = arrival?.snapshot ?? null;
    const delays = staggerCopies(this.run, effects);
    for (const effect of effects) {
      if (!this.running) return;
      if (this.isWithinQuota(event, effect)) this.performEffect(effect, delays?.get(effect));
    }
    this.receivedSnapshot = null;
    if (node.tracing) this.traceRole();
    if (this.name === serverInstanceName) this.targets.breakpoints.afterStep(event, effects);
  }

  /** Traces the step's message with the reasons for its fate, and keeps them for the step's other events. */
  private traceCause(
    event: ProcessEvent<unknown>,
    arrival: Arrival | null,
    effects: readonly Effect<unknown>[],
  ): void {
    const reasons = listReasons(effects).slice(0, maxReasonsPerStep);
    this.cause =
      reasons.length === 0 ? {} : { reasons, ...(event.type === 'deliver' && { from: event.from }) };
    if (event.type === 'deliver' && typeof arrival?.id === 'string')
      this.run.tracer.traceReceipt(this.name, arrival.id, event.from, event.message, reasons);
  }

  /** Returns false for a message that a peer has asked this node to send, if that peer has asked for too much. */
  private isWithinQuota(event: ProcessEvent<unknown>, effect: Effect<unknown>): boolean {
    const { node, spec } = this.run;
    if (node.quotas === null || event.type !== 'deliver' || effect.type !== 'send') return true;
    return (
      spec.protocol.isSentOnRequest?.(effect.message, event.message) !== true ||
      node.quotas.admitRequestedMessage(event.from, effect.message)
    );
  }

  private trace(body: TraceEventBody): void {
    this.run.tracer.trace(this.name, body);
  }

  /**
   * Writes a change of the node's role to the trace immediately. Other state changes wait for the next
   * `state` event.
   */
  private traceRole(): void {
    const { role, epoch, leader } = this.loop.leadershipStatus();
    const key = `${role} ${epoch} ${leader}`;
    if (key === this.role) return;
    this.role = key;
    this.trace({ type: 'role', role, epoch, leader, ...this.cause });
  }

  private performEffect(effect: Effect<unknown>, sendDelayMs = 0): void {
    const { node, tracer } = this.run;
    switch (effect.type) {
      case 'send': {
        const { from, reasons } = this.cause;
        const send = from === effect.to && reasons !== undefined ? { reasons, ...effect } : effect;
        return sendDelayMs === 0 ? this.send(send) : this.sendLater(send, sendDelayMs);
      }
      case 'persist':
        if (node.tracing) tracer.reportWrite(this.loop, effect.ops);
        return this.persist(effect.write, encodeDiskOps(effect.ops));
      case 'setTimer': {
        const { timer, afterMs, slowMotionMs = afterMs } = effect;
        return this.processTimers.set(
          timer,
          node.clock.speed > maxSlowMotionTimerSpeed ? afterMs : slowMotionMs,
        );
      }
      case 'cancelTimer':
        return this.processTimers.cancel(effect.timer);
      case 'commit':
        return this.store.apply(effect);
      case 'query':
        return this.store.query(effect);
      case 'reply':
        return this.targets.requests.answer(effect.request, effect.result);
      case 'refuse':
        return this.targets.requests.answer(effect.request, effect.error);
      case 'crash':
        return node.runtime.fail('its program failed', new ProgramFailure(effect.reason));
      case 'indicate':
        return this.indicate(effect.output);
      case 'connect':
        return this.connections.connect(effect.peer);
      case 'disconnect':
        return this.connections.disconnect(effect.peer);
      case 'takeSnapshot':
        return this.store.takeSnapshot(effect);
      case 'sendSnapshot':
        return this.sendSnapshot(effect.to, effect.message);
      case 'installSnapshot': {
        const data = this.receivedSnapshot;
        assert(data !== null, 'a snapshot is installed once, in the step that receives it');
        this.receivedSnapshot = null;
        return this.store.installSnapshot(effect, data);
      }
      case 'quotaExceeded':
        return node.quotas?.report({ member: effect.client, quota: 'requests', isCertain: false });
      case 'note':
        return this.trace({ type: 'note', code: effect.code, data: effect.data, ...this.cause });
      case 'explain':
        return;
      default:
        return unreachable(effect);
    }
  }

  private persist(write: WriteId, ops: readonly EncodedDiskOp[]): void {
    const { options, runtime } = this.run.node;
    assert(write > this.heldSends.lastDurable, 'write ids increase');
    options.ports.disk.write(this.area, ops, (error) => {
      if (this.loop.isClosed()) return;
      if (error !== null) return runtime.fail('its disk could not write', error);
      this.trace({ type: 'persisted', write, ops: ops.length });
      // Release the held messages first, so that they precede whatever the `Process` sends next.
      this.loop.guard(() => {
        for (const effect of this.heldSends.release(write)) this.emit(effect);
      });
      this.loop.dispatch({ type: 'persisted', write });
    });
  }

  private send(effect: Send): void {
    const held = this.heldSends.hold(effect);
    if (held === 'due') this.emit(effect);
    else if (held === 'lost') this.run.tracer.overflow(this.name, effect.to);
  }

  private sendLater(effect: Send, delayMs: number): void {
    // A breakpoint takes effect within the step that hits it.
    if (this.targets.breakpoints.matchesSend(effect)) return this.send(effect);
    this.run.node.clock.schedule(delayMs, () => {
      if (this.running) this.loop.guard(() => this.send(effect));
    });
  }

  private emit({ to, instance: target = this.name, message, reasons }: Send): void {
    const { breakpoints, outbound } = this.targets;
    if (to === this.run.node.self) return this.sendLocally(target, message);
    if (this.name === serverInstanceName && breakpoints.holdMessage({ to, target, message, reasons })) return;
    outbound.send(this.name, to, target, message, reasons);
  }

  private sendLocally(target: InstanceName, message: unknown): void {
    const { node, loops, spec, tracer } = this.run;
    const isClientExchange = (this.name === clientInstanceName) !== (target === clientInstanceName);
    if (node.tracing && isClientExchange)
      tracer.trace(this.name, { type: 'sentLocally', info: spec.protocol.describe(message) });
    loops.get(target)?.dispatchLocal({ type: 'deliver', from: node.self, message });
  }

  /** Sends the latest snapshot. A Byzantine node may withhold it, in which case its `Process` sees a failed transfer. */
  private sendSnapshot(to: NodeId, message: unknown): void {
    const { outbound, snapshots } = this.targets;
    const [outgoing] = outbound.intercept(this.name, to, message);
    if (outgoing !== undefined) return snapshots.send(this.name, to, outgoing, this.store.latestSnapshot);
    this.run.node.clock.schedule(snapshotAbandonTimeoutMs, () =>
      this.loop.dispatch({ type: 'snapshotSent', to, ok: false }),
    );
  }

  /** Passes the process's output to the processes layered on it, or to `onIndicate` if there are none. */
  private indicate(output: unknown): void {
    if (this.run.spec.protocol.kind === 'broadcast' && isDeliveredBroadcast(output))
      this.run.node.quotas?.chargeDelivery(output.origin, output.payload.length);
    const { node, spec, tracer, loops } = this.run;
    if (node.tracing) tracer.traceDeliveries(this.name, output);
    let isConsumed = false;
    for (const [above, loop] of loops) {
      if (!spec.protocol.instances[above]?.detectors?.includes(this.name)) continue;
      isConsumed = true;
      loop.dispatchLocal(toSuspicionEvent(output));
    }
    if (!isConsumed) node.options.onIndicate?.(spec.run, this.name, output);
  }

  private onTimerFired(timer: string): void {
    this.trace({ type: 'timerFired', timer });
    const removal = this.run.node.options.membershipOf?.(this.run.spec.run)?.removal;
    this.loop.dispatch({ type: 'timeout', timer, ...(removal && { removal }) });
  }
}
