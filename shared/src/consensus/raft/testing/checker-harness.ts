import { type DiskOp, type Effect, emptyDisk, type ProcessEvent } from '../../../core/index.js';
import { createLeaderRequests, createLease } from '../../log/index.js';
import { RaftChecker } from '../invariants.js';
import type { LogEntry } from '../log.js';
import * as logs from '../log.js';
import type { RaftMessage } from '../messages.js';
import { defaultOptions } from '../options.js';
import { createState, type LeaderRole, type RaftState } from '../state.js';
import { nowMs } from './step.js';

/** The initial voters of a `CheckerHarness`. */
export const harnessVoters = ['a', 'b', 'c'];
/** A placeholder event that the checker does not react to. */
export const neutralEvent: ProcessEvent<RaftMessage> = { type: 'timeout', now: nowMs, timer: 'election' };
const leaderRole: LeaderRole = {
  name: 'leader',
  others: [],
  progress: {},
  ...createLeaderRequests(),
  lease: createLease(),
  noticeIndex: null,
  uncommittedBytes: 0,
  change: null,
  transfer: null,
  handedOver: false,
};

/**
 * Feeds hand-made steps to a `RaftChecker`, so that tests can violate one invariant at a time. It starts with
 * three voters and the non-voter `d`.
 */
export class CheckerHarness {
  readonly checker = new RaftChecker(harnessVoters);
  readonly #states = new Map<string, RaftState>();
  #write = 0;

  constructor() {
    for (const node of [...harnessVoters, 'd']) {
      const state = createState({
        self: node,
        run: 'run',
        voters: harnessVoters,
        options: defaultOptions,
        seed: 1,
      });
      this.#states.set(node, state);
      this.check(node, { type: 'start', now: nowMs, disk: emptyDisk });
    }
  }

  state(node: string): RaftState {
    const state = this.#states.get(node);
    if (state === undefined) throw new Error(`there is no ${node}`);
    return state;
  }

  /** Runs the checker on one step and returns the name of the violated invariant, or null. */
  check(node: string, event = neutralEvent, effects: readonly Effect<RaftMessage>[] = []): string | null {
    return this.checker.afterStep(node, this.state(node), event, effects)?.invariant ?? null;
  }

  /** Appends entries to a node's log, and completes the write unless `durable` is false. */
  append(node: string, entries: readonly LogEntry[], durable = true): string | null {
    const { log } = this.state(node);
    const ops: DiskOp[] = entries.map((value) => ({ kind: 'append', index: logs.append(log, value), value }));
    this.#write += 1;
    for (const entry of entries) {
      if (entry.kind === 'configuration') this.state(node).configuration = entry.configuration;
    }
    const found = this.check(node, neutralEvent, [{ type: 'persist', write: this.#write, ops }]);
    return (
      found ?? (durable ? this.check(node, { type: 'persisted', now: nowMs, write: this.#write }) : null)
    );
  }

  /** Persists the vote of `voter` for `votedFor` in `term`. */
  vote(voter: string, term: number, votedFor: string): string | null {
    this.#write += 1;
    const value = { currentTerm: term, votedFor };
    const ops: DiskOp[] = [{ kind: 'set', key: 'hardState', value }];
    const found = this.check(voter, neutralEvent, [{ type: 'persist', write: this.#write, ops }]);
    return found ?? this.check(voter, { type: 'persisted', now: nowMs, write: this.#write });
  }

  lead(node: string, term: number, from: readonly string[] = harnessVoters): string | null {
    for (const voter of from) this.vote(voter, term, node);
    Object.assign(this.state(node), { currentTerm: term, role: { ...leaderRole } });
    return this.check(node);
  }

  /** Commits and applies a node's entries up to `index`. */
  commit(node: string, index: number): string | null {
    const state = this.state(node);
    const first = state.dispatchedIndex + 1;
    const entries = logs.sliceFrom(state.log, first, index - first + 1, 1e6).entries.map((entry, i) => ({
      index: first + i,
      epoch: entry.term,
      command: entry.kind === 'command' ? entry.command : null,
    }));
    Object.assign(state, { commitIndex: index, dispatchedIndex: index });
    return this.check(node, neutralEvent, [{ type: 'commit', entries }]);
  }
}
