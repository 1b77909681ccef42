import {
  assert,
  type DiskOp,
  type Effect,
  type Index,
  type Lease,
  type NodeId,
  type Observation,
  type Outcome,
  type Place,
  type Process,
  type ProcessEvent,
  type Standing,
  unreachable,
  type WriteId,
  type WrittenEntry,
} from '../core/index.js';
import { saidBy, type Tally } from '../store/index.js';
import type { RunningTimer, TraceBody } from '../trace/index.js';
import { encodeValue } from '../wire/index.js';
import { decodeImage, encodeOps } from './disk/disk-codec.js';
import type { HeldSnapshot, InstanceContext } from './instance-context.js';
import type { Cancel } from './lab/lab-clock.js';
import { Timers, type TimersImage } from './lab/timers.js';
import { earlyEventsMax, queriesMax } from './limits.js';
import { HeldSends } from './messages/held-sends.js';
import type { StoredOp } from './ports.js';
import { deliveryTold } from './record/delivery-told.js';
import { InputRecorder, type InputRecording } from './record/input-recording.js';
import { snapshotDigest } from './snapshots/snapshot-digest.js';
import { Silence, type SilenceImage } from './store/silence.js';
import { Stores, type StoresImage } from './store/stores.js';

type AnyProcess = Process<unknown, unknown, unknown>;
type AnyEvent = ProcessEvent<unknown>;
type AnyEffect = Effect<unknown>;
/** A process event without its timestamp, which is added when the event is dispatched. */
export type EventBody = AnyEvent extends infer E
  ? E extends { now: number }
    ? Omit<E, 'now'>
    : never
  : never;

/** A request from the node's local user or administrator. */
type RequestBody = Extract<EventBody, { type: 'propose' | 'read' | 'control' }>;
type Send = Extract<AnyEffect, { type: 'send' }>;
type Query = Extract<AnyEffect, { type: 'query' }>;
type Commit = Extract<AnyEffect, { type: 'commit' }>;
/** A queued event, with the frame that carried its message or the snapshot that accompanied it. */
type Queued = {
  readonly body: EventBody;
  readonly frame?: Uint8Array | null;
  readonly snapshot?: Uint8Array | null;
};

/** The checkpoint of a running, idle instance: one with no write in progress and no queued events. */
export type InstanceImage = {
  /** The state of the `Process`, not copied. */
  readonly state: unknown;
  readonly timers: TimersImage;
  readonly lastDurable: WriteId;
  readonly stores: StoresImage;
  readonly silence: SilenceImage;
  readonly queries: readonly Query[];
  readonly snapshot: HeldSnapshot | null;
  /** User requests that were submitted while the cluster was paused. */
  readonly asked: readonly (readonly [asked: RequestBody, at: Place])[];
  readonly role: string;
  readonly told: string;
};

/**
 * Runs one `Process` with its timers, disk area and store. Performs the effects of the process and feeds
 * their results back as events.
 */
export class Instance {
  readonly #context: InstanceContext;
  readonly #process: AnyProcess;
  readonly #area: string;
  readonly #events: Queued[] = [];
  /** Local events that arrived before the disk was open: user requests and outputs of other instances. */
  readonly #early: EventBody[] = [];
  /** User requests that were submitted while the cluster was paused. */
  readonly #asked = new Map<RequestBody, Cancel>();
  readonly #timers: Timers;
  readonly #held = new HeldSends<Send>();
  /** The snapshot that arrived with the current step. The `Process` can install it only during this step. */
  #received: Uint8Array | null = null;
  #state: unknown;
  readonly #stores: Stores;
  readonly #silence: Silence;
  #queries: Query[] = [];
  #snapshot: HeldSnapshot | null = null;
  #phase: 'opening' | 'running' | 'closed' = 'opening';
  readonly #inputs: InputRecorder | null;
  #draining = false;
  #role = '';
  /** The last `state` event emitted, as JSON. */
  #told = '';

