/*
 * Rumour mongering with anti-entropy (Demers et al., "Epidemic Algorithms for Replicated Database Maintenance").
 * Pushing new rumours reaches most nodes quickly. Pulling with digests eventually reaches the rest.
 */
import { defineProtocol, type Node, type Request } from 'quorate';

type Rumour = { id: string; value: string };
type Message = { type: 'Gossip'; items: Rumour[] } | { type: 'Digest'; ids: string[] };
type Volatile = {
  known: Map<string, Rumour>;
  /** The rumours that wait for the next push. */
  batch: Rumour[];
};
type GossipNode = Node<object, Volatile, Message>;

const fanOut = 3;
const batchMs = 120;
const antiEntropyMs = 500;
/** These keep messages below the size limit. Answers are random samples, so every rumour still spreads. */
const maxItems = 100;
const maxDigestLength = 30_000;

function sample<Item>(node: GossipNode, items: readonly Item[], count: number): Item[] {
  const rest = [...items];
  if (rest.length <= count) return rest;
  return Array.from({ length: count }, () => rest.splice(node.random(0, rest.length - 1), 1)[0]);
}

function deliver(node: GossipNode, { id, value }: Rumour) {
  const { known, batch } = node.volatile;
  if (known.has(id)) return;
  known.set(id, { id, value });
  node.output({ type: 'deliver', id, value });
  if (batch.length === 0) node.setTimer('push', batchMs);
  batch.push({ id, value });
}

function push(node: GossipNode) {
  for (const peer of sample(node, node.peers, fanOut))
    node.send(peer, { type: 'Gossip', items: node.volatile.batch.slice(0, maxItems) });
  node.volatile.batch = [];
}

function pull(node: GossipNode) {
  let ids = [...node.volatile.known.keys()];
  // Only a long-running live cluster has too many ids for one message.
  while (JSON.stringify(ids).length > maxDigestLength) ids = ids.slice(Math.ceil(ids.length / 4));
  for (const peer of sample(node, node.peers, 1)) node.send(peer, { type: 'Digest', ids });
  node.setTimer('pull', antiEntropyMs);
}

function answerDigest(node: GossipNode, from: string, ids: Set<string>) {
  const items = [...node.volatile.known.values()].filter(({ id }) => !ids.has(id));
  if (items.length > 0) node.send(from, { type: 'Gossip', items: sample(node, items, maxItems) });
}

export default defineProtocol({
  name: 'gossip',
  volatile: (): Volatile => ({ known: new Map(), batch: [] }),
  onStart(node: GossipNode) {
    node.setTimer('pull', node.random(1, antiEntropyMs));
  },
  onRequest(node, request: Request<{ type: 'broadcast'; value: string }>) {
    deliver(node, request);
    node.reply(request.id);
  },
  onMessage(node, from, message) {
    if (message.type === 'Digest') answerDigest(node, from, new Set(message.ids));
    else for (const rumour of message.items) deliver(node, rumour);
  },
  onTimer(node, name) {
    if (name === 'push') push(node);
    else pull(node);
  },
});
