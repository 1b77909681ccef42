import { assert } from '@quorate/protocols/core';
import type { ManualStepError, RequestResult } from '@quorate/runtime';
import type { Checkpoint } from '../checkpoint.js';
import type { ClusterListeners } from '../cluster/virtual-cluster.js';
import { applyAction, isPassiveAction, type SimulationAction } from './actions.js';
import { InteractiveCluster, type InteractiveClusterOptions } from './interactive-cluster.js';
import { TraceBuffer } from './trace-buffer.js';

/**
 * Maximum number of checkpoints on the current branch. The more there are, the less a rewind has to replay.
 */
const maxCheckpoints = 192;
/** Maximum number of checkpoints on all branches together. Each takes up to a megabyte with five nodes. */
const maxTotalCheckpoints = 224;

export type HistoryOptions = InteractiveClusterOptions & {
  /** Minimum virtual time between periodic checkpoints. The default is a second, and Infinity disables them. */
  readonly minCheckpointIntervalMs?: number;
};

export type TimedAction = { readonly atMs: number; readonly action: SimulationAction };

/**
 * A point in one possible history of a cluster: a time, and the actions up to it in order. It determines the
 * cluster's whole state, so keeping it is enough to return to that history later.
 */
export type Branch = { readonly actions: readonly TimedAction[]; readonly nowMs: number };

type SavedPoint = Branch & { readonly checkpoint: Checkpoint; readonly trace: TraceBuffer };

/** Listeners for what happens in the present. They are not called while the past is replayed. */
export type HistoryListeners = Pick<ClusterListeners, 'onTrace' | 'onViolation'> & {
  /** Called with the result of a request, such as a `propose`, once in each branch that reaches it. */
  readonly onResult?: (action: SimulationAction, result: RequestResult) => void;
};

/**
 * A simulated cluster that can go back in time. It records the user's actions and takes periodic checkpoints.
 * `seek` reaches any branch by restoring the nearest checkpoint and replaying the actions after it.
 */
export class ClusterHistory {
  /** The cluster in its current state. Change it only with `perform`, or the change will not be replayed. */
  readonly cluster: InteractiveCluster;
  listeners: HistoryListeners;
  private readonly minCheckpointIntervalMs: number;
  private actions: readonly TimedAction[] = [];
  private traceBuffer = new TraceBuffer();
  /** The checkpoints of all branches, ending with those of the most recently used branches. */
  private saved: readonly SavedPoint[] = [];
  private isReplaying = false;

  constructor(
    { minCheckpointIntervalMs = 1_000, ...options }: HistoryOptions,
    listeners: HistoryListeners = {},
  ) {
    const { hasExternalState = false } = options.protocol;
    this.minCheckpointIntervalMs = hasExternalState ? Number.POSITIVE_INFINITY : minCheckpointIntervalMs;
    this.listeners = listeners;
    this.cluster = new InteractiveCluster(options, {
      onTrace: (events) => {
        this.traceBuffer.append(events);
        this.activeListeners.onTrace?.(events);
      },
      onViolation: (violation) => this.activeListeners.onViolation?.(violation),
    });
    // Such a protocol can be saved only before its processes start.
    if (hasExternalState) this.save();
    this.cluster.scheduler.advanceTo(0);
    this.save();
  }

  get nowMs(): number {
    return this.cluster.scheduler.nowMs;
  }

  /** The current branch, up to the present. */
  get branch(): Branch {
    return { actions: this.actions, nowMs: this.nowMs };
  }

  /** The trace of the current branch. After a `seek` this is a different object. */
  get trace(): TraceBuffer {
    return this.traceBuffer;
  }

  get checkpointCount(): number {
    return this.saved.length;
  }

  /** Performs and records an action. An action that fails, as `applyAction` describes, is not recorded. */
  perform(action: SimulationAction): ManualStepError | null {
    const error = this.apply(action);
    if (error === null) this.actions = [...this.actions, { atMs: this.nowMs, action }];
    return error;
  }

  /**
   * Advances time by `forMs`, or to the instant at which `until` first returns true. Returns whether it did.
   */
  advance(forMs: number, until: () => boolean = () => false): boolean {
    const untilMs = this.nowMs + forMs;
    return this.runTo(untilMs, untilMs, until);
  }

  /**
   * Makes `branch` the current one, and returns true once its time is reached. It replays at most
   * `maxReplayMs` of simulated time, so that the caller can show progress and call it again.
   */
  seek(branch: Branch, maxReplayMs = Number.POSITIVE_INFINITY): boolean {
    const nearest = this.checkpointsOn(branch).at(-1);
    assert(nearest !== undefined, 'every branch starts from the first checkpoint');
    if (!isPrefix(this.branch, branch) || this.nowMs < nearest.nowMs) {
      // Users often return to the branch that they are leaving.
      this.save();
      nearest.checkpoint.restore();
      this.actions = nearest.actions;
      this.traceBuffer = nearest.trace.copy();
    }
    const untilMs = Math.min(branch.nowMs, this.nowMs + maxReplayMs);
    this.isReplaying = true;
    try {
      for (const next of branch.actions.slice(this.actions.length)) {
        if (next.atMs > untilMs) break;
        this.runTo(next.atMs, branch.nowMs);
        // A step has no effect if this branch omits the action that led to its message or timer.
        this.apply(next.action);
        this.actions = [...this.actions, next];
      }
      this.runTo(untilMs, branch.nowMs);
    } finally {
      this.isReplaying = false;
    }
    return untilMs === branch.nowMs;
  }

