/*
 * Eager reliable broadcast (Cachin, Guerraoui and Rodrigues, section 3.3), with retransmission and a disk.
 * Every node relays what it delivers, so a broadcast does not depend on its sender staying up.
 */
import { defineProtocol, type Node, type Request } from 'quorate';

type Message = { type: 'Data'; id: string; value: string } | { type: 'Ack'; id: string };
type Durable = {
  delivered: string[];
  /** The copies that have not been acknowledged yet. */
  pending: { to: string; id: string; value: string }[];
};
type BroadcastNode = Node<Durable, object, Message>;

const retransmitMs = 100;
/** Limits the traffic to a peer that stays down. */
const windowSize = 8;

function deliverAndRelay(node: BroadcastNode, id: string, value: string) {
  if (node.durable.delivered.includes(id)) return;
  node.durable.delivered.push(id);
  node.output({ type: 'deliver', id, value });
  node.broadcast({ type: 'Data', id, value });
  for (const to of node.peers) node.durable.pending.push({ to, id, value });
}

function retransmit(node: BroadcastNode) {
  for (const peer of node.peers) {
    const oldest = node.durable.pending.filter(({ to }) => to === peer).slice(0, windowSize);
    for (const { id, value } of oldest) node.send(peer, { type: 'Data', id, value });
  }
  node.setTimer('retransmit', retransmitMs);
}

export default defineProtocol({
  name: 'reliable-broadcast',
  durable: (): Durable => ({ delivered: [], pending: [] }),
  onStart: retransmit,
  onTimer: retransmit,
  onRequest(node, request: Request<{ type: 'broadcast'; value: string }>) {
    deliverAndRelay(node, request.id, request.value);
    node.reply(request.id);
  },
  onMessage(node, from, message) {
    if (message.type === 'Data') {
      // A duplicate is acknowledged too, because the first Ack may have been lost.
      node.send(from, { type: 'Ack', id: message.id });
      deliverAndRelay(node, message.id, message.value);
    } else {
      node.durable.pending = node.durable.pending.filter(({ to, id }) => to !== from || id !== message.id);
    }
  },
});
