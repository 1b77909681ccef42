/* Byzantine reliable broadcast (Bracha, "Asynchronous Byzantine Agreement Protocols", 1987). */
import { defineProtocol, type Node, type Request } from 'quorate';

type Message = { type: 'Initial' | 'Echo' | 'Ready'; origin: string; id: string; value: string };
/** The state of one broadcast. `echoes` and `readies` map each sender to the first value that it sent. */
type Instance = {
  sentEcho: boolean;
  sentReady: boolean;
  delivered: boolean;
  echoes: Map<string, string>;
  readies: Map<string, string>;
};
type Volatile = { instances: Map<string, Instance> };
type BrachaNode = Node<object, Volatile, Message>;

function sendToAll(node: BrachaNode, message: Message) {
  node.send(node.id, message);
  node.broadcast(message);
}

function getInstance(node: BrachaNode, origin: string, id: string): Instance {
  const key = JSON.stringify([origin, id]);
  const instance = node.volatile.instances.get(key) ?? {
    sentEcho: false,
    sentReady: false,
    delivered: false,
    echoes: new Map(),
    readies: new Map(),
  };
  node.volatile.instances.set(key, instance);
  return instance;
}

function count(votes: Map<string, string>, value: string): number {
  return [...votes.values()].filter((vote) => vote === value).length;
}

function onMessage(node: BrachaNode, from: string, { type, origin, id, value }: Message) {
  const n = node.peers.length + 1;
  const f = Math.floor((n - 1) / 3);
  const instance = getInstance(node, origin, id);
  const { echoes, readies } = instance;
  if (type === 'Echo' && !echoes.has(from)) echoes.set(from, value);
  if (type === 'Ready' && !readies.has(from)) readies.set(from, value);

  if (type === 'Initial' && from === origin && !instance.sentEcho) {
    instance.sentEcho = true;
    sendToAll(node, { type: 'Echo', origin, id, value });
  }
  // Any two Echo quorums share a correct node, so only one value gets one. Any f + 1 nodes include a correct one.
  if (!instance.sentReady && (count(echoes, value) > (n + f) / 2 || count(readies, value) >= f + 1)) {
    instance.sentReady = true;
    sendToAll(node, { type: 'Ready', origin, id, value });
  }
  // At least f + 1 of these nodes are correct, so every correct node will also send Ready, and then deliver.
  if (!instance.delivered && count(readies, value) >= 2 * f + 1) {
    instance.delivered = true;
    node.output({ type: 'deliver', origin, id, value });
  }
}

export default defineProtocol({
  name: 'bracha',
  volatile: (): Volatile => ({ instances: new Map() }),
  onMessage,
  onRequest(node, { id, value }: Request<{ type: 'broadcast'; value: string }>) {
    sendToAll(node, { type: 'Initial', origin: node.id, id, value });
    node.reply(id);
  },
});
