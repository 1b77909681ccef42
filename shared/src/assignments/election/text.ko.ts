import type { election as english } from './text.js';

export const election: typeof english = {
  title: '리더 선출',
  summary: '한 임기에 리더는 많아야 하나여야 하고, 과반수가 통신할 수 있으면 리더가 선출되어야 합니다.',
  statement: [
    '로그를 뺀 Raft의 리더 선출(leader election, 논문 §5.2)을 구현하세요. 모든 노드는 임기(term) 0의 팔로워로 시작합니다. 메시지에는 항상 보내는 노드의 현재 임기를 담습니다. 더 높은 임기를 받은 노드는 그 임기를 따르고 팔로워가 됩니다.',
    '`election` 타이머가 만료되면 후보가 됩니다. 임기를 1 올리고 자신에게 투표한 뒤 다른 노드에 `RequestVote`를 보내세요. 받은 노드는 `RequestVoteReply`로 답합니다. 한 임기에는 한 후보에게만 투표하고, 지난 임기의 후보에게는 투표하지 않습니다.',
    "전체 노드 과반수의 표를 얻은 후보는 리더가 되어 `node.output({ type: 'leader', term })`을 호출합니다. `Heartbeat`는 당선 즉시 보내고, 그 뒤에는 `heartbeat` 타이머가 만료될 때마다 보냅니다. 현재 임기의 하트비트를 받은 노드는 팔로워가 되고 `election` 타이머를 다시 설정합니다. 표를 줄 때도 이 타이머를 다시 설정합니다.",
    '메시지는 보통 15 ms 안에 도착합니다. 선거 타임아웃은 150~300 ms, 하트비트 주기는 50 ms로 하세요. 뒤쪽 테스트에서는 메시지 유실·중복·지연, 선거 타이머의 조기 만료, 네트워크 파티션, 노드 재시작이 일어납니다. 장애가 끝나면 5초 안에 리더가 안정되어야 합니다.',
  ],
  hints: [
    '`onMessage`에서는 임기부터 비교하세요. 메시지의 임기가 더 높으면 임기를 갱신하고 투표 기록을 지운 뒤 팔로워가 됩니다. 메시지는 그다음에 처리합니다.',
    '타이머는 한 번만 울립니다. 선거를 시작할 때, 표를 줄 때, 현재 임기의 하트비트를 받을 때, 리더에서 물러날 때 `election`을 다시 설정하세요. 매번 `node.random(150, 300)`을 씁니다.',
    '표를 준 노드는 `Set`에 모으고, 다른 임기의 응답은 무시하세요. 전체 노드 수는 `node.peers.length + 1`입니다.',
    '재시작한 노드는 임기와 투표 기록을 기억해야 합니다. 역할은 기억할 필요가 없습니다.',
  ],
  failover: '리더 다운',
  twoCandidates: '두 후보와 재시작하는 투표 노드',
  twoLeaders: (first, second, term) => ({
    title: '선거 안전성(Election Safety) 위반',
    explanation: `${first}, ${second} 노드가 모두 임기 ${term}의 리더입니다.`,
  }),
  doubleVote: (node, first, second, term, hasRestarted) => ({
    title: '한 임기에 두 번 투표',
    explanation: `${node} 노드가 임기 ${term}에서 ${first}에 투표하고 ${hasRestarted ? '재시작한 뒤 ' : ''}${second}에도 투표했습니다. 이러면 리더가 둘 나올 수 있습니다. ${hasRestarted ? '`currentTerm`과 `votedFor`를 `node.durable`에 두고, `onStart`에서 초기화하지 마세요.' : second === node ? '후보는 표를 요청하기 전에 `node.durable.currentTerm`을 올려야 합니다.' : '자신에게 한 투표까지 모두 기록하고, 임기가 올라갈 때만 지우세요.'}`,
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
    explanation: `${node} 노드가 임기 ${highest}의 존재를 알고도 임기 ${term}의 \`${type}\` 메시지를 보냈습니다. 더 높은 임기를 보면 그 임기의 팔로워가 되어야 하고, 낮은 임기로 돌아가면 안 됩니다.`,
  }),
  noMajority: (node, term, votes, needed, cause) => ({
    title: '과반수를 얻지 못한 리더',
    explanation: `${node} 노드가 필요한 ${needed}표 중 ${votes}표만 얻고 임기 ${term}의 리더로 동작했습니다. ${cause}`,
  }),
  noMajorityCauses: {
    notCandidate: '이 임기에는 후보가 아니었습니다. 팔로워가 된 뒤에 도착한 응답은 무시하세요.',
    refusal: '`voteGranted`가 false인 응답을 표로 셌습니다.',
    otherTerm: '다른 임기의 표를 셌습니다.',
    duplicate: '같은 노드의 표를 두 번 셌습니다. 메시지는 중복될 수 있습니다.',
    tooFew:
      '전체 노드 수(`node.peers.length + 1`)의 절반을 넘어야 합니다. 노드마다 한 번만 세고, 선거마다 처음부터 다시 세세요.',
    notLeader: '하트비트는 선출된 리더만 보낼 수 있습니다. 리더에서 물러나면 멈추세요.',
  },
  missingOutput: (node, term) => ({
    title: '출력 누락',
    explanation: `${node} 노드가 임기 ${term}에 당선되어 하트비트를 보냈지만 \`node.output({ type: 'leader', term })\`을 호출하지 않았습니다.`,
  }),
  noLeader: '리더가 선출되지 않음',
  noCandidate: (nodes) =>
    `${nodes} 노드는 서로 통신할 수 있고 리더가 없는데도 \`RequestVote\`를 보내지 않습니다. 팔로워와 후보는 항상 \`election\` 타이머가 설정되어 있어야 합니다. 시작 직후, 타이머가 만료된 뒤, 리더에서 물러난 뒤를 확인하세요.`,
  staleHeartbeat: (node, leader) =>
    `지난 임기의 리더인 ${leader} 노드가 하트비트를 보낼 때마다 ${node} 노드가 \`election\` 타이머를 다시 설정해서 선거가 시작되지 않습니다. 임기가 더 낮은 하트비트에는 타이머를 그대로 두세요.`,
  splitVotes: (nodes, term) =>
    `${nodes} 노드가 매번 동시에 후보가 되어 임기 ${term}까지 표가 분산되었습니다. 선거 타임아웃을 매번 무작위로 정하세요.`,
  noVotes: (nodes, term) =>
    `${nodes} 노드가 임기 ${term}까지 선거를 했지만 과반수를 얻는 후보가 없습니다. \`RequestVote\`에 답하는지, 임기가 올라갈 때 투표 기록을 지우는지 확인하세요.`,
  unclaimedVictory: (node, term) =>
    `${node} 노드가 임기 ${term}에 자신의 표를 포함해 과반수를 얻었지만 \`leader\`를 출력하지 않았습니다. 표를 세는 부분을 확인하세요.`,
  unstable: '리더가 안정되지 않음',
  noHeartbeats: (node, term) =>
    `장애가 없는데도 하트비트가 끊겨 ${node} 노드가 임기 ${term}의 선거를 시작했습니다. 리더는 \`heartbeat\` 타이머가 만료될 때마다 다시 설정해야 합니다.`,
  ignoredHeartbeat: (node, term) =>
    `${node} 노드가 하트비트 직후에 임기 ${term}의 선거를 시작했습니다. 팔로워는 하트비트를 받으면 \`election\` 타이머를 다시 설정해야 하고, 리더는 선거를 시작하면 안 됩니다.`,
};
