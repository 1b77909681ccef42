import { protocols } from '@quorate/runtime/registry';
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
