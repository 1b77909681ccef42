import { pickRandom, type RandomState } from '@quorate/protocols/core';
import type { Claim, ClaimFields, ClaimKind } from '../../src/protocols/claim.js';

/** Returns a claim of any kind with random fields about some nodes and values. It has the fields of all kinds. */
export function sampleClaim(
  kind: ClaimKind,
  random: RandomState,
  nodes: readonly string[],
  values: readonly string[],
): Claim {
  const pick = <Item>(...items: readonly Item[]): Item => pickRandom(random, items);
  const [node, value, number] = [() => pick(...nodes), () => pick(...values), () => pick(1, 2, 3, 4)];
  const some = () => [...new Set([node(), node()])];
  const side = { nodes: some(), value: '1', event: { node: node() } };
  const verdict = {
    invariant: 'log-matching',
    kind: 'log-matching',
    violations: [{ subject: '2 1', sides: [side, side] }],
  };
  const fields: ClaimFields = {
    node: node(),
    other: node(),
    nodes: some(),
    others: some(),
    value: value(),
    otherValue: value(),
    waiting: pick(value(), null),
    shares: [
      { nodes: [node()], values: [value()] },
      { nodes: [node()], values: [] },
    ],
    hops: nodes.slice(0, number()).map((from) => ({ node: from, nodes: some() })),
    origin: pick('user', 'lab', 'situation'),
    epoch: number(),
    otherEpoch: number(),
    count: number(),
    isLowerBound: pick(true, false),
    needed: number(),
    of: number(),
    tolerated: pick(1, null),
    seconds: pick(1, null),
    index: pick(1, null),
    strategy: pick('silent', 'equivocating', 'forge-votes', 'colluding', 'manual'),
    isSigned: pick(true, false),
    // The sentences read only a few fields of a verdict's trace events.
    verdict: verdict as unknown as ClaimFields['verdict'],
    rules: {
      protocol: 'raft',
      nodes: 4,
      disabledRules: ['election-restriction'],
      quorumSizes: { quorumSize: number() },
    },
    output: 'delivered',
    problem: {
      'title.en': 'Error',
      'title.ko': '오류',
      'explanation.en': 'It threw.',
      'explanation.ko': '예외입니다.',
    },
    failure: { code: pick('crashed', 'timeout'), message: 'It failed.' },
    protocol: 'raft',
    topic: pick('raft', 'paxos', 'zab', 'other'),
    names: ['Ada'],
    question: 'Who wins?',
    text: 'Which?',
  };
  return { ...fields, kind } as Claim;
}