  constructor(process: AnyProcess, context: InstanceContext) {
    this.#process = process;
    this.#context = context;
    this.#area = `${context.run}/${context.name}`;
    this.#timers = new Timers(context.ownClock, (timer) => this.#fired(timer));
    this.#stores = new Stores(context.expiry.claimsNeeded);
    this.#silence = new Silence({
      ...context.expiry,
      self: context.self,
      clock: context.ownClock,
      expiring: () => this.#stores.committed.expiring(),
      isRemoved: context.isRemoved,
      standing: () => this.#standing(),
    });
    const { self, run, voters, options, seed, recordInputs, decode } = context;
    this.#inputs = recordInputs === null ? null : new InputRecorder(recordInputs, decode);
    this.#state = process.create({ self, run, voters, options, seed });
  }

  get running(): boolean {
    return this.#phase === 'running';
  }

  get digest(): string {
    return this.#stores.committed.digest();
  }

  /** Counts the broadcast values in the part of the log that this node has applied. */
  tally(): Tally {
    return this.#stores.committed.tally(this.#context.isRemoved);
  }

  /** Call this when a tab may have been removed, so that its sessions expire promptly. */
  membershipChanged(): void {
    this.#silence.watch();
  }

  timers(): { readonly [timer: string]: RunningTimer } {
    return this.#timers.running();
  }

  observe(): Observation {
    const seen = this.#process.observe(this.#state);
    return seen.lease === undefined ? seen : { ...seen, lease: this.#inLabTime(seen.lease) };
  }

  /** Converts a lease's deadlines from the node's possibly skewed clock to cluster time. */
  #inLabTime({ heldUntilMs, grantedUntilMs }: Lease): Lease {
    const when = (ms: number | null): number | null =>
      ms === null ? null : this.#context.ownClock.whenMs(ms);
    return { heldUntilMs: when(heldUntilMs), grantedUntilMs: when(grantedUntilMs) };
  }

  /** Queries this node's store as of its applied index. The read is not linearizable. */
  lookUp(operation: Uint8Array): Uint8Array {
    return this.#stores.committed.query(operation);
  }

  /** Fires a running timer early. Returns false if no timer has that name. */
  fireTimer(timer: string): boolean {
    return this.#timers.fireNow(timer);
  }

  /** Returns a `state` trace event, or null if the state has not changed since the last call. */
  news(): Extract<TraceBody, { type: 'state' }> | null {
    const body = { type: 'state', observation: this.observe(), timers: this.timers() } as const;
    const told = JSON.stringify(body);
    if (told === this.#told) return null;
    this.#told = told;
    return body;
  }

  /** Returns the recorded inputs of the `Process`, or null if recording is off. */
  inputs(): InputRecording | null {
    return this.#inputs?.recording(this.#state) ?? null;
  }

  /** Opens the disk area, recovers the store and dispatches `start` to the `Process`. */
  start(opened: () => void): void {
    this.#context.disk.open(this.#area, (error, image) => {
      if (this.#phase === 'closed') return;
      if (error !== null) return this.#context.fail('its disk could not be opened', error);
      // Check for sleep before this `Process` starts: `start` must be its first event, and it has no timing
      // assumptions yet.
      this.#context.noticeSleep();
      this.#guard(() => {
        if (this.#isClosed()) return;
        const disk = decodeImage(image, this.#context.provesSnapshots ? snapshotDigest : undefined);
        if (image.snapshot !== null) {
          this.#stores.committed.restore(image.snapshot.data);
          this.#hold(image.snapshot.index, image.snapshot.data);
        }
        this.#phase = 'running';
        const recovered = image.log.length > 0 || image.values.size > 0 || image.snapshot !== null;
        this.#context.trace({ type: 'started', recovered });
        if (image.snapshot !== null) this.#tellRestored(image.snapshot.index);
        this.dispatch({ type: 'start', disk });
        opened();
        for (const event of this.#early.splice(0)) {
          if (isRequest(event)) this.request(event);
          else this.dispatch(event);
        }
      });
    });
  }

  /** Takes a checkpoint. The cluster must be paused, with no port operation pending. */
  image(): InstanceImage {
    assert(this.running && !this.#draining, 'a checkpoint is taken between the steps of a running instance');
    return {
      state: this.#state,
      timers: this.#timers.image(),
      lastDurable: this.#held.lastDurable,
      stores: this.#stores.image(),
      silence: this.#silence.image(),
      queries: this.#queries,
      snapshot: this.#snapshot,
      asked: [...this.#asked].flatMap(([asked, cancel]) => {
        const at = this.#context.clock.placeOf(cancel);
        return at === null ? [] : [[asked, at] as const];
      }),
      role: this.#role,
      told: this.#told,
    };
  }

  /** Resumes from a checkpoint instead of calling `start`. The `Process` cannot observe the difference. */
  restore(image: InstanceImage): void {
    // The disk queues any writes until the area is open.
    this.#context.disk.open(this.#area, (error) => {
      if (error !== null && !this.#isClosed()) this.#context.fail('its disk could not be opened', error);
    });
    this.#state = image.state;
    this.#timers.restore(image.timers);
    this.#held.restore(image.lastDurable);
    this.#stores.restore(image.stores);
    this.#silence.restore(image.silence);
    this.#queries = [...image.queries];
    this.#snapshot = image.snapshot;
    for (const [asked, at] of image.asked) {
      const cancel = this.#context.clock.resume(at, () => this.#handOver(asked));
      this.#asked.set(asked, cancel);
    }
    this.#role = image.role;
    this.#told = image.told;
    this.#phase = 'running';
  }

  /**
   * Traces the store's digest after restoring a snapshot. Otherwise readers would not know it until the next
   * entry is applied.
   */
  #tellRestored(index: number): void {
    this.#silence.watch();
    this.#context.trace({
      type: 'applied',
      first: index,
      last: index,
      digest: this.#stores.committed.digest(),
    });
  }

  /**
   * Dispatches a local user's request, deferring it while the instance is starting or the cluster is paused.
   * The caller limits the number of pending requests.
   */
  request(event: RequestBody): void {
    if (this.#phase === 'opening') this.#early.push(event);
    // Other nodes may not have paused yet or may have resumed, so a paused leader could answer from stale
    // state.
    else if (this.#context.clock.paused)
      this.#asked.set(
        event,
        this.#context.clock.schedule(0, () => this.#handOver(event)),
      );
    else this.dispatch(event);
  }

  #handOver(asked: RequestBody): void {
    this.#asked.delete(asked);
    this.dispatch(asked);
  }

  /** Dispatches an event from another instance on this node, deferring it until this instance has started. */
  hear(event: EventBody): void {
    if (this.#phase !== 'opening') return this.dispatch(event);
    assert(this.#early.length < earlyEventsMax, 'the number of events queued before the disk is open stays bounded');
    this.#early.push(event);
  }

  /** Stops the instance. Writes in progress may still reach the disk. */
  close(): void {
    this.#phase = 'closed';
    this.#timers.cancelAll();
    this.#silence.close();
    this.#events.length = 0;
    this.#early.length = 0;
    this.#held.clear();
    this.#received = null;
  }

  /** Passes an event to the `Process`, followed in order by any events that its effects cause. */
  dispatch(body: EventBody, frame: Uint8Array | null = null): void {
    this.#take({ body, frame });
  }

  #take(queued: Queued): void {
    if (this.#phase !== 'running') return;
    if (this.#draining) {
      this.#events.push(queued);
      return;
    }
    this.#context.noticeSleep();
    if (!this.running) return;
    this.#events.push(queued);
    this.#drain();
  }

  /** Queues an event caused by the current step or write. The running drain loop processes it. */
  #follow(body: EventBody): void {
    this.#events.push({ body });
  }

  #drain(): void {
    this.#draining = true;
    this.#guard(() => {
      for (let next = this.#events.shift(); next !== undefined; next = this.#events.shift()) this.#step(next);
    });
    this.#draining = false;
  }

  /** Delivers a completely received snapshot together with the message that announced it. */
  deliverSnapshot(from: NodeId, message: unknown, data: Uint8Array): void {
    this.#take({ body: { type: 'deliver', from, message, snapshot: this.#proof(data) }, snapshot: data });
  }

  #proof(data: Uint8Array): { readonly digest?: string } {
    return this.#context.provesSnapshots ? { digest: snapshotDigest(data) } : {};
  }

  /** A method, so that TypeScript does not narrow `#phase` across calls that may close the instance. */
  #isClosed(): boolean {
    return this.#phase === 'closed';
  }

  #guard(work: () => void): void {
    try {
      work();
    } catch (cause) {
      this.#context.fail(
        'an internal assertion failed',
        cause instanceof Error ? cause : new Error(String(cause)),
      );
    }
  }

  #step({ body, frame = null, snapshot = null }: Queued): void {
    const event: AnyEvent = { ...body, now: this.#context.ownClock.nowMs() };
    this.#inputs?.record(this.#state, event, frame);
    if (event.type === 'clockJumped') this.#silence.forget();
    const effects = this.#process.step(this.#state, event);
    this.#context.onStep?.(this.#state, event, effects);
    this.#received = snapshot;
    for (const effect of effects) {
      if (this.#phase !== 'running') return;
      this.#carryOut(effect);
    }
    this.#received = null;
    if (this.#context.tracing) this.#traceRole();
    this.#context.stepped(effects);
  }

  #standing(): Standing {
    return this.#process.standing?.(this.#state) ?? this.observe();
  }

  /**
   * Traces role changes immediately, as events that are never dropped. The rest of the observation goes into
   * the next `state` event.
   */
  #traceRole(): void {
    const { role, reign, leader } = this.#standing();
    const key = `${role} ${reign} ${leader}`;
    if (key === this.#role) return;
    this.#role = key;
    this.#context.trace({ type: 'role', role, reign, leader });
  }

  #carryOut(effect: AnyEffect): void {
    const context = this.#context;
    switch (effect.type) {
      case 'send':
        return this.#send(effect);
      case 'persist':
        this.#tellWritten(effect.ops);
        return this.#persist(effect.write, encodeOps(effect.ops));
      case 'setTimer':
        return this.#timers.set(effect.timer, effect.afterMs);
      case 'cancelTimer':
        return this.#timers.cancel(effect.timer);
      case 'commit':
        return this.#apply(effect);
      case 'rollback':
        return this.#stores.rollback();
      case 'query':
        return this.#query(effect);
      case 'reply':
        return context.answer(effect.request, effect.result);
      case 'refuse':
        return context.answer(effect.request, effect.error);
      case 'notify':
        return context.notify(effect.notice);
      case 'indicate':
        return context.indicate(effect.output);
      case 'connect':
        return context.connect(effect.peer, true);
      case 'disconnect':
        return context.connect(effect.peer, false);
      case 'takeSnapshot':
        return this.#takeSnapshot(effect);
      case 'sendSnapshot':
        assert(this.#snapshot !== null, 'a snapshot is sent only after one was taken');
        return context.sendSnapshot(effect.to, effect.message, this.#snapshot);
      case 'installSnapshot':
        return this.#installSnapshot(effect);
      case 'note':
        return context.trace({ type: 'note', code: effect.code, data: effect.data });
      default:
        return unreachable(effect);
    }
  }

  #tellWritten(ops: readonly DiskOp[]): void {
    const { tracing, entryIn, written, writes } = this.#context;
    if (!tracing) return;
    writes(ops);
    if (entryIn === null || !this.#isLeader()) return;
    written(ops.flatMap((op) => entryIn(op) ?? []));
  }

  #isLeader(): boolean {
    return this.#standing().leader === this.#context.self;
  }

  #persist(write: WriteId, ops: readonly StoredOp[]): void {
    assert(write > this.#held.lastDurable, 'write ids increase');
    this.#context.disk.write(this.#area, ops, (error) => {
      if (this.#phase === 'closed') return;
      if (error !== null) return this.#context.fail('its disk could not write', error);
      this.#context.trace({ type: 'persisted', write, ops: ops.length });
      // Release the held messages first, so that they precede whatever the `Process` sends next.
      this.#guard(() => {
        for (const effect of this.#held.release(write)) this.#emit(effect);
      });
      this.dispatch({ type: 'persisted', write });
    });
  }

  #send(effect: Send): void {
    const held = this.#held.hold(effect);
    if (held === 'due') this.#emit(effect);
    else if (held === 'lost') this.#context.overflow(effect.to);
  }

  #emit({ to, instance, message }: Send): void {
    const { self, name, send } = this.#context;
    if (to === self && (instance ?? name) === name) this.dispatch({ type: 'deliver', from: self, message });
    else send(to, instance ?? name, message);
  }

  #fired(timer: string): void {
    this.#context.trace({ type: 'timerFired', timer });
    this.dispatch({ type: 'timeout', timer });
  }

  #apply({ entries, isTentative }: Commit): void {
    if (isTentative) {
      this.#follow({ type: 'executed', ...this.#stores.execute(entries), isTentative });
      return;
    }
    const first = entries[0];
    const last = entries.at(-1);
    if (first === undefined || last === undefined) return;
    const outcomes = this.#stores.commit(entries);
    const digest = this.#stores.committed.digest();
    this.#context.trace({ type: 'applied', first: first.index, last: last.index, digest });
    if (this.#context.tracing) {
      this.#context.committed(entries);
      if (this.#context.entryIn === null || this.#isLeader())
        this.#context.written(entries.filter(isCommand));
      this.#traceSaid(entries, outcomes);
    }
    this.#silence.watch();
    this.#follow({ type: 'executed', outcomes, digest });
    this.#answerQueries();
  }

  /** Traces broadcast commands in the log as `delivery` events, as the dedicated broadcast protocols do. */
  #traceSaid(entries: Commit['entries'], outcomes: readonly Outcome[]): void {
    entries.forEach(({ index, command }, i) => {
      const said = command === null ? null : saidBy(index, command, outcomes[i]?.result ?? new Uint8Array());
      if (said === null) return;
      const { from: origin, payload } = said;
      const delivery = { type: 'delivery', origin, incarnation: 1, sequence: index, payload } as const;
      // Every incarnation applies the entry again. Readers deduplicate deliveries by their id.
      this.#context.trace(deliveryTold(delivery, true));
    });
  }

  #query(effect: Query): void {
    assert(this.#queries.length < queriesMax, 'queries that wait for the store stay bounded');
    this.#queries.push(effect);
    this.#answerQueries();
  }

  #answerQueries(): void {
    if (this.#queries.length === 0) return;
    const index = this.#stores.committed.appliedIndex;
    const due = this.#queries.filter((query) => query.atIndex <= index);
    if (due.length === 0) return;
    this.#queries = this.#queries.filter((query) => query.atIndex > index);
    for (const { query, operation } of due) {
      this.#follow({ type: 'queried', query, index, result: this.#stores.committed.query(operation) });
    }
  }

  #takeSnapshot({ index, meta, ops }: Extract<AnyEffect, { type: 'takeSnapshot' }>): void {
    assert(index === this.#stores.committed.appliedIndex, 'a snapshot is taken of what has been applied');
    const data = this.#stores.committed.snapshot();
    this.#writeSnapshot(index, meta, data, ops, () => {
      this.#context.trace({ type: 'snapshot', phase: 'taken', index, peer: null, bytes: data.length });
      this.dispatch({ type: 'snapshotTaken', index, ...this.#proof(data) });
    });
  }

  #installSnapshot(effect: Extract<AnyEffect, { type: 'installSnapshot' }>): void {
    const { index, meta, ops } = effect;
    const data = this.#received;
    assert(data !== null, 'a snapshot is installed once, in the step that receives it');
    this.#received = null;
    const restored = this.#stores.create();
    try {
      restored.restore(data);
      assert(restored.appliedIndex === index, 'a snapshot ends at the index that its message announces');
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause);
      this.#context.trace({ type: 'snapshot', phase: 'rejected', index, peer: null, bytes: data.length });
      this.#follow({ type: 'snapshotRejected', reason });
      return;
    }
    this.#writeSnapshot(index, meta, data, ops, () => {
      this.#stores.replace(restored);
      this.#context.trace({ type: 'snapshot', phase: 'installed', index, peer: null, bytes: data.length });
      this.#tellRestored(index);
      this.dispatch({ type: 'snapshotInstalled', index });
      this.#guard(() => this.#answerQueries());
      this.#drain();
    });
  }

  #writeSnapshot(
    index: Index,
    meta: unknown,
    data: Uint8Array,
    ops: Parameters<typeof encodeOps>[0],
    done: () => void,
  ): void {
    const stored: StoredOp[] = [
      { kind: 'snapshot', index, meta: encodeValue(meta), data },
      ...encodeOps(ops),
    ];
    this.#context.disk.write(this.#area, stored, (error) => {
      if (this.#phase === 'closed') return;
      if (error !== null) return this.#context.fail('its disk could not write a snapshot', error);
      this.#hold(index, data);
      done();
    });
  }

  #hold(index: Index, data: Uint8Array): void {
    const serial = (this.#snapshot?.serial ?? 0) + 1;
    this.#snapshot = { serial, index, data };
  }
}

function isCommand(entry: Commit['entries'][number]): entry is WrittenEntry {
  return entry.command !== null;
}

function isRequest(event: EventBody): event is RequestBody {
  return event.type === 'propose' || event.type === 'read' || event.type === 'control';
}
