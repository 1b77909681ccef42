/*
 * The tests in which one node runs the user's program among scripted peers, at most f of which are Byzantine.
 * Messages arrive one at a time, so every threshold is checked from both sides.
 */

import { nextBoolean, nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import { allowWork, longOutageMs, sampleTexts } from '../common/workload.js';
import { type BrachaCluster, type BrachaMessage, getThresholds } from './formats.js';
import type { Obligations } from './obligations.js';

type Broadcast = Omit<BrachaMessage, 'type'>;
type PeerMessage = { readonly from: string; readonly message: BrachaMessage };

class ScriptedPeers {
  readonly node: string;
  readonly peers: readonly string[];
  readonly byzantine: readonly string[];
  private messageCount = 0;

  constructor(
    private readonly cluster: BrachaCluster,
    private readonly obligations: Obligations,
  ) {
    [this.node = 'n1', ...this.peers] = shuffled(cluster.random, cluster.nodes);
    this.byzantine = this.peers.slice(0, getThresholds(cluster.nodes).f);
    for (const peer of this.peers) cluster.scripted.set(peer, () => undefined);
    cluster.network.latencyMs = { min: 1, max: 1 };
    cluster.start();
  }

  /** Returns the peers' messages in a broadcast that they all deliver. */
  listMessages(broadcast: Broadcast, initialValue = broadcast.value): PeerMessage[] {
    const votes = (['Echo', 'Ready'] as const).flatMap((type) =>
      this.peers.map((from) => ({ from, message: { type, ...broadcast } })),
    );
    if (broadcast.origin === this.node) return votes;
    return [
      { from: broadcast.origin, message: { type: 'Initial', ...broadcast, value: initialValue } },
      ...votes,
    ];
  }

  /** Returns every message that the Byzantine nodes can send with these fields. */
  listForgeries(broadcast: Broadcast): PeerMessage[] {
    this.obligations.suspects = this.byzantine;
    return (['Initial', 'Echo', 'Ready'] as const).flatMap((type) =>
      this.byzantine.map((from) => ({ from, message: { type, ...broadcast } })),
    );
  }

  /** Reorders and duplicates messages. Often those of one type come last, so that the node must do without them. */
  reorder(messages: readonly PeerMessage[]): PeerMessage[] {
    const { random } = this.cluster;
    const last = pickRandom(random, ['Initial', 'Echo', 'Ready', 'Ready', null]);
    return shuffled(random, [...messages, ...messages.filter(() => nextBoolean(random, 0.25))]).sort(
      (a, b) => Number(a.message.type === last) - Number(b.message.type === last),
    );
  }

  deliver(messages: readonly PeerMessage[]): void {
    for (const { from, message } of messages) {
      if (!this.cluster.recorder.allows(`message ${++this.messageCount}`)) continue;
      this.cluster.sendAs(from, this.node, message);
      this.cluster.runFor(1);
      this.obligations.expectMet();
    }
  }
}

/** Runs one broadcast, whose origin is the node itself, a correct peer or a Byzantine peer. */
export function checkThresholds(cluster: BrachaCluster, obligations: Obligations): void {
  const { random } = cluster;
  const world = new ScriptedPeers(cluster, obligations);
  const { node, peers, byzantine } = world;
  const [value = '', other = '', third = ''] = sampleTexts(random, 3);
  const origin = pickRandom(random, pickRandom(random, [[node], peers, byzantine]));
  const broadcast = { origin, id: 'r1', value };
  const isAttacked = nextBoolean(random, 0.5);
  const forgeries = (isAttacked ? [value, other, third] : [])
    .flatMap((forged) => world.listForgeries({ ...broadcast, value: forged }))
    .filter(() => nextBoolean(random, 0.7));
  // Byzantine nodes can guess the id of a request that has yet to arrive.
  if (nextBoolean(random, 0.5)) world.deliver(world.reorder(forgeries));
  if (origin === node) cluster.request(node, { type: 'broadcast', value });
  obligations.expectMet();
  const messages = world.listMessages(broadcast, isAttacked && byzantine.includes(origin) ? other : value);
  world.deliver(world.reorder([...messages, ...forgeries]));
  if (nextBoolean(random, 0.3)) world.deliver(messages);
}

/** Runs several broadcasts at once, whose origins, ids and values are unusual or easily confused. */
export function confuseBroadcasts(cluster: BrachaCluster, obligations: Obligations): void {
  const { random } = cluster;
  const world = new ScriptedPeers(cluster, obligations);
  const [value = '', other = '', third = ''] = sampleTexts(random, 3);
  const origin = pickRandom(random, world.byzantine);
  const id = pickRandom(random, ['', '0', 'r1', 'r10']);
  const separator = pickRandom(random, ['', ':', '|', '/', '-', ',', ' ', '#', '_']);
  const own = { origin: world.node, id: cluster.request(world.node, { type: 'broadcast', value }), value };
  const broadcasts = [
    own,
    { origin, id, value },
    { origin, id: '9b', value: other },
    { origin, id: `a${separator}b`, value: 'c' },
    { origin, id: 'a', value: `b${separator}c` },
  ];
  const forgeries = [
    { ...own, value: other },
    { origin, id, value: third },
    { origin: 'n99', id, value },
    { origin: `${origin.slice(0, 2)}9`, id: 'b', value: other },
  ];
  if (nextBoolean(random, 0.7))
    world.deliver(
      [value, other, third].flatMap((text) => world.listForgeries({ origin, id: 'b1', value: text })),
    );
  world.deliver(
    world.reorder([
      ...broadcasts.flatMap((broadcast) => world.listMessages(broadcast)),
      ...forgeries.flatMap((forgery) => world.listForgeries(forgery)),
    ]),
  );
}

/** Completes one broadcast, and repeats the messages of another, after a long time and many other broadcasts. */
export function delayMessages(cluster: BrachaCluster, obligations: Obligations): void {
  const { random } = cluster;
  const world = new ScriptedPeers(cluster, obligations);
  const origin = pickRandom(random, world.peers);
  const listMessages = (i: number) => world.listMessages({ origin, id: `r${i}`, value: 'pizza' });
  const slow = listMessages(2);
  world.deliver([...listMessages(1), ...slow.splice(0, nextInt(random, 1, 2))]);
  cluster.runUntil(longOutageMs, allowWork(cluster, 3_000));
  const isSpent = allowWork(cluster, 10_000);
  for (let i = 3; i <= 300 && !isSpent(); i++) world.deliver(listMessages(i));
  world.deliver([...slow, ...listMessages(1)]);
  cluster.runFor(1_000);
}
