import { assert, nextBoolean, nextFloat, pickRandom, seedRandom } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { listProtocolNames } from '@quorate/protocols/manifest';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { parseFault } from '@quorate/runtime/faults';
import { encodeOperation } from '@quorate/runtime/store';
import { describe, expect, it } from 'vitest';
import { createSimulatedIdentity } from '../cluster/crypto.js';
import { findSimulatedProtocol } from '../simulated.js';
import type { SimulationAction } from './actions.js';
import { ClusterHistory } from './history.js';

const identities = ['Ada', 'Minji', 'Jun', 'Sam'].map(createSimulatedIdentity);
const ids = identities.map(({ id }) => id);

const [ada = '', minji = '', jun = '', sam = ''] = ids;

/** Starts a cluster and lets it elect a leader. `isSampled` chooses options with small logs and windows. */
function start(name: string, { seed = 1, voters = ids, isSampled = false } = {}): ClusterHistory {
  const protocol = findSimulatedProtocol(name);
  assert(protocol !== null, 'the protocol is registered');
  const protocolOptions = isSampled
    ? protocol.sampleOptions(seedRandom(seed, 'options'))
    : protocol.parseOptions(protocol.freeClusterOptions(voters.length));
  const options = { room: 'room', run: 'run', protocol, protocolOptions, identities, voters, seed };
  const history = new ClusterHistory(options, {});
  history.advance(1_000);
  return history;
}

function submit({ cluster }: ClusterHistory, node: string, value: string): SimulationAction {
  const isLog = cluster.options.protocol.kind === 'log';
  const operation = isLog ? encodeOperation({ op: 'put', path: '/x', value }) : encodeValue(value);
  return { type: 'propose', node, operation };
}

function isolate(side: readonly string[]): SimulationAction {
  const cuts = ids.flatMap((from) =>
    ids.flatMap((to) =>
      side.includes(from) === side.includes(to) ? [] : parseFault({ kind: 'cut', from, to }),
    ),
  );
  return { type: 'setFaults', faults: cuts.map((fault, i) => ({ id: `cut${i}`, fault })) };
}

/** Performs the actions, and gives the cluster time to settle. */
function play(history: ClusterHistory, ...actions: readonly SimulationAction[]): void {
  for (const action of actions) history.perform(action);
  history.advance(2_000);
}

const wipe = (node: string): SimulationAction => ({ type: 'restartWithEmptyDisk', node });
const leaderOf = ({ cluster }: ClusterHistory): string => cluster.leader?.id ?? expect.fail('no leader');
const listViolated = ({ cluster }: ClusterHistory) =>
  cluster.monitor.violations.map(({ invariant }) => invariant);

/** Returns the payloads that a node has delivered since it last started. */
function listDelivered({ trace }: ClusterHistory, node: string): readonly string[] {
  const own = trace.all.filter((event) => event.node === node);
  return own
    .slice(own.findLastIndex(({ type }) => type === 'started'))
    .flatMap((event) => (event.type === 'delivery' ? event.preview : []));
}

describe('a node that restarts with an empty disk', () => {
  it.each(['raft', 'multi-paxos', 'zab', 'pbft'])(
    'catches up under %s, and its next command is executed',
    (name) => {
      const history = start(name);
      const node = ids.find((id) => id !== leaderOf(history)) ?? '';
      play(history, submit(history, node, 'tea'));
      const before = history.cluster.observed(node)?.appliedIndex ?? 0;
      history.perform(wipe(node));
      expect(history.cluster.observed(node)).toMatchObject({ lastIndex: 0, appliedIndex: 0 });
      play(history);
      expect(history.cluster.observed(node)?.appliedIndex).toBe(before);
      const digestOf = (id: string) => history.cluster.node(id).run?.instance('server')?.digest;
      play(history, submit(history, node, 'soup'));
      expect(history.cluster.node(node).run?.recentCommands.at(-1)).toContain('soup');
      expect(new Set(ids.map(digestOf)).size).toBe(1);
      // An ordinary restart keeps what the node has stored since.
      play(history, isolate([node]), { type: 'crash', node }, { type: 'restart', node });
      expect(history.cluster.observed(node)?.lastIndex).toBeGreaterThan(0);
      expect(listViolated(history)).toEqual([]);
    },
  );

  it.each(['best-effort', 'reliable', 'gossip'])('reuses no broadcast id under %s', (name) => {
    const history = start(name);
    play(history, submit(history, ada, 'tea'), submit(history, jun, 'rice'));
    play(history, wipe(ada));
    play(history, submit(history, ada, 'soup'));
    for (const id of ids) expect(listDelivered(history, id).join()).toContain('soup');
    if (name === 'reliable') expect(listDelivered(history, ada).join()).toContain('rice');
    expect(listViolated(history)).toEqual([]);
  });

  it.each([sam, minji])('learns a changed Raft configuration again (%#)', (node) => {
    const history = start('raft', { voters: [ada, minji, jun] });
    const voters = [minji, jun, sam];
    play(history, { type: 'reconfigure', node: ada, voters });
    play(history, wipe(node));
    play(history, submit(history, node, 'tea'));
    expect(history.cluster.observed(node)?.voters?.toSorted()).toEqual(voters.toSorted());
    expect(history.cluster.node(node).run?.recentCommands.at(-1)).toContain('tea');
    expect(listViolated(history)).toEqual([]);
  });

  it.each([
    ['raft', 'leader-completeness'],
    ['multi-paxos', 'one-value-chosen'],
    ['zab', 'agreement'],
    ['paxos', 'one-value-chosen'],
  ])('can lose a decision under %s, and every node keeps running', (name, invariant) => {
    const voters = [ada, minji, jun];
    const history = start(name, { voters });
    const holder = history.cluster.leader?.id ?? ada;
    const [wiped = '', behind = ''] = voters.filter((id) => id !== holder);
    play(history, isolate([behind]), submit(history, holder, 'tea'));
    play(history, wipe(wiped), isolate([holder, sam]));
    play(history, submit(history, behind, 'soup'));
    play(history, { type: 'setFaults', faults: [] }, submit(history, behind, 'rice'));
    expect(listViolated(history)).toContain(invariant);
    expect(listViolated(history)).not.toContain('node-assertion');
  });
});

