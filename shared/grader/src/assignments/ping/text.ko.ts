import type { ping as english } from './text.js';

export const ping: typeof english = {
  title: '핑(Ping)',
  summary: '다른 노드에 메시지를 보내고, 답이 오면 클라이언트에 알립니다.',
  statement: [
    '모든 노드가 이 코드를 각자 실행합니다.',
    {
      title: '구현할 내용',
      items: [
        '클라이언트의 `ping` 요청을 받으면, 요청의 `id`를 담은 `Ping`을 `request.to` 노드에 보내세요. 대상이 자기 자신일 수도 있습니다.',
        '`Ping`을 받으면 같은 `id`를 담은 `Pong`을 돌려보내세요.',
        "`Pong`이 도착하면 `node.reply(id, 'pong')`으로 클라이언트에 응답하세요.",
      ],
    },
    {
      title: '테스트 환경',
      items: [
        '메시지는 유실되지 않고 노드도 다운되지 않습니다.',
        '여러 핑이 동시에 진행될 수 있습니다.',
        '메시지는 얼마든지 늦어지거나 순서가 바뀔 수 있습니다.',
      ],
    },
  ],
  hints: [
    '두 종류의 메시지가 모두 `onMessage`로 들어옵니다. `message.type`으로 구분하세요.',
    "`Ping`에는 `node.send(from, { type: 'Pong', id: message.id })`로 답합니다.",
  ],
  onePing: '핑 하나',
  manyPings: '동시에 여러 핑',
  unanswered: '응답 없는 요청',
  noPing: (node, to, id) =>
    `${node} 노드가 ${id} 요청을 받았지만, 그 id를 담은 \`Ping\`을 ${to}에 보내지 않았습니다.`,
  noPong: (node, to, id) =>
    `${to} 노드가 \`Ping\`(${id})을 받았지만, 그 id를 담은 \`Pong\`을 ${node}에 보내지 않았습니다.`,
  noReply: (node, to, id) =>
    `${node} 노드가 ${to}의 \`Pong\`(${id})을 받았지만, 그 id로 \`node.reply\`를 호출하지 않았습니다.`,
  earlyReply: (node, to) => ({
    title: '너무 이른 응답',
    explanation: `${node} 노드가 ${to}의 \`Pong\`을 받기 전에 클라이언트에 응답했습니다.`,
  }),
  wrongReply: (node, result) => ({
    title: '잘못된 응답',
    explanation: `${node}의 응답이 \`${result}\`입니다. \`'pong'\`으로 응답해야 합니다.`,
  }),
  unsolicited: (node, id) => ({
    title: 'Ping 없이 보낸 Pong',
    explanation: `${node} 노드가 같은 id의 \`Ping\`을 받지 않고 \`Pong\`(${id})을 보냈습니다. \`Ping\`에만 답하고, 그 \`id\`를 그대로 담으세요.`,
  }),
};
