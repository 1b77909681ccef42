import { describe, expect, it } from 'vitest';
import type { RaftMessage } from '../messages.js';
import { raftServer } from '../raft.js';
import {
  commandEntry,
  createServer,
  createServerWithConfiguration,
  getTraceNotes,
  makeAppendEntries,
  makeConfigurationEntry,
  makeJointConfiguration,
  makeStableConfiguration,
} from './index.js';

describe('the latest configuration in the log (section 6)', () => {
  it('takes effect on a follower when appended, and is rolled back when its entry is truncated', () => {
    const server = createServer({ currentTerm: 1, terms: [1], voters: ['a', 'b', 'c'] });
    server.deliver(
      'b',
      makeAppendEntries([makeConfigurationEntry(1, makeStableConfiguration('a', 'd'))], {
        prevLogIndex: 1,
        prevLogTerm: 1,
      }),
    );
    expect(server.state).toMatchObject({ configuration: makeStableConfiguration('a', 'd'), commitIndex: 0 });
    const effects = server.deliver(
      'c',
      makeAppendEntries([commandEntry(2)], { term: 2, prevLogIndex: 1, prevLogTerm: 1 }),
    );
    expect(server.state.configuration).toEqual(makeStableConfiguration('a', 'b', 'c'));
    expect(getTraceNotes(effects)).toContainEqual({
      code: 'configuration-rolled-back',
      data: { voters: 'a b c' },
    });
  });

  it('reverts to an earlier one when a truncation removes several configurations', () => {
    const server = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] });
    const entries = [
      makeConfigurationEntry(1, makeStableConfiguration('a', 'b')),
      makeConfigurationEntry(1, makeStableConfiguration('a')),
      makeConfigurationEntry(1, makeStableConfiguration('a', 'd')),
    ];
    server.deliver('b', makeAppendEntries(entries));
    server.deliver('c', makeAppendEntries([commandEntry(2)], { term: 2, prevLogIndex: 1, prevLogTerm: 1 }));
    expect(server.state.configuration).toEqual(makeStableConfiguration('a', 'b'));
  });

  it('is restored from the log after a restart', () => {
    const disk = {
      values: { hardState: { currentTerm: 1, votedFor: null } },
      log: [{ index: 1, value: makeConfigurationEntry(1, makeStableConfiguration('a', 'd')) }],
      snapshot: null,
    };
    const server = createServer({ voters: ['a', 'b', 'c'] });
    server.step({ type: 'start', disk });
    expect(server.state.configuration).toEqual(makeStableConfiguration('a', 'd'));
  });
});

it('is kept, while configurations older than the last applied one are pruned', () => {
  const server = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] });
  const entries = [
    makeConfigurationEntry(1, makeStableConfiguration('a', 'b')),
    makeConfigurationEntry(1, makeStableConfiguration('a', 'b', 'c')),
    makeConfigurationEntry(1, makeStableConfiguration('a', 'c')),
  ];
  server.deliver('b', makeAppendEntries(entries, { leaderCommit: 2 }));
  const outcomes = [1, 2].map((index) => ({ index, result: new Uint8Array() }));
  server.step({ type: 'executed', outcomes, digest: '' });
  expect(server.state.configurations.map(({ index }) => index)).toEqual([0, 1, 2, 3]);
  server.deliver(
    'b',
    makeAppendEntries([makeConfigurationEntry(1, makeStableConfiguration('a'))], {
      prevLogIndex: 3,
      prevLogTerm: 1,
    }),
  );
  expect(server.state.configurations.map(({ index }) => index)).toEqual([2, 3, 4]);
});

describe('a server that takes or installs snapshots', () => {
  it('stores the configuration at the snapshot index, not a later one from the log', () => {
    const server = createServer(
      { currentTerm: 1, voters: ['a', 'b', 'c'] },
      { snapshotEveryEntries: 2, snapshotTrailingEntries: 0 },
    );
    const passed = makeJointConfiguration(['a', 'b', 'c'], ['a', 'd']);
    const entries = [
      makeConfigurationEntry(1, passed),
      commandEntry(1),
      makeConfigurationEntry(1, makeStableConfiguration('a', 'd')),
    ];
    server.deliver('b', makeAppendEntries(entries, { leaderCommit: 2 }));
    server.completeWrite(1);
    const outcomes = [1, 2].map((index) => ({ index, result: new Uint8Array() }));
    const effects = server.step({ type: 'executed', outcomes, digest: '' });
    expect(effects).toMatchObject([
      {
        type: 'takeSnapshot',
        index: 2,
        meta: { configuration: { term: 1, index: 1, configuration: passed } },
      },
    ]);
  });

  it('restores a joint configuration from a snapshot and falls back to it after a truncation', () => {
    const passed = makeJointConfiguration(['a', 'b', 'c'], ['a', 'd']);
    const configuration = { term: 1, index: 1, configuration: passed };
    const meta = { lastIncludedTerm: 1, configuration, compactedIndex: 2, compactedTerm: 1 };
    const disk = {
      values: { hardState: { currentTerm: 1, votedFor: null } },
      log: [{ index: 3, value: makeConfigurationEntry(1, makeStableConfiguration('a', 'd')) }],
      snapshot: { index: 2, meta },
    };
    const server = createServer({ voters: ['a', 'b', 'c'] });
    server.step({ type: 'start', disk });
    expect(server.state.configuration).toEqual(makeStableConfiguration('a', 'd'));
    server.deliver(
      'b',
      makeAppendEntries([commandEntry(2)], { term: 2, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 2 }),
    );
    expect(server.state.configuration).toEqual(passed);
  });

  it('adopts the configuration of an installed snapshot and keeps later configurations in the log', () => {
    const server = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] });
    server.deliver(
      'b',
      makeAppendEntries([
        commandEntry(1),
        commandEntry(1),
        makeConfigurationEntry(1, makeStableConfiguration('a', 'e')),
      ]),
    );
    server.completeWrite(1);
    const configuration = { term: 1, index: 2, configuration: makeStableConfiguration('a', 'd') };
    const message: RaftMessage = {
      type: 'installSnapshot',
      term: 1,
      lastIncludedIndex: 2,
      lastIncludedTerm: 1,
      configuration,
    };
    server.step({ type: 'deliver', from: 'b', message, snapshot: {} });
    server.step({ type: 'snapshotInstalled', index: 2 });
    expect(server.state.configuration).toEqual(makeStableConfiguration('a', 'e'));
    server.deliver('b', makeAppendEntries([commandEntry(2)], { term: 2, prevLogIndex: 2, prevLogTerm: 1 }));
    expect(server.state.configuration).toEqual(makeStableConfiguration('a', 'd'));
  });
});

describe('the cluster configuration that a server reports to the UI', () => {
  it('lists the voters, the learners and, during joint consensus, the new voters', () => {
    const learning = raftServer.observe(
      createServerWithConfiguration({ voters: ['a', 'b'], incoming: null, learners: ['c'] }).state,
    );
    expect(learning).toMatchObject({ voters: ['a', 'b'], learners: ['c'] });
    expect(learning.incoming).toBeUndefined();
    const overlapping = raftServer.observe(
      createServerWithConfiguration(makeJointConfiguration(['a', 'b'], ['b', 'c'])).state,
    );
    expect(overlapping).toMatchObject({ voters: ['a', 'b'], incoming: ['b', 'c'], learners: [] });
  });
});