  private get activeListeners(): HistoryListeners {
    return this.isReplaying ? {} : this.listeners;
  }

  /**
   * Applies an action and runs the events that it causes at this instant. Every event of an instant thus
   * precedes the next action, so an action's time is enough to replay it.
   */
  private apply(action: SimulationAction): ManualStepError | null {
    const error = applyAction(this.cluster, action, (result) =>
      this.activeListeners.onResult?.(action, result),
    );
    if (error !== null) return error;
    this.cluster.scheduler.advanceTo(this.nowMs);
    this.cluster.flushTraces();
    return null;
  }

  /** Runs to `untilMs`, taking checkpoints at intervals that suit a run of length `lengthMs`. */
  private runTo(untilMs: number, lengthMs: number, until: () => boolean = () => false): boolean {
    const { cluster } = this;
    const intervalMs = Math.max(this.minCheckpointIntervalMs, lengthMs / maxCheckpoints);
    for (;;) {
      const checkpointAtMs = (this.checkpointsOn(this.branch).at(-1)?.nowMs ?? 0) + intervalMs;
      const stopMs = Math.max(this.nowMs, Math.min(untilMs, checkpointAtMs));
      const isDone = cluster.runUntil(stopMs, until);
      cluster.scheduler.advanceTo(isDone ? this.nowMs : stopMs);
      if (this.nowMs >= checkpointAtMs) this.save();
      if (isDone || this.nowMs >= untilMs) return isDone;
    }
  }

  /** Takes a checkpoint, and discards the least useful ones if there are too many. */
  private save(): void {
    const { branch } = this;
    if (this.cluster.options.protocol.hasExternalState === true && this.saved.length > 0) return;
    if (this.saved.some((point) => isPrefix(point, branch) && isPrefix(branch, point))) return;
    const point = { ...branch, checkpoint: this.cluster.checkpoint(), trace: this.traceBuffer.copy() };
    const own = [...this.checkpointsOn(branch), point];
    const others = this.saved.filter((each) => !own.includes(each));
    while (own.length > maxCheckpoints) own.splice(findMostCrowded(own), 1);
    this.saved = [...others, ...own].slice(-maxTotalCheckpoints);
  }

  /** Returns the checkpoints from which `branch` can be reached, earliest first. */
  private checkpointsOn(branch: Branch): readonly SavedPoint[] {
    return this.saved
      .filter((point) => isPrefix(point, branch))
      .sort((a, b) => a.nowMs - b.nowMs || a.actions.length - b.actions.length);
  }
}

/** Returns the branch as it was at an earlier time. */
export function rewindBranch({ actions }: Branch, nowMs: number): Branch {
  return { actions: actions.filter(({ atMs }) => atMs <= nowMs), nowMs };
}

/**
 * Returns the first action of each gesture that a user can undo. A gesture is one user interaction, which may
 * produce several actions. Passive actions, such as pausing, are left out.
 */
export function listUndoableActions(actions: readonly TimedAction[]): readonly TimedAction[] {
  return actions
    .filter(({ action }) => !isPassiveAction(action))
    .filter((each, i, all) => !isSameGesture(each, all[i - 1]));
}

/** Returns the branch as it was just before the last undoable user interaction, or null if there is none. */
export function undoLastAction({ actions }: Branch): Branch | null {
  const undone = listUndoableActions(actions).at(-1);
  if (undone === undefined) return null;
  return { actions: actions.slice(0, actions.indexOf(undone)), nowMs: undone.atMs };
}

/**
 * Returns a copy of the branch without `omitted` and the other actions from the same user interaction. It
 * ends at the same time.
 */
export function omitAction({ actions, nowMs }: Branch, omitted: TimedAction): Branch {
  return { actions: actions.filter((each) => !isSameGesture(each, omitted)), nowMs };
}

/** Returns whether two actions come from one gesture. For example, cutting a link adds two faults at once. */
function isSameGesture(one: TimedAction, other: TimedAction | undefined): boolean {
  return one.atMs === other?.atMs && one.action.type === other.action.type;
}

/** Returns whether `later` continues `earlier`. Actions are compared by identity. */
function isPrefix(earlier: Branch, later: Branch): boolean {
  const next = later.actions[earlier.actions.length];
  return (
    earlier.nowMs <= (next?.atMs ?? later.nowMs) &&
    (earlier.actions === later.actions || earlier.actions.every((action, i) => action === later.actions[i]))
  );
}

/**
 * Returns the index of the checkpoint whose removal leaves the smallest gap in time. The first and last
 * checkpoints are never chosen.
 */
function findMostCrowded(points: readonly Branch[]): number {
  const gaps = points.map(
    (_, i) =>
      (points[i + 1]?.nowMs ?? Number.POSITIVE_INFINITY) - (points[i - 1]?.nowMs ?? Number.NEGATIVE_INFINITY),
  );
  return gaps.indexOf(Math.min(...gaps));
}
