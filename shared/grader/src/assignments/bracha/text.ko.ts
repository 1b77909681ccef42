import type { bracha as english } from './text.js';

export const bracha: typeof english = {
  title: 'Bracha의 비잔틴 브로드캐스트',
  summary:
    '송신자가 모순된 메시지를 보내도 정상 노드가 모두 같은 값을 전달하거나 아무도 전달하지 않게 합니다.',
  statement: [
    '노드 n개 중 최대 `f = Math.floor((n - 1) / 3)`개가 비잔틴 노드(Byzantine node)입니다. `broadcast` 요청을 받은 노드를 발신 노드(origin)라고 합니다.',
    {
      title: '구현할 내용',
      items: [
        '발신 노드는 `Initial`을 모든 노드에 보냅니다. `origin`에는 자기 id를, `id`와 `value`에는 요청의 값을 담습니다.',
        '발신 노드가 직접 보낸 `Initial`을 처음 받으면, 같은 필드를 담은 `Echo`를 모든 노드에 보냅니다.',
        '같은 값의 `Echo`를 보낸 노드가 (n + f) / 2개를 넘거나 같은 값의 `Ready`를 보낸 노드가 f + 1개 이상이면, 그 값의 `Ready`를 모든 노드에 보냅니다.',
        "같은 값의 `Ready`를 보낸 노드가 2f + 1개 이상이면 `node.output({ type: 'deliver', origin, id, value })`를 브로드캐스트마다 한 번 호출합니다.",
      ],
    },
    {
      title: '규칙',
      items: [
        '브로드캐스트는 `origin`과 `id`의 쌍으로 구분합니다. 여러 개가 동시에 진행될 수 있습니다.',
        '한 브로드캐스트에서 `Echo`와 `Ready`는 각각 한 가지 값으로만 보낼 수 있습니다.',
        '아직 `Echo`를 보내지 않았다면 Bracha의 논문처럼 `Ready`를 보낼 때 함께 보내도 됩니다.',
        '‘모든 노드’와 노드 수에는 항상 자신도 포함됩니다. 자신에게 메시지를 보내도 되고 직접 세어도 됩니다.',
      ],
    },
    {
      title: '지켜야 할 성질',
      items: [
        '유효성(validity): 발신 노드가 정상이면 모든 정상 노드가 그 브로드캐스트를 전달합니다.',
        '무결성(integrity): 발신 노드가 정상이면, 그 노드가 실제로 보낸 값만 전달합니다.',
        '일치성(agreement): 발신 노드가 비잔틴이어도, 정상 노드 하나가 어떤 값을 전달하면 모든 정상 노드가 그 값을 전달합니다.',
      ],
    },
    {
      title: '테스트 환경',
      items: [
        '노드는 4~13개이며, 비잔틴 노드는 테스트가 조종합니다.',
        '비잔틴 노드는 아무것도 보내지 않을 수도 있고, 필드 타입만 맞으면 어떤 메시지든 아무 노드에나 보낼 수도 있습니다. 다만 `from`은 위조하지 못합니다.',
        '`id`와 `value`는 빈 문자열일 수도 있고 어떤 문자든 들어 있을 수 있습니다. 그러니 둘을 구분자로 이어 붙여 키로 쓰지 마세요. 일반 객체를 맵으로 써도 됩니다.',
        '메시지는 얼마든지 지연되거나 중복되거나 순서가 바뀔 수 있습니다. 유실되지는 않으므로 타이머는 필요 없습니다.',
        '노드는 재시작하지 않습니다. 실제 클러스터에서는 재시작하거나 메시지를 놓친 노드도 장애 노드 f개 중 하나로 칩니다.',
        '장애가 끝나면 10초 안에 전달해야 합니다.',
        '클라이언트에 보내는 응답은 검사하지 않습니다.',
      ],
    },
  ],
  hints: [
    '`node.broadcast`는 자신에게는 보내지 않습니다. 노드 f개가 응답하지 않으면 자신을 포함한 모든 정상 노드가 있어야 정족수가 됩니다.',
    '`Echo`나 `Ready`가 `Initial`보다 먼저 올 수 있고, `Initial`이 끝내 오지 않을 수도 있습니다. 종류와 상관없이 첫 메시지를 받을 때 브로드캐스트의 상태를 만드세요.',
    '보낸 노드를 값마다 따로, 중복 없이 세세요. 자신이 `Echo`로 보낸 값과 다른 값을 전달해야 할 때도 있습니다.',
    '브로드캐스트마다 `sentEcho`, `sentReady`, `delivered` 플래그를 두세요. 어떤 메시지든 기록한 뒤에 세 규칙을 이 순서대로 모두 확인합니다.',
  ],
  tests: {
    'no-faults': '장애 없음',
    reordering: '메시지 중복, 순서 바뀜',
    silence: '응답하지 않는 비잔틴 노드',
    impersonation: '발신 노드를 사칭하는 비잔틴 노드',
    partial: '한 노드만 전달하게 만드는 비잔틴 노드',
    equivocation: '모순된 메시지를 보내는 비잔틴 노드',
    thresholds: '임의의 순서로 메시지를 받는 노드',
    values: '특이한 id와 값',
    'late-messages': '한참 뒤에 도착하는 메시지',
  },
  equivocation: (node, type, name, first, second) => ({
    title: '모순된 메시지',
    explanation: `${node} 노드가 ${name}의 \`${type}\` 메시지를 서로 다른 값(${first}, ${second})으로 보냈습니다. 정상 노드는 브로드캐스트마다 한 가지 값으로만 보냅니다.`,
  }),
  forgedInitial: (node, name, value) => ({
    title: '요청 없이 보낸 Initial',
    explanation: `${node} 노드가 요청받은 적 없는 ${name}의 \`Initial\`(${value})을 보냈습니다. \`Initial\`은 발신 노드만 보내며, 자기 id와 요청의 \`id\`, \`value\`를 담습니다.`,
  }),
  earlyEcho: (node, name, value) => ({
    title: 'Initial 없이 보낸 Echo',
    explanation: `${node} 노드가 발신 노드의 \`Initial\`을 받지 않고 ${name}의 \`Echo\`(${value})를 보냈습니다. \`origin\`과 \`from\`이 같은 \`Initial\`에만 \`Echo\`를 보내세요.`,
  }),
  earlyReady: (node, name, value, echoes, echoQuorum, readies, readyQuorum) => ({
    title: '정족수 없이 보낸 Ready',
    explanation: `${node} 노드가 \`Echo\` ${echoes}개, \`Ready\` ${readies}개만으로 ${name}의 \`Ready\`(${value})를 보냈습니다. \`Echo\` ${echoQuorum}개 또는 \`Ready\` ${readyQuorum}개가 필요합니다. 보낸 노드를 origin, id, 값마다 따로, 한 번씩만 세세요.`,
  }),
  earlyDelivery: (node, name, value, readies, quorum) => ({
    title: '정족수 없이 전달',
    explanation: `${node} 노드가 \`Ready\` ${readies}개만으로 ${name}의 ${value} 값을 전달했습니다. 2f + 1 = ${quorum}개가 필요합니다. 보낸 노드를 origin, id, 값마다 따로, 한 번씩만 세세요.`,
  }),
  noDelivery: (node, quorum) =>
    `${node} 노드는 필요한 \`Ready\` ${quorum}개가 모였는데도 값을 전달하지 않았습니다. \`Ready\`는 origin과 id마다 따로 세세요. 자신이 보낸 것과, 같은 값의 \`Initial\`을 받지 못한 채 도착한 것도 세어야 합니다.`,
  noReady: (node, quorum) =>
    `${node} 노드는 필요한 \`Echo\` ${quorum}개가 모였는데도 \`Ready\`를 보내지 않았습니다. 자신이 보낸 \`Echo\`와, 같은 값의 \`Initial\`을 받지 못한 채 도착한 \`Echo\`도 세어야 합니다.`,
  noAmplification: (node, quorum) =>
    `${node} 노드는 f + 1 = ${quorum}개 노드의 \`Ready\`를 받고도 자기 \`Ready\`를 보내지 않았습니다. \`Echo\`를 보내지 않았거나 다른 값으로 보냈더라도 \`Ready\`는 보내야 합니다.`,
  noEcho: (node) =>
    `${node} 노드가 \`Echo\`를 보내지 않았습니다. 발신 노드를 포함한 모든 노드가 \`origin\`과 \`id\`의 쌍마다 한 번씩 보내야 합니다.`,
  tooFewMessages: (node) =>
    `${node}에 도착한 메시지가 부족합니다. \`Initial\`, \`Echo\`, \`Ready\`는 항상 모든 노드에 보내세요.`,
  notSentToAll: (node, type, peer) =>
    `${node} 노드가 ${peer}에 \`${type}\` 메시지를 보내지 않았습니다. 모든 노드에 보내세요.`,
  missingStep: (name, value, cause) => ({
    title: '단계 누락',
    explanation: `${name} 브로드캐스트(${value})에서 빠진 단계가 있습니다. ${cause}`,
  }),
};
