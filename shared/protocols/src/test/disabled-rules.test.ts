import { protocols } from '@quorate/runtime/registry';
import { encodeOperation } from '@quorate/runtime/store';
import { describe, expect, test } from 'vitest';
import { OptionsError, type SafetyRule } from '../core/index.js';
import { manualRaft, TextbookCluster } from './textbook-cluster.js';

const options = { raft: manualRaft, zab: {}, paxos: { proposers: 2, askMs: 2_000 } };

type Counterexample = {
  readonly protocol: keyof typeof options;
  readonly rule: SafetyRule;
  readonly violates: readonly string[];
  play(cluster: TextbookCluster): void;
};

/** Replaces the leader `a` behind a partition, overwrites its value, and then reads at `a`. */
function readAtReplacedLeader(cluster: TextbookCluster, needsElection = true): void {
  if (needsElection) cluster.elect('a');
  cluster.put('a', 'pizza');
  cluster.partition('ad', 'bc');
  cluster.elect('b');
  cluster.put('b', 'tea');
  cluster.submit('a', { op: 'get', path: '/lunch' });
}

const counterexamples: readonly Counterexample[] = [
  {
    protocol: 'raft',
    rule: 'election-restriction',
    violates: ['leader-completeness', 'state-machine-safety'],
    play(cluster) {
      cluster.elect('a');
      cluster.partition('ab');
      cluster.put('a', 'pizza');
      cluster.partition('bc');
      cluster.elect('c');
      cluster.put('c', 'tea');
    },
  },
  {
    protocol: 'raft',
    rule: 'commit-current-term-only',
    violates: ['leader-completeness', 'state-machine-safety'],
    play(cluster) {
      cluster.elect('a');
      cluster.partition();
      cluster.put('a', 'pizza');
      cluster.restart('a');
      cluster.partition('bc');
      cluster.elect('c');
      cluster.partition();
      cluster.put('c', 'tea');
      cluster.restart('c');
      cluster.partition('ab');
      cluster.elect('a');
      cluster.partition('bc');
      cluster.elect('c');
      cluster.put('c', 'kimbap');
    },
  },
  {
    protocol: 'raft',
    rule: 'log-consistency-check',
    violates: ['log-matching', 'state-machine-safety'],
    play(cluster) {
      cluster.elect('a');
      cluster.partition('bc');
      cluster.put('a', 'pizza');
      cluster.restart('a');
      cluster.elect('b');
      cluster.put('b', 'tea');
      // The next leader first sends the entries after index 1.
      cluster.elect('c');
      cluster.partition('abc');
      cluster.put('c', 'kimbap');
    },
  },
  {
    protocol: 'raft',
    rule: 'joint-consensus',
    violates: ['leader-completeness', 'state-machine-safety'],
    play(cluster) {
      cluster.elect('a');
      cluster.put('a', 'pizza');
      // The new servers become learners, but catch up only after the partition.
      cluster.partition('abc');
      cluster.reconfigure('a', 'abcde');
      cluster.partition('ade', 'bc');
      cluster.wait();
      cluster.put('a', 'tea');
      cluster.elect('b');
      cluster.put('b', 'kimbap');
    },
  },
  {
    protocol: 'raft',
    rule: 'deduplication',
    violates: ['at-most-once'],
    play(cluster) {
      cluster.elect('a');
      const release = cluster.hold('ClientResponses', 'abc');
      cluster.put('e', 'pizza', 1_000);
      release();
    },
  },
  {
    protocol: 'paxos',
    rule: 'adopt-accepted-value',
    violates: ['one-value-chosen'],
    play(cluster) {
      cluster.hold('Chosen', 'abcde');
      cluster.partition('acd');
      cluster.propose('a', 'pizza');
      cluster.partition('bde');
      cluster.propose('b', 'tea');
    },
  },
  {
    protocol: 'paxos',
    rule: 'keep-promise',
    violates: ['one-value-chosen', 'promise-kept'],
    play(cluster) {
      cluster.hold('Chosen', 'abcde');
      cluster.partition('acd', 'bde');
      const release = cluster.hold('Accept', 'a');
      cluster.propose('a', 'pizza');
      cluster.partition('ac', 'bde');
      cluster.propose('b', 'tea');
      cluster.partition('acd');
      release();
      cluster.wait(500);
    },
  },
  {
    protocol: 'raft',
    rule: 'save-vote',
    violates: ['election-safety', 'one-vote-per-term'],
    play(cluster) {
      cluster.partition('ab');
      cluster.elect('a');
      cluster.partition('bc');
      cluster.restart('b');
      cluster.elect('c');
    },
  },
  { protocol: 'raft', rule: 'confirm-reads', violates: ['fresh-reads'], play: readAtReplacedLeader },
  {
    protocol: 'paxos',
    rule: 'save-promises',
    violates: ['one-value-chosen', 'promise-kept'],
    play(cluster) {
      cluster.hold('Chosen', 'abcde');
      cluster.partition('acd');
      const release = cluster.hold('Accept', 'a');
      cluster.propose('a', 'pizza');
      cluster.partition('bde');
      const releaseSecond = cluster.hold('Accept', 'b');
      cluster.propose('b', 'tea');
      cluster.restart('d');
      cluster.partition('acd');
      release();
      cluster.wait(500);
      cluster.partition('bde');
      releaseSecond();
      cluster.wait(500);
    },
  },
  {
    protocol: 'zab',
    rule: 'most-recent-history',
    violates: ['agreement'],
    play(cluster) {
      // The first leader is b. If histories are ignored, c has the highest id and succeeds it.
      cluster.partition('ab');
      cluster.put('b', 'pizza');
      cluster.partition('ac');
      cluster.wait(2_000);
      cluster.put('c', 'tea');
    },
  },
  {
    protocol: 'zab',
    rule: 'reject-older-epochs',
    violates: ['agreement'],
    play(cluster) {
      // The slow clock keeps the first leader from stepping down.
      cluster.node('b').run?.setClockDrift(0.1);
      cluster.hold(null, 'b');
      const release = cluster.hold('Propose', 'b');
      cluster.put('b', 'pizza', 1_500);
      release();
      cluster.wait(500);
      cluster.put('c', 'tea');
    },
  },
];

