import type { Effect, InstanceName, NodeId, Notice, ProcessEvent, RunId } from '../core/index.js';
import type { Recorder, TraceBody } from '../trace/index.js';
import type { Frame } from '../wire/index.js';
import type { Contradiction } from './evidence/statements.js';
import type { LabClock } from './lab/lab-clock.js';
import type { Clock, Crypto, Disk, Network } from './ports.js';
import type { InputLimits } from './record/input-recording.js';
import type { Membership } from './run-spec.js';

export type HostPorts = {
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

/** What the runs of one host share. */
export type HostContext = {
  readonly self: NodeId;
  readonly room: string;
  readonly life: number;
  readonly seed: number;
  readonly ports: HostPorts;
  readonly clock: LabClock;
  readonly recorder: Recorder;
  readonly tracing: boolean;
  readonly trace: (run: RunId, instance: InstanceName, body: TraceBody) => void;
  readonly encode: (frame: Frame) => Uint8Array;
  readonly onNotify: (run: RunId, notice: Notice) => void;
  readonly onIndicate: (run: RunId, instance: InstanceName, output: unknown) => void;
  readonly onEvidence: (run: RunId, contradiction: Contradiction) => void;
  readonly onStep: StepObserver | null;
  readonly fail: (why: string, cause: Error) => void;
  /**
   * Does what a frame of `from` gives cause to. What goes wrong there is its sender's fault, is told as that, and ends nothing: a frame may
   * wait for its time or for a check, when nobody catches anything any more.
   */
  readonly heed: (from: NodeId, work: () => void) => void;
  /** Tells every Process when the machine has slept; called before anything else reaches one. */
  readonly noticeSleep: () => void;
  readonly recordInputs: InputLimits | null;
  /** Whether this node may ask for other voters or another leader. */
  readonly isAdministrator: (node: NodeId) => boolean;
  readonly membershipOf: (run: RunId) => Membership | null;
};
