import type { election as english } from './text.js';

export const election: typeof english = {
  title: '리더 선출',
  summary: '한 임기에 리더는 최대 하나입니다. 과반수가 통신할 수 있으면 리더가 선출되어야 합니다.',
  statement: [
    '로그를 뺀 Raft의 리더 선출(leader election, 논문 §5.2)을 구현하세요.',
    {
      title: '임기(term)',
      items: [
        '임기는 0부터 시작합니다. 시작하거나 재시작한 노드는 항상 팔로워입니다.',
        '모든 메시지에 송신 노드의 현재 임기를 담습니다.',
        '요청이든 응답이든 더 높은 임기를 받은 노드는 그 임기를 따르고 팔로워가 됩니다.',
      ],
    },
    {
      title: '투표',
      items: [
        '`election` 타이머가 만료되면 후보가 됩니다. 임기를 1 올리고 자신에게 투표한 뒤 다른 노드에 `RequestVote`를 보냅니다.',
        '받은 노드는 `RequestVoteReply`로 답합니다. 한 임기에는 가장 먼저 요청한 후보 하나에게만 투표합니다.',
        '지난 임기의 후보에게는 투표하지 않습니다.',
        '리더가 살아 있는 동안에는 `RequestVote`를 무시해도 됩니다(§6).',
      ],
    },
    {
      title: '리더',
      items: [
        "전체 노드 과반수의 표를 얻은 후보는 리더가 되어 `node.output({ type: 'leader', term })`을 호출합니다.",
        '첫 `Heartbeat`는 당선 후 50 ms 안에 보냅니다. 그 뒤에는 `heartbeat` 타이머로 50 ms마다 보냅니다.',
      ],
    },
    {
      title: '선거 타이머',
      items: [
        '타임아웃은 매번 150~300 ms에서 무작위로 고릅니다.',
        '현재 임기의 하트비트를 받으면 후보이더라도 `election` 타이머를 다시 설정합니다.',
        '표를 줄 때와 리더에서 물러날 때도 새 타임아웃으로 다시 설정합니다.',
        '요청을 거절할 때나 지난 임기의 메시지를 받았을 때는 타이머를 그대로 두어야 합니다.',
        '타임아웃은 800 ms까지 늘려도 통과합니다. 만료 시각을 저장해 두고 5 ms 이상의 간격으로 확인(polling)해도 됩니다.',
      ],
    },
    {
      title: '테스트 환경',
      items: [
        '노드는 2~9개이고, 메시지는 보통 15 ms 안에 도착합니다.',
        '메시지는 유실되거나 중복되거나 얼마든지 늦어질 수 있습니다. 링크가 한 방향이나 양방향으로 끊기기도 합니다.',
        '타이머가 늦게 만료되거나 노드의 시계가 앞으로 건너뛸 수 있습니다.',
        '일부 또는 모든 노드가 재시작할 수 있습니다.',
        '어떤 테스트는 노드 하나만 실행하고 나머지 노드의 메시지를 대신 보냅니다. 이 메시지에는 형식에 적힌 필드만 들어 있습니다.',
        '과반수가 장애 없이 동작하면 5초 안에 리더가 선출되어 계속 유지되어야 합니다.',
      ],
    },
  ],
  hints: [
    '`onMessage`에서는 임기부터 비교하세요. 메시지의 임기가 더 높으면 임기를 갱신하고 투표 기록을 지운 뒤 팔로워가 됩니다. 메시지는 그다음에 처리합니다.',
    '타이머는 한 번만 만료됩니다. 선거를 시작할 때, 표를 줄 때, 현재 임기의 하트비트를 받을 때, 리더에서 물러날 때 `election`을 다시 설정하세요. 매번 `node.random(150, 300)`을 씁니다.',
    '표를 준 노드는 `Set`에 모으고, 다른 임기의 응답은 무시하세요. 전체 노드 수는 `node.peers.length + 1`입니다.',
    '재시작한 노드는 임기와 투표 기록을 기억해야 합니다. 역할은 기억할 필요가 없습니다.',
  ],
  tests: {
    'no-faults': '장애 없음',
    failover: '리더 다운',
    'two-candidates': '한 임기의 두 후보',
    'timer-resets': '선거 타이머를 다시 설정하는 조건',
    'stepping-down': '팔로워로 물러나기',
    'long-outage': '오래 지속되는 파티션',
    'absent-follower': '오래 다운된 팔로워',
    'vote-counting': '늦게 오거나 중복된 표와 반대표',
    'random-votes': '무작위 순서의 선거 메시지',
  },
  twoLeaders: (first, second, term) => ({
    title: '선거 안전성(Election Safety) 위반',
    explanation: `${first}, ${second} 노드가 모두 임기 ${term}의 리더입니다.`,
  }),
  doubleVote: (node, first, second, term, hasRestarted) => ({
    title: '한 임기에 두 번 투표',
    explanation: `${node} 노드가 임기 ${term}에서 ${first}에 투표하고 ${hasRestarted ? '재시작한 뒤 ' : ''}${second}에도 투표했습니다. 이러면 리더가 둘 나올 수 있습니다. ${hasRestarted ? '`currentTerm`과 `votedFor`를 `node.durable`에 두고, `onStart`에서 초기화하지 마세요.' : second === node ? '`RequestVote`를 보내면 자신에게 투표한 것으로 봅니다. 후보가 될 때는 임기부터 올리고, 더 높은 임기를 받은 후보는 표 요청을 멈춰야 합니다.' : '자신에게 한 투표까지 모두 기록하고, 임기가 올라갈 때만 지우세요.'}`,
  }),
  staleVote: (node, candidate, requested, term) => ({
    title: '다른 임기의 요청에 투표',
    explanation: `${candidate} 노드는 임기 ${requested}의 표를 요청했는데 ${node} 노드는 임기 ${term}의 표를 주었습니다. 더 높은 임기는 투표 전에 받아들이고, 더 낮은 임기는 거절하세요.`,
  }),
  forgottenTerm: (node, highest, term) => ({
    title: '재시작 후 임기 유실',
    explanation: `${node} 노드가 임기 ${highest}까지 갔다가 재시작한 뒤 임기 ${term}의 메시지를 보냈습니다. \`currentTerm\`을 \`node.durable\`에 두세요.`,
  }),
  staleTerm: (node, highest, term, type) => ({
    title: '지난 임기 사용',
    explanation: `${node} 노드가 임기 ${highest}까지 보았는데도 그보다 낮은 임기 ${term}의 \`${type}\` 메시지를 보냈습니다. 더 높은 임기를 보면 그 임기의 팔로워가 되어야 하고, 낮은 임기로 돌아가면 안 됩니다.`,
  }),
  noMajority: (node, term, votes, needed, cause) => ({
    title: '과반수를 얻지 못한 리더',
    explanation: `${node} 노드가 필요한 ${needed}표 중 ${votes}표만 얻고 임기 ${term}의 리더로 동작했습니다. ${cause}`,
  }),
  noMajorityCauses: {
    notCandidate: '이 임기에는 후보가 아니었습니다. 팔로워가 된 뒤에 도착한 응답은 무시하세요.',
    refusal: '`voteGranted`가 false인 응답을 표로 셌을 수 있습니다.',
    otherTerm: '다른 임기의 표를 셌을 수 있습니다.',
    duplicate: '같은 노드의 표를 두 번 셌을 수 있습니다. 메시지는 중복될 수 있습니다.',
    tooFew:
      '전체 노드 수(`node.peers.length + 1`)의 절반을 넘어야 합니다. 노드마다 한 번만 세고, 선거마다 처음부터 다시 세세요.',
    notLeader: '하트비트는 선출된 리더만 보낼 수 있습니다. 리더에서 물러나면 멈추세요.',
  },
  missingOutput: (node, term) => ({
    title: '출력 누락',
    explanation: `${node} 노드가 임기 ${term}에 당선되어 하트비트를 보냈지만 \`node.output({ type: 'leader', term })\`을 호출하지 않았습니다.`,
  }),
  refusedVote: (node, candidate, term, cause) => ({
    title: '이유 없는 투표 거절',
    explanation: `${node} 노드는 리더가 없고 임기 ${term}에 투표한 적도 없는데 ${candidate}에 표를 주지 않았습니다. ${cause}`,
  }),
  refusalCauses: {
    silent: '응답 자체가 없었습니다. `RequestVote`를 무시하는 조건을 하나씩 확인하세요.',
    vote: '임기가 올라갈 때마다 투표 기록을 지우는지 확인하세요.',
    log: '후보의 로그는 뒤처지지 않았습니다. 두 로그가 같으면 표를 주어야 합니다. 후보의 로그가 더 짧더라도 마지막 엔트리의 임기가 더 높으면 마찬가지입니다(§5.4.1). 로그 비교에 문제가 없다면, `votedFor`를 새 임기마다 지우는지와 표를 줄 때만 기록하는지 확인하세요.',
  },
  noElection: '선거가 시작되지 않음',
  missingTimeouts: {
    start: (node) =>
      `${node} 노드가 시작한 뒤 5초 동안 리더가 없었는데도 \`RequestVote\`를 보내지 않았습니다. 팔로워로 시작하고 \`onStart\`에서 \`election\` 타이머를 설정하세요.`,
    silence: (node) =>
      `5초 동안 리더가 없었는데도 ${node} 노드가 새 임기의 표를 요청하지 않았습니다. 선거에 몇 번을 실패하든 팔로워와 후보는 항상 \`election\` 타이머가 설정되어 있어야 합니다.`,
    deposed: (node) =>
      `리더였던 ${node} 노드가 더 높은 임기를 받은 뒤로 선거를 시작하지 않습니다. 어떤 메시지 때문이든 리더에서 물러날 때는 \`election\` 타이머를 설정하세요.`,
    staleHeartbeat: (node) =>
      `지난 임기의 리더가 하트비트를 보내는 동안 ${node} 노드가 선거를 시작하지 않았습니다. 임기가 더 낮은 하트비트를 받았을 때는 타이머를 그대로 두세요.`,
    refusedVote: (node) =>
      `${node} 노드가 투표 요청을 거절하는 동안 선거를 시작하지 않았습니다. \`election\` 타이머는 표를 줄 때만 다시 설정하세요.`,
    reply: (node) =>
      `지난 임기의 응답이 도착하는 동안 ${node} 노드가 선거를 시작하지 않았습니다. 이런 응답을 받았을 때는 \`election\` 타이머를 그대로 두세요.`,
    laggingCandidate: (node) =>
      `로그가 뒤처진 후보가 임기를 계속 올리는 동안 ${node} 노드가 선거를 시작하지 않았습니다. 팔로워는 임기가 올라가거나 투표를 거절할 때 \`election\` 타이머를 그대로 두어야 합니다. 그러지 않으면 당선될 수 없는 노드가 다른 노드가 후보가 되는 것을 막습니다.`,
  },
  earlyElection: '선거 타이머를 다시 설정하지 않음',
  missingResets: {
    deposed: (node) =>
      `${node} 노드가 리더에서 물러날 때마다 곧바로 선거를 시작했습니다. 이러면 다음 리더를 방해합니다. 물러날 때 선거 타임아웃을 새로 고르세요.`,
    heartbeat: (node) =>
      `${node} 노드가 현재 임기의 하트비트를 받은 직후에 선거를 시작했습니다. 하트비트를 받으면 후보도 \`election\` 타이머를 다시 설정해야 합니다.`,
    vote: (node) =>
      `${node} 노드가 표를 준 직후에 선거를 시작했습니다. 표를 줄 때 \`election\` 타이머를 다시 설정하세요.`,
    appendEntries: (node) =>
      `${node} 노드가 현재 리더의 \`AppendEntries\`를 받은 직후에 선거를 시작했습니다. 엔트리가 들어 있거나 일관성 검사에 실패해도 \`election\` 타이머를 다시 설정하세요.`,
  },
  constantTimeout: '한 번만 정한 선거 타임아웃',
  sampledOnce: (node) =>
    `${node} 노드가 재시작할 때까지 같은 선거 타임아웃을 씁니다. 우연히 같은 값을 고른 노드끼리는 표가 끝없이 분산될 수 있습니다. 타임아웃을 매번 새로 고르세요.`,
  silentLeader: (node) =>
    `${node} 노드가 당선되었지만 하트비트를 보내지 않습니다. \`heartbeat\` 타이머는 당선될 때마다, 그리고 만료될 때마다 설정하세요. 스스로 물러난 리더라면 \`election\` 타이머를 다시 설정해야 합니다.`,
  noLeader: '리더가 선출되지 않음',
  noCandidate: (nodes) =>
    `${nodes} 노드는 서로 통신할 수 있고 리더가 없는데도 \`RequestVote\`를 보내지 않습니다. 팔로워와 후보는 항상 \`election\` 타이머가 설정되어 있어야 합니다. 시작 직후, 타이머가 만료된 뒤, 리더에서 물러난 뒤를 확인하세요.`,
  staleHeartbeat: (node, leader) =>
    `지난 임기의 리더인 ${leader} 노드가 하트비트를 보낼 때마다 ${node} 노드가 \`election\` 타이머를 다시 설정해서 선거가 시작되지 않습니다. 임기가 더 낮은 하트비트를 받았을 때는 타이머를 그대로 두세요.`,
  splitVotes: (nodes, term) =>
    `${nodes} 노드가 매번 동시에 후보가 되어 임기 ${term}까지 표가 분산되었습니다. 선거 타임아웃을 매번 무작위로 정하세요.`,
  noVotes: (nodes, term) =>
    `${nodes} 노드가 임기 ${term}까지 선거를 했지만 과반수를 얻는 후보가 없습니다. \`RequestVote\`에 답하는지, 임기가 올라갈 때 투표 기록을 지우는지 확인하세요.`,
  unclaimedVictory: (node, term) =>
    `${node} 노드가 임기 ${term}에 자신의 표를 포함해 과반수를 얻었지만 \`leader\`를 출력하지 않았습니다. 표를 세는 부분을 확인하세요.`,
  abandoned: (node) => ({
    title: '팔로워를 포기한 리더',
    explanation: `리더가 ${node} 노드에 더 이상 하트비트를 보내지 않습니다. 팔로워는 언제든 재시작할 수 있으므로, 아무리 오래 다운되어 있어도 계속 보내야 합니다.`,
  }),
  unstable: '리더가 안정되지 않음',
  noHeartbeats: (node, term) =>
    `장애가 없는데도 하트비트가 끊겨 ${node} 노드가 임기 ${term}의 선거를 시작했습니다. 리더는 \`heartbeat\` 타이머가 만료될 때마다 다시 설정해야 합니다.`,
  ignoredHeartbeat: (node, term) =>
    `${node} 노드가 하트비트 직후에 임기 ${term}의 선거를 시작했습니다. 팔로워는 하트비트를 받으면 \`election\` 타이머를 다시 설정해야 하며, 타임아웃은 150 ms 이상이어야 합니다.`,
  leaderCandidate: (node, term) =>
    `장애가 없는데도 리더인 ${node} 노드가 임기 ${term}의 선거를 시작했습니다. 리더는 선거를 시작하면 안 됩니다. 당선될 때 \`election\` 타이머를 취소하거나, 리더인 동안에는 이 타이머를 무시하세요.`,
};
