import type { RaftText } from './text.js';

export const raft: RaftText = {
  title: 'Raft',
  summary: 'Raft 논문의 Figure 2를 따라 선형화 가능한(linearizable) 키-값 저장소를 복제합니다.',
  statement: [
    {
      title: '선거',
      items: [
        '선거와 `leader` 출력은 리더 선출 과제와 같습니다. 타이머도 `election`과 `heartbeat`만 씁니다.',
        '로그가 자신보다 뒤처지지 않은 후보에게만 투표합니다.',
        '선거 타임아웃은 매번 150~300 ms에서 무작위로 고릅니다.',
        '팔로워는 표를 줄 때와 현재 리더의 `AppendEntries`를 받을 때만 선거 타이머를 다시 설정합니다. 그 `AppendEntries`를 거절하더라도 다시 설정합니다.',
        '임기가 올라갔다는 이유만으로 타이머를 다시 설정하면 안 됩니다. 리더나 후보가 팔로워로 물러날 때는 예외입니다.',
      ],
    },
    {
      title: '`AppendEntries`',
      items: [
        '50 ms마다 보내며, 하트비트를 겸합니다.',
        '지난 임기의 것이라도 받은 핸들러 안에서 바로 답하세요.',
        '`matchIndex`는 성공하면 `prevLogIndex + entries.length`, 실패하면 0입니다.',
        '로그 인덱스는 1부터 시작하며, 인덱스 0의 임기는 0입니다.',
        '엔트리는 리더의 것과 충돌할 때만 지웁니다.',
      ],
    },
    {
      title: '테스트 환경',
      items: [
        '노드는 2~9개이고, 로그 전체가 메시지 하나에 들어갑니다.',
        '과반수가 장애 없이 동작하면 새 요청이 성공하고 실행 중인 노드가 모두 따라잡아야 합니다. 제한 시간은 5초에 로그 엔트리당 0.2초를 더한 값입니다.',
      ],
    },
  ],
  hints: [
    'Figure 2에는 빼도 되는 문장이 없습니다. 테스트가 실패하면 해당 규칙을 찾아 코드와 비교하세요.',
    '투표: 마지막 엔트리의 임기부터 비교하세요. 로그 길이는 임기가 같을 때만 따집니다.',
    '로그 추가: 지연된 `AppendEntries`가 더 새로운 것보다 늦게 도착할 수 있습니다. 엔트리를 하나씩 비교해 임기가 다른 곳에서만 로그를 자르세요.',
    '커밋: 리더 자신도 세어야 합니다. 복제본 수로 커밋할 수 있는 것은 현재 임기의 엔트리뿐입니다(Figure 8).',
    '파티션으로 고립된 리더는 자신이 교체된 것을 모릅니다. `get`도 `put`처럼 로그를 거치게 하는 것이 가장 간단합니다.',
  ],
  stages: {
    election: {
      title: '리더 선출',
      goal: '리더를 선출하고 빈 `AppendEntries`로 리더를 유지하세요(§5.2). 아직 클라이언트 요청이 없으므로 로그는 비어 있습니다.',
    },
    replication: {
      title: '로그 복제',
      goal: '클라이언트 요청을 로그에 추가하고, 복제해서 커밋한 뒤 응답하세요(§5.3). 요청을 처리하는 동안에는 장애가 없습니다.',
      statement: [
        {
          title: '엔트리',
          items: [
            '리더는 클라이언트의 요청을 `id`까지 통째로 엔트리의 `command`에 넣습니다.',
            '`command`가 `null`인 no-op을 추가해도 됩니다. 어느 노드든 no-op을 처리할 수 있어야 합니다.',
            '모든 노드는 엔트리를 적용할 때마다 인덱스 순서대로 `committed`를 출력합니다. 재시작한 뒤에는 인덱스 1부터 다시 출력해도 됩니다.',
          ],
        },
        {
          title: '응답',
          items: [
            '`put`에는 적용한 뒤에 `{ ok: true }`로 응답합니다.',
            '`get`에는 `{ ok: true, value }`로 응답합니다. 없는 키의 값은 `null`입니다.',
            '리더가 아닌 노드는 `{ ok: false }`로 응답합니다.',
            '물러난 리더는 대기 중이던 요청에 응답하지 않아도 되고 `{ ok: false }`로 응답해도 됩니다. 그 요청이 나중에 커밋되더라도 괜찮습니다.',
            '그 밖의 요청에는 모두 응답해야 합니다. 클라이언트는 같은 요청을 재시도하지 않습니다.',
          ],
        },
        {
          title: '저장소',
          items: [
            '키는 문자열, 값은 문자열이나 숫자이며 `""`와 `0`도 쓰입니다. 저장소는 일반 객체로 만들어도 됩니다.',
            '`get`은 로그를 거치지 않고 처리해도 되지만, 메시지가 지연되거나 시계가 건너뛰어도 선형화 가능성을 지켜야 합니다.',
            '그러려면 `get`이 도착한 뒤에, 자신을 포함한 절반 이상의 노드에게 아직 리더임을 확인받아야 합니다. 리스(lease)로는 부족합니다.',
          ],
        },
      ],
    },
    safety: {
      title: '장애 견디기',
      goal: '메시지 유실, 파티션, 노드 다운, 리더 교체가 일어나도 커밋된 엔트리를 잃지 않게 하세요. 팔로워의 로그 복구(§5.3), 선거 제한(§5.4.1), 이전 임기 엔트리의 커밋 규칙(§5.4.2)이 필요합니다.',
    },
  },
  tests: {
    requests: '장애가 없을 때의 요청',
    'keys-and-values': '특이한 키와 값',
    'log-comparison': '어느 로그가 더 최신인가',
    'log-timers': '로그가 다를 때의 선거 타이머',
    follower: '여러 리더의 AppendEntries를 받는 팔로워',
    retransmission: '새 요청이 없을 때의 재전송',
    'bare-majority': '딱 과반수만 남은 클러스터',
    'lagging-candidate': '로그가 뒤처진 후보',
    'stale-leader': '고립된 리더',
    'stale-reads': '리더 교체 중의 읽기',
    'second-term': '다시 당선된 리더',
    'long-log': '긴 로그',
    'leader-changes': '잦은 리더 교체',
    'figure-8': '이전 임기의 엔트리(Figure 8)',
  },
  missed: {
    election: (node) => `테스트가 ${node} 노드를 리더로 만들지 못했습니다.`,
    write: (node) => `테스트에 필요한 쓰기를 ${node} 노드가 완료하지 않았습니다.`,
    replication: (leader, follower) =>
      `테스트에 필요한 시점에 ${leader} 노드가 ${follower}에 엔트리를 복제하지 않았습니다.`,
  },
  noReply: (node, leader) => ({
    title: 'AppendEntries에 응답하지 않음',
    explanation: `${node} 노드가 ${leader}의 \`AppendEntries\`에 답하지 않았습니다. 하트비트이거나 거절하는 경우에도 받은 핸들러 안에서 답하세요.`,
  }),
  electionRestriction: (node, candidate, own, other) => ({
    title: '선거 제한(election restriction) 위반',
    explanation: `${node} 노드가 로그가 더 뒤처진 ${candidate}에 투표했습니다. ${node}의 로그는 ${own}까지 있어야 하고, ${candidate}의 로그는 ${other}에서 끝납니다. 이러면 커밋된 엔트리가 덮어쓰일 수 있습니다. 로그나 비교 방법 중 하나가 잘못되었습니다. 실제 로그가 이와 다르다면, 충돌한 엔트리를 지울 때 그 뒤의 엔트리도 모두 지우는지, 지연된 \`AppendEntries\`나 재시작 때문에 엔트리가 지워지지는 않는지 확인하세요. 로그가 맞다면 마지막 임기를 먼저, 그다음 길이를 비교하세요(§5.4.1).`,
  }),
  position: (index, term) => `인덱스 ${index}(임기 ${term})`,
  staleLeader: (node, leader, requested, term) => ({
    title: '다른 임기의 AppendEntries 수락',
    explanation: `임기 ${term}의 ${node} 노드가 ${leader}에서 온 임기 ${requested}의 \`AppendEntries\`를 수락했습니다. 더 낮은 임기는 거절하고, 더 높은 임기는 먼저 받아들이세요.`,
  }),
  consistencyCheck: (node, position) => ({
    title: '로그 일치(Log Matching) 위반',
    explanation: `${node} 노드의 로그에 ${position} 엔트리가 없는데도 그 뒤에 오는 엔트리를 수락했습니다. \`prevLogIndex\`와 \`prevLogTerm\`을 모두 검사하세요(§5.3).`,
  }),
  wrongMatchIndex: (node, sent, expected) => ({
    title: '잘못된 matchIndex',
    explanation: `${node} 노드가 보낸 \`matchIndex\`는 ${sent}인데, 이 요청으로 일치가 확인된 것은 인덱스 ${expected}까지입니다. \`prevLogIndex + entries.length\`를 쓰세요.`,
  }),
  lostEntry: (node, position, type, cause) => ({
    title: '로그 엔트리 유실',
    explanation: `${node} 노드는 ${position} 엔트리를 저장했었지만, \`${type}\` 내용을 보면 지금은 없습니다. ${cause}`,
  }),
  lossCauses: {
    restart:
      '그사이에 재시작했습니다. 로그를 `node.durable`에 두고 `onStart`에서 자르지 마세요. 커밋되지 않은 엔트리도 남아 있어야 합니다.',
    staleAppend:
      '그사이에 더 짧은 `AppendEntries`를 받았습니다. 늦게 도착한 메시지일 수도 있습니다. 로그는 충돌하는 엔트리에서만 자르세요.',
    unknown:
      '인덱스가 1부터 시작하는지, 충돌하는 엔트리를 교체하는지, 같은 엔트리를 두 번 추가하지 않는지 확인하세요.',
  },
  rejectedEmptyPrefix: (node) => ({
    title: '올바른 AppendEntries 거절',
    explanation: `${node} 노드가 현재 리더의 \`AppendEntries\`를 거절했습니다. \`prevLogIndex\`가 0이면 어떤 로그와도 일치합니다.`,
  }),
  inventedEntry: (node, position) => ({
    title: '잘못된 마지막 로그 엔트리',
    explanation: `${node} 노드가 자기 로그의 마지막 엔트리가 ${position}에 있다고 알리며 표를 요청했지만 그런 엔트리는 없어야 합니다. \`lastLogIndex\`와 \`lastLogTerm\`이 맞는지, 충돌한 엔트리를 지울 때 그 뒤의 엔트리도 모두 지우는지 확인하세요.`,
  }),
  sentUnknownEntry: (node, position) => ({
    title: '없는 로그 엔트리 전송',
    explanation: `${node} 노드의 \`AppendEntries\`가 ${position} 엔트리를 가리키지만 그런 엔트리는 없어야 합니다. 당선될 때마다 \`nextIndex\`와 \`matchIndex\`를 모두 초기화하는지, \`nextIndex\`가 로그 범위를 넘지 않는지, 리더만 요청을 로그에 추가하는지 확인하세요.`,
  }),
  changedEntry: (node, stored, storedCommand, used, usedCommand) => ({
    title: '로그 엔트리 변경',
    explanation: `${node} 노드가 저장한 것은 ${stored}의 \`${storedCommand}\`인데, 지금 내보낸 것은 ${used}의 \`${usedCommand}\`입니다. 충돌하는 엔트리를 교체하는지, 나머지 엔트리의 인덱스·임기·명령을 그대로 두는지 확인하세요.`,
  }),
  oldTermCommit: (node, term, position) => ({
    title: '이전 임기의 엔트리 커밋',
    explanation: `임기 ${term}의 리더 ${node} 노드가 과반수에 저장되었다는 이유로 ${position} 엔트리를 커밋했습니다. 이 엔트리는 아직 다른 리더가 덮어쓸 수 있습니다(Figure 8). 복제본 수는 현재 임기의 엔트리에 대해서만 세세요.`,
  }),
  minorityCommit: (node, index, replicas, needed, cause) => ({
    title: '과반수 없이 커밋',
    explanation: `${node} 노드가 필요한 복제본 ${needed}개 중 ${replicas}개만 확인하고 인덱스 ${index}의 엔트리를 커밋했습니다. ${cause}`,
  }),
  minorityCauses: {
    lateReply: '지난 임기의 응답까지 센 것으로 보입니다. 그런 응답은 무시하세요.',
    notReset: '지난 임기에 기록한 값까지 센 것으로 보입니다. 당선될 때마다 `matchIndex`를 초기화하세요.',
    stringOrder:
      '`matchIndex`를 정렬한다면 비교 함수를 넘기세요. `sort()`는 문자열로 비교하므로 10이 9보다 앞에 옵니다.',
    half: '이는 정확히 절반이며, 과반수는 절반을 넘어야 합니다. 기준이 맞다면 `matchIndex`에 응답에 담긴 값을 쓰는지 확인하세요.',
    unknown:
      '전체 노드(`node.peers.length + 1`개)를 한 번씩만 세세요. `matchIndex`는 0에서 시작하고 성공 응답에 담긴 값으로만 갱신합니다.',
  },
  followerCommit: (node, index, allowed) => ({
    title: '커밋 전 엔트리 적용',
    explanation: `${node} 노드가 인덱스 ${index}의 엔트리를 적용했지만 커밋이 확인된 것은 인덱스 ${allowed}까지입니다. 일관성 검사를 통과한 뒤에 \`leaderCommit\`과 \`prevLogIndex + entries.length\` 중 작은 값을 쓰세요.`,
  }),
  applyOrder: (node, index, expected) => ({
    title: '적용 순서 오류',
    explanation: `${node} 노드가 인덱스 ${expected}의 엔트리를 출력할 차례에 인덱스 ${index}의 엔트리를 출력했습니다. 읽기와 no-op을 포함해 모든 엔트리를 순서대로 한 번씩 출력하세요.`,
  }),
  divergence: (index, first, firstEntry, second, secondEntry) => ({
    title: '상태 머신 안전성(State Machine Safety) 위반',
    explanation: `인덱스 ${index}에 커밋한 엔트리가 서로 다릅니다. ${first}: \`${firstEntry}\`, ${second}: \`${secondEntry}\`. 충돌하는 엔트리를 교체하는지, 같은 엔트리를 두 번 추가하지 않는지 확인하세요.`,
  }),
  committedTwice: (node, id, first, second) => ({
    title: '같은 요청을 두 번 커밋',
    explanation: `${node} 노드가 이미 인덱스 ${first}에 있는 ${id} 요청을 인덱스 ${second}에도 커밋했습니다. 요청은 한 번만 추가하세요.`,
  }),
  alteredCommand: (node, requested, committed) => ({
    title: '요청 내용 변경',
    explanation: `클라이언트가 보낸 것은 \`${requested}\`인데 ${node} 노드가 커밋한 것은 \`${committed}\`입니다. 요청을 그대로 추가하세요.`,
  }),
  earlyReply: (node, id) => ({
    title: '커밋 전 쓰기에 성공 응답',
    explanation: `${node} 노드가 \`committed\`로 출력하지 않은 \`put\`(${id})에 성공했다고 응답했습니다. 그 \`id\`의 엔트리를 적용할 때 응답하세요. 리더가 바뀌면 같은 인덱스에 다른 엔트리가 들어갈 수 있습니다.`,
  }),
  wrongReply: (node, result) => ({
    title: '형식 오류',
    explanation: `${node}의 응답이 \`${result}\`입니다. \`{ ok: true, value }\` 또는 \`{ ok: false }\`로 응답하세요.`,
  }),
  notLinearizable: (node, id, key, value, latest, cause) => ({
    title: '선형화 가능성(linearizability) 위반',
    explanation: `${node} 노드가 \`${key}\` 키에 대한 ${id} 요청에 \`${value}\` 값으로 응답했는데, 이 값은 요청이 진행되는 동안 최신 값이었던 적이 없습니다. 최신 값은 \`${latest}\`입니다. ${cause}`,
  }),
  unconfirmedRead: (node, id) => ({
    title: '리더임을 확인하지 않은 읽기',
    explanation: `${node} 노드가 아직 리더인지 절반 이상의 노드에게 확인받기 전에 \`get\`(${id})에 응답했습니다. 다른 리더가 이미 값을 덮어썼을 수도 있습니다. 읽기도 로그를 거치게 하거나, \`get\`이 도착한 뒤에 보낸 메시지에 과반수의 응답을 받으세요(§8). 시계가 건너뛸 수 있으므로 리스(lease)는 안전하지 않습니다.`,
  }),
  readCauses: {
    newLeader:
      '리더가 자기 임기의 엔트리를 적용하기 전에 `get`이 도착했으므로 저장소가 뒤처져 있었을 수 있습니다. 읽기가 로그를 거치지 않는다면 현재 임기의 엔트리를 먼저 커밋하고, 값은 그 뒤에 조회하세요(§8).',
    uncommitted:
      '응답한 값은 아직 어느 노드도 `committed`로 출력하지 않은 `put`의 값입니다. 적용한 엔트리에서만 값을 읽으세요.',
    stale:
      '저장소가 뒤처져 있었을 수 있습니다. 읽기도 로그를 거치게 하세요. ReadIndex(§8)를 쓴다면 먼저 현재 임기의 엔트리를 커밋하고, `get`이 도착한 뒤에 보낸 메시지에 과반수의 응답을 받아야 합니다. 시계가 건너뛸 수 있으므로 리스(lease)는 안전하지 않습니다.',
    deposed:
      '요청 도중에 리더가 바뀌었습니다. 같은 인덱스에 다른 엔트리가 들어갈 수 있으니 응답할 요청은 `id`로 찾으세요.',
    restart:
      '재시작한 뒤 이전 엔트리를 다시 출력하지 않았습니다. 저장소와 `lastApplied`를 둘 다 `node.durable`에 두거나 둘 다 `node.volatile`에 두었는지, 저장소에서 키가 사라지지는 않는지 확인하세요.',
    falsy: '`0`과 `""`도 값입니다. `||` 대신 `??`를 쓰세요.',
    missing: '`value`를 항상 포함하고, 없는 키에는 `null`을 쓰세요.',
    store:
      '모든 노드가 커밋된 `put`만을 빠짐없이 저장하는지 확인하세요. 키와 값을 바꾸면 안 되고, 다음 `put`이 덮어쓸 때까지 보관해야 합니다.',
  },
  noProgress: '요청이 완료되지 않음',
  notCommitted: (node) =>
    `장애가 없는데도 리더 ${node} 노드가 새 요청을 \`committed\`로 출력하지 않습니다. 하트비트마다 \`nextIndex\`부터 엔트리를 다시 보내는지, 거절되면 \`nextIndex\`를 줄이는지, 과반수에 자신을 포함하는지, 인덱스를 숫자로 정렬하는지 확인하세요.`,
  notAnswered: (node, type, hasLeftovers) =>
    `장애가 없는데도 리더 ${node} 노드가 \`${type}\` 요청에 \`{ ok: true }\`로 응답하지 않습니다. 명령을 적용할 때 그 \`id\`로 \`node.reply\`를 호출하세요. 뒤따르는 요청이 없어도 요청은 완료되어야 합니다.${hasLeftovers ? ' 이번 당선 전에 받고 응답하지 않은 요청도 있습니다. 그 요청이 새 요청을 막고 있지 않은지 확인하세요.' : ''}`,
  notRefused: (node, id) =>
    `${node} 노드가 리더가 아닐 때 받은 ${id} 요청에 응답하지 않았습니다. \`{ ok: false }\`로 응답하세요.`,
  notApplied: (node, applied, committed) => ({
    title: '커밋된 엔트리를 적용하지 않음',
    explanation: `${node} 노드는 커밋된 엔트리 ${committed}개를 저장하고도 ${applied}개만 적용했습니다. 하트비트의 \`leaderCommit\`도 반영하고, no-op도 다른 엔트리처럼 출력하세요.`,
  }),
  behind: (node, applied, committed) => ({
    title: '따라잡지 못하는 노드',
    explanation: `장애가 없는데도 ${node} 노드는 커밋된 엔트리 ${committed}개 중 ${applied}개만 적용했습니다. 거절되면 리더가 \`nextIndex\`를 줄이는지, 팔로워가 하트비트의 \`leaderCommit\`도 반영하는지 확인하세요.`,
  }),
};
