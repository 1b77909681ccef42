import { createLeaderPendingRequests } from '@quorate/protocols/common/log';
import { type DiskOp, type Effect, emptyDisk, type ProcessEvent } from '@quorate/protocols/core';
import type { LogEntry } from '@quorate/protocols/raft/log.js';
import * as logs from '@quorate/protocols/raft/log.js';
import type { RaftMessage } from '@quorate/protocols/raft/messages.js';
import { defaultOptions } from '@quorate/protocols/raft/options.js';
import { createRaftState, type LeaderRole, type RaftState } from '@quorate/protocols/raft/state.js';
import { testNowMs } from '../../../../protocols/src/raft/test/server.js';
import { RaftInvariantChecker } from '../checker.js';

/** The initial voters of the cluster that `RaftCheckerHarness` simulates. */
export const harnessVoters = ['a', 'b', 'c'];
/** A placeholder event that the checker does not react to. */
export const placeholderEvent: ProcessEvent<RaftMessage> = {
  type: 'timeout',
  now: testNowMs,
  timer: 'election',
};
const leaderRole: LeaderRole = {
  name: 'leader',
  others: [],
  progress: {},
  ...createLeaderPendingRequests(),
  heartbeatDueAt: 0,
  noticeIndex: null,
  uncommittedBytes: 0,
  change: null,
  transfer: null,
  handedOver: false,
};

/**
 * Feeds hand-made state changes to a `RaftInvariantChecker`, so that tests can violate one invariant at a
 * time. The cluster has voters `a`, `b` and `c`, and the non-voter `d`.
 */
export class RaftCheckerHarness {
  readonly checker = new RaftInvariantChecker(harnessVoters);
  readonly #states = new Map<string, RaftState>();
  #write = 0;

  constructor() {
    for (const node of [...harnessVoters, 'd']) {
      const state = createRaftState({
        self: node,
        run: 'run',
        voters: harnessVoters,
        options: defaultOptions,
        seed: 1,
      });
      this.#states.set(node, state);
      this.check(node, { type: 'start', now: testNowMs, disk: emptyDisk });
    }
  }

  state(node: string): RaftState {
    const state = this.#states.get(node);
    if (state === undefined) throw new Error(`there is no ${node}`);
    return state;
  }

  /** Runs the checker on one step and returns the name of the violated invariant, or null. */
  check(node: string, event = placeholderEvent, effects: readonly Effect<RaftMessage>[] = []): string | null {
    return this.checker.afterStep(node, this.state(node), event, effects)?.invariant ?? null;
  }

  /** Appends entries to a node's log, and completes the write unless `durable` is false. */
  append(node: string, entries: readonly LogEntry[], durable = true): string | null {
    const { log } = this.state(node);
    const ops: DiskOp[] = entries.map((value) => ({
      kind: 'append',
      index: logs.appendRaftEntry(log, value),
      value,
    }));
    this.#write += 1;
    for (const entry of entries) {
      if (entry.kind === 'configuration') this.state(node).configuration = entry.configuration;
    }
    const found = this.check(node, placeholderEvent, [{ type: 'persist', write: this.#write, ops }]);
    return (
      found ?? (durable ? this.check(node, { type: 'persisted', now: testNowMs, write: this.#write }) : null)
    );
  }

  /** Persists the vote of `voter` for `votedFor` in `term`. */
  vote(voter: string, term: number, votedFor: string): string | null {
    this.#write += 1;
    const value = { currentTerm: term, votedFor };
    const ops: DiskOp[] = [{ kind: 'set', key: 'hardState', value }];
    const found = this.check(voter, placeholderEvent, [{ type: 'persist', write: this.#write, ops }]);
    return found ?? this.check(voter, { type: 'persisted', now: testNowMs, write: this.#write });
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
    const entries = logs.getEntryBatch(state.log, first, index - first + 1, 1e6).entries.map((entry, i) => ({
      index: first + i,
      epoch: entry.term,
      command: entry.kind === 'command' ? entry.command : null,
    }));
    Object.assign(state, { commitIndex: index, dispatchedIndex: index });
    return this.check(node, placeholderEvent, [{ type: 'commit', entries }]);
  }
}
