import { describe, expect, it } from 'vitest';
import type { RaftMessage } from './messages.js';
import { raftServer } from './raft.js';
import {
  append,
  command,
  configurationEntry,
  createServer,
  deliver,
  jointConfiguration,
  notes,
  nowMs,
  persisted,
  serverWithConfiguration,
  stableConfiguration,
  step,
} from './testing/index.js';

describe('the latest configuration in the log (section 6)', () => {
  it('takes effect on a follower when appended, and is rolled back when its entry is truncated', () => {
    const state = createServer({ currentTerm: 1, terms: [1], voters: ['a', 'b', 'c'] });
    deliver(
      state,
      'b',
      append([configurationEntry(1, stableConfiguration('a', 'd'))], { prevLogIndex: 1, prevLogTerm: 1 }),
    );
    expect(state).toMatchObject({ configuration: stableConfiguration('a', 'd'), commitIndex: 0 });
    const effects = deliver(state, 'c', append([command(2)], { term: 2, prevLogIndex: 1, prevLogTerm: 1 }));
    expect(state.configuration).toEqual(stableConfiguration('a', 'b', 'c'));
    expect(notes(effects)).toContainEqual({ code: 'configuration-rolled-back', data: { voters: 'a b c' } });
  });

  it('reverts to the last remaining configuration when several are truncated', () => {
    const state = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] });
    const entries = [
      configurationEntry(1, stableConfiguration('a', 'b')),
      configurationEntry(1, stableConfiguration('a')),
      configurationEntry(1, stableConfiguration('a', 'd')),
    ];
    deliver(state, 'b', append(entries));
    deliver(state, 'c', append([command(2)], { term: 2, prevLogIndex: 1, prevLogTerm: 1 }));
    expect(state.configuration).toEqual(stableConfiguration('a', 'b'));
  });

  it('is restored from the log after a restart', () => {
    const disk = {
      values: { hardState: { currentTerm: 1, votedFor: null } },
      log: [{ index: 1, value: configurationEntry(1, stableConfiguration('a', 'd')) }],
      snapshot: null,
    };
    const state = createServer({ voters: ['a', 'b', 'c'] });
    step(state, { type: 'start', now: nowMs, disk });
    expect(state.configuration).toEqual(stableConfiguration('a', 'd'));
  });
});

it('prunes configurations older than the last applied one', () => {
  const state = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] });
  const entries = [
    configurationEntry(1, stableConfiguration('a', 'b')),
    configurationEntry(1, stableConfiguration('a', 'b', 'c')),
    configurationEntry(1, stableConfiguration('a', 'c')),
  ];
  deliver(state, 'b', append(entries, { leaderCommit: 2 }));
  const outcomes = [1, 2].map((index) => ({ index, result: new Uint8Array() }));
  step(state, { type: 'executed', now: nowMs, outcomes, digest: '' });
  expect(state.configurations.map(({ index }) => index)).toEqual([0, 1, 2, 3]);
  deliver(
    state,
    'b',
    append([configurationEntry(1, stableConfiguration('a'))], { prevLogIndex: 3, prevLogTerm: 1 }),
  );
  expect(state.configurations.map(({ index }) => index)).toEqual([2, 3, 4]);
});

describe('snapshots and configurations', () => {
  it('stores the configuration at the snapshot index, not a later one from the log', () => {
    const state = createServer(
      { currentTerm: 1, voters: ['a', 'b', 'c'] },
      { snapshotEveryEntries: 2, snapshotTrailingEntries: 0 },
    );
    const passed = jointConfiguration(['a', 'b', 'c'], ['a', 'd']);
    const entries = [
      configurationEntry(1, passed),
      command(1),
      configurationEntry(1, stableConfiguration('a', 'd')),
    ];
    deliver(state, 'b', append(entries, { leaderCommit: 2 }));
    persisted(state, 1);
    const outcomes = [1, 2].map((index) => ({ index, result: new Uint8Array() }));
    const effects = step(state, { type: 'executed', now: nowMs, outcomes, digest: '' });
    expect(effects).toMatchObject([
      {
        type: 'takeSnapshot',
        index: 2,
        meta: { configuration: { term: 1, index: 1, configuration: passed } },
      },
    ]);
  });

  it('restores a joint configuration from a snapshot and falls back to it after a truncation', () => {
    const passed = jointConfiguration(['a', 'b', 'c'], ['a', 'd']);
    const configuration = { term: 1, index: 1, configuration: passed };
    const meta = { lastIncludedTerm: 1, configuration, compactedIndex: 2, compactedTerm: 1 };
    const disk = {
      values: { hardState: { currentTerm: 1, votedFor: null } },
      log: [{ index: 3, value: configurationEntry(1, stableConfiguration('a', 'd')) }],
      snapshot: { index: 2, meta },
    };
    const state = createServer({ voters: ['a', 'b', 'c'] });
    step(state, { type: 'start', now: nowMs, disk });
    expect(state.configuration).toEqual(stableConfiguration('a', 'd'));
    deliver(state, 'b', append([command(2)], { term: 2, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 2 }));
    expect(state.configuration).toEqual(passed);
  });

  it('adopts the configuration of an installed snapshot and keeps later configurations in the log', () => {
    const state = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] });
    deliver(
      state,
      'b',
      append([command(1), command(1), configurationEntry(1, stableConfiguration('a', 'e'))]),
    );
    persisted(state, 1);
    const configuration = { term: 1, index: 2, configuration: stableConfiguration('a', 'd') };
    const message: RaftMessage = {
      type: 'installSnapshot',
      term: 1,
      lastIncludedIndex: 2,
      lastIncludedTerm: 1,
      configuration,
    };
    step(state, { type: 'deliver', now: nowMs, from: 'b', message, snapshot: {} });
    step(state, { type: 'snapshotInstalled', now: nowMs, index: 2 });
    expect(state.configuration).toEqual(stableConfiguration('a', 'e'));
    deliver(state, 'b', append([command(2)], { term: 2, prevLogIndex: 2, prevLogTerm: 1 }));
    expect(state.configuration).toEqual(stableConfiguration('a', 'd'));
  });
});

describe('the observed configuration', () => {
  it('lists voters and learners, and incoming voters during joint consensus', () => {
    const learning = raftServer.observe(
      serverWithConfiguration({ voters: ['a', 'b'], incoming: null, learners: ['c'] }),
    );
    expect(learning).toMatchObject({ voters: ['a', 'b'], learners: ['c'] });
    expect(learning.incoming).toBeUndefined();
    const overlapping = raftServer.observe(
      serverWithConfiguration(jointConfiguration(['a', 'b'], ['b', 'c'])),
    );
    expect(overlapping).toMatchObject({ voters: ['a', 'b'], incoming: ['b', 'c'], learners: [] });
  });
});