describe.each(counterexamples)(
  'the counterexample for $rule in $protocol',
  ({ protocol, rule, violates, play }) => {
    function listViolations(unsafeDisabledRules: readonly SafetyRule[]): readonly string[] {
      const voters = protocol === 'paxos' ? 'abcde' : 'abc';
      const cluster = new TextbookCluster(protocol, { ...options[protocol], unsafeDisabledRules }, voters);
      play(cluster);
      cluster.partition('abcde');
      cluster.wait(2_000);
      return cluster.violated;
    }

    test('is safe with the rule', () => {
      expect(listViolations([])).toEqual([]);
    });

    test(`violates ${violates.join(' and ')} without the rule, and fails no assertion`, () => {
      expect(listViolations([rule])).toEqual(violates);
    });
  },
);

test.each([
  ['only a no-op', false, []],
  ['a write before a no-op', true, ['fresh-reads']],
])('an unconfirmed read that misses %s', (_, hasWrite, violated) => {
  const unsafeDisabledRules = ['confirm-reads'];
  const cluster = new TextbookCluster('raft', { ...manualRaft, leaderNoOp: 'always', unsafeDisabledRules });
  cluster.elect('a');
  cluster.put('a', 'pizza');
  const release = cluster.hold('AppendEntriesResponse', 'bc');
  if (hasWrite) cluster.put('a', 'tea');
  cluster.partition('ad', 'bc');
  release();
  cluster.elect('b');
  expect(cluster.submit('a', { op: 'get', path: '/lunch' })).toMatchObject({ value: 'pizza' });
  expect(cluster.violated).toEqual(violated);
});

