import type { ClientNotification, Effect, InstanceName, NodeId, ProcessEvent, RunId } from '../core/index.js';
import type { TraceEventBody, TraceRecorder } from '../trace/index.js';
import type { Frame } from '../wire/index.js';
import type { BreakpointHit } from './breakpoints/breakpoint.js';
import type { EquivocationProof } from './evidence/statements.js';
import type { Clock, Crypto, Disk, Network } from './ports.js';
import type { Membership } from './run-spec.js';
import type { ClusterClock } from './time/cluster-clock.js';

export type RuntimePlatformServices = {
  readonly disk: Disk;
  readonly network: Network;
  readonly clock: Clock;
  readonly crypto: Crypto;
};

export type StepObserver = (
  run: RunId,
  instance: InstanceName,
  state: unknown,
  event: ProcessEvent<unknown>,
  effects: readonly Effect<unknown>[],
) => void;

/** The state and services shared by all runs of one runtime. */
export type RuntimeContext = {
  readonly self: NodeId;
  readonly room: string;
  readonly incarnation: number;
  readonly seed: number;
  readonly ports: RuntimePlatformServices;
  readonly clock: ClusterClock;
  readonly recorder: TraceRecorder;
  readonly tracing: boolean;
  readonly trace: (run: RunId, instance: InstanceName, body: TraceEventBody) => void;
  readonly encode: (frame: Frame) => Uint8Array;
  readonly onNotify: (run: RunId, notice: ClientNotification) => void;
  readonly onIndicate: (run: RunId, instance: InstanceName, output: unknown) => void;
  readonly onEvidence: (run: RunId, contradiction: EquivocationProof) => void;
  readonly onStep: StepObserver | null;
  /** Pauses or crashes this node, which has hit a breakpoint. */
  readonly stopAtBreakpoint: (run: RunId, hit: BreakpointHit) => void;
  readonly fail: (why: string, cause: Error) => void;
  /**
   * Runs `work`, which handles data received from the peer `from`. If it throws, the error is reported as
   * that peer's protocol violation instead of crashing this node.
   */
  readonly runForPeer: (from: NodeId, work: () => void) => void;
  /** Notifies every `Process` if the machine has slept. Called before any other event is dispatched. */
  readonly detectSleep: () => void;
  /** Returns whether a node may request a change of voters or leader. */
  readonly isAdministrator: (node: NodeId) => boolean;
  readonly membershipOf: (run: RunId) => Membership | null;
};
