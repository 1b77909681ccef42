import type { LogAction, NodeAction, NodeInput, NodeState, Tagged } from '../../sdk/index.js';
import type { HarnessText } from './text.js';

/** One call of a handler, as seen from outside the node. Checkers see nothing else. */
export type Step<Message = Tagged, Body extends Tagged = Tagged, Output = Tagged> = {
  readonly node: string;
  readonly timeMs: number;
  readonly input: NodeInput<Message, Body>;
  readonly actions: readonly NodeAction<Message, Output>[];
};

/** An `error` is an exception, a malformed message or an exceeded limit. */
export type FailureKind = 'safety' | 'liveness' | 'error';

/** The source line of an offending call and, for a send in a helper function, of the helper's caller. */
export type CallSite = Pick<NodeAction, 'line' | 'callerLine'>;

export type Violation = CallSite & {
  /** The default is `liveness` in `TestCluster.expectProgress`, and `safety` elsewhere. */
  readonly kind?: FailureKind | undefined;
  /**
   * Names the violated property, as in "Election safety violated". It must not contain details of the run,
   * because shrinking compares titles to recognise the same failure.
   */
  readonly title: string;
  /** Says what happened at which nodes, and where to look for the mistake. */
  readonly explanation: string;
  /** The nodes involved. They are not necessarily at fault. */
  readonly nodes: readonly string[];
  /** What the program logged, if it failed while it was being loaded. */
  readonly logs?: readonly LogAction[];
};

/** Why a step is a failure's cause. It selects the sentence that is displayed with the step. */
export type CauseReason = keyof HarnessText['causes'];

/**
 * Describes steps by some of their fields. An array matches one that has these elements among others, and a function
 * matches a value for which it returns true.
 */
export type StepPattern = {
  readonly input?: object;
  /** One of the step's actions. */
  readonly action?: object;
  readonly fromMs?: number;
  readonly toMs?: number;
};

/** The first or last step of a node that matches any of the patterns. */
export type Cause = {
  readonly reason: CauseReason;
  readonly pick: 'first' | 'last';
  /** Null for any node. */
  readonly node: string | null;
  readonly patterns: readonly StepPattern[];
};

/** The first cause that matches a step is displayed. */
export type Causes = readonly [Cause, ...Cause[]] | readonly [...Cause[], Cause];

/** A violation that is found after the step that caused it, such as a missed deadline. */
export type LateViolation = Violation & { readonly causes: Causes };

/** A measurement of one run, such as messages per broadcast. */
export type Score = { readonly label: string; readonly value: number; readonly builtIn?: number };

/**
 * Checks the properties of a whole cluster. In a live cluster, each node's steps arrive in order, but steps
 * of different nodes may arrive out of order.
 */
export interface Checker<S = Step> {
  /** Returns the safety property that this step violates, or null. */
  afterStep(step: S): Violation | null;
  /**
   * Describes the progress that these running, connected nodes still have to make, or returns null if there
   * is none. The result is reported as a liveness violation if it persists long after the faults have
   * stopped.
   */
  findPending(nodes: readonly string[]): LateViolation | null;
  /** Checks a property of the whole history, such as linearizability. */
  afterRun?(): LateViolation | null;
}

/**
 * Checks one node's own steps, across restarts, against the assignment's rules. A violation proves that this node
 * is faulty, so a correct node must never cause one, whatever its peers send.
 */
export interface NodeRules<S = Step> {
  afterStep(step: S): Violation | null;
}

export type Envelope<Message = Tagged> = {
  readonly from: string;
  readonly to: string;
  readonly message: Message;
};

export type Fault =
  | { readonly kind: 'crash'; readonly node: string }
  /** The nodes in `side` cannot communicate with the others. */
  | { readonly kind: 'partition'; readonly side: readonly string[] }
  | { readonly kind: 'heal' }
  | { readonly kind: 'earlyTimeout'; readonly node: string; readonly name: string }
  | ({ readonly kind: 'drop' | 'duplicate' | 'delay' } & Envelope);

export type StepEvent = Step & {
  readonly kind: 'step';
  /** When the input message was sent, and by which source line. Null for other inputs. */
  readonly sent: { readonly timeMs: number; readonly line: number | undefined } | null;
  /** The state after the node's previous step, even if it has crashed since. Null at the first start. */
  readonly before: NodeState | null;
  /** Null if the handler failed. Its logs are then its only actions. */
  readonly after: NodeState | null;
};

/** An event in the replay of a run. A `scripted` message comes from a node that the test itself plays. */
export type RunEvent =
  | StepEvent
  | ((Fault | ({ readonly kind: 'scripted' } & Envelope)) & { readonly timeMs: number });

/** Determines the random choices of a run. */
export type Schedule = {
  readonly seed: number;
  readonly nodeCount: number;
  /** True if the run replaces one that missed the test's situation. */
  readonly isRetry?: boolean | undefined;
};

/** Identifies one run of a test. With the same program, it always produces the same events. */
export type RunSpec = Schedule & {
  readonly test: string;
  /**
   * The optional faults and requests to include in a shrunk run, or null to include all that the seed
   * produces.
   */
  readonly only: readonly string[] | null;
};

/** What the cluster was waiting for when a liveness property was violated. */
export type Stall = {
  readonly unanswered: readonly { readonly node: string; readonly request: Tagged }[];
  readonly nodes: readonly {
    readonly id: string;
    readonly isRunning: boolean;
    readonly lastStep: Step | null;
    readonly timers: readonly { readonly name: string; readonly dueMs: number }[];
  }[];
};

/** A failed run, with everything that is needed to display it. It is plain data. */
export type Failure = {
  readonly kind: FailureKind;
  readonly spec: RunSpec;
  readonly violation: Violation;
  readonly stall: Stall | null;
  /** The nodes that the test plays itself, such as Byzantine nodes. They have no steps. */
  readonly scriptedNodes: readonly string[];
  /** The last events of the run, or those around its cause. */
  readonly events: readonly RunEvent[];
  /** The number of events before `events`. */
  readonly omittedEventCount: number;
  /** The number of events after `events`. */
  readonly omittedLaterCount: number;
  /** The step in `events` that caused a `LateViolation`. It is null if the last event is itself the violation. */
  readonly cause: { readonly index: number; readonly reason: CauseReason } | null;
  readonly faultCount: number;
};

/** The replay of a run, whatever its verdict. */
export type Recording = Omit<Failure, 'kind' | 'violation' | 'stall' | 'cause'> & {
  readonly failure: Failure | null;
  /** Why the run missed its test's situation, or null if it did not. */
  readonly missed: string | null;
};
