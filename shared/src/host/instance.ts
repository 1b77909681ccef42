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
/** An event without its time, which is read when it is handed to the Process. */
export type EventBody = AnyEvent extends infer E
  ? E extends { now: number }
    ? Omit<E, 'now'>
    : never
  : never;

/** What a node's own user, or its administrator, asks. */
type RequestBody = Extract<EventBody, { type: 'propose' | 'read' | 'control' }>;
type Send = Extract<AnyEffect, { type: 'send' }>;
type Query = Extract<AnyEffect, { type: 'query' }>;
type Commit = Extract<AnyEffect, { type: 'commit' }>;
/** An event in its turn, with the frame that its message came in, or the snapshot that came with it. */
type Queued = {
  readonly body: EventBody;
  readonly frame?: Uint8Array | null;
  readonly snapshot?: Uint8Array | null;
};

/** All of an instance that runs and is quiet: no write of it is under way, and nothing waits to be told to its Process. */
export type InstanceImage = {
  /** The Process's own, as it is. */
  readonly state: unknown;
  readonly timers: TimersImage;
  readonly lastDurable: WriteId;
  readonly stores: StoresImage;
  readonly silence: SilenceImage;
  readonly queries: readonly Query[];
  readonly snapshot: HeldSnapshot | null;
  /** What users have asked since the lab stands still. */
  readonly asked: readonly (readonly [asked: RequestBody, at: Place])[];
  readonly role: string;
  readonly told: string;
};

/** One Process with its timers, its area of the disk and its store: carries effects out, and turns what comes of them into events. */
export class Instance {
  readonly #context: InstanceContext;
  readonly #process: AnyProcess;
  readonly #area: string;
  readonly #events: Queued[] = [];
  /** What came from this very node before the disk was open: requests, and what other instances said. */
  readonly #early: EventBody[] = [];
  /** What users have asked while the lab stands still. */
  readonly #asked = new Map<RequestBody, Cancel>();
  readonly #timers: Timers;
  readonly #held = new HeldSends<Send>();
  /** The snapshot that came with the step under way: a Process installs it now, or never. */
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
  /** The state as last told, as text. */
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

  /** What was said to all, counted, as far as this node has applied the log. */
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

  /** Where its own clock is wrong, a node believes in another time than everybody sees. */
  #inLabTime({ heldUntilMs, grantedUntilMs }: Lease): Lease {
    const when = (ms: number | null): number | null =>
      ms === null ? null : this.#context.ownClock.whenMs(ms);
    return { heldUntilMs: when(heldUntilMs), grantedUntilMs: when(grantedUntilMs) };
  }

  /** What this node's own store answers to a query, as far as it has applied the log: no linearizable read. */
  lookUp(operation: Uint8Array): Uint8Array {
    return this.#stores.committed.query(operation);
  }

  /** Fires a running timer now, before it is due. Answers false when there is none of that name. */
  fireTimer(timer: string): boolean {
    return this.#timers.fireNow(timer);
  }

  /** What the trace tells of the state; null where the same has been told already. */
  news(): Extract<TraceBody, { type: 'state' }> | null {
    const body = { type: 'state', observation: this.observe(), timers: this.timers() } as const;
    const told = JSON.stringify(body);
    if (told === this.#told) return null;
    this.#told = told;
    return body;
  }

  /** What happened to the Process, as far back as it is recorded; null where nothing is. */
  inputs(): InputRecording | null {
    return this.#inputs?.recording(this.#state) ?? null;
  }

  /** Opens the disk's area, recovers the store and hands the Process its `start`. */
  start(opened: () => void): void {
    this.#context.disk.open(this.#area, (error, image) => {
      if (this.#phase === 'closed') return;
      if (error !== null) return this.#context.fail('its disk could not be opened', error);
      // Before this Process runs: nothing reaches it before its `start`, and it believes nothing about time yet.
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

  /** Asked while the lab stands still and none of its ports has anything to answer. */
  image(): InstanceImage {
    assert(this.running && !this.#draining, 'an image is taken between the steps of an instance that runs');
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

  /** Goes on from an image, in the place of `start`: its Process notices nothing. */
  restore(image: InstanceImage): void {
    // What it writes meanwhile waits there until the disk is open.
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

  /** The store is where a snapshot ends: without this nobody knows its digest before the next entry. */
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
   * Hands the Process a local user's request: now, once it has started, or once the lab goes on. The caller bounds how
   * many wait.
   */
  request(event: RequestBody): void {
    if (this.#phase === 'opening') this.#early.push(event);
    // A leader that stands still would answer with what it knew when others had not stopped yet, or no longer.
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

  /** Hands the Process what another instance of this node says to it: now, or once it has started. */
  hear(event: EventBody): void {
    if (this.#phase !== 'opening') return this.dispatch(event);
    assert(this.#early.length < earlyEventsMax, 'no instance gets this far ahead of the disk of another');
    this.#early.push(event);
  }

  /** Nothing happens to this instance any more; writes under way may still reach the disk. */
  close(): void {
    this.#phase = 'closed';
    this.#timers.cancelAll();
    this.#silence.close();
    this.#events.length = 0;
    this.#early.length = 0;
    this.#held.clear();
    this.#received = null;
  }

  /** Hands the Process an event; events that its effects bring about follow in order. */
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

  /** An event that comes of the step, or of the write, that is being carried out: it follows at once. */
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

  /** Takes a snapshot that came in whole, with the message that announced it. */
  deliverSnapshot(from: NodeId, message: unknown, data: Uint8Array): void {
    this.#take({ body: { type: 'deliver', from, message, snapshot: this.#proof(data) }, snapshot: data });
  }

  #proof(data: Uint8Array): { readonly digest?: string } {
    return this.#context.provesSnapshots ? { digest: snapshotDigest(data) } : {};
  }

  /** Asked where something in between may have closed it. */
  #isClosed(): boolean {
    return this.#phase === 'closed';
  }

  #guard(work: () => void): void {
    try {
      work();
    } catch (cause) {
      this.#context.fail(
        'a rule of its own code broke',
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

  /** Changes of role are told at once and never dropped; all else of the observation goes with the next `state`. */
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
    assert(write > this.#held.lastDurable, 'write ids rise');
    this.#context.disk.write(this.#area, ops, (error) => {
      if (this.#phase === 'closed') return;
      if (error !== null) return this.#context.fail('its disk could not write', error);
      this.#context.trace({ type: 'persisted', write, ops: ops.length });
      // First what waited: what the Process sends now, it sends after that.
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

  /** What people said in the log's order is a broadcast, told like those of the protocols that do nothing else. */
  #traceSaid(entries: Commit['entries'], outcomes: readonly Outcome[]): void {
    entries.forEach(({ index, command }, i) => {
      const said = command === null ? null : saidBy(index, command, outcomes[i]?.result ?? new Uint8Array());
      if (said === null) return;
      const { from: origin, payload } = said;
      const delivery = { type: 'delivery', origin, incarnation: 1, sequence: index, payload } as const;
      // An entry is applied again in each life: whoever reads of it tells by its name whether it is news.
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
    assert(data !== null, 'a snapshot is installed once, in the step that hears of it');
    this.#received = null;
    const restored = this.#stores.create();
    try {
      restored.restore(data);
      assert(restored.appliedIndex === index, 'a snapshot covers what its message says');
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
