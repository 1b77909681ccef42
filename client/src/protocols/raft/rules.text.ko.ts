import { appendKoreanParticle as josa } from '../../ui/text/josa.js';
import { formatEntryRange } from '../../ui/text/lists.ko.js';
import type { LastEntries, raftRulesText } from './rules.text.js';

function compareLogs({
  me,
  from,
  lastLogTerm,
  lastLogIndex,
  ownLastTerm,
  ownLastIndex,
}: LastEntries): string {
  if (ownLastIndex === 0) return `${me}의 로그가 비어 있으므로 그보다 뒤처진 로그는 없습니다.`;
  if (lastLogIndex === 0) return `${from}의 로그는 비어 있고, ${me}의 로그에는 엔트리가 있습니다.`;
  if (lastLogTerm !== ownLastTerm)
    return `${from}의 로그는 임기 ${lastLogTerm}에서, ${me}의 로그는 임기 ${ownLastTerm}에서 끝납니다. 길이와 상관없이 임기가 높은 쪽이 최신입니다.`;
  return `두 로그 모두 임기 ${ownLastTerm}에서 끝나므로 길이를 비교합니다. 엔트리가 ${from}에게는 ${lastLogIndex}개, ${me}에게는 ${ownLastIndex}개 있습니다.`;
}

function refuse({ me, from, isPreVote }: { me: string; from: string; isPreVote: boolean }): string {
  return `${josa(me, '이/가')} ${from}의 ${isPreVote ? '사전 투표' : '투표'} 요청을 거절했습니다.`;
}

function ignore(me: string, from: string, what: string): string {
  return `${josa(me, '이/가')} ${from}의 ${josa(what, '을/를')} 무시했습니다.`;
}

function describeQuorum(needed: number | null, unit: string): string {
  return needed === null
    ? '기존 투표 노드와 새 투표 노드에서 각각 과반수가 필요합니다.'
    : `정족수는 ${needed}${unit}입니다.`;
}

const timedOut = '리더의 메시지가 오지 않은 채 선거 타임아웃이 지났습니다.';

