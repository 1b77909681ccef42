import { describe, expect, it } from 'vitest';
import type { NodeId, Reign } from '../../core/index.js';
import type { Configuration } from './configuration.js';
import type { LogEntry } from './log.js';
import type { SnapshotMeta } from './state.js';
import { command, tick, Watched, watchedVoters } from './testing/index.js';

const stable = (voters: readonly NodeId[], learners: readonly NodeId[] = []): Configuration => ({
  voters,
  incoming: null,
  learners,
});
const joint = (voters: readonly NodeId[], incoming: readonly NodeId[]): Configuration => ({
  voters,
  incoming,
  learners: [],
});
const entry = (term: Reign, configuration: Configuration): LogEntry => ({
  term,
  kind: 'configuration',
  configuration,
});

/** Creates a cluster in which `a` leads term 1 and has committed its first entry. */
function leading(): Watched {
  const watched = new Watched();
  watched.lead('a', 1);
  for (const node of watchedVoters) watched.append(node, [command(1)]);
  expect(watched.commit('a', 1)).toBeNull();
  return watched;
}

describe('the Raft invariant checker during reconfiguration', () => {
  it('detects a leader elected by a minority', () => {
    expect(new Watched().lead('a', 1, ['a'])).toBe('election-needs-quorum');
    expect(new Watched().lead('a', 1, ['a', 'c'])).toBeNull();
  });

  it('detects a leader elected by only the old voters of a joint configuration', () => {
    const watched = new Watched();
    watched.append('a', [entry(1, joint(['a', 'b', 'c'], ['a', 'd', 'e']))]);
    expect(watched.lead('a', 2, ['a', 'b', 'c'])).toBe('election-needs-quorum');
  });

  it('detects a commit that counts a learner', () => {
    const watched = leading();
    expect(watched.append('a', [entry(1, stable(['a', 'b', 'c'], ['d']))])).toBeNull();
    watched.append('d', [command(1), entry(1, stable(['a', 'b', 'c'], ['d']))]);
    expect(watched.commit('a', 2)).toBe('commit-needs-quorum');
  });

  it('detects a commit without a majority of the new voters in a joint configuration', () => {
    const watched = leading();
    const change = entry(1, joint(['a', 'b', 'c'], ['d', 'e']));
    expect(watched.append('a', [change])).toBeNull();
    watched.append('b', [change]);
    expect(watched.commit('a', 2)).toBe('commit-needs-quorum');
  });

  it('detects a server that uses an outdated configuration', () => {
    const watched = leading();
    watched.append('b', [entry(1, stable(['a', 'b']))]);
    watched.state('b').configuration = stable(['a', 'b', 'c']);
    expect(watched.see('b')).toBe('configuration-in-force');
  });

  it('detects a snapshot that contains a configuration from after its index', () => {
    const watched = leading();
    const later = { term: 1, index: 2, configuration: stable(['a', 'b']) };
    watched.append('b', [entry(1, later.configuration)]);
    const meta: SnapshotMeta = {
      lastIncludedTerm: 1,
      configuration: later,
      compactedIndex: 0,
      compactedTerm: 0,
    };
    expect(watched.see('b', tick, [{ type: 'takeSnapshot', index: 1, meta, ops: [] }])).toBe(
      'configuration-in-force',
    );
  });

  it('detects a configuration appended before the previous one is committed', () => {
    const watched = leading();
    const passed = joint(['a', 'b', 'c'], ['a', 'b']);
    expect(watched.append('a', [entry(1, passed)])).toBeNull();
    expect(watched.append('a', [entry(1, stable(['a', 'b']))])).toBe('one-change-at-a-time');
  });

  it('detects a configuration appended before the leader has committed an entry of its term', () => {
    const watched = leading();
    watched.lead('b', 2);
    expect(watched.append('b', [entry(2, joint(['a', 'b', 'c'], ['a', 'b']))])).toBe(
      'change-needs-own-commit',
    );
  });

  it('detects a change of voters that skips the joint configuration', () => {
    expect(leading().append('a', [entry(1, stable(['a', 'b']))])).toBe('joint-first');
  });

  it('detects a C_new that differs from the incoming voters of the joint configuration', () => {
    const watched = leading();
    const passed = entry(1, joint(['a', 'b', 'c'], ['a', 'b']));
    for (const node of watchedVoters) watched.append(node, [passed]);
    expect(watched.commit('a', 2)).toBeNull();
    expect(watched.append('a', [entry(1, stable(['a', 'c']))])).toBe('joint-first');
  });
});
