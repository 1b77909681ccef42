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
/** Keeps a message below the size limit. Anti-entropy spreads the rumours that do not fit. */
const maxItems = 100;

function samplePeers(node: GossipNode, count: number): string[] {
  const peers = [...node.peers];
  const sample: string[] = [];
  while (sample.length < count && peers.length > 0)
    sample.push(...peers.splice(node.random(0, peers.length - 1), 1));
  return sample;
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
  for (const peer of samplePeers(node, fanOut))
    node.send(peer, { type: 'Gossip', items: node.volatile.batch.slice(0, maxItems) });
  node.volatile.batch = [];
}

function pull(node: GossipNode) {
  const ids = [...node.volatile.known.keys()];
  for (const peer of samplePeers(node, 1)) node.send(peer, { type: 'Digest', ids });
  node.setTimer('pull', antiEntropyMs);
}

function answerDigest(node: GossipNode, from: string, ids: Set<string>) {
  const items = [...node.volatile.known.values()].filter(({ id }) => !ids.has(id));
  if (items.length > 0) node.send(from, { type: 'Gossip', items: items.slice(0, maxItems) });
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
