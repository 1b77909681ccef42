import type {
  DiskOp,
  Effect,
  Index,
  InstanceName,
  NodeId,
  Notice,
  ProcessEvent,
  RequestError,
  RequestId,
  WrittenEntry,
} from '../core/index.js';
import type { TraceBody } from '../trace/index.js';
import type { LabClock } from './lab/lab-clock.js';
import type { Disk } from './ports.js';
import type { InputLimits } from './record/input-recording.js';
import type { SilenceContext } from './store/silence.js';

/** `serial` tells the snapshots of one life of an instance apart. */
export type HeldSnapshot = { readonly serial: number; readonly index: Index; readonly data: Uint8Array };

/** What an instance needs of the host around it. */
export type InstanceContext = {
  readonly self: NodeId;
  readonly run: string;
  readonly name: InstanceName;
  readonly voters: readonly NodeId[];
  readonly options: unknown;
  readonly seed: number;
  readonly clock: LabClock;
  /** What the Process takes for the time. */
  readonly ownClock: LabClock;
  readonly disk: Disk;
  /** Whether the Process is told the digests of snapshots. */
  readonly provesSnapshots: boolean;
  /** False in the simulator's fast runs, where nobody reads the trace. */
  readonly tracing: boolean;
  readonly trace: (body: TraceBody) => void;
  /** Entries were applied; called while somebody reads the trace. */
  readonly committed: (entries: Extract<Effect<unknown>, { type: 'commit' }>['entries']) => void;
  /** Reads a write of the log; null where nobody can, and each node tells what it has carried out. */
  readonly entryIn: ((write: DiskOp) => WrittenEntry | null) | null;
  /** Entries that this node is the one to tell of, in words. */
  readonly written: (entries: readonly WrittenEntry[]) => void;
  /** Writes of this instance, while somebody reads the trace. */
  readonly writes: (ops: readonly DiskOp[]) => void;
  readonly send: (to: NodeId, instance: InstanceName, message: unknown) => void;
  /** A message found no room on its way out. */
  readonly overflow: (to: NodeId) => void;
  readonly sendSnapshot: (to: NodeId, message: unknown, snapshot: HeldSnapshot) => void;
  readonly connect: (peer: NodeId, wanted: boolean) => void;
  readonly answer: (request: RequestId, result: Uint8Array | RequestError) => void;
  readonly notify: (notice: Notice) => void;
  /** Where its store's sessions are watched: how they end. */
  readonly expiry: Pick<SilenceContext, 'isLeaderBelieved' | 'claim' | 'hear'> & {
    readonly claimsNeeded: number;
  };
  /** Whether a node has been removed from the room. */
  readonly isRemoved: (node: NodeId) => boolean;
  readonly indicate: (output: unknown) => void;
  /** The simulator's checkers look on here. */
  readonly onStep:
    | ((state: unknown, event: ProcessEvent<unknown>, effects: readonly Effect<unknown>[]) => void)
    | null;
  /** After each step, once its effects have been carried out. */
  readonly stepped: (effects: readonly Effect<unknown>[]) => void;
  /** The node can't go on: a write failed, or a rule of our own code does not hold. */
  readonly fail: (why: string, cause: Error) => void;
  readonly noticeSleep: () => void;
  /** How much of the recording that can be run again is kept; null records nothing. */
  readonly recordInputs: InputLimits | null;
  /** Reads the message of a frame that came in for this instance. */
  readonly decode: (frame: Uint8Array) => unknown;
};
