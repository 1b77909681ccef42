import type { Edits } from './corpus.js';

/** Queues a reference solution's messages, and sends them from a timer in reverse order. */
export const deferredSends: Edits = [
  [/node\.send\(/g, 'enqueue(node, '],
  [
    /export default (defineProtocol[\s\S]*)/,
    `const protocol = $1
    const outbox = [];
    function enqueue(node, to, message) {
      if (outbox.push([to, message]) === 1) node.setTimer('flush', 15);
    }
    export default {
      ...protocol,
      onTimer(node, name) {
        if (name !== 'flush') return protocol.onTimer(node, name);
        for (const [to, message] of outbox.splice(0).reverse()) node.send(to, message);
      },
    };`,
  ],
  [/node\.broadcast\(/g, 'for (const peer of node.peers) enqueue(node, peer, '],
];

/** Replaces a reference solution's messages to its own node with direct calls. */
export const directCalls: Edits = [
  [/node\.send\(/g, 'send(node, '],
  [
    /export default (defineProtocol[\s\S]*)/,
    `const protocol = $1
    function send(node, to, message) {
      if (to === node.id) protocol.onMessage(node, to, message);
      else node.send(to, message);
    }
    export default protocol;`,
  ],
];
