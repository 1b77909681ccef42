export const ping = {
  title: 'Ping',
  summary: 'Send a message to another node, and notify the client when it has answered.',
  statement: [
    'Every node runs its own copy of your code.',
    {
      title: 'What to implement',
      items: [
        'When a client sends a `ping` request, send a `Ping` with the request’s `id` to the node `request.to`. That may be the node itself.',
        'When a `Ping` arrives, send back a `Pong` with the same `id`.',
        "When the `Pong` arrives, answer the client with `node.reply(id, 'pong')`.",
      ],
    },
    {
      title: 'What the tests do',
      items: [
        'No message is lost, and no node crashes.',
        'Many pings can be under way at once.',
        'Messages can take any time, and overtake each other.',
      ],
    },
  ],
  hints: [
    '`onMessage` receives both kinds of message. Look at `message.type` to distinguish them.',
    "Answer a `Ping` with `node.send(from, { type: 'Pong', id: message.id })`.",
  ],
  onePing: 'One ping',
  manyPings: 'Many pings at once',
  unanswered: 'Request not answered',
  noPing: (node: string, to: string, id: string) =>
    `${node} received the request ${id}, but never sent ${to} a \`Ping\` with that id.`,
  noPong: (node: string, to: string, id: string) =>
    `${to} received the \`Ping\` ${id}, but never sent ${node} a \`Pong\` with that id.`,
  noReply: (node: string, to: string, id: string) =>
    `${node} received the \`Pong\` ${id} from ${to}, but never called \`node.reply\` with that id.`,
  earlyReply: (node: string, to: string) => ({
    title: 'Reply sent too early',
    explanation: `${node} answered the client before it had received a \`Pong\` from ${to}.`,
  }),
  wrongReply: (node: string, result: string) => ({
    title: 'Wrong reply',
    explanation: `${node} answered the client with \`${result}\` instead of \`'pong'\`.`,
  }),
  unsolicited: (node: string, id: string) => ({
    title: 'Pong without a Ping',
    explanation: `${node} sent a \`Pong\` with the id ${id}, but had received no \`Ping\` with that id. Answer only a \`Ping\`, and copy its \`id\`.`,
  }),
};
