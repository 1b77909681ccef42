import type { gossip as english } from './text.js';

export const gossip: typeof english = {
  title: '메시지를 아끼는 가십(Gossip)',
  summary: '브로드캐스트당 메시지 20개 이내로 노드 25개에 빠르게 전파합니다.',
  statement: [
    {
      title: '항목 전파',
      items: [
        '클라이언트는 아무 노드에나 `broadcast` 요청을 보냅니다. 요청의 `id`와 `value`를 묶어 항목(item)이라고 합니다.',
        "요청을 받은 노드를 포함한 모든 노드는 `node.output({ type: 'deliver', id, value })`로 각 항목을 정확히 한 번 deliver합니다. deliver는 다른 노드로 보내는 것이 아니라 자기 애플리케이션에 넘기는 것입니다.",
        '항목은 내용을 바꾸지 않고 `Gossip` 메시지로만 보냅니다. 메시지 하나에 500개까지 담을 수 있습니다.',
        '언제 어느 노드에 푸시(push)할지는 자유입니다.',
      ],
    },
    {
      title: '안티 엔트로피(anti-entropy)',
      items: [
        '푸시가 놓친 항목은 안티 엔트로피로 채웁니다. 서로 다른 구현이 함께 동작하는 것도 이 규칙 덕분입니다.',
        '적어도 1초에 한 번, 가진 항목의 id를 모두 담은 `Digest`를 무작위로 고른 노드에 보내세요. 가진 항목이 없어도 보냅니다.',
        '받은 `Digest`에 없는 항목을 가지고 있으면, 아무리 오래된 것이어도 `Gossip`에 담아 돌려보내세요.',
        '빠진 항목은 600개에 이를 수 있습니다. 응답이 길면 여러 메시지로 나누어도 되고, 100개만 보낸 뒤 나머지는 다음 `Digest` 때 보내도 됩니다.',
      ],
    },
    {
      title: '테스트 환경',
      items: [
        '노드는 5개 또는 25개입니다.',
        '값은 빈 문자열을 포함한 임의의 문자열입니다. 서로 다른 항목의 값이 같을 수도 있습니다.',
        '메시지는 몇 분씩 지연되거나 유실되거나 중복되거나 순서가 바뀔 수 있습니다. 네트워크 파티션도 생깁니다.',
        '절반 미만의 노드가 다운될 수 있으며, 재시작하지는 않습니다. 실제 클러스터에서 재시작한 노드는 같은 항목을 다시 deliver해도 됩니다.',
        '살아 있는 노드가 요청받았거나 deliver한 항목은, 살아 있는 모든 노드가 deliver해야 합니다. 제한 시간은 장애가 끝난 뒤 30초입니다.',
        'deliver 순서와 클라이언트에 보내는 응답은 검사하지 않습니다.',
      ],
    },
    {
      title: '예산',
      items: [
        '마지막 테스트는 장애 없이 노드 25개로 실행하며, 모든 메시지는 50 ms 뒤에 도착합니다. 시작 2초 뒤부터 요청 100개가 20 ms 간격으로 무작위 노드에 들어옵니다.',
        '메시지 수: 브로드캐스트당 20개 이하여야 합니다. 첫 요청부터 마지막 deliver까지(최소 3초 동안) 노드 사이에 오간 메시지를 모두 셉니다.',
        '이 한도를 지키려면 배치(batch)가 필요합니다. 새 항목을 잠시 모았다가 `Gossip` 하나에 담아 보내세요.',
        '지연 시간: 요청부터 마지막 노드가 deliver할 때까지 평균 1,000 ms 이하여야 합니다.',
        '점수는 같은 조건에서 측정한 Quorate 내장 가십 프로토콜(HyParView와 Plumtree)의 점수와 나란히 표시됩니다. 내장 프로토콜은 항목마다 별도의 메시지로 즉시 중계하므로 메시지 예산을 넘습니다.',
      ],
    },
  ],
  hints: [
    'deliver와 안티 엔트로피부터 구현하세요. 이것만으로 마지막 테스트를 빼고 모두 통과합니다.',
    '여러 항목을 한 메시지에 담지 않으면 노드 24개에 알리는 데 메시지가 적어도 24개 필요합니다. 새 항목을 배치로 모았다가 타이머가 만료되면 보내세요.',
    '타이머를 다시 설정하면 만료가 미뤄집니다. 배치에 첫 항목이 들어올 때만 타이머를 설정하고, 빈 배치는 보내지 마세요.',
    '120 ms 동안 모은 배치를 무작위 노드 3개에 푸시하고, `Digest`는 500 ms마다 보내 보세요. 통과한 다음에는 트리를 따라 푸시하는 등의 방법으로 점수를 개선해 보세요.',
  ],
  tests: {
    'anti-entropy': 'Digest에 응답하기',
    'peer-choice': '모든 노드에 골고루 Digest 보내기',
    'catch-up': '항목 600개를 놓친 노드',
    crashes: '노드의 영구 다운',
    budget: '예산 안에서 노드 25개에 전파',
  },
  messagesScore: '브로드캐스트당 메시지 수',
  latencyScore: '평균 지연 시간(ms)',
  notRepaired: (source, node) =>
    `항목이 ${node}에 도착하지 않았습니다. 푸시는 일부 노드를 놓칠 수 있으므로 ${node} 노드는 무작위 노드에 \`Digest\`를 계속 보내고, ${source} 같은 노드는 빠진 항목을 모두 돌려보내야 합니다.`,
  unanswered: (node, peer, id) => ({
    title: '응답 없는 Digest',
    explanation: `${peer}의 \`Digest\`에 ${id} 항목이 빠져 있는데도 ${node} 노드가 그 항목을 보내 주지 않았습니다. 모든 항목을 보관하고, 목록에 id가 없는 항목을 돌려보내세요.`,
  }),
  notDelivered: (node, id) => ({
    title: 'deliver하지 않은 항목',
    explanation: `${node} 노드가 ${id} 항목을 받고도 deliver하지 않았습니다. 값이 무엇이든 \`Gossip\`의 몇 번째 항목이든, 처음 보는 id라면 deliver하세요.`,
  }),
  noDigest: (node) => ({
    title: '안티 엔트로피 누락',
    explanation: `${node} 노드가 1초 넘게 다른 노드에 \`Digest\`를 보내지 않았습니다. 가진 항목이 없어도 보내야 합니다. 타이머는 \`onStart\`에서 한 번 설정하고, 그 뒤에는 만료될 때만 다시 설정하세요. 다른 때에 설정하면 만료가 미뤄집니다.`,
  }),
  unknownId: (node, id) => ({
    title: '잘못된 Digest',
    explanation: `${node} 노드가 받은 적 없는 항목의 id(${id})를 \`Digest\`에 담았습니다. 목록에 있는 항목은 다른 노드가 보내 주지 않습니다.`,
  }),
  omittedId: (node, id) => ({
    title: '불완전한 Digest',
    explanation: `${node} 노드가 ${id} 항목을 받았는데 \`Digest\`에는 빠져 있습니다. 모든 항목을 보관하고 id를 전부 담으세요.`,
  }),
  neverAsked: (node, peer, seconds) => ({
    title: '선택되지 않는 노드',
    explanation: `${node} 노드가 ${seconds}초 동안 ${peer}에 \`Digest\`를 보내지 않았습니다. 이러면 ${peer}에만 있는 항목을 놓칩니다. 상대는 매번 \`node.peers\` 전체에서 무작위로 고르세요.`,
  }),
  overBudget: (node, max, elapsedMs, gossips, digests) => ({
    title: '메시지 예산 초과',
    explanation: `첫 요청 후 ${elapsedMs} ms 만에 클러스터 전체의 메시지가 예산인 ${max}개를 넘었습니다(\`Gossip\` ${gossips}개, \`Digest\` ${digests}개). 마지막 메시지는 ${node} 노드가 보냈습니다. 새 항목만 배치로 모아 소수의 노드에 푸시하고, \`Digest\`를 너무 자주 보내지 마세요.`,
  }),
  tooSlow: (meanMs, maxMs, origin, last, slowestMs) => ({
    title: '지연 시간 예산 초과',
    explanation: `평균 지연 시간이 ${meanMs} ms로, 제한인 ${maxMs} ms를 넘었습니다. 가장 느린 항목은 ${origin}에서 ${last}까지 ${slowestMs} ms가 걸렸습니다. 새 항목을 더 빨리 중계하거나 홉 수를 줄이고, 배치 타이머가 계속 미뤄지지 않는지 확인하세요.`,
  }),
};
