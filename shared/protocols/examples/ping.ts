import { defineProtocol, type Node, type Request } from 'quorate';

type PingNode = Node<object, object, { type: 'Ping' | 'Pong'; id: string }>;

export default defineProtocol({
  name: 'ping',
  onRequest(node: PingNode, request: Request<{ type: 'ping'; to: string }>) {
    node.send(request.to, { type: 'Ping', id: request.id });
  },
  onMessage(node, from, message) {
    if (message.type === 'Ping') node.send(from, { type: 'Pong', id: message.id });
    else node.reply(message.id, 'pong');
  },
});
