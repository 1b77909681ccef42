import type { PbftText } from './text.js';

export const pbft: PbftText = {
  title: 'PBFT',
  summary: '프라이머리가 비잔틴이어도 모든 정상 레플리카가 요청을 같은 순서로 실행하게 하세요.',
  statement: [
    '논문 “Practical Byzantine Fault Tolerance”(Castro, Liskov, 1999)의 4.2절, 4.4절, 4.5.2절을 체크포인트 없이 구현합니다.',
    {
      title: '레플리카와 뷰(view)',
      items: [
        '레플리카 n개 중 최대 `f = Math.floor((n - 1) / 3)`개가 비잔틴입니다.',
        '정족수는 `q = Math.floor((n + f) / 2) + 1`입니다. n = 3f + 1이면 논문의 2f + 1과 같습니다.',
        '뷰는 0에서 시작합니다. 뷰 v의 프라이머리는 `"n" + (v % n + 1)`이고 나머지는 백업입니다.',
      ],
    },
    {
      title: '메시지와 서명',
      items: [
        '자신이 만든 메시지는 추가 필드 없이 서명해서 다른 모든 레플리카에 보내세요. `node.sign(message)`는 `signer`와 `signature`를 붙인 사본을 반환합니다.',
        '`node.verify(message)`는 그 서명만 검증하고, 안에 담긴 메시지의 서명은 검증하지 않습니다.',
        '표는 `from`이 아니라 서명자를 기준으로 셉니다. 서명자마다 한 번만 세고, 자신도 포함하세요.',
        '유효하지 않은 메시지는 아무 영향도 남기면 안 됩니다. 같은 노드가 나중에 보낸 메시지는 평소대로 처리합니다.',
        '일찍 온 메시지는 보관하세요. 각 동작은 조건이 갖춰진 뒤 50 ms 안에 수행해야 합니다.',
      ],
    },
    {
      title: '테스트 환경',
      items: [
        '레플리카는 4개, 5개, 7개입니다.',
        '비잔틴 레플리카는 필드 타입만 맞으면 어떤 메시지든 보낼 수 있고, 남의 메시지를 중계할 수도 있습니다.',
        '메시지는 지연되거나 중복되거나 순서가 바뀔 수 있지만 유실되지는 않습니다.',
        '레플리카는 재시작하지 않으므로 상태는 `node.volatile`에 일반 객체나 맵으로 둡니다. 실제 클러스터에서는 재시작하거나 메시지를 놓친 레플리카도 장애 노드 f개 중 하나로 칩니다.',
      ],
    },
  ],
  stages: {
    'normal-case': {
      title: '정상 동작',
      goal: '뷰 0에서 `PrePrepare`, `Prepare`, `Commit`으로 요청의 순서를 정하고 실행하세요. 프라이머리는 정상이지만 백업은 비잔틴일 수 있습니다. 타이머는 필요 없습니다.',
      statement: [
        {
          title: '요청',
          items: [
            '`submit`을 받은 레플리카가 클라이언트 역할을 합니다. 그 `id`와 `operation`을 담은 `Request`를 보내고 자신도 처리합니다.',
            '비잔틴 클라이언트는 어떤 id든 재사용할 수 있으므로, 요청은 서명된 `Request`의 다이제스트인 `node.digest(request)`로 구분합니다.',
            '백업은 요청을 프라이머리에 중계해도 됩니다.',
            '실제 클러스터에서는 자기 요청을 실행할 때 `node.reply(id)`로 응답하세요. 테스트는 응답을 검사하지 않습니다.',
          ],
        },
        {
          title: '순서 결정',
          items: [
            '프라이머리는 새 요청마다 일련번호 `seq`를 1부터 차례로 매깁니다. 가장 큰 번호(high watermark)는 50입니다.',
            '`PrePrepare`는 앞선 요청이 끝나기를 기다리지 않고 바로 보냅니다.',
            '백업은 현재 뷰의 프라이머리가 서명한 그 뷰의 `PrePrepare`를 수락하고 `Prepare`를 보냅니다. 프라이머리는 `Prepare`를 보내지 않습니다.',
            '이 `PrePrepare`를 가진 레플리카가 백업 q − 1개의 `Prepare`를 모으면 준비(prepared) 상태가 되어 `Commit`을 보냅니다. `Prepare`의 `view`, `seq`, `digest`가 모두 `PrePrepare`와 일치해야 합니다.',
          ],
        },
        {
          title: '실행',
          items: [
            '준비 상태에서 일치하는 `Commit` q개를 모으면 그 번호가 커밋됩니다. 준비 상태가 아니어도 `Commit` q개와 `PrePrepare`가 있으면 커밋해도 됩니다.',
            "커밋된 번호는 `node.output({ type: 'executed', seq, operation })`으로 순서대로, 빠짐없이 한 번씩 실행합니다.",
          ],
        },
        {
          title: '상충하는 투표',
          items: [
            '비잔틴 레플리카는 `view`와 `seq`가 같고 다이제스트만 다른 `Prepare` 두 개나 `Commit` 두 개에 서명할 수 있습니다.',
            '다이제스트가 다른 표는 절대 세지 마세요.',
            '그 서명자의 표 중 일치하는 것은 한 번 세어도 되고 무시해도 됩니다.',
          ],
        },
      ],
    },
    equivocation: {
      title: '비잔틴 프라이머리',
      goal: '프라이머리가 모순된 메시지를 보내거나, 요청을 위조하거나, 한 요청에 번호를 두 번 매겨도 안전성을 지키세요. 아직 프라이머리를 교체할 수 없으므로 진행은 멈춰도 됩니다.',
      statement: [
        {
          title: '`PrePrepare`가 유효할 조건',
          items: [
            '그 뷰의 프라이머리가 서명했습니다.',
            '`seq`가 1 이상 50 이하입니다.',
            '`request`가 올바르게 서명되었거나 `null`입니다.',
            '`digest`가 `node.digest(request)`와 같습니다.',
          ],
        },
        {
          title: '규칙',
          items: [
            '유효한 `PrePrepare`만 수락하고, 같은 뷰와 번호로는 하나만 수락합니다.',
            '그 뷰의 프라이머리가 서명한 `Prepare`는 세지 않습니다.',
            '커밋된 요청이 `null`이거나 앞선 번호에서 이미 실행되었다면, 이번 번호에는 `operation: null`을 출력합니다.',
          ],
        },
      ],
    },
    'view-change': {
      title: '뷰 변경',
      goal: '`ViewChange`와 `NewView`로 장애가 난 프라이머리를 교체하세요. 커밋된 요청의 일련번호는 바뀌면 안 됩니다. 새 프라이머리도 비잔틴일 수 있습니다.',
      statement: [
        {
          title: '뷰 떠나기',
          items: [
            '레플리카는 뷰 v의 `ViewChange`를 보내는 순간 v로 이동합니다. 그 뒤로는 더 낮은 뷰의 메시지를 새로 보내지 않습니다.',
            '이동하는 경우는 둘뿐입니다. 첫째, 타이머가 만료되면 다음 뷰로 이동합니다.',
            '둘째, 다른 레플리카 f + 1개에게서 현재 뷰보다 높은 뷰의 `ViewChange`를 받으면 즉시 이동합니다. 그중 가장 낮은 뷰로 가도 되고, f + 1개가 도달한 가장 높은 뷰로 가도 됩니다.',
            '유효한 `ViewChange`는 서명자마다 뷰가 가장 높은 것만 보관해도 충분합니다.',
          ],
        },
        {
          title: '뷰 v의 `ViewChange`에 담는 인증서(certificate)',
          items: [
            '`prepared`에는 한 번이라도 준비 상태가 된 번호마다 인증서를 하나씩만 담습니다. 이미 실행한 번호도 포함하며, 인증서가 여럿이면 뷰가 가장 높은 것을 고릅니다.',
            '인증서는 v보다 낮은 뷰의 유효한 `PrePrepare`와 q − 1개 이상의 `Prepare`로 이루어집니다.',
            '이 `Prepare`는 모두 `PrePrepare`와 일치하고, 그 뷰의 서로 다른 백업이 올바르게 서명한 것이어야 합니다. 같은 서명자의 것이 두 개 들어 있으면 인증서는 무효입니다.',
            '인증서가 하나라도 유효하지 않으면 `ViewChange` 전체가 무효입니다.',
            '한 번호에 유효한 인증서가 여러 개인 `ViewChange`는 수락해도 되고 거부해도 됩니다. 테스트는 이런 메시지를 보내지 않습니다.',
          ],
        },
        {
          title: '새 프라이머리',
          items: [
            '뷰 v의 프라이머리는 v로 이동한 뒤, 레플리카 q개가 보낸 v의 유효한 `ViewChange`를 모읍니다. 다 모이면 이를 담은 `NewView`를 한 번 보내고 v에 진입합니다.',
            '`prePrepares`에는 뷰 v의 `PrePrepare`를 새로 서명해 번호 순서대로 담습니다. 범위는 1번부터, 모은 인증서에 나오는 가장 큰 번호까지입니다.',
            '각 번호에는 뷰가 가장 높은 인증서의 요청을 넣고, 인증서가 없으면 `null`을 넣습니다.',
            '그런 다음, 아직 실행하지 않았고 이 목록에도 없는 요청에 그다음 번호부터 매깁니다.',
          ],
        },
        {
          title: '`NewView`가 유효할 조건',
          items: [
            'v의 프라이머리가 서명했습니다.',
            '`ViewChange`가 q개 이상 들어 있습니다. 모두 뷰 v의 유효한 메시지이고, 서명자가 서로 다릅니다.',
            '`prePrepares`가 유효하고 위 규칙과 정확히 일치합니다.',
          ],
        },
        {
          title: '뷰 진입',
          items: [
            '유효한 `NewView`를 받은 백업은 `ViewChange`를 보낸 적이 없어도 v에 진입합니다. 이미 v에 진입했거나 더 높은 뷰로 이동했다면 무시합니다.',
            '모든 레플리카는 이미 실행한 번호까지 포함해 `prePrepares`를 평소처럼 준비하고 커밋합니다.',
            '뷰 v의 다른 `PrePrepare`, `Prepare`, `Commit`은 v에 진입해 이 목록을 수락한 뒤에 처리합니다.',
          ],
        },
        {
          title: '타이머',
          items: [
            '타이머는 하나면 충분하고 이름은 자유입니다. 뷰를 이동할 때마다 멈추세요.',
            '타이머의 길이는 T이고, 초깃값은 500 ms에서 2,000 ms 사이로 정합니다. T가 바뀌어도 이미 돌고 있는 타이머에는 영향이 없습니다.',
            '`ViewChange`를 보낼 때마다 T를 두 배로 늘립니다.',
            '`null`도 중복도 아닌 요청을 실행했을 때만 T를 초깃값으로 되돌립니다.',
          ],
        },
        {
          title: 'v로 이동한 뒤 진입하기 전의 타이머',
          items: [
            '자신을 포함한 레플리카 q개에서 v 이상의 `ViewChange`를 처음 모았을 때 시작합니다.',
            '그 밖의 경우에는 시작하지도, 다시 시작하지도 않습니다.',
          ],
        },
        {
          title: '진입한 뷰에서의 타이머',
          items: [
            '받아 두고 아직 실행하지 않은 `Request`가 있는 동안 돌아야 합니다. 남은 요청이 없으면 멈춥니다.',
            '뷰에 진입할 때와, 기다리던 요청 중 가장 오래된 것을 실행할 때만 다시 시작합니다.',
            '`PrePrepare` 안에서만 본 요청으로는 타이머를 시작해도 되고 시작하지 않아도 됩니다.',
            '프라이머리는 이 타이머를 쓰지 않아도 됩니다.',
          ],
        },
        '체크포인트가 없으므로 레플리카가 4개이면 요청 약 20개, 7개이면 약 8개부터 `NewView`가 메시지 크기 제한을 넘습니다. 테스트는 이 제한을 넘지 않습니다.',
      ],
    },
  },
  hints: [
    '뷰와 일련번호마다 슬롯을 두고, 수락한 `PrePrepare`와 서명자별 표를 저장하세요. 슬롯은 종류와 상관없이 첫 메시지가 올 때 만듭니다.',
    '슬롯이 바뀔 때마다 준비되었는지, 이어서 커밋되었는지 확인하세요. 표가 `PrePrepare`보다 먼저 올 수 있으므로 다이제스트는 표를 셀 때 비교합니다.',
    '서명된 메시지는 고치지 말고 통째로 보관하세요. 슬롯이 준비되면 뷰가 바뀌어도 지우지 않는 맵에 인증서를 저장합니다.',
    '`PrePrepare`, `ViewChange`, `NewView`의 검증 함수를 하나씩 만들고, 뒤의 함수가 앞의 함수를 호출하게 하세요. 새 뷰의 요청을 고르는 함수는 프라이머리와 백업이 함께 쓸 수 있습니다.',
  ],
  tests: {
    'no-faults': '장애 없음',
    requests: '위조되거나 반복된 요청',
    votes: '세면 안 되는 표',
    reordering: '순서가 뒤섞인 메시지',
    'byzantine-backups': '비잔틴 백업',
    'pre-prepares': '유효하지 않거나 충돌하는 제안',
    'exactly-once': '번호를 두 번 받은 요청',
    equivocation: '모순된 메시지를 보내는 프라이머리',
    'silent-primaries': '응답을 멈춘 프라이머리',
    'request-timer': '프라이머리를 의심할 시점',
    'view-timer': '실패하는 뷰 변경',
    'timeout-lengths': '매번 두 배가 되는 타임아웃',
    joining: '뷰 변경에 합류',
    'new-primary': '새 프라이머리의 인증서 검증',
    'new-view': '백업의 NewView 검증',
    'overtaken-views': '지난 뷰와 다가올 뷰의 메시지',
    'large-numbers': '9보다 큰 뷰와 번호',
    'many-views': '여러 뷰를 거치는 요청',
    'later-view': '뷰 변경 후의 투표와 제안',
    'primary-history': '이미 본 번호에 대한 가짜 인증서',
    'backup-history': '이미 본 번호에 엉뚱한 요청을 넣은 NewView',
    'byzantine-primaries': '비잔틴 프라이머리와 느린 네트워크',
  },
  flaws: {
    signature: (message, signer) =>
      `서명자가 ${signer}인 ${message} 메시지가 \`node.verify\`를 통과하지 못합니다.`,
    notPrimary: (message, signer, primary) =>
      `${message}의 서명자는 ${signer}인데, 그 뷰의 프라이머리는 ${primary}입니다.`,
    digest: (message) => `${message}의 \`digest\`가 \`node.digest(request)\`와 다릅니다.`,
    watermark: (message, max) => `${message}의 일련번호가 1~${max} 범위를 벗어납니다.`,
    primaryPrepare: (message, signer) =>
      `${message}의 서명자가 프라이머리(${signer})입니다. 프라이머리의 표는 \`PrePrepare\`입니다.`,
    mismatch: (message, signer, field, other) =>
      `${signer}의 ${message} 메시지는 ${other} 메시지와 \`${field}\` 값이 다릅니다.`,
    repeated: (message, signer) => `${signer}의 ${message} 메시지가 두 번 들어 있습니다.`,
    tooFew: (type, count, needed) => `\`${type}\` ${needed}개가 필요한데 ${count}개뿐입니다.`,
    certificate: (signer, seq, flaw) => `${signer}의 ${seq}번 인증서가 유효하지 않습니다. ${flaw}`,
    certificateView: (view, newView) => `인증서의 뷰(${view})가 ${newView}보다 낮지 않습니다.`,
    length: (length, max) =>
      `\`prePrepares\`의 항목이 ${length}개입니다. 인증서의 가장 큰 번호인 ${max}번까지 하나씩 있어야 합니다.`,
    position: (message, expected) => `\`prePrepares\`의 ${expected} 자리에 ${message} 메시지가 있습니다.`,
    notNull: (seq) => `\`viewChanges\`에 ${seq}번의 인증서가 없으므로 그 요청은 \`null\`이어야 합니다.`,
    notHighest: (seq, view) => `${seq}번에는 뷰가 가장 높은 인증서(뷰 ${view})의 요청을 넣어야 합니다.`,
  },
  causes: {
    invalid: (type, flaw) => `받은 \`${type}\` 중에 쓰면 안 되는 것이 있습니다. ${flaw}`,
    severalInvalid: (type, flaw) =>
      `받은 \`${type}\` 중에 쓰면 안 되는 것이 여러 개 있고, 어느 것이든 원인일 수 있습니다. 마지막 것은 다음과 같습니다. ${flaw}`,
    counting: '유효한 투표만 세되, 서명자를 뷰, 번호, 다이제스트마다 따로, 한 번씩만 세세요.',
    quorum: (n, quorum) => `노드가 ${n}개이면 정족수는 2f + 1이 아니라 q = ${quorum}입니다.`,
    notDoubled:
      '`ViewChange`를 보낼 때마다 T를 두 배로 늘리세요. `null` 요청이나 중복 요청을 실행했을 때는 T를 되돌리지 않습니다.',
    restarted:
      'T는 뷰마다 한 번만 두 배로 늘리세요. 뷰 변경 중에도 나중에 온 `Request` 때문에 타이머를 다시 시작하거나 멈추면 안 됩니다. `null` 요청이나 중복 요청을 실행했을 때도 마찬가지입니다.',
    idle: '기다리는 요청이 없으므로 타이머가 멈춰 있어야 합니다.',
    shortWait: (ms) =>
      `기다린 시간은 길어야 ${ms} ms입니다. 가장 오래된 요청을 실행했을 때와 뷰가 바뀔 때 타이머를 다시 시작하세요.`,
    noQuorum: (view, quorum) =>
      `타이머는 레플리카 ${quorum}개가 뷰 ${view} 이상의 \`ViewChange\`를 보낸 뒤에만 시작할 수 있습니다.`,
    skipped: (view) => `타임아웃으로는 바로 다음 뷰(${view})로만 이동합니다.`,
  },
  invalid: (node, message, flaw) => ({
    title: '유효하지 않은 메시지',
    explanation: `${node} 노드가 유효하지 않은 ${message} 메시지를 보냈습니다. ${flaw}`,
  }),
  forgery: (node, message, signer) => ({
    title: '메시지 위조',
    explanation: `${node} 노드가 받은 적 없는 ${message} 메시지를 ${signer}의 이름으로 보냈습니다. 자기 메시지에는 직접 서명하고, 남의 메시지는 고치지 마세요.`,
  }),
  inventedRequest: (node) => ({
    title: '지어낸 요청',
    explanation: `${node} 노드가 \`submit\`으로 받지 않은 \`id\`와 \`operation\`의 \`Request\`에 서명했습니다. 다른 클라이언트의 요청에 다시 서명하면 안 됩니다.`,
  }),
  equivocation: (node, message) => ({
    title: '모순된 메시지',
    explanation: `${node} 노드가 내용이 다른 ${message} 메시지 두 개에 서명했습니다. 정상 레플리카는 나중에 무엇을 받든 처음 것을 유지합니다. 새 프라이머리는 \`NewView\`의 마지막 번호 다음부터 매깁니다.`,
  }),
  oldView: (node, message, view) => ({
    title: '지난 뷰의 메시지',
    explanation: `${node} 노드가 ${view}번 뷰로 이동한 뒤에 ${message} 메시지를 보냈습니다. 떠난 뷰에는 다시 참여하면 안 됩니다.`,
  }),
  notEntered: (node, message, cause) => ({
    title: '유효한 NewView 없이 뷰 진입',
    explanation: `${node} 노드가 그 뷰의 유효한 \`NewView\` 없이 ${message} 메시지를 보냈습니다. ${cause}`,
  }),
  contradictsNewView: (node, message) => ({
    title: 'NewView와 모순',
    explanation: `${node} 노드가 ${message} 메시지를 보냈지만, \`NewView\`에서는 그 번호가 다른 요청의 것입니다. 그 뷰의 어떤 메시지보다 \`prePrepares\`를 먼저 수락하고, 마지막 번호 다음부터 이어 가세요.`,
  }),
  wrongNumber: (node, message, next, cause) => ({
    title: '일련번호 건너뜀',
    explanation: `${node} 노드가 ${message} 메시지를 보냈지만, 그 뷰의 다음 번호는 ${next}번입니다. 빈 번호 뒤의 요청은 실행할 수 없습니다. ${cause}`,
  }),
  orderedTwice: (node, first, second) => ({
    title: '한 요청에 번호 두 개',
    explanation: `${node} 노드가 같은 뷰에서 한 요청에 ${first}번과 ${second}번을 매겼습니다. \`Request\`는 실행된 뒤에도 다시 올 수 있습니다.`,
  }),
  noPrePrepare: (node, message, cause) => ({
    title: '유효한 PrePrepare 없이 투표',
    explanation: `${node} 노드가 ${message} 메시지를 보냈지만 뷰, 번호, 다이제스트가 일치하는 유효한 \`PrePrepare\`가 없습니다. ${cause}`,
  }),
  earlyCommit: (node, message, count, needed, cause) => ({
    title: '준비 전에 보낸 Commit',
    explanation: `${node} 노드가 백업이 보낸 일치하는 \`Prepare\`를 ${count}개만 모으고 ${message} 메시지를 보냈습니다. ${needed}개가 필요합니다. ${cause}`,
  }),
  earlyExecution: (node, seq, count, needed, cause) => ({
    title: '커밋 전에 실행',
    explanation: `${node} 노드가 유효한 \`PrePrepare\`와 일치하는 \`Commit\` ${count}개만으로 ${seq}번을 실행했습니다. ${needed}개가 필요합니다. ${cause}`,
  }),
  outOfOrder: (node, seq, next) => ({
    title: '실행 순서 위반',
    explanation: `${node} 노드가 ${next}번 차례에 ${seq}번을 실행했습니다. 뷰가 바뀌거나 연산이 \`null\`이어도 모든 번호를 순서대로 한 번씩 출력하세요.`,
  }),
  executedTwice: (node, first, second) => ({
    title: '요청 중복 실행',
    explanation: `${node} 노드가 같은 요청을 ${first}번과 ${second}번에서 실행했습니다. 실행한 다이제스트를 기록하고, 반복된 요청에는 \`operation: null\`을 출력하세요.`,
  }),
  wrongOperation: (node, seq, actual, expected) => ({
    title: '잘못된 연산 실행',
    explanation: `${node} 노드가 ${seq}번에 ${actual} 값을 출력했지만 커밋된 연산은 ${expected}입니다. 커밋된 다이제스트의 요청을 실행하세요. 다이제스트가 같은 요청을 이미 실행했을 때만 중복으로 처리하세요.`,
  }),
  missingCertificate: (node, seq, view) => ({
    title: '인증서 누락',
    explanation: `${node} 노드는 뷰 ${view}에서 ${seq}번을 준비했는데 \`ViewChange\`에 그 인증서가 없습니다. 실행한 뒤에도, 뷰가 바뀐 뒤에도 번호마다 최신 인증서를 보관하세요.`,
  }),
  earlyViewChange: (node, view, count, needed, cause) => ({
    title: '근거 없는 뷰 변경',
    explanation: `${node} 노드가 타임아웃이 일어날 상황이 아닌데 ${view}번 뷰로 이동했습니다. 다른 레플리카를 따라가려면 f + 1 = ${needed}개가 그 뷰에 도달해야 하는데, ${count}개뿐이었습니다. ${cause}`,
  }),
  disagreement: (seq, first, firstValue, second, secondValue) => ({
    title: '일치성 위반',
    explanation: `${seq}번으로 실행한 연산이 ${first}에서는 ${firstValue}, ${second}에서는 ${secondValue}입니다.`,
  }),
  noRequest: (node) => ({
    title: 'Request를 보내지 않음',
    explanation: `${node} 노드가 \`submit\`을 받고도 그 \`id\`와 \`operation\`을 담아 서명한 \`Request\`를 보내지 않았습니다.`,
  }),
  notMulticast: (node, message, peer) => ({
    title: '일부에게만 보낸 메시지',
    explanation: `${node} 노드가 ${message} 메시지를 ${peer}에 보내지 않았습니다. 다른 모든 레플리카에 보내야 합니다.`,
  }),
  notOrdered: (node, view, operation) => ({
    title: '번호를 받지 못한 요청',
    explanation: `${node} 노드는 뷰 ${view}의 프라이머리인데 이 뷰에서 ${operation} 요청의 \`PrePrepare\`를 보내지 않았습니다. 아직 실행하지 않았고 이 뷰에서 번호를 받지 않은 요청에는 모두 번호를 매기세요. 자신의 요청과 이전 뷰에서 받은 요청도 포함됩니다. 같은 요청인지는 다이제스트로 판단합니다.`,
  }),
  noPrepare: (node, message) => ({
    title: 'Prepare를 보내지 않음',
    explanation: `${node} 노드가 유효한 ${message} 메시지를 받고도 \`Prepare\`를 보내지 않았습니다. 일찍 왔거나, 무효인 메시지 뒤에 왔거나, 요청이 반복되었더라도 보내야 합니다. 슬롯은 뷰와 번호의 쌍마다 따로 두세요.`,
  }),
  newViewIgnored: (node, view, seq) => ({
    title: 'NewView를 따르지 않음',
    explanation: `${node} 노드가 뷰 ${view}의 유효한 \`NewView\`를 받고도 ${seq}번의 \`Prepare\`를 보내지 않았습니다. 이 메시지를 수락하는지, \`null\` 요청과 이미 실행한 번호도 준비하는지 확인하세요.`,
  }),
  noCommit: (node, message, count) => ({
    title: 'Commit을 보내지 않음',
    explanation: `${node} 노드는 ${message} 메시지와 일치하는 \`Prepare\` ${count}개를 모으고도 \`Commit\`을 보내지 않았습니다. 백업 자신의 표와 일찍 온 표도 세고, 뷰가 바뀌면 다시 투표하세요.`,
  }),
  noExecution: (node, seq, count) => ({
    title: '커밋된 요청을 실행하지 않음',
    explanation: `${node} 노드는 ${seq}번을 준비하고 일치하는 \`Commit\` ${count}개를 모으고도 출력하지 않았습니다. 자신의 표와 일찍 온 표도 세고, 빈 번호가 채워지면 이어서 실행하고, \`null\` 연산도 출력하세요.`,
  }),
  notJoined: (node, view, count) => ({
    title: '뷰 변경에 합류하지 않음',
    explanation: `레플리카 f + 1 = ${count}개가 더 높은 뷰의 유효한 \`ViewChange\`를 보냈는데도 ${node} 노드가 뷰 ${view}에 머물렀습니다. 그 뷰들이 서로 같을 필요는 없습니다.`,
  }),
  noNewView: (node, view, count) => ({
    title: 'NewView를 보내지 않음',
    explanation: `${node} 노드는 뷰 ${view}의 프라이머리이고 자기 것을 포함해 유효한 \`ViewChange\` ${count}개를 모았는데도 \`NewView\`를 보내지 않았습니다.`,
  }),
  noRequestTimeout: (node, view, ms, hasKeptTimer) => ({
    title: '프라이머리를 의심하지 않음',
    explanation: `${node} 노드가 뷰 ${view}에서 요청을 ${ms} ms 동안 기다리고도 \`ViewChange\`를 보내지 않았습니다. ${hasKeptTimer ? '그 요청을 실행할 때까지 타이머가 돌아야 하고, 다른 요청이나 메시지 때문에 멈추거나 다시 시작하면 안 됩니다. 다른 요청을 실행하면 T만 초깃값으로 돌아가고, 타이머는 다시 시작하지 않습니다.' : '그동안 타이머가 멈춰 있던 때가 있습니다. 기다리는 요청이 있으면 새 뷰에서도 타이머를 시작하세요. 요청이 준비되거나 커밋됐을 때가 아니라 모두 실행됐을 때 멈춰야 합니다.'}`,
  }),
  noViewTimeout: (node, view, ms) => ({
    title: '실패한 뷰 변경에 머무름',
    explanation: `${node} 노드는 뷰 ${view} 이상의 \`ViewChange\`를 정족수만큼 모은 뒤 ${ms} ms 동안 유효한 \`NewView\`를 받지 못했는데도 다음 뷰로 이동하지 않았습니다. 이미 더 높은 뷰로 이동한 노드도 이 정족수에 포함됩니다. 정족수가 차면 타이머를 시작하고, 그 뒤에 온 메시지 때문에 다시 시작하거나 멈추지 마세요.`,
  }),
  noBackoff: (node, waits) => ({
    title: '타임아웃을 늘리지 않음',
    explanation: `아무것도 실행하지 못한 뷰가 이어지는 동안 ${node} 노드는 ${waits} ms를 기다렸습니다. 이러면 느린 네트워크에서는 어느 뷰도 성공하지 못합니다. T를 매번 두 배로 늘리고, 새 요청을 실행했을 때만 되돌리세요.`,
  }),
  wrongTimeout: (node, view, ms, previousMs, cause) => ({
    title: '잘못된 타임아웃',
    explanation: `${node} 노드는 뷰 ${view - 1}에서 ${previousMs} ms를 기다렸으므로 뷰 ${view}에서는 약 ${2 * previousMs} ms를 기다려야 하는데, ${ms} ms를 기다렸습니다. ${cause}`,
  }),
  noProgress: (node, operation) => ({
    title: '실행되지 않은 요청',
    explanation: `어느 레플리카도 ${node}의 ${operation} 요청을 실행하지 않았습니다. 진행이 없을 때 백업이 타임아웃으로 프라이머리를 교체하는지, 필요하면 그다음 프라이머리도 교체하는지 확인하세요.`,
  }),
};
