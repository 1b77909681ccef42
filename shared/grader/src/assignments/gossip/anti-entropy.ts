/* The checks of anti-entropy, and the tests in which one node runs the user's program among scripted peers. */

import { nextBoolean, pickRandom, shuffled } from '@quorate/protocols/core';
import { listSends, quote, type ViolationText } from '../common/rules.js';
import {
  allowWork,
  awkwardTexts,
  longOutageMs,
  sampleBroadcast,
  secondWithSlackMs,
} from '../common/workload.js';
import { first, last, receives, sends, starts } from '../harness/cause.js';
import type { CallSite } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { deadlineMs, type GossipCluster } from './formats.js';

type Text = AssignmentsText['gossip'];

/** Checks throughout a run that every node keeps sending digests, and that they list exactly its items. */
export function watchDigests(cluster: GossipCluster, text: Text): void {
  const createState = () => ({ digestMs: cluster.nowMs, receivedMs: new Map<string, number>() });
  const states = new Map<string, ReturnType<typeof createState>>();
  const fail = (node: string, report: ViolationText, site: CallSite) =>
    cluster.checkStep({ ...report, kind: 'liveness', nodes: [node], ...site });
  cluster.onStep(({ node, input, actions, timeMs }) => {
    const state = states.get(node) ?? createState();
    states.set(node, state);
    const { receivedMs } = state;
    if (input.kind === 'request') receivedMs.set(input.request.id, timeMs);
    if (input.kind === 'message' && input.message.type === 'Gossip')
      for (const { id } of input.message.items) if (!receivedMs.has(id)) receivedMs.set(id, timeMs);
    for (const { to, message, line, callerLine } of listSends(actions)) {
      if (message.type !== 'Digest' || to === node) continue;
      state.digestMs = timeMs;
      const ids = new Set(message.ids);
      for (const id of ids)
        if (!receivedMs.has(id)) fail(node, text.unknownId(node, quote(id)), { line, callerLine });
      // A recent item may still be waiting in a queue.
      for (const [id, sinceMs] of receivedMs)
        if (timeMs - sinceMs > secondWithSlackMs && !ids.has(id))
          fail(node, text.omittedId(node, quote(id)), { line, callerLine });
    }
  });
  const checkIntervals = () => {
    for (const [node, { digestMs }] of states)
      if (cluster.nowMs - digestMs > secondWithSlackMs && cluster.running.includes(node))
        cluster.check({
          ...text.noDigest(node),
          kind: 'liveness',
          nodes: [node],
          causes: [last('noRepeat', node, sends({ type: 'Digest' })), last('noTimeout', node, starts)],
        });
    cluster.schedule(50, checkIntervals);
  };
  checkIntervals();
}

/** Peers that never push, so that the one real node depends on anti-entropy. */
class ScriptedPeers {
  readonly node: string;
  readonly peers: readonly string[];
  readonly asked = new Set<string>();
  /** The ids of the items that the node has been given. */
  readonly ids: string[] = [];
  /** The items that each peer has lacked since its last `Digest`. */
  private readonly lacking = new Map<string, Set<string>>();

  constructor(
    private readonly cluster: GossipCluster,
    private readonly text: Text,
  ) {
    [this.node = 'n1', ...this.peers] = shuffled(cluster.random, cluster.nodes);
    for (const peer of this.peers)
      cluster.scripted.set(peer, ({ message }) => {
        if (message.type === 'Digest') this.asked.add(peer);
        else for (const { id } of message.items) this.lacking.get(peer)?.delete(id);
      });
    cluster.start();
  }

  /** Sends the node new items, mixed with some that it has. Requires it to deliver the new ones. */
  give(from: string, values: readonly string[], repeated: readonly { id: string; value: string }[] = []) {
    const { cluster, node, ids } = this;
    const items = values.map((value, i) => ({ id: `r${100 + ids.length + i}`, value }));
    ids.push(...items.map(({ id }) => id));
    cluster.sendAs(from, node, { type: 'Gossip', items: shuffled(cluster.random, [...items, ...repeated]) });
    const undelivered = new Set(items.map(({ id }) => id));
    cluster.onStep(({ actions }) => {
      for (const action of actions) if (action.kind === 'output') undelivered.delete(action.output.id);
    });
    cluster.expectProgress(deadlineMs, () => {
      const [id] = undelivered;
      if (id === undefined) return null;
      const cause = first('noReaction', node, receives({ items: [{ id }] }));
      return { ...this.text.notDelivered(node, quote(id)), nodes: [node], causes: [cause] };
    });
    return items;
  }

