import type { broadcast as english } from './text.js';

export const broadcast: typeof english = {
  validity: (origin, id, node) => ({
    title: '유효성 위반',
    explanation: `${id} 브로드캐스트를 요청받은 ${origin} 노드가 계속 실행 중인데도 ${node} 노드가 이를 전달하지 않았습니다.`,
  }),
  agreement: (source, id, node) => ({
    title: '일치성 위반',
    explanation: `${source} 노드는 ${id} 브로드캐스트를 전달했지만 ${node} 노드는 전달하지 않았습니다.`,
  }),
  ignored: (node) =>
    `메시지는 ${node} 노드에 도착했습니다. 이미 본 값이거나 자신이 시작한 브로드캐스트여도, 처음 보는 id라면 \`node.output\`을 호출하세요.`,
  conflict: (id, first, firstValue, second, secondValue) => ({
    title: '값 불일치',
    explanation: `${id} 브로드캐스트의 값이 ${first}에서는 ${firstValue}, ${second}에서는 ${secondValue}입니다.`,
  }),
  created: (node, type, id, value) => ({
    title: '무결성 위반',
    explanation: `${node} 노드가 받은 적 없는 브로드캐스트(id ${id}, 값 ${value})를 \`${type}\`에 담았습니다. 요청의 \`id\`와 \`value\`를 그대로 쓰세요.`,
  }),
  duplicate: (node, id) => ({
    title: '중복 전달',
    explanation: `${node} 노드가 ${id} 브로드캐스트를 두 번 전달했습니다. 자신이 시작한 것까지 포함해 전달한 브로드캐스트를 기록해 두고, 전달하기 전에 확인하세요.`,
  }),
  duplicateAfterRestart: (node, id) => ({
    title: '중복 전달',
    explanation: `${node} 노드가 이미 전달한 ${id} 브로드캐스트를 재시작 후에 또 전달했습니다. 전달한 id는 \`node.durable\`에 보관하세요. 값이 빈 문자열일 수도 있으므로, 이미 전달했는지는 값이 아니라 id로 확인하세요.`,
  }),
};
