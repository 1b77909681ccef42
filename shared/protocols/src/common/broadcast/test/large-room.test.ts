import { createStore } from '@quorate/runtime/store';
import { ManualCluster } from '@quorate/runtime/testing';
import { describe, expect, test } from 'vitest';
import { bestEffortServer } from '../../../best-effort/best-effort.js';
import { parseOptions as parseBestEffort } from '../../../best-effort/options.js';
import { isDeliveredBroadcast, type NodeId, type Process } from '../../../core/index.js';
import { parseOptions as parseReliable } from '../../../reliable/options.js';
import { reliableBroadcastServer } from '../../../reliable/reliable.js';

const linkSetupMs = 50;
const pairOf = (a: NodeId, b: NodeId): string => [a, b].sort().join(' ');

/**
 * A cluster that is too large to connect every pair of nodes. Two nodes have a link only while at least one of
 * them requests it.
 */
class PartiallyConnectedRoom extends ManualCluster<unknown, unknown> {
  readonly #links = new Set<string>();
  /** The current link requests, as `requester>peer`. */
  readonly #requests = new Set<string>();

  constructor(
    process: Process<unknown, unknown, unknown>,
    { options, voters, others }: { options: unknown; voters: readonly NodeId[]; others: readonly NodeId[] },
  ) {
    super(process, { ids: [...voters, ...others], voters, options, createStore });
    this.delayMs = () => 2;
    this.onStep = (node, _event, effects) => {
      for (const effect of effects) {
        if (effect.type !== 'connect' && effect.type !== 'disconnect') continue;
        if (effect.type === 'connect') this.#requests.add(`${node}>${effect.peer}`);
        else this.#requests.delete(`${node}>${effect.peer}`);
        this.schedule(linkSetupMs, () => this.#updateLink(node, effect.peer));
      }
    };
    this.start();
  }

  get linkCount(): number {
    return this.#links.size;
  }

  /** Returns the payloads that the node has delivered, in order. */
  delivered(id: NodeId): string[] {
    return this.effectsOfType('indicate').flatMap(({ node, output }) =>
      node === id && isDeliveredBroadcast(output) ? [String.fromCharCode(...output.payload)] : [],
    );
  }

  broadcast(id: NodeId, text: string): void {
    this.node(id).propose(1, text);
  }

  override advanceTime(ms: number): void {
    super.advanceTime(ms, ({ from, to }) => this.#links.has(pairOf(from, to)));
  }

  #updateLink(a: NodeId, b: NodeId): void {
    const isRequested = this.#requests.has(`${a}>${b}`) || this.#requests.has(`${b}>${a}`);
    if (isRequested === this.#links.has(pairOf(a, b))) return;
    if (isRequested) this.#links.add(pairOf(a, b));
    else this.#links.delete(pairOf(a, b));
    this.step(a, { type: isRequested ? 'peerUp' : 'peerDown', peer: b });
    this.step(b, { type: isRequested ? 'peerUp' : 'peerDown', peer: a });
  }
}

const voters = ['v1', 'v2', 'v3'];
const others = Array.from({ length: 17 }, (_, i) => `n${i + 1}`);
const all = [...voters, ...others];
/**
 * The initial number of links among 3 voters and 17 non-voters. Voters link to every node, and non-voters
 * only to the voters.
 */
const linksOfVoters = 3 + 3 * 17;

const protocols: readonly (readonly [
  name: string,
  process: Process<unknown, unknown, unknown>,
  options: unknown,
])[] = [
  ['best-effort', bestEffortServer as Process<unknown, unknown, unknown>, parseBestEffort({})],
  ['reliable', reliableBroadcastServer as Process<unknown, unknown, unknown>, parseReliable({})],
  [
    'reliable (without digest rounds)',
    reliableBroadcastServer as Process<unknown, unknown, unknown>,
    parseReliable({ syncEveryMs: 0 }),
  ],
];

describe.each(protocols)(
  '%s broadcast in a partially connected room of twenty nodes',
  (_name, process, options) => {
    test('delivers broadcasts from voters and non-voters to every node exactly once', () => {
      const room = new PartiallyConnectedRoom(process, { options, voters, others });
      room.advanceTime(1_000);
      expect(room.linkCount).toBe(linksOfVoters);
      for (const from of ['n1', 'v1', 'n2', 'n1']) {
        room.broadcast(from, `${from} says`);
        room.advanceTime(10_000);
      }
      for (const node of all)
        expect([node, ...room.delivered(node)]).toEqual([node, 'n1 says', 'v1 says', 'n2 says', 'n1 says']);
    });
  },
);

test('reaches all of two hundred nodes while opening only a limited number of links at a time', () => {
  const [[, process, options] = []] = protocols;
  if (process === undefined) expect.fail();
  const crowd = Array.from({ length: 197 }, (_, i) => `n${i + 1}`);
  const room = new PartiallyConnectedRoom(process, { options, voters, others: crowd });
  room.advanceTime(1_000);
  const linksBefore = room.linkCount;
  room.broadcast('n1', 'hello');
  for (let i = 0; i < 100; i++) {
    room.advanceTime(100);
    // Some links that the sender has released have not closed yet.
    expect(room.linkCount - linksBefore).toBeLessThanOrEqual(2 * 64);
  }
  expect(crowd.filter((node) => room.delivered(node).join() !== 'hello')).toEqual([]);
});

test("closes a sender's extra links a minute after its last broadcast", () => {
  const [[, process, options] = []] = protocols;
  if (process === undefined) expect.fail();
  const room = new PartiallyConnectedRoom(process, { options, voters, others });
  room.advanceTime(1_000);
  room.broadcast('n1', 'one');
  room.advanceTime(10_000);
  expect(room.linkCount).toBe(linksOfVoters + 16);
  room.broadcast('n1', 'two');
  room.advanceTime(55_000);
  expect(room.linkCount).toBe(linksOfVoters + 16);
  room.advanceTime(10_000);
  expect(room.linkCount).toBe(linksOfVoters);
  expect(all.filter((node) => room.delivered(node).join() !== 'one,two')).toEqual([]);
});
