import type { NodeId } from '@quorate/protocols/core';
import type { Configuration } from '@quorate/protocols/raft/configuration.js';
import type { SnapshotMeta } from '@quorate/protocols/raft/state.js';
import { describe, expect, it } from 'vitest';
import {
  commandEntry,
  harnessVoters,
  makeConfigurationEntry,
  makeJointConfiguration,
  placeholderEvent,
  RaftCheckerHarness,
} from '../../../../protocols/src/raft/test/index.js';

const stable = (voters: readonly NodeId[], learners: readonly NodeId[] = []): Configuration => ({
  voters,
  incoming: null,
  learners,
});

/** Creates a cluster in which `a` leads term 1 and has committed its first entry. */
function leading(): RaftCheckerHarness {
  const harness = new RaftCheckerHarness();
  harness.lead('a', 1);
  for (const node of harnessVoters) harness.append(node, [commandEntry(1)]);
  expect(harness.commit('a', 1)).toBeNull();
  return harness;
}

describe('the Raft invariant checker during reconfiguration', () => {
  it('detects a leader elected by a minority', () => {
    expect(new RaftCheckerHarness().lead('a', 1, ['a'])).toBe('election-needs-quorum');
    expect(new RaftCheckerHarness().lead('a', 1, ['a', 'c'])).toBeNull();
  });

  it('detects a leader elected by only the old voters of a joint configuration', () => {
    const harness = new RaftCheckerHarness();
    harness.append('a', [
      makeConfigurationEntry(1, makeJointConfiguration(['a', 'b', 'c'], ['a', 'd', 'e'])),
    ]);
    expect(harness.lead('a', 2, ['a', 'b', 'c'])).toBe('election-needs-quorum');
  });

  it('detects a commit that counts a non-voting learner towards the quorum', () => {
    const harness = leading();
    expect(harness.append('a', [makeConfigurationEntry(1, stable(['a', 'b', 'c'], ['d']))])).toBeNull();
    harness.append('d', [commandEntry(1), makeConfigurationEntry(1, stable(['a', 'b', 'c'], ['d']))]);
    expect(harness.commit('a', 2)).toBe('commit-needs-quorum');
  });

  it('detects a commit without a majority of the new voters in a joint configuration', () => {
    const harness = leading();
    const change = makeConfigurationEntry(1, makeJointConfiguration(['a', 'b', 'c'], ['d', 'e']));
    expect(harness.append('a', [change])).toBeNull();
    harness.append('b', [change]);
    expect(harness.commit('a', 2)).toBe('commit-needs-quorum');
  });

  it('detects a server that uses an outdated configuration', () => {
    const harness = leading();
    harness.append('b', [makeConfigurationEntry(1, stable(['a', 'b']))]);
    harness.state('b').configuration = stable(['a', 'b', 'c']);
    expect(harness.check('b')).toBe('configuration-in-force');
  });

  it('detects a snapshot that contains a configuration from after its index', () => {
    const harness = leading();
    const later = { term: 1, index: 2, configuration: stable(['a', 'b']) };
    harness.append('b', [makeConfigurationEntry(1, later.configuration)]);
    const meta: SnapshotMeta = {
      lastIncludedTerm: 1,
      configuration: later,
      compactedIndex: 0,
      compactedTerm: 0,
    };
    expect(harness.check('b', placeholderEvent, [{ type: 'takeSnapshot', index: 1, meta, ops: [] }])).toBe(
      'configuration-in-force',
    );
  });

  it('detects a configuration appended before the previous one is committed', () => {
    const harness = leading();
    const passed = makeJointConfiguration(['a', 'b', 'c'], ['a', 'b']);
    expect(harness.append('a', [makeConfigurationEntry(1, passed)])).toBeNull();
    expect(harness.append('a', [makeConfigurationEntry(1, stable(['a', 'b']))])).toBe('one-change-at-a-time');
  });

  it('detects a configuration appended before the leader has committed an entry of its term', () => {
    const harness = leading();
    harness.lead('b', 2);
    expect(
      harness.append('b', [makeConfigurationEntry(2, makeJointConfiguration(['a', 'b', 'c'], ['a', 'b']))]),
    ).toBe('change-needs-own-commit');
  });

  it('detects a change of voters that skips the joint configuration', () => {
    expect(leading().append('a', [makeConfigurationEntry(1, stable(['a', 'b']))])).toBe('joint-first');
  });

  it('detects a final configuration (C_new) whose voters differ from the new voters of the joint configuration', () => {
    const harness = leading();
    const passed = makeConfigurationEntry(1, makeJointConfiguration(['a', 'b', 'c'], ['a', 'b']));
    for (const node of harnessVoters) harness.append(node, [passed]);
    expect(harness.commit('a', 2)).toBeNull();
    expect(harness.append('a', [makeConfigurationEntry(1, stable(['a', 'c']))])).toBe('joint-first');
  });
});