export const raftRules: typeof raftRulesText.value = {
  groups: {
    always: '모든 노드',
    candidate: '리더가 되기까지',
    requestVote: 'RequestVote를 받으면',
    appendEntries: 'AppendEntries를 받으면',
    leader: '리더',
    extensions: '확장',
  },
  rules: {
    'persist-state': {
      name: '응답하기 전에 저장',
      statement:
        '노드는 임기와 로그를 디스크에 저장한 뒤에야 그에 근거해 메시지를 보내거나 자신을 셉니다. 시작할 때는 저장한 상태를 읽고 팔로워가 됩니다.',
      prevents: '이 규칙이 없으면 재시작한 노드가 옛 리더를 따르거나 커밋된 엔트리를 잃을 수 있습니다.',
    },
    'save-vote': {
      name: '투표 저장',
      statement:
        '노드는 투표를 디스크에 저장한 뒤에야 그 표를 보내거나 세고, 재시작한 뒤에도 그 투표를 지킵니다.',
      prevents: '이 규칙이 없으면 재시작한 노드가 다시 투표해 한 임기에 리더가 둘 생길 수 있습니다.',
    },
    'adopt-higher-term': {
      name: '더 높은 임기 따르기',
      statement:
        '어떤 메시지에서든 더 높은 임기를 보면 먼저 그 임기로 옮기고, 아직 투표하지 않은 팔로워가 됩니다.',
      prevents: '이 규칙이 없으면 교체된 리더가 계속 리더로 행동합니다.',
    },
    'reject-stale-term': {
      name: '이전 임기 거절',
      statement: '자신의 임기보다 낮은 임기의 요청은 거절하고, 그런 임기의 응답은 무시합니다.',
      prevents: '이 규칙이 없으면 이전 리더가 새 리더의 엔트리를 덮어쓸 수 있습니다.',
    },
    'apply-in-order': {
      name: '순서대로 적용',
      statement: '커밋된 엔트리만 로그의 순서대로 적용합니다.',
      prevents: '이 규칙이 없으면 노드마다 저장소가 달라질 수 있습니다(State Machine Safety).',
    },
    'start-election': {
      name: '타임아웃과 투표 요청',
      statement:
        '리더의 메시지를 받지도, 투표하지도 않은 채 무작위 타임아웃이 지나면 임기를 하나 올리고 후보가 됩니다. 자신에게 투표하고, 마지막 엔트리의 인덱스와 임기를 담아 RequestVote를 보냅니다.',
      prevents: '이 규칙이 없으면 다운된 리더가 교체되지 않습니다.',
    },
    'win-majority': {
      name: '과반수로 당선',
      statement: '후보는 자신을 포함한 전체 투표 노드의 과반수에게서 현재 임기의 표를 받으면 리더가 됩니다.',
      prevents: '두 과반수는 반드시 겹치므로 한 임기에 리더가 둘일 수 없습니다(Election Safety).',
    },
    'one-vote-per-term': {
      name: '임기마다 한 표',
      statement: '그 임기에 이미 다른 후보에게 투표했다면 투표 요청을 거절합니다.',
      prevents: '이 규칙이 없으면 한 임기에 두 후보가 당선될 수 있습니다(Election Safety).',
    },
    'election-restriction': {
      name: '선거 제한',
      statement:
        '후보의 로그가 자신의 로그보다 뒤처져 있으면 투표 요청을 거절합니다. 마지막 엔트리의 임기를 먼저 비교하고, 같을 때만 길이를 비교합니다.',
      prevents:
        '이 규칙이 없으면 커밋된 엔트리가 없는 노드가 리더가 되어 그 엔트리를 덮어쓸 수 있습니다(Leader Completeness).',
    },
    'grant-vote': {
      name: '그 밖에는 투표',
      statement:
        '다른 후보에게 투표한 기록이 없고 후보의 로그가 뒤처지지 않았으면, 현재 임기의 그 후보에게 투표합니다. 투표를 저장하고 타이머를 다시 시작합니다.',
      prevents: '이 규칙이 없으면 아무도 당선되지 못합니다.',
    },
    'follow-leader': {
      name: '현재 임기의 리더 따르기',
      statement:
        '팔로워나 후보는 현재 임기의 AppendEntries를 받으면 보낸 노드를 따르고 타이머를 다시 시작합니다.',
      prevents: '이 규칙이 없으면 불필요한 선거가 멀쩡한 리더를 몰아냅니다.',
    },
    'log-consistency-check': {
      name: '일관성 검사',
      statement:
        '새 엔트리 바로 앞의 엔트리가 같은 인덱스와 임기로 자신의 로그에 없으면, 팔로워는 AppendEntries를 거절합니다.',
      prevents: '이 규칙이 없으면 같은 엔트리를 가진 두 로그가 그 앞에서는 다를 수 있습니다(Log Matching).',
    },
    'replace-conflicts': {
      name: '충돌하는 엔트리 삭제',
      statement:
        '새 엔트리와 인덱스는 같고 임기가 다른 엔트리가 있으면, 팔로워는 그 엔트리부터 끝까지 지웁니다. 그 밖에는 아무것도 지우지 않습니다.',
      prevents: '이 규칙이 없으면 이전 리더의 커밋되지 않은 엔트리가 로그에 남습니다.',
    },
    'append-entries': {
      name: '새 엔트리 저장',
      statement: '팔로워는 자신에게 없는 엔트리를 로그에 추가하고, 디스크에 저장한 뒤 확인 응답을 보냅니다.',
      prevents: '이 규칙이 없으면 다운과 함께 사라질 사본을 리더가 세게 됩니다.',
    },
    'follow-commit': {
      name: '커밋 위치 따르기',
      statement:
        '팔로워는 리더의 커밋 인덱스까지 커밋합니다. 다만 이 메시지로 로그가 일치한다고 확인된 위치는 넘지 않습니다.',
      prevents: '이 규칙이 없으면 리더에게는 없는 자신의 엔트리를 적용할 수 있습니다.',
    },
    'leader-appends': {
      name: '추가하고 보내기',
      statement:
        '리더는 명령을 자신의 임기와 함께 로그에 추가하고, 자신의 엔트리는 바꾸지 않습니다. 팔로워마다 부족한 엔트리나 빈 하트비트를, 바로 앞 엔트리의 인덱스와 임기와 함께 보냅니다.',
      prevents:
        '이 규칙이 없으면 같은 인덱스와 임기가 서로 다른 명령을 가리킬 수 있습니다(Leader Append-Only).',
    },
    'retry-earlier': {
      name: '거절되면 앞에서부터',
      statement: '팔로워의 로그가 일치하지 않으면 리더는 더 앞의 엔트리(nextIndex)부터 다시 보냅니다.',
      prevents: '이 규칙이 없으면 뒤처진 팔로워가 따라잡지 못합니다.',
    },
    'commit-on-majority': {
      name: '과반수로 커밋',
      statement:
        '리더는 자기 임기의 엔트리를 자신을 포함한 과반수가 저장하면 그 엔트리와 앞의 엔트리를 모두 커밋합니다. 이번 임기의 확인 응답만 셉니다.',
      prevents: '이 규칙이 없으면 그 엔트리가 없는 노드가 나중에 리더가 될 수 있습니다.',
    },
    'commit-current-term-only': {
      name: '현재 임기만 커밋',
      statement:
        '리더는 이전 임기의 엔트리를 사본 수만 보고 커밋하지 않습니다. 그 엔트리는 뒤에 오는 현재 임기의 엔트리와 함께 커밋됩니다.',
      prevents: '그런 엔트리는 과반수가 저장했더라도 덮어쓰일 수 있습니다(Figure 8).',
    },
    snapshots: {
      name: '스냅샷',
      statement:
        '노드는 적용한 엔트리를 스냅샷으로 대체하고, 마지막 엔트리의 인덱스와 임기, 투표 노드를 함께 기록합니다. 그 엔트리가 필요한 팔로워는 리더의 스냅샷을 받고, 거기까지 아직 커밋하지 않았다면 설치합니다. 스냅샷의 마지막 엔트리가 자기 로그에 있으면 그 뒤를 남기고, 없으면 로그를 버립니다.',
      prevents: '이 규칙이 없으면 로그가 끝없이 길어집니다.',
    },
    'joint-consensus': {
      name: '공동 합의',
      statement:
        '노드는 로그에 있는 가장 최근의 투표 노드 목록을 쓰고, 자신이 없는 목록에서는 자신을 세지 않습니다. 변경은 한 번에 하나만 합니다. 기존 과반수와 새 과반수가 모두 필요한 공동 목록을 먼저 커밋하고, 그다음 새 목록을 커밋합니다. 새 목록에 없는 리더는 그때 물러납니다.',
      prevents: '이 규칙이 없으면 기존 투표 노드와 새 투표 노드가 리더를 따로 선출할 수 있습니다.',
    },
    'transfer-leadership': {
      name: '리더 자리 넘기기',
      statement:
        '자리를 넘기는 리더는 명령을 더 받지 않고, 후임의 로그를 최신으로 만든 뒤 TimeoutNow를 보냅니다. 후임은 곧바로 보통의 선거를 시작합니다.',
      prevents: '이 규칙이 없으면 리더가 떠날 때마다 타임아웃을 기다려야 합니다.',
    },
    'pre-vote': {
      name: '사전 투표',
      statement:
        'PreVote를 켜면, 타임아웃된 노드는 당선될 수 있는지 먼저 묻습니다. 과반수가 임기와 로그가 충분히 최신이라고 답해야 새 임기를 시작합니다. 묻는 것만으로는 임기가 바뀌지 않습니다. 리더가 동작 중인 노드는 거절합니다(여기서는 CheckQuorum도 켰을 때).',
      prevents: '이 규칙이 없으면 파티션에서 돌아온 노드가 높은 임기로 리더를 몰아냅니다.',
    },
    'check-quorum': {
      name: 'CheckQuorum',
      statement:
        'CheckQuorum을 켜면, 선거 타임아웃 동안 과반수의 응답을 받지 못한 리더는 물러납니다. 노드는 리더가 동작 중이면 후보의 임기를 따르지 않고 요청을 거절합니다. 리더 자리를 넘길 때는 예외입니다.',
      prevents: '이 규칙이 없으면 보낼 수만 있고 받지 못하는 리더가 클러스터를 멈춰 세웁니다.',
    },
    'forget-after-sleep': {
      name: '절전 뒤에 물러나기',
      statement: '기기가 선거 타임아웃보다 오래 잠들어 있었다면 리더는 물러납니다.',
      prevents: '이 규칙이 없으면 이미 교체되었을 리더가 요청을 받습니다.',
    },
    'campaign-above-learner': {
      name: '돌아온 노드의 임기 넘어서기',
      statement: '투표권이 없는 노드의 높은 임기 때문에 물러난 리더는 곧바로 선거를 시작합니다.',
      prevents: '이 규칙이 없으면 이전 멤버가 돌아올 때마다 타임아웃을 기다려야 합니다.',
    },
  },
  reasons: {
    'vote-unsaved': ({ me, term, votedFor }) => ({
      did: `${josa(me, '이/가')} ${votedFor === me ? '자신' : votedFor}에게 한 투표를 저장하지 않았습니다.`,
      because: `투표 저장이 꺼져 있습니다. 재시작하면 임기 ${term}에 다시 투표할 수 있습니다.`,
    }),
    'read-unconfirmed': ({ me, client, index }) => ({
      did: `${josa(me, '이/가')} ${client}의 읽기에 ${index}번 엔트리 기준으로 바로 응답했습니다.`,
      because: '읽기 전 확인이 꺼져 있어서, 아직 리더인지 확인하지 않았습니다.',
    }),
    'higher-term': ({ me, from, term, ownTerm, was }) => ({
      did: `${josa(me, '이/가')} 임기 ${term}의 팔로워가 되었습니다.`,
      because: `${from}의 메시지는 임기가 ${term}인데, ${josa(me, '은/는')} 그보다 낮은 임기 ${ownTerm}의 ${was}였습니다.`,
    }),
    'stale-request': ({ me, from, term, ownTerm }) => ({
      did: `${josa(me, '이/가')} ${josa(from, '이/가')} 이전 임기에 보낸 요청을 거절했습니다.`,
      because: `요청의 임기는 ${term}인데, ${josa(me, '은/는')} 이미 임기 ${ownTerm}에 있습니다.`,
    }),
    'stale-response': ({ me, from, term, ownTerm }) => ({
      did: ignore(me, from, '메시지'),
      because: `메시지의 임기는 ${term}인데, ${josa(me, '은/는')} 이미 임기 ${ownTerm}에 있습니다.`,
    }),
    'election-timeout': ({ me, term, wasCandidate }) => ({
      did: `${josa(me, '이/가')} 임기 ${term}의 후보가 되었습니다.`,
      because: wasCandidate
        ? `임기 ${term - 1}에서 당선되지도, 리더의 메시지를 받지도 못한 채 타임아웃이 지났습니다.`
        : timedOut,
    }),
    'too-few-votes': ({ me, from, term, votes, needed, isGranted }) => ({
      did: `${josa(me, '이/가')} ${from}의 ${isGranted ? '표를 세고' : '거절을 확인하고'} 계속 기다립니다.`,
      because: `임기 ${term}에 받은 표는 ${votes}표뿐입니다. ${describeQuorum(needed, '표')}`,
    }),
    elected: ({ me, term, votes, needed }) => ({
      did: `${josa(me, '이/가')} 임기 ${term}의 리더가 되었습니다.`,
      because: `모두 ${votes}표를 받았습니다. ${describeQuorum(needed, '표')}`,
    }),
    'late-vote': ({ me, from, role }) => ({
      did: ignore(me, from, '응답'),
      because: `${josa(me, '은/는')} 지금 ${role}여서 더는 표를 세지 않습니다.`,
    }),
    'already-voted': ({ me, from, term, votedFor }) => ({
      did: refuse({ me, from, isPreVote: false }),
      because: `${josa(me, '은/는')} 임기 ${term}에 이미 ${votedFor === me ? '자신' : votedFor}에게 투표했습니다.`,
    }),
    'log-older': (values) => ({ did: refuse(values), because: compareLogs(values) }),
    'log-shorter': (values) => ({ did: refuse(values), because: compareLogs(values) }),
    'log-unchecked': (values) => ({
      did: `${josa(values.me, '이/가')} 로그가 뒤처진 ${values.from}에게 ${values.isPreVote ? '사전 투표' : '투표'}했습니다.`,
      because: `선거 제한이 꺼져 있습니다. ${compareLogs(values)}`,
    }),
    'vote-granted': (values) => ({
      did: `${josa(values.me, '이/가')} ${values.from}에게 투표했습니다.`,
      because: `임기 ${values.term}에 다른 후보에게 투표한 기록이 없고, 후보의 로그가 뒤처지지 않았습니다. ${compareLogs(values)}`,
    }),
    'leader-followed': ({ me, from, term }) => ({
      did: `${josa(me, '이/가')} ${josa(from, '을/를')} 따릅니다.`,
      because: `임기 ${term}의 리더만 보낼 수 있는 메시지를 ${from}에게서 받았습니다.`,
    }),
    heartbeat: ({ me, from }) => ({
      did: `${josa(me, '이/가')} 선거 타이머를 다시 시작했습니다.`,
      because: `엔트리가 없는 이 하트비트는 리더 ${josa(from, '이/가')} 아직 동작 중임을 알려 줍니다.`,
    }),
    'second-leader': ({ me, from, term }) => ({
      did: ignore(me, from, '메시지'),
      because: `${josa(from, '은/는')} 자신이 임기 ${term}의 리더라고 하지만, 그 임기에는 ${josa(me, '이/가')} 당선되었습니다.`,
    }),
    'entry-missing': ({ me, from, prevLogIndex, ownLastIndex }) => ({
      did: `${josa(me, '이/가')} ${from}의 AppendEntries를 거절했습니다.`,
      because: `메시지는 ${prevLogIndex}번 엔트리 다음부터 이어지는데, ${me}의 로그는 ${ownLastIndex === 0 ? '비어 있습니다' : `${ownLastIndex}번에서 끝납니다`}.`,
    }),
    'term-mismatch': ({ me, from, prevLogIndex, prevLogTerm, ownTerm }) => ({
      did: `${josa(me, '이/가')} ${from}의 AppendEntries를 거절했습니다.`,
      because: `${from}의 ${prevLogIndex}번 엔트리는 임기가 ${prevLogTerm}인데, ${me}의 ${prevLogIndex}번 엔트리는 임기가 ${ownTerm}입니다.`,
    }),
    'mismatch-unchecked': ({ me, from, prevLogIndex, prevLogTerm, ownTerm }) => ({
      did: `${josa(me, '이/가')} 로그가 다른데도 ${from}의 AppendEntries를 받아들였습니다.`,
      because: `일관성 검사가 꺼져 있습니다. ${prevLogIndex}번 엔트리의 임기가 ${from}의 로그에서는 ${prevLogTerm}, ${me}의 로그에서는 ${ownTerm}입니다.`,
    }),
    'entries-replaced': ({ me, from, index, term, ownTerm }) => ({
      did: `${josa(me, '이/가')} ${index}번부터의 엔트리를 ${from}의 엔트리로 바꿨습니다.`,
      because: `리더의 ${index}번 엔트리는 임기가 ${term}인데, ${josa(me, '은/는')} 그 자리에 임기 ${ownTerm}의 엔트리를 가지고 있었습니다.`,
    }),
    'committed-entry-kept': ({ me, from, index, term, ownTerm }) => ({
      did: `${josa(me, '이/가')} 커밋된 ${index}번 엔트리와 어긋나는 ${from}의 메시지를 무시했습니다.`,
      because: `그 엔트리의 임기는 ${ownTerm}인데, 리더의 로그에서는 ${term}입니다. 디스크 유실, 규칙 변경 또는 비잔틴 노드가 있어야 생기는 일이며, Raft는 이를 복구하지 못합니다.`,
    }),
    'entries-stored': ({ me, from, prevLogIndex, prevLogTerm, ownTerm, first, last }) => ({
      did: `${josa(me, '이/가')} ${from}에게서 받은 ${josa(formatEntryRange(first, last), '을/를')} 저장했습니다.`,
      because:
        prevLogIndex === 0
          ? '메시지가 로그의 맨 앞에서 시작하므로 검사할 이전 엔트리가 없습니다.'
          : `메시지는 임기 ${prevLogTerm}의 ${prevLogIndex}번 엔트리 다음부터 이어지고, ${me}의 ${prevLogIndex}번 엔트리는 ${ownTerm === null ? '스냅샷에 들어 있습니다' : `임기가 ${ownTerm}입니다`}.`,
    }),
    'entries-known': ({ me, from, last }) => ({
      did: `${josa(me, '이/가')} 로그를 바꾸지 않고 ${from}에게 확인 응답을 보냈습니다.`,
      because: `받은 엔트리를 ${last}번까지 이미 모두 가지고 있습니다.`,
    }),
    'commit-learned': ({ me, from, leaderCommit, index }) => ({
      did: `${josa(me, '이/가')} ${index}번 엔트리까지 커밋했습니다.`,
      because: `${josa(from, '이/가')} ${leaderCommit}번까지 커밋했다고 알렸${index < leaderCommit ? `지만, 이 메시지로 확인되는 곳은 ${index}번까지입니다` : '습니다'}.`,
    }),
    'retry-earlier': ({ me, from, prevLogIndex, nextIndex }) => ({
      did: `${josa(me, '이/가')} ${from}에게 ${nextIndex}번 엔트리부터 다시 보냅니다.`,
      because: `${from}의 로그가 ${prevLogIndex}번 엔트리에서 일치하지 않았습니다.`,
    }),
    'late-rejection': ({ me, from, prevLogIndex }) => ({
      did: ignore(me, from, '거절'),
      because: `${prevLogIndex}번 엔트리에 대한 거절인데, ${josa(me, '은/는')} 지금 그 위치를 확인하고 있지 않습니다.`,
    }),
    'too-few-copies': ({ me, from, index, copies, needed }) => ({
      did: `${josa(me, '이/가')} ${from}의 ${index}번 엔트리 사본을 확인했지만, 아직 커밋할 수 없습니다.`,
      because: `디스크에 저장되었다고 확인한 사본이 ${copies}개뿐입니다. ${describeQuorum(needed, '개')}`,
    }),
    committed: ({ me, index, copies, needed }) => ({
      did: `${josa(me, '이/가')} ${index}번 엔트리까지 커밋했습니다.`,
      because: `현재 임기의 엔트리이고, 디스크에 저장된 사본이 ${copies}개입니다. ${describeQuorum(needed, '개')}`,
    }),
    'nothing-new': ({ me, from }) => ({
      did: `${josa(me, '이/가')} ${from}의 응답을 확인했고, 새로 커밋할 것은 없습니다.`,
      because: `${josa(from, '이/가')} 저장했다고 알린 엔트리는 이미 모두 커밋되었습니다.`,
    }),
    'not-leader': ({ me, from, role }) => ({
      did: ignore(me, from, '응답'),
      because: `사본은 리더만 세는데, ${josa(me, '은/는')} 지금 ${role}입니다.`,
    }),
    'older-term-entry': ({ me, index, entryTerm, term }) => ({
      did: `${josa(me, '은/는')} 정족수가 저장한 ${index}번 엔트리를 커밋하지 않았습니다.`,
      because: `임기 ${entryTerm}의 엔트리인데, ${josa(me, '은/는')} 임기 ${term}의 리더입니다.`,
    }),
    'older-term-committed': ({ me, index, entryTerm, term }) => ({
      did: `${josa(me, '이/가')} ${index}번 엔트리까지 커밋했습니다.`,
      because: `정족수가 저장했습니다. 현재 임기(${term})가 아닌 임기 ${entryTerm}의 엔트리지만, 이를 막는 규칙이 꺼져 있습니다.`,
    }),
    'snapshot-accepted': ({ me, from, index, commitIndex }) => ({
      did: `${josa(me, '이/가')} ${from}의 스냅샷을 설치합니다.`,
      because: `스냅샷은 ${index}번 엔트리까지 담고 있고, ${josa(me, '은/는')} ${commitIndex}번까지만 커밋했습니다.`,
    }),
    'snapshot-stale': ({ me, from, index, commitIndex }) => ({
      did: `${josa(me, '은/는')} ${from}의 스냅샷을 설치하지 않았습니다.`,
      because: `스냅샷은 ${index}번 엔트리까지 담고 있는데, ${josa(me, '은/는')} 이미 ${commitIndex}번까지 커밋했습니다.`,
    }),
    'installing-snapshot': ({ me, from }) => ({
      did: `${josa(me, '은/는')} ${from}의 메시지를 받아들이지 않았습니다.`,
      because: '스냅샷을 아직 설치하는 중입니다.',
    }),
    'not-a-member': ({ me, from }) => ({
      did: ignore(me, from, '응답'),
      because: `${me}의 현재 멤버 목록에서는 ${josa(from, '을/를')} 세지 않습니다.`,
    }),
    'change-requested': ({ me }) => ({
      did: `${josa(me, '이/가')} 투표 노드 변경 요청을 처리했습니다.`,
      because: '변경은 리더가 한 번에 하나씩 진행합니다.',
    }),
    removed: ({ me }) => ({
      did: `${josa(me, '이/가')} 리더에서 물러났습니다.`,
      because: `새 투표 노드 목록이 커밋되었는데, ${josa(me, '은/는')} 그 목록에 없습니다.`,
    }),
    'transfer-requested': ({ me, to }) => ({
      did: `${josa(me, '이/가')} ${josa(to, '을/를')} 리더로 만들어 달라는 요청을 처리했습니다.`,
      because: '리더 자리는 현재 리더만 넘길 수 있습니다.',
    }),
    'timeout-now': ({ me, from }) => ({
      did: `${josa(me, '이/가')} 곧바로 선거를 시작했습니다.`,
      because: `${josa(from, '이/가')} 리더 자리를 ${me}에게 넘기는 중입니다.`,
    }),
    'cannot-campaign': ({ me, from }) => ({
      did: `${josa(me, '이/가')} ${from}의 TimeoutNow를 무시했습니다.`,
      because: '이미 리더이거나, 스냅샷을 설치하는 중이거나, 투표 노드가 아니어서 후보가 될 수 없습니다.',
    }),
    'pre-vote-started': ({ me, term }) => ({
      did: `${josa(me, '이/가')} 임기 ${term + 1}에 당선될 수 있는지 다른 노드들에 물었습니다.`,
      because: timedOut,
    }),
    'older-term': ({ me, from, term, ownTerm }) => ({
      did: refuse({ me, from, isPreVote: true }),
      because: `${josa(from, '은/는')} 임기 ${term}에 있는데, ${josa(me, '은/는')} 이미 임기 ${ownTerm}에 있습니다.`,
    }),
    'pre-vote-granted': (values) => ({
      did: `${josa(values.me, '이/가')} ${values.from}에게 사전 투표했습니다.`,
      because: `${values.from}의 로그가 뒤처지지 않았습니다. ${compareLogs(values)}`,
    }),
    'too-few-pre-votes': ({ me, from, votes, needed, isGranted }) => ({
      did: `${josa(me, '이/가')} ${from}의 ${isGranted ? '사전 투표를 세고' : '거절을 확인하고'} 계속 기다립니다.`,
      because: `사전 투표가 ${votes}표뿐입니다. ${describeQuorum(needed, '표')}`,
    }),
    'pre-vote-won': ({ me, term, votes, needed }) => ({
      did: `${josa(me, '이/가')} 임기 ${term + 1}의 후보가 되었습니다.`,
      because: `사전 투표에서 모두 ${votes}표를 받았습니다. ${describeQuorum(needed, '표')}`,
    }),
    'late-pre-vote': ({ me, from }) => ({
      did: ignore(me, from, '응답'),
      because: '이미 끝난 사전 투표에 대한 응답입니다.',
    }),
    'leader-active': (values) => ({
      did: refuse(values),
      because: values.isLeader
        ? `${values.me} 자신이 리더입니다.`
        : `${josa(values.me, '이/가')} 리더의 메시지를 받은 지 선거 타임아웃이 지나지 않았습니다.`,
    }),
    'no-quorum': ({ me }) => ({
      did: `${josa(me, '이/가')} 리더에서 물러났습니다.`,
      because: '선거 타임아웃이 지나도록 정족수의 응답을 받지 못했습니다.',
    }),
    'clock-jumped': ({ me }) => ({
      did: `${josa(me, '이/가')} 리더에서 물러났습니다.`,
      because: '기기가 오래 잠들어 있어서 그사이 새 리더가 나왔을 수 있습니다.',
    }),
    'learner-ahead': ({ me, from, term }) => ({
      did: `${josa(me, '이/가')} 곧바로 선거를 시작했습니다.`,
      because: `투표권이 없는 ${josa(from, '이/가')} 더 높은 임기(${term})로 돌아와 ${josa(me, '이/가')} 물러나야 했습니다.`,
    }),
  },
};
