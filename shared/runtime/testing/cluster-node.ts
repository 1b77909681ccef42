import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import {
  assert,
  clientInstanceName,
  type Effect,
  type NodeId,
  type Process,
  type ProcessEvent,
  type WriteId,
} from '@quorate/protocols/core';
import {
  ProcessHarness,
  type ProcessHarnessInit,
  type TestEvent,
} from '@quorate/protocols/testing/process-harness.js';
import type { Store } from '../src/store/index.js';

/** A message that has been sent but not yet delivered, with the snapshot that is attached to it, if any. */
export type InFlightMessage<Message> = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly snapshot?: Uint8Array;
};

/** The replicated state machine to which a node applies committed entries. */
export type TestStore = Pick<Store, 'appliedIndex' | 'apply' | 'query' | 'digest' | 'snapshot' | 'restore'>;

export type EffectOfType<Message, Type> = Effect<Message> & { readonly type: Type };

/** What a node needs from its cluster. */
type NodeEnvironment<Message, NodeStore> = {
  /** The cluster's messages to servers and to clients. The node appends to both lists. */
  readonly inFlight: InFlightMessage<Message>[];
  readonly clientMessages: InFlightMessage<Message>[];
  createStore(): NodeStore;
  onStep(event: ProcessEvent<Message>, effects: readonly Effect<Message>[]): void;
};

/**
 * One node of a `ManualCluster`. It performs the effects that `ProcessHarness` leaves to the test: it sends
 * messages, applies entries to a store, and takes and installs snapshots.
 */
export class ClusterNode<State, Message, NodeStore extends TestStore> extends ProcessHarness<State, Message> {
  store: NodeStore;
  /** The commands that the node has committed since it last started, in order. A no-op is null. */
  committed: (Uint8Array | null)[] = [];
  /** A node that is down ignores all events. */
  isUp = true;
  /** While the node is frozen, the events that it will handle when it resumes. Otherwise null. */
  backlog: (() => void)[] | null = null;
  readonly #environment: NodeEnvironment<Message, NodeStore>;
  /** Messages that wait for a disk write. */
  #held: { readonly after: WriteId; readonly flight: InFlightMessage<Message> }[] = [];
  #durableWrite: WriteId = 0;
  #snapshotOnDisk: Uint8Array | null = null;
  /** The snapshot that arrived with the message currently being handled. */
  #receivedSnapshot: Uint8Array | null = null;

  constructor(
    process: Process<State, Message, unknown>,
    init: ProcessHarnessInit<State, Message>,
    environment: NodeEnvironment<Message, NodeStore>,
  ) {
    super(process, init);
    this.#environment = environment;
    this.store = environment.createStore();
  }

  override crash(): void {
    super.crash();
    this.isUp = false;
    this.#held = [];
    this.#durableWrite = 0;
  }

  override recreate(seed?: number): void {
    super.recreate(seed);
    this.isUp = true;
    this.committed = [];
    this.store = this.#restoreStore(this.#snapshotOnDisk);
  }

  override step(event: TestEvent<Message>): Effect<Message>[] {
    if (this.backlog !== null) {
      this.backlog.push(() => this.step(event));
      return [];
    }
    if (event.type === 'persisted') {
      this.#durableWrite = event.write;
      this.#releaseHeldMessages();
    }
    return this.isUp ? super.step(event) : [];
  }

  receive({ from, message, snapshot }: InFlightMessage<Message>): void {
    this.#receivedSnapshot = snapshot ?? null;
    this.step({ type: 'deliver', from, message, ...(snapshot && { snapshot: { digest: hash(snapshot) } }) });
    this.#receivedSnapshot = null;
  }

  protected override afterStep(event: ProcessEvent<Message>, effects: readonly Effect<Message>[]): void {
    this.#environment.onStep(event, effects);
    super.afterStep(event, effects);
  }

  protected override perform(effect: Effect<Message>): void {
    switch (effect.type) {
      case 'send':
        return this.#send(effect);
      case 'commit':
        return this.#apply(effect);
      case 'query': {
        const result = this.store.query(effect.operation);
        this.step({ type: 'queried', query: effect.query, index: this.store.appliedIndex, result });
        return;
      }
      case 'takeSnapshot':
        return this.#takeSnapshot(effect);
      case 'sendSnapshot': {
        const snapshot = this.#snapshotOnDisk;
        assert(snapshot !== null, 'a node that sends a snapshot has one on disk');
        this.#environment.inFlight.push({
          from: this.self,
          to: effect.to,
          message: effect.message,
          snapshot,
        });
        return;
      }
      case 'installSnapshot':
        return this.#installSnapshot(effect);
      default:
        return super.perform(effect);
    }
  }

  #send({ to, message, instance, after = 0 }: EffectOfType<Message, 'send'>): void {
    const flight = { from: this.self, to, message };
    if (instance === clientInstanceName) this.#environment.clientMessages.push(flight);
    else if (after <= this.#durableWrite) this.#environment.inFlight.push(flight);
    else this.#held.push({ after, flight });
  }

  #releaseHeldMessages(): void {
    const ready = this.#held.filter(({ after }) => after <= this.#durableWrite);
    this.#held = this.#held.filter(({ after }) => after > this.#durableWrite);
    this.#environment.inFlight.push(...ready.map(({ flight }) => flight));
  }

  #apply({ entries }: EffectOfType<Message, 'commit'>): void {
    const { store } = this;
    this.committed.push(...entries.map(({ command }) => command));
    const outcomes = entries.map(({ index, command }) => ({ index, result: store.apply(index, command) }));
    this.step({ type: 'executed', outcomes, digest: store.digest() });
  }

  #restoreStore(snapshot: Uint8Array | null): NodeStore {
    const store = this.#environment.createStore();
    if (snapshot !== null) store.restore(snapshot);
    return store;
  }

  #takeSnapshot({ index, meta, ops }: EffectOfType<Message, 'takeSnapshot'>): void {
    const data = this.store.snapshot();
    this.queueWrite(ops, () => {
      this.#saveSnapshot(index, meta, data);
      return { type: 'snapshotTaken', index, digest: hash(data) };
    });
  }

  #installSnapshot({ index, meta, ops }: EffectOfType<Message, 'installSnapshot'>): void {
    const data = this.#receivedSnapshot;
    assert(data !== null, 'a snapshot is installed in the step that receives it');
    this.queueWrite(ops, () => {
      this.#saveSnapshot(index, meta, data);
      this.store.restore(data);
      return { type: 'snapshotInstalled', index };
    });
  }

  #saveSnapshot(index: number, meta: unknown, data: Uint8Array): void {
    this.disk.snapshot = { index, meta, digest: hash(data) };
    this.#snapshotOnDisk = data;
  }
}

function hash(data: Uint8Array): string {
  return bytesToHex(sha256(data));
}