  /** Sends a `Digest`, and requires at least `count` of the missing items in return. Returns the others. */
  pull(peer: string, missing: readonly string[], count = missing.length, extraIds: readonly string[] = []) {
    const { cluster, node } = this;
    const lacking = new Set(missing);
    this.lacking.set(peer, lacking);
    const ids = shuffled(cluster.random, [...this.ids.filter((id) => !lacking.has(id)), ...extraIds]);
    cluster.sendAs(peer, node, { type: 'Digest', ids });
    cluster.expectProgress(secondWithSlackMs, () => {
      const [id] = lacking;
      if (id === undefined || missing.length - lacking.size >= count) return null;
      const cause = last('noReaction', node, receives({ type: 'Digest' }, peer));
      return { ...this.text.unanswered(node, peer, quote(id)), nodes: [node, peer], causes: [cause] };
    });
    return [...lacking];
  }
}

/** Sends digests that lack all, some or one of the node's items. Each is repeated, as if its answer was lost. */
export function answerDigests(cluster: GossipCluster, text: Text): void {
  const { random } = cluster;
  const world = new ScriptedPeers(cluster, text);
  const [source = 'n2', ...others] = world.peers;
  const values = shuffled(random, awkwardTexts);
  for (const value of values.splice(0, 11))
    world.ids.push(cluster.request(world.node, { type: 'broadcast', value }));
  world.give(source, values.slice(5), world.give(source, values.slice(0, 5)));
  cluster.expectProgress(deadlineMs);
  cluster.runFor(3_000);
  const { ids } = world;
  const gaps = [ids, ids.filter(() => nextBoolean(random, 0.5)), [pickRandom(random, ['r1', 'r2', 'r11'])]];
  for (const [i, peer] of others.entries()) {
    const missing = gaps[i] ?? [];
    // With as many other ids as it lacks, a Digest cannot be judged by its length.
    const extraIds = nextBoolean(random, 0.5) ? missing.map((_, k) => `r${200 + k}`) : [];
    for (let attempt = 0; attempt < 3; attempt++) {
      world.pull(peer, missing, missing.length, extraIds);
      cluster.runFor(secondWithSlackMs);
    }
  }
}

/** Requires a node to send a `Digest` to each of its peers, although none of them has answered for a long time. */
export function askEveryPeer(cluster: GossipCluster, text: Text): void {
  const { node, peers, asked } = new ScriptedPeers(cluster, text);
  if (nextBoolean(cluster.random, 0.5)) cluster.request(node, sampleBroadcast(cluster.random));
  cluster.runUntil(60_000, allowWork(cluster, 500));
  asked.clear();
  const cause = first('peerChoice', node, { ...sends({ type: 'Digest' }), fromMs: cluster.nowMs });
  // A uniform choice once per second misses a given peer with a probability below e^-25.
  const seconds = 25 * peers.length;
  cluster.expectProgress(1_000 * seconds, () => {
    const peer = peers.find((id) => !asked.has(id));
    return peer === undefined
      ? null
      : { ...text.neverAsked(node, peer, seconds), nodes: [node, peer], causes: [cause] };
  });
}

/** Gives a node more items than fit in one message. Much later, old items arrive again, and a peer lacks them all. */
export function catchUp(cluster: GossipCluster, text: Text): void {
  const world = new ScriptedPeers(cluster, text);
  const [source = 'n2', peer = 'n3'] = world.peers;
  const sampleBatch = () => Array.from({ length: 20 }, () => sampleBroadcast(cluster.random).value);
  const oldest = world.give(source, sampleBatch());
  cluster.runUntil(longOutageMs, allowWork(cluster, 3_000));
  while (world.ids.length < 600) {
    world.give(source, sampleBatch(), oldest);
    cluster.runFor(400);
  }
  cluster.runFor(3_000);
  for (let missing = world.ids; missing.length > 0; cluster.runFor(500))
    missing = world.pull(peer, missing, 1);
}
