import type { reliableBroadcast as english } from './text.js';

export const reliableBroadcast: typeof english = {
  title: '신뢰성 브로드캐스트(Reliable broadcast)',
  summary: '송신자가 도중에 다운되어도 모든 노드가 각 브로드캐스트를 정확히 한 번 전달하게 합니다.',
  statement: [
    "클라이언트는 아무 노드에나 `broadcast` 요청을 보냅니다. 요청을 받은 노드를 포함한 모든 노드는 요청의 `id`와 `value`로 `node.output({ type: 'deliver', id, value })`를 호출해 이를 전달(deliver)합니다. 값은 빈 문자열을 포함한 임의의 문자열이며, 서로 다른 브로드캐스트의 값이 같을 수도 있습니다. 전달 순서와 클라이언트에 보내는 응답은 검사하지 않습니다.",
    '유효성(validity): 요청을 받은 노드가 다운되지 않으면 실행 중인 모든 노드가 전달합니다. 일치성(agreement): 실행 중인 노드 하나가 전달했다면 실행 중인 모든 노드가 전달합니다. 중복 없음(no duplication): 재시작하더라도 같은 id는 한 번만 전달합니다. 무결성(integrity): 실제로 받은 브로드캐스트만 보내고 전달합니다.',
    '브로드캐스트는 `Data`에 담아 보냅니다. 다른 노드의 `Data`를 받으면 중복이더라도 매번 같은 `id`의 `Ack`로 답하세요. 아무리 오래 걸려도 상대가 받았다는 것을 알 때까지 20 ms~1초 간격으로 `Data`를 재전송합니다. 모든 노드가 모든 브로드캐스트를 받은 뒤에는 메시지가 멈춰야 합니다.',
    '테스트의 노드는 2~11개이고 브로드캐스트는 최대 300개(동시에 70개)입니다. 메시지는 보통 15 ms 안에 도착하지만 몇 분씩 지연되거나 유실되거나 중복되거나 순서가 바뀔 수 있고, 네트워크 파티션도 생깁니다. 어느 노드든 다운되었다가 `node.durable`만 가지고 재시작할 수 있습니다. 영구히 다운되는 노드는 절반 미만입니다. 장애가 끝나면 10초 안에 전달을 모두 마쳐야 합니다.',
  ],
  hints: [
    '요청과 `Data`를 똑같이 처리하세요. 처음 보는 id라면 기록하고 전달합니다.',
    '`Data`가 한 노드에만 도착한 상태에서 송신자가 다운될 수 있습니다. 따라서 모든 노드가 처음 받은 브로드캐스트를 중계하고, 송신자와 똑같이 재전송해야 합니다.',
    '확인 응답을 받지 못한 사본을 `{ to, id, value }` 목록으로 관리하고, 반복 타이머 하나로 모두 재전송하세요. `Ack`가 오면 노드와 id가 모두 일치하는 항목을 지웁니다.',
    '이 목록과 전달한 id는 `node.durable`에 보관하세요. 다운되면 타이머가 취소되므로 타이머는 `onStart`에서 설정합니다.',
  ],
  tests: {
    'one-missed': '브로드캐스트 하나를 놓친 노드',
    'long-partition': '오래 지속되는 파티션',
    backlog: '많은 브로드캐스트를 놓친 노드',
    'backlog-loss': '한 노드가 다운된 동안 몰리는 브로드캐스트',
    'late-duplicates': '한참 뒤에 도착하는 중복 메시지',
    'bare-majority': '과반수만 실행 중',
    values: '특이한 값과 재시작',
    'sender-crash': '전송 도중 송신자 다운',
    'relay-restart': '사본을 가진 유일한 노드의 재시작',
  },
  causes: {
    notSent: (source, node) =>
      `${source} 노드는 이 브로드캐스트를 ${node}에 보낸 적이 없습니다. 송신자는 언제든 다운될 수 있으므로 모든 노드가 중계해야 합니다. 값이 전과 같아도 id가 처음이면 중계하세요.`,
    lost: (source, node) =>
      `${source} 노드가 보낸 \`Data\`는 유실되었습니다. ${node} 노드가 그 id에 확인 응답을 보낼 때까지 계속 재전송하세요.`,
    restarted: (source, node) =>
      `${source} 노드가 재시작한 뒤로 이 브로드캐스트를 ${node}에 보내지 않았습니다. 확인 응답을 받지 못한 브로드캐스트를 \`node.durable\`에 보관하고 \`onStart\`에서 재전송을 재개하세요.`,
  },
  noAck: (node, from, id) => ({
    title: '확인 응답 누락',
    explanation: `${node} 노드가 ${from}의 \`Data\`(${id})를 받고도 \`Ack\`로 답하지 않았습니다. 앞서 보낸 \`Ack\`가 유실되었을 수 있으므로 중복 메시지에도 답하세요.`,
  }),
  endless: (node, to, type, id) => ({
    title: '멈추지 않는 메시지',
    explanation: `모든 노드가 전달을 마친 지 한참 지났는데도 ${node} 노드가 ${to}에 \`${type}\`(${id}) 메시지를 보내고 있습니다. \`Ack\`가 오면 재전송을 멈추고, 처음 받았을 때만 중계하고, \`Ack\`에는 답하지 마세요.`,
  }),
  flood: (node, id) => ({
    title: '메시지 폭주',
    explanation: `${node} 노드가 ${id} 브로드캐스트를 거듭 중계해서 사본이 끝없이 생깁니다. 처음 보는 id일 때만 중계하세요.`,
  }),
  tooFrequent: (node, id) => ({
    title: '너무 잦은 재전송',
    explanation: `${node} 노드가 같은 노드에 \`Data\`(${id})를 1초에 50번 넘게 보냈습니다. 재전송 간격은 20 ms 이상이어야 합니다.`,
  }),
  noRetransmission: (node, to, id) => ({
    title: '재전송 누락',
    explanation: `\`Data\`(${id})가 ${to}에 도착하지 않았는데 ${node} 노드가 1초 넘게 재전송하지 않았습니다. ${to} 노드가 그 id에 확인 응답을 보낼 때까지 계속 재전송하세요. 타이머는 한 번만 만료되며, 다시 설정하면 만료가 미뤄집니다.`,
  }),
  notRelayed: (node) => `송신자가 다운되기 전에 브로드캐스트가 ${node}에 도착하지 않았습니다.`,
};