/** Submits values, crashes nodes and partitions the network at random, and erases the disks of `victims`. */
function playRandomly(history: ClusterHistory, victims: readonly string[]): void {
  const { seed, protocol } = history.cluster.options;
  const random = seedRandom(seed, protocol.name);
  for (let i = 0; i < 30; i++) {
    const node = pickRandom(random, ids);
    const action = pickRandom<SimulationAction>(random, [
      submit(history, node, `a${i}`),
      submit(history, node, `b${i}`),
      wipe(pickRandom(random, victims)),
      { type: nextBoolean(random, 0.3) ? 'crash' : 'clearFaults', node },
      isolate(ids.filter(() => nextBoolean(random, 0.3))),
    ]);
    history.perform(action);
    history.advance(nextFloat(random) ** 3 * 1_000);
  }
  play(history, { type: 'clearFaults' });
}

/** The invariants that lost disks really can violate. A failed assertion is not among them. */
const consequences = [
  ...[
    'agreement',
    'equal-stores',
    'state-machine-safety',
    'commit-needs-quorum',
    'fresh-reads',
    'lease-exclusivity',
  ],
  ...[
    'election-safety',
    'leader-completeness',
    'log-matching',
    'one-value-chosen',
    'one-value-per-ballot',
    'safe-proposal',
  ],
  ...[
    'one-leader-per-epoch',
    'prefix-consistency',
    'primary-integrity',
    'one-prepared',
    'committed-survives',
    'equal-checkpoints',
  ],
];

describe('random lost disks', () => {
  const seeds = Array.from({ length: isFull ? 60 : 4 }, (_, i) => i + 1);

  it.each(listProtocolNames())('never stop a node under %s, and none is blamed for forgetting', (name) => {
    for (const seed of seeds) {
      const voters = name === 'pbft' || seed % 4 === 0 ? ids : [ada, minji, jun];
      const history = start(name, { seed, voters, isSampled: seed % 2 === 1 });
      playRandomly(history, ids);
      const blame = history.cluster.monitor.violations.filter(
        ({ invariant }) => !consequences.includes(invariant),
      );
      expect(blame, `seed ${seed}`).toEqual([]);
    }
  });

  it('never break PBFT if they all belong to one replica of four', () => {
    for (const seed of seeds) {
      const history = start('pbft', { seed, isSampled: seed % 2 === 1 });
      playRandomly(history, [ids[seed % ids.length] ?? '']);
      expect(history.cluster.monitor.violations, `seed ${seed}`).toEqual([]);
    }
  });
});

it.each([
  ['raft', false, null],
  ['raft', true, 'not-first'],
  ['zab', false, 'not-first'],
])('under %s with keepsOrder %s, a step that would overtake returns %s', (name, keepsOrder, error) => {
  const history = start(name);
  const leader = leaderOf(history);
  history.perform({ type: 'setSpeed', speed: 1 / 40 });
  for (const value of ['tea', 'soup']) {
    history.perform(submit(history, leader, value));
    history.advance(50);
  }
  history.perform({ type: 'pause' });
  const node = ids.find((id) => id !== leader) ?? '';
  const last = history.trace.all.findLast((event) => event.type === 'arrived' && event.node === node);
  assert(last?.type === 'arrived', 'a message is waiting');
  expect(history.cluster.node(node).run?.waitingMessages()).not.toContain(last.message);
  const step = { kind: 'deliver', message: last.message } as const;
  expect(history.perform({ type: 'step', node, step, keepsOrder })).toBe(error);
});
