import { initialClusterConfigurationId } from '@quorate/protocols/common/client';
import { emptyDisk } from '@quorate/protocols/core';
import { createConfiguration } from '@quorate/protocols/raft/configuration.js';
import * as logs from '@quorate/protocols/raft/log.js';
import { createFollowerProgress } from '@quorate/protocols/raft/progress.js';
import type { RaftFollowerProgress } from '@quorate/protocols/raft/state.js';
import { describe, expect, it } from 'vitest';
import {
  commandEntry,
  createClusterWithLeader,
  harnessVoters,
  makeVoteResponse,
  placeholderEvent,
  RaftCheckerHarness,
  testNowMs,
} from '../../../../protocols/src/raft/test/index.js';
import { raftInvariants } from '../invariants.js';

describe('the Raft invariant checker', () => {
  it('gives each invariant a unique name and a description', () => {
    expect(new Set(raftInvariants.map(({ name }) => name)).size).toBe(raftInvariants.length);
    for (const { description } of raftInvariants) expect(description).toMatch(/^[A-Zs].*\.$/);
  });

  it('reports no violation for a correct cluster', () => {
    const cluster = createClusterWithLeader(3, { snapshotEveryEntries: 4, snapshotTrailingEntries: 1 });
    for (let i = 0; i < 20; i++) cluster.propose('s1', `${i}`);
    cluster.advanceTime(500);
    cluster.crash('s1');
    cluster.advanceTime(1_000);
    cluster.restart('s1');
    cluster.advanceTime(1_000);
    expect(cluster.state('s1').commitIndex).toBeGreaterThan(20);
  });

  it('detects two leaders in one term', () => {
    const harness = new RaftCheckerHarness();
    expect(harness.lead('a', 2)).toBeNull();
    expect(harness.lead('b', 3)).toBeNull();
    expect(harness.lead('c', 2)).toBe('election-safety');
  });

  it.each([
    ['detects a matchIndex that decreases within a term', true, 1, { matchIndex: 0 }, true],
    ['detects a lower matchIndex even if the follower has lost the entry', false, 1, { matchIndex: 0 }, true],
    ['allows a lower matchIndex in a later term', true, 2, { matchIndex: 0 }, false],
    ['detects a leader that treats a durable entry as lost', true, 1, { hasLostEntries: true }, true],
    ['allows a leader to record a real loss', false, 1, { hasLostEntries: true }, false],
  ])('%s', (_name, hasEntry, term, change, isViolated) => {
    const harness = new RaftCheckerHarness();
    const reportProgress = (fields: Partial<RaftFollowerProgress>): string | null => {
      const progress = { b: { ...createFollowerProgress(2, testNowMs), matchIndex: 1, ...fields } };
      Object.assign(harness.state('a').role, { progress });
      return harness.check('a');
    };
    harness.lead('a', 1);
    for (const node of hasEntry ? ['a', 'b'] : ['a']) harness.append(node, [commandEntry(1)]);
    expect(reportProgress({})).toBeNull();
    if (term > 1) harness.lead('a', term);
    expect(reportProgress(change)).toBe(isViolated ? 'match-index-monotonic' : null);
  });

  it('detects a second vote in the same term', () => {
    const harness = new RaftCheckerHarness();
    Object.assign(harness.state('a'), { currentTerm: 1, votedFor: 'b' });
    expect(harness.check('a')).toBeNull();
    harness.state('a').votedFor = 'c';
    expect(harness.check('a')).toBe('one-vote-per-term');
  });

  it('detects a durable vote that changes across a restart', () => {
    const harness = new RaftCheckerHarness();
    Object.assign(harness.state('a'), { currentTerm: 1, votedFor: 'b' });
    const value = { currentTerm: 1, votedFor: 'b' };
    harness.check('a', placeholderEvent, [
      { type: 'persist', write: 1, ops: [{ kind: 'set', key: 'hardState', value }] },
    ]);
    harness.check('a', { type: 'persisted', now: testNowMs, write: 1 });
    harness.checker.afterCrash('a');
    Object.assign(harness.state('a'), { currentTerm: 1, votedFor: 'c' });
    const disk = { ...emptyDisk, values: { hardState: value } };
    expect(harness.check('a', { type: 'start', now: testNowMs, disk })).toBe('one-vote-per-term');
  });

  it('allows a different vote if a crash lost the first one before it was durable', () => {
    const harness = new RaftCheckerHarness();
    Object.assign(harness.state('a'), { currentTerm: 1, votedFor: 'b' });
    harness.check('a');
    harness.checker.afterCrash('a');
    Object.assign(harness.state('a'), { currentTerm: 0, votedFor: null });
    expect(harness.check('a', { type: 'start', now: testNowMs, disk: emptyDisk })).toBeNull();
    Object.assign(harness.state('a'), { currentTerm: 1, votedFor: 'c' });
    expect(harness.check('a')).toBeNull();
  });

  it('detects a decreasing term', () => {
    const harness = new RaftCheckerHarness();
    harness.state('a').currentTerm = 4;
    expect(harness.check('a')).toBeNull();
    harness.state('a').currentTerm = 3;
    expect(harness.check('a')).toBe('term-monotonic');
  });

  it('detects a leader that truncates its own log', () => {
    const harness = new RaftCheckerHarness();
    harness.append('a', [commandEntry(1), commandEntry(1)]);
    harness.lead('a', 2);
    logs.truncateLogFrom(harness.state('a').log, 2);
    expect(harness.check('a')).toBe('leader-append-only');
  });

  it('detects different commands with the same index and term', () => {
    const harness = new RaftCheckerHarness();
    expect(harness.append('a', [commandEntry(1, 'x')])).toBeNull();
    expect(harness.append('b', [commandEntry(1, 'x')])).toBeNull();
    expect(harness.append('c', [commandEntry(1, 'y')])).toBe('log-matching');
  });

  it('detects equal entries whose preceding entries differ', () => {
    const harness = new RaftCheckerHarness();
    harness.append('a', [commandEntry(1), commandEntry(3)]);
    harness.append('b', [commandEntry(2)]);
    expect(harness.append('b', [commandEntry(3)])).toBe('log-matching');
  });

  const committed = () => {
    const harness = new RaftCheckerHarness();
    harness.lead('a', 1);
    harness.append('a', [commandEntry(1, 'x')]);
    harness.append('b', [commandEntry(1, 'x')]);
    expect(harness.commit('a', 1)).toBeNull();
    return harness;
  };

  it('detects a new leader that lacks a committed entry', () => {
    const harness = committed();
    expect(harness.lead('c', 2)).toBe('leader-completeness');
  });

  it('detects a leader that lacks an entry whose commit is observed only after the election', () => {
    const harness = new RaftCheckerHarness();
    harness.lead('a', 1);
    harness.append('a', [commandEntry(1)]);
    harness.append('b', [commandEntry(1)]);
    expect(harness.lead('c', 2)).toBeNull();
    expect(harness.commit('a', 1)).toBe('leader-completeness');
  });

  it('detects different entries applied at the same index', () => {
    const harness = committed();
    harness.append('c', [commandEntry(2, 'y')]);
    expect(harness.commit('c', 1)).toBe('state-machine-safety');
  });

  it('detects a server that skips an entry when applying', () => {
    const harness = committed();
    const entries = [{ index: 2, epoch: 1, command: null }];
    expect(harness.check('b', placeholderEvent, [{ type: 'commit', entries }])).toBe('state-machine-safety');
  });

  it('detects a commit of an entry that is not durable on a quorum', () => {
    const harness = new RaftCheckerHarness();
    harness.lead('a', 1);
    harness.append('a', [commandEntry(1)]);
    harness.append('b', [commandEntry(1)], false);
    expect(harness.commit('a', 1)).toBe('commit-needs-quorum');
  });

  it('detects a leader that commits an entry of an earlier term by counting replicas', () => {
    const harness = new RaftCheckerHarness();
    for (const node of harnessVoters) harness.append(node, [commandEntry(1)]);
    harness.lead('a', 2);
    expect(harness.commit('a', 1)).toBe('commit-needs-quorum');
  });

  it('detects a follower whose commit index is ahead of every leader’s', () => {
    const harness = committed();
    harness.append('b', [commandEntry(1)]);
    expect(harness.commit('b', 2)).toBe('commit-needs-quorum');
  });

  const ask = makeVoteResponse(1);

  it('detects a vote or acknowledgement that is sent before it is durable', () => {
    const harness = new RaftCheckerHarness();
    Object.assign(harness.state('a'), { currentTerm: 1, votedFor: 'b' });
    const value = { currentTerm: 1, votedFor: 'b' };
    const persist = { type: 'persist', write: 1, ops: [{ kind: 'set', key: 'hardState', value }] } as const;
    const vote = { type: 'send', to: 'b', message: ask } as const;
    expect(harness.check('a', placeholderEvent, [persist, { ...vote, after: 1 }])).toBeNull();
    expect(harness.check('a', placeholderEvent, [vote])).toBe('durable-before-send');
    harness.check('a', { type: 'persisted', now: testNowMs, write: 1 });
    expect(harness.check('a', placeholderEvent, [vote])).toBeNull();
    expect(harness.check('a', placeholderEvent, [{ ...vote, to: 'c' }])).toBe('durable-before-send');
    const accepted = { type: 'appendEntriesResponse', success: true, term: 1, round: 0 } as const;
    const acknowledge = (matchIndex: number) =>
      harness.check('a', placeholderEvent, [{ type: 'send', to: 'c', message: { ...accepted, matchIndex } }]);
    expect(acknowledge(0)).toBeNull();
    expect(acknowledge(1)).toBe('durable-before-send');
    harness.append('a', [commandEntry(1)]);
    expect(acknowledge(1)).toBeNull();
  });

  it('detects a server that treats an entry as durable before it is on disk', () => {
    const harness = new RaftCheckerHarness();
    harness.append('a', [commandEntry(1)]);
    harness.state('a').durability.durableIndex = 1;
    expect(harness.check('a')).toBeNull();
    harness.append('a', [commandEntry(1)], false);
    harness.state('a').durability.durableIndex = 2;
    expect(harness.check('a')).toBe('durable-before-send');
  });

  it('detects a vote for a candidate whose log is behind', () => {
    const harness = new RaftCheckerHarness();
    harness.append('a', [commandEntry(1), commandEntry(2)]);
    const voteFor = (lastLogTerm: number, lastLogIndex: number) => {
      const asked = { type: 'requestVote', term: 0, lastLogTerm, lastLogIndex } as const;
      const message = { ...asked, leadershipTransfer: false };
      const granted = makeVoteResponse(0);
      const answer = { type: 'send', to: 'b', message: granted } as const;
      return harness.check('a', { type: 'deliver', now: testNowMs, from: 'b', message }, [answer]);
    };
    expect(voteFor(2, 2)).not.toBe('vote-for-newer-logs');
    expect(voteFor(3, 1)).not.toBe('vote-for-newer-logs');
    expect(voteFor(1, 9)).toBe('vote-for-newer-logs');
    expect(voteFor(2, 1)).toBe('vote-for-newer-logs');
  });

  it('detects an applied index beyond the commit index, and a snapshot beyond the applied index', () => {
    const harness = committed();
    harness.state('a').appliedIndex = 2;
    expect(harness.check('a')).toBe('index-order');
    const meta = {
      lastIncludedTerm: 1,
      configuration: { ...initialClusterConfigurationId, configuration: createConfiguration(harnessVoters) },
      compactedIndex: 0,
      compactedTerm: 0,
    };
    harness.state('b').snapshot = { index: 1, meta };
    expect(harness.check('b')).toBe('index-order');
  });

  it('detects an applied index that decreases, except across a crash', () => {
    const harness = committed();
    harness.state('a').appliedIndex = 1;
    expect(harness.check('a')).toBeNull();
    harness.state('a').appliedIndex = 0;
    expect(harness.check('a')).toBe('commit-monotonic');
    harness.checker.afterCrash('a');
    Object.assign(harness.state('a'), { role: { name: 'follower' }, commitIndex: 0, dispatchedIndex: 0 });
    expect(harness.check('a', { type: 'start', now: testNowMs, disk: emptyDisk })).toBeNull();
  });
});
