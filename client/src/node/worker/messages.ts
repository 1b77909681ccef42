import type { ClientNotification, ControlAction, InstanceName, NodeId, RunId } from '@quorate/shared/core';
import type { ByzantineSpec, FaultEntry } from '@quorate/shared/faults';
import type {
  InputRecording,
  ManualStep,
  Membership,
  PauseCondition,
  Priority,
  RequestResult,
  StepError,
} from '@quorate/shared/runtime';
import type { TraceEvent } from '@quorate/shared/trace';
import type { WireErrorCode } from '@quorate/shared/wire';
import type { DiskFence } from '../disk/index.js';
import type { StoredKeys } from '../keys/index.js';
import type { TraceChunk } from './trace-writer.js';
import type { ChannelPort } from './worker-channels.js';

/**
 * The configuration of a run as sent to the node worker. The protocol is given by name, because functions
 * cannot be posted to a worker.
 */
export type RunConfig = {
  readonly run: RunId;
  readonly protocol: string;
  readonly voters: readonly NodeId[];
  readonly options: unknown;
  readonly instances: readonly InstanceName[];
  readonly faults: readonly FaultEntry[];
  /**
   * For an unsafe recovery, the earlier run whose data on this node seeds the new run. Null for a run that
   * starts empty.
   */
  readonly recoverFrom: RunId | null;
};

/** The messages that a page sends to its node worker. The first must be `open`. */
export type ToWorkerMessage =
  | {
      readonly type: 'open';
      readonly self: NodeId;
      /** The room's code, which is included in everything that the node signs. */
      readonly room: string;
      readonly incarnation: number;
      readonly seed: number;
      readonly keys: StoredKeys;
      readonly fence: DiskFence;
      /**
       * True if this node has run before. It must then fail if its disk is missing, rather than start as a
       * new node.
       */
      readonly mustExist: boolean;
    }
  | { readonly type: 'run'; readonly run: RunConfig }
  | { readonly type: 'stop' | 'end'; readonly run: RunId }
  /** Adds protocol instances to this node's part in a run. */
  | { readonly type: 'extend'; readonly run: RunId; readonly instances: readonly InstanceName[] }
  | { readonly type: 'faults'; readonly run: RunId; readonly faults: readonly FaultEntry[] }
  /**
   * Sets this node's Byzantine behaviour in a run, which may not have started yet. Null makes the node
   * correct.
   */
  | { readonly type: 'setByzantine'; readonly run: RunId; readonly spec: ByzantineSpec | null }
  | { readonly type: 'pace'; readonly pace: number; readonly paused: boolean }
  /**
   * Sets the nodes that may request a membership change or leadership transfer; null allows all. Until this
   * arrives, none may.
   */
  | { readonly type: 'administrators'; readonly nodes: readonly NodeId[] | null }
  /** Who takes part in a run, which may not have started yet. Replaces the membership of any earlier run. */
  | { readonly type: 'membership'; readonly run: RunId; readonly membership: Membership }
  /** Makes the node pause itself at this milestone. Null cancels that. */
  | { readonly type: 'pauseAt'; readonly run: RunId; readonly until: PauseCondition | null }
  | { readonly type: 'step'; readonly id: number; readonly run: RunId; readonly step: ManualStep }
  | { readonly type: 'peer'; readonly peer: NodeId; readonly up: boolean }
  /** Reports that an attempt to establish a requested link failed. The page keeps retrying. */
  | { readonly type: 'linkFailed'; readonly peer: NodeId }
  | { readonly type: 'publicKey'; readonly node: NodeId; readonly publicKey: Uint8Array }
  | { readonly type: 'forgetKey'; readonly node: NodeId }
  /**
   * Hands over a data channel for frames to that peer's worker. Null switches back to sending through the
   * page.
   */
  | { readonly type: 'channel'; readonly peer: NodeId; readonly channel: ChannelPort | null }
  | { readonly type: 'frame'; readonly from: NodeId; readonly frame: Uint8Array; readonly isBulk: boolean }
  | { readonly type: 'requests'; readonly requests: readonly WorkerRequest[] }
  | { readonly type: 'control'; readonly id: number; readonly run: RunId; readonly action: ControlAction }
  | { readonly type: 'keyframe' }
  /** Sets whether the trace has a live reader. */
  | { readonly type: 'traceLive'; readonly isLive: boolean }
  | {
      readonly type: 'inputs';
      readonly id: number;
      readonly run: RunId;
      readonly instance: InstanceName;
    };

/**
 * A request from this tab's user to the cluster. Requests from one event loop turn are posted to the worker
 * together.
 */
export type WorkerRequest = {
  readonly id: number;
  readonly run: RunId;
  readonly kind: 'propose' | 'read';
  readonly operation: Uint8Array;
};

export type WorkerResponse = { readonly id: number; readonly answer: RequestResult };

/** An outgoing frame addressed to another node. */
export type OutgoingFrame = { readonly to: NodeId; readonly priority: Priority; readonly frame: Uint8Array };

/** Why a worker stopped by itself. */
export type NodeFailure = {
  /** Technical description, in English. */
  readonly reason: string;
  /** The worker could not open or read the node's disk. */
  readonly isDiskUnreadable: boolean;
};

/** The messages that a node worker sends to its page. */
export type FromWorkerMessage =
  | { readonly type: 'opened' }
  | { readonly type: 'frames'; readonly frames: readonly OutgoingFrame[] }
  | {
      readonly type: 'wantLink';
      readonly peer: NodeId;
      readonly owner: string;
      readonly wanted: boolean;
    }
  | { readonly type: 'answers'; readonly answers: readonly WorkerResponse[] }
  /** A watch or session notice. It is sent before any reply that reflects the same change. */
  | { readonly type: 'notice'; readonly run: RunId; readonly notice: ClientNotification }
  /** The result of a `step`. `error` is null on success. */
  | { readonly type: 'stepped'; readonly id: number; readonly error: StepError | null }
  /** Reports that the node has paused at the requested milestone. */
  | { readonly type: 'reached'; readonly run: RunId }
  /** The reply to `inputs`. `recording` is null if the instance does not run on this node. */
  | { readonly type: 'inputs'; readonly id: number; readonly recording: InputRecording | null }
  | {
      readonly type: 'summary';
      /** The node's latest state event, or evidence of equivocation. */
      readonly events: readonly TraceEvent[];
      /** The number of messages that each fault has affected at this node, by fault id. */
      readonly faultCounts: { readonly [fault: string]: number };
    }
  | { readonly type: 'trace'; readonly chunk: TraceChunk }
  | ({ readonly type: 'failed' } & NodeFailure)
  | {
      readonly type: 'violation';
      readonly from: NodeId;
      readonly code: WireErrorCode;
      readonly reason: string;
    };