describe('a quorum size', () => {
  test('shows a stale read that follows a burst of fresh ones', () => {
    const cluster = new TextbookCluster('raft', { ...manualRaft, quorumSize: 2 }, 'abcd');
    cluster.elect('a');
    const release = cluster.hold(null, 'bcd');
    for (let i = 0; i < 4; i++) cluster.submit('a', { op: 'get', path: '/lunch' }, 20);
    release();
    cluster.wait();
    readAtReplacedLeader(cluster, false);
    expect(cluster.violated).toEqual(['fresh-reads']);
  });

  test.each([
    [1, ['fresh-reads']],
    [2, ['fresh-reads']],
    [3, []],
  ])('of %i of four Raft servers, when a replaced leader is read, violates %j', (quorumSize, violated) => {
    const cluster = new TextbookCluster('raft', { ...manualRaft, quorumSize }, 'abcd');
    readAtReplacedLeader(cluster);
    expect(cluster.violated).toEqual(violated);
  });

  test('lets a read miss a write that is committed while it waits', () => {
    const cluster = new TextbookCluster('raft', { ...manualRaft, quorumSize: 2 }, 'abc');
    cluster.elect('a');
    cluster.put('a', 'pizza');
    const responses = { kinds: [], from: ['c'], to: ['a'] };
    cluster.partition('ac', 'bc');
    cluster.network.hold(responses);
    let isAnswered = false;
    cluster
      .node('a')
      .request('read', encodeOperation({ op: 'get', path: '/lunch' }), cluster.options.run, ({ ok }) => {
        isAnswered = ok;
      });
    cluster.wait(20);
    cluster.hold('AppendEntries', 'a');
    cluster.elect('b');
    expect(cluster.put('b', 'tea')).not.toBeNull();
    cluster.network.release(responses);
    cluster.wait();
    expect(isAnswered).toBe(true);
    expect(cluster.violated).toEqual([]);
  });

  test.each([
    [2, ['election-safety']],
    [3, []],
  ])('of %i of four Raft servers, with a candidate in each half, violates %j', (quorumSize, violated) => {
    const cluster = new TextbookCluster('raft', { ...manualRaft, quorumSize }, 'abcd');
    cluster.partition('ab', 'cd');
    cluster.elect('a');
    cluster.elect('c');
    expect(cluster.violated).toEqual(violated);
  });

  test.each([
    [2, 2, ['one-value-chosen']],
    [3, 2, []],
    [2, 3, []],
  ])(
    'of %i and %i of four acceptors, with a proposer in each half, violates %j',
    (phase1QuorumSize, phase2QuorumSize, violated) => {
      const cluster = new TextbookCluster('paxos', { phase1QuorumSize, phase2QuorumSize }, 'abcd');
      cluster.partition('ab', 'cd');
      cluster.propose('a', 'pizza');
      cluster.propose('c', 'tea');
      expect(cluster.violated).toEqual(violated);
    },
  );

  test('fixes Raft’s voters, but not its leader', () => {
    const cluster = new TextbookCluster('raft', { ...manualRaft, quorumSize: 2 });
    cluster.elect('a');
    const answers: unknown[] = [];
    for (const action of [
      { kind: 'reconfigure', voters: ['a', 'b'] },
      { kind: 'transferLeadership', to: 'b' },
    ] as const)
      cluster.node('a').control(action, cluster.options.run, (answer) => answers.push(answer));
    cluster.wait();
    expect(answers).toMatchObject([{ ok: false, error: 'unsupported' }, { ok: true }]);
  });

  test('that is unsafe never makes a server delete what its snapshot covers', () => {
    const cluster = new TextbookCluster('raft', { ...manualRaft, quorumSize: 1, snapshotEveryEntries: 3 });
    cluster.partition();
    cluster.elect('a');
    for (const value of ['pizza', 'tea', 'soup', 'rice']) cluster.put('a', value);
    cluster.elect('b');
    cluster.restart('b');
    cluster.elect('b');
    cluster.partition('ab');
    cluster.put('b', 'kimbap');
    cluster.restart('a');
    expect(cluster.monitor.violations.map(({ invariant }) => invariant)).not.toContain('node-assertion');
  });
});

test.each([
  [[], []],
  [['commit-phase'], ['agreement']],
])(
  'PBFT without %j, when only one replica is prepared before a view change, violates %j',
  (unsafeDisabledRules, violated) => {
    const cluster = new TextbookCluster('pbft', { unsafeDisabledRules }, 'abcd');
    // Only the primary receives the PREPAREs, and is then cut off.
    for (const to of 'bcd') cluster.network.hold({ kinds: ['Prepare'], from: [...'bcd'], to: [to] });
    cluster.put('a', 'pizza', 100);
    cluster.partition('bcd');
    cluster.put('b', 'tea', 1_500);
    for (const to of 'bcd') cluster.network.release({ kinds: ['Prepare'], from: [...'bcd'], to: [to] });
    cluster.wait(5_000);
    expect(cluster.observed('b')?.appliedIndex).toBeGreaterThan(0);
    expect(cluster.violated).toEqual(violated);
  },
);

test.each([[['keep-promise']], ['deduplication']])(
  'Raft rejects unsafeDisabledRules: %j',
  (unsafeDisabledRules) => {
    expect(() => protocols.raft.parseOptions({ unsafeDisabledRules })).toThrow(OptionsError);
  },
);

test('a Paxos node that is not a voter learns the value without accepting it', () => {
  const cluster = new TextbookCluster('paxos', { proposers: 1 }, 'abcd');
  cluster.propose('a', 'pizza');
  expect(cluster.observed('a')).toMatchObject({ role: 'proposer', commitIndex: 1 });
  expect(cluster.observed('e')).toMatchObject({ role: 'learner', commitIndex: 1 });
});
