import type {
  ClientNotification,
  DiskOp,
  Effect,
  Index,
  InstanceName,
  NodeId,
  ProcessEvent,
  RequestError,
  RequestId,
  WrittenEntry,
} from '../core/index.js';
import type { TraceEventBody } from '../trace/index.js';
import type { Disk } from './ports.js';
import type { SessionExpiryDependencies } from './store/session-expiry.js';
import type { ClusterClock } from './time/cluster-clock.js';

/** A process event without its timestamp, which is added when the event is dispatched. */
export type UntimedEvent =
  ProcessEvent<unknown> extends infer E ? (E extends { now: number } ? Omit<E, 'now'> : never) : never;

/**
 * The latest snapshot of a process's store. `serial` distinguishes the snapshots taken since the node last
 * started.
 */
export type LocalSnapshot = { readonly serial: number; readonly index: Index; readonly data: Uint8Array };

/** The callbacks through which a protocol process reports to the node's trace. */
export type ProcessTraceHooks = {
  /** False in fast simulator runs, where the trace is not read. */
  readonly tracing: boolean;
  readonly trace: (body: TraceEventBody) => void;
  /** Called with applied entries while tracing is on. */
  readonly committed: (entries: Extract<Effect<unknown>, { type: 'commit' }>['entries']) => void;
  /**
   * Extracts the log entry from a disk operation, so that the UI can show it before it is committed. Null if
   * the protocol does not support this.
   */
  readonly entryIn: ((write: DiskOp) => WrittenEntry | null) | null;
  /** Records the commands of these log entries in the trace, so that the UI can show them. */
  readonly reportEntries: (entries: readonly WrittenEntry[]) => void;
  /** Called with the process's disk writes while tracing is on. */
  readonly onDiskWrite: (ops: readonly DiskOp[]) => void;
};

/**
 * The services that the node's runtime provides to an `Instance`, the object that runs one protocol process.
 */
export type InstanceContext = ProcessTraceHooks & {
  readonly self: NodeId;
  readonly run: string;
  readonly name: InstanceName;
  readonly voters: readonly NodeId[];
  readonly options: unknown;
  readonly seed: number;
  readonly clock: ClusterClock;
  /** The clock that the `Process` reads, including any injected skew. */
  readonly localClock: ClusterClock;
  readonly disk: Disk;
  /** Whether snapshot events passed to the `Process` include the snapshot's digest. */
  readonly usesSnapshotDigests: boolean;
  readonly send: (to: NodeId, instance: InstanceName, message: unknown) => void;
  /** Called when an outgoing message is dropped because a queue is full. */
  readonly overflow: (to: NodeId) => void;
  readonly sendSnapshot: (to: NodeId, message: unknown, snapshot: LocalSnapshot) => void;
  readonly connect: (peer: NodeId, wanted: boolean) => void;
  readonly answer: (request: RequestId, result: Uint8Array | RequestError) => void;
  readonly notify: (notice: ClientNotification) => void;
  /** Configures how client sessions expire in the process's replicated store. */
  readonly expiry: Pick<SessionExpiryDependencies, 'trustsLeader' | 'claim'> & {
    readonly claimsNeeded: number;
  };
  /** Whether a node has been removed from the room. */
  readonly isRemoved: (node: NodeId) => boolean;
  readonly indicate: (output: unknown) => void;
  /** Called after each step. Used by the simulator's invariant checkers. */
  readonly onStep:
    | ((state: unknown, event: ProcessEvent<unknown>, effects: readonly Effect<unknown>[]) => void)
    | null;
  /** Called after each step, once its effects have been performed. */
  readonly stepped: (event: ProcessEvent<unknown>, effects: readonly Effect<unknown>[]) => void;
  /** Called when a timer expires. Returns true if a breakpoint holds it, in which case it does not fire. */
  readonly holdTimer: (timer: string, durationMs: number) => boolean;
  /** Stops the node, because a write failed or an internal assertion was violated. */
  readonly fail: (why: string, cause: Error) => void;
  readonly detectSleep: () => void;
};
