import { appendKoreanParticle } from '../ui/text/josa.js';
import { summarizeNames } from '../ui/text/names.ko.js';
import { formatNumber } from '../ui/text/sentence.js';
import type { narrationEn } from './narration.en.js';

function shortNames(names: readonly string[]): string {
  return names.length > 2 ? `노드 ${formatNumber(names.length)}개` : names.join(', ');
}

/** Korean text for the narration of a replicated log: headlines, their explanations and the timeline. */
export const narrationKo: typeof narrationEn = {
  title: '해설',
  time: '타임라인',
  recap: '지금까지의 진행',
  gotIt: '확인',
  history: '복제 로그',
  committedSoFar: '지금까지 커밋된 명령',
  commandCount: (count) => `명령 ${formatNumber(count)}개`,
  nothingCommitted: '아직 없습니다.',
  uncommitted: '커밋 전',
  uncommittedCount: (count) => `커밋 전 엔트리 ${formatNumber(count)}개`,
  committedLabel: '커밋됨',
  continues: '이어짐',
  at: (names) => names.join(', '),
  onDisk: (names) => `디스크에만: ${names.join(', ')}`,
  catchingUp: (names) => `따라잡는 중: ${names.join(', ')}`,
  internalEntries: (count) => `리더 선출이나 세션 등의 내부 엔트리 ${formatNumber(count)}개`,
  joinedCount: (count) => `${formatNumber(count)}명 참여`,
  emptyLog: '로그에 아직 명령이 없습니다.',
  noCommands: '보여 줄 명령이 없습니다. 리더 선출과 클라이언트 세션도 로그 엔트리를 만듭니다.',
  now: '현재',
  past: '과거',
  resume: '재개',
  projectorShowsPast: '프로젝터에 과거 시점이 표시되고 있습니다.',
  earlier: (count) => `이전 이벤트 ${formatNumber(count)}개`,
  later: (count) => `이후 ${formatNumber(count)}개`,
  before: '뒤로',
  nothingBefore: '아직 이벤트가 없습니다.',
  isNow: '현재 시점입니다.',
  slowly: '천천히 다시 보기',
  timeline: {
    elected: (node) => `${node} 리더`,
    crashed: (names) => `${shortNames(names)} 다운`,
    restarted: (node) => `${node} 재시작`,
    commands: (count) => `명령 ${formatNumber(count)}개`,
    overwritten: (word) => `${word} 덮어쓰임`,
    equivocation: '모순된 메시지',
    partitioned: (names) => `파티션: ${shortNames(names)}`,
    parts: (count) => `파티션 ${count}개`,
    link: (from, to, isBoth) => `${from} ${isBoth ? '↔' : '→'} ${to} 끊김`,
    links: '일부 링크 끊김',
    connected: '네트워크 복구',
  },
  cut: {
    partitioned: (names) => `네트워크 파티션: ${summarizeNames(names)} 고립`,
    partitionedWhy: '파티션(partition) 너머로는 어느 방향으로도 메시지가 가지 않습니다.',
    parts: (count) => `네트워크가 파티션 ${count}개로 나뉘었습니다.`,
    partsWhy: '파티션(partition) 사이에는 메시지가 오가지 않습니다.',
    oneWay: (from, to) => `${from}의 메시지가 ${to}에게 가지 않습니다.`,
    oneWayWhy: (from, to) => `${to}의 메시지는 ${from}에게 갑니다. 링크가 한 방향만 끊겼습니다.`,
    link: (from, to) => `${appendKoreanParticle(from, '과/와')} ${to} 사이의 링크가 끊겼습니다.`,
    linkWhy: '다른 노드는 둘 모두와 통신할 수 있습니다.',
    from: (node, reached, others) => `${node}의 메시지는 다른 노드 ${others}개 중 ${reached}개에만 갑니다.`,
    fromWhy: '나머지 노드로 가는 링크가 한 방향만 끊겼습니다.',
    links: '일부 링크가 끊겼습니다.',
    linksWhy: '직접 통신하지 못하는 노드들이 있지만 고립된 노드는 없습니다.',
  },
  elected: (node) => `${appendKoreanParticle(node, '이/가')} 리더입니다.`,
  electedWhy: {
    raft: (node, epoch, votes, of) =>
      `${2 * votes > of ? `${of}표 중 ${votes}표로 ` : ''}임기(term) ${formatNumber(epoch)}의 리더가 된 ${appendKoreanParticle(node, '이/가')} 하트비트를 보냅니다.`,
    'multi-paxos': (_, epoch) =>
      `1단계 완료: 정족수 이상이 ${formatNumber(epoch)}보다 작은 제안 번호(ballot)는 거절하기로 약속했습니다.`,
    zab: (_, epoch) =>
      `정족수 이상이 동기화를 마쳐 에포크(epoch) ${formatNumber(epoch)}의 브로드캐스트 단계가 시작되었습니다.`,
    pbft: (node, epoch, _, of) =>
      epoch === 0
        ? `뷰 0의 프라이머리입니다. 레플리카 3f + 1개는 비잔틴 노드 f개를 견딥니다(지금 f = ${Math.floor((of - 1) / 3)}).`
        : `뷰 변경(view change)으로 ${appendKoreanParticle(node, '이/가')} 뷰 ${formatNumber(epoch)}의 프라이머리가 되었습니다.`,
  },
  twoLeaders: (node, stale) => `새 리더는 ${node}인데, ${stale}도 아직 리더로 동작합니다.`,
  twoLeadersWhy: (stale, older, newer) =>
    `${appendKoreanParticle(stale, '은/는')} 아직 ${older}에 머물러 있어 ${appendKoreanParticle(newer, '을/를')} 모릅니다.`,
  steppedDown: (node) =>
    `${appendKoreanParticle(node, '은/는')} 정족수와 통신하지 못해 리더에서 물러났습니다(CheckQuorum).`,
  previousLeaderSilent: (stale) => `이전 리더 ${appendKoreanParticle(stale, '은/는')} 응답이 없습니다.`,
  leaderInMinority: (leader, up, of) =>
    `리더 ${appendKoreanParticle(leader, '은/는')} 다른 노드 ${of - 1}개 중 ${up - 1}개에만 연결됩니다.`,
  leaderInMinorityWhy: (needed, of) =>
    `이 파티션은 정족수(quorum, ${of}개 중 ${needed}개)에 못 미칩니다. 양쪽에서 명령을 보내 보세요.`,
  noQuorum: '정족수 미달로 진행할 수 없습니다.',
  noQuorumWhy: (up, of, needed) =>
    `노드 ${of}개 중 ${up}개만 동작 중입니다. 정족수(quorum)는 ${needed}개입니다.`,
  allDown: '모든 노드가 다운되었습니다.',
  allDownWhy: (words) =>
    words === 0 ? '' : `커밋된 명령 ${formatNumber(words)}개는 디스크에 남아 있습니다.`,
  restartAll: '모두 재시작',
  noLeader: '리더가 없습니다.',
  candidates: (names) =>
    `${appendKoreanParticle(summarizeNames(names), '이/가')} 타임아웃되어 후보가 되었습니다.`,
  candidatesWhy: (epoch, needed, of) =>
    `임기(term) ${formatNumber(epoch)}에서 노드마다 한 표입니다. 후보는 정족수(${of}표 중 ${needed}표)를 얻어야 합니다.`,
  succession: {
    'pre-vote': (names) =>
      `${appendKoreanParticle(summarizeNames(names), '이/가')} 타임아웃되어 사전 투표를 시작했습니다.`,
    transfer: (names) => `${appendKoreanParticle(summarizeNames(names), '이/가')} 후보가 되었습니다.`,
    'phase-1': (names) =>
      `1단계: ${appendKoreanParticle(summarizeNames(names), '이/가')} Prepare를 보냅니다.`,
    discovery: (names) =>
      `디스커버리 단계: ${appendKoreanParticle(summarizeNames(names), '이/가')} 예비 리더입니다.`,
    synchronization: (names) =>
      `동기화 단계: ${appendKoreanParticle(summarizeNames(names), '이/가')} 히스토리를 보냅니다.`,
    'view-change': (names) => `뷰 변경: 레플리카 ${names.length}개가 프라이머리를 바꾸려 합니다.`,
  },
  successionWhy: {
    'pre-vote': (_, needed, of) =>
      `선거 타임아웃 뒤 사전 투표(PreVote)에서 ${of}표 중 ${needed}표를 얻어야 후보가 됩니다.`,
    transfer: (term) => `임기(term) ${formatNumber(term)}의 리더를 맡기려고 리더가 TimeoutNow를 보냈습니다.`,
    'phase-1': (ballot, needed, of) =>
      `제안 번호(ballot) ${formatNumber(ballot)}에 정족수(${of}개 중 ${needed}개)의 약속이 필요합니다.`,
    discovery: (_, needed, of) => `정족수(${of}개 중 ${needed}개)가 새 에포크(epoch)를 약속해야 합니다.`,
    synchronization: (epoch, needed, of) =>
      `정족수(${of}개 중 ${needed}개)가 이 히스토리를 받아들이면 에포크 ${appendKoreanParticle(formatNumber(epoch), '이/가')} 시작됩니다.`,
    'view-change': (view, needed, of) =>
      `정족수(${of}개 중 ${needed}개)의 VIEW-CHANGE가 모이면 NEW-VIEW로 뷰 ${appendKoreanParticle(formatNumber(view), '을/를')} 시작합니다.`,
  },
  phase: '단계',
  phases: {
    'phase-1': '1단계: 준비',
    'phase-2': '2단계: 수락',
    chosen: '선택됨',
    election: '선출',
    discovery: '디스커버리',
    synchronization: '동기화',
    broadcast: '브로드캐스트',
    'pre-prepare': 'pre-prepare',
    prepare: 'prepare',
    commit: 'commit',
    'view-change': '뷰 변경',
  },
  leaderCrashed: (node) => `리더 ${appendKoreanParticle(node, '이/가')} 다운되었습니다.`,
  noLeaderWhy: {
    raft: '하트비트가 없으면 선거 타임아웃(바깥 링)이 먼저 끝난 노드가 선거를 시작합니다.',
    'multi-paxos': '먼저 타임아웃된 노드가 더 큰 제안 번호로 1단계(준비)를 시작합니다.',
    zab: '선출 단계에서는 히스토리(zxid)가 가장 최신인 노드에게 투표합니다.',
    pbft: '대기 중인 요청이 타임아웃되면 뷰 변경(view change)으로 프라이머리를 바꿉니다.',
  },
  notCommitted: (author, word) =>
    `${author}의 ${appendKoreanParticle(`“${word}”`, '은/는')} 아직 커밋 전입니다.`,
  notCommittedWhy: (holders, of, needed) =>
    holders < needed
      ? `로그 ${of}개 중 ${holders}개에 있습니다. 커밋하려면 정족수인 ${needed}개에 복제해야 합니다.`
      : `로그 ${of}개 중 ${holders}개에 있지만, 리더가 아직 정족수를 확인하지 못했습니다.`,
  agree: (agree, needed) => `정족수 ${needed} 중 ${agree}`,
  agreeWhy: (agree, needed) =>
    agree < needed
      ? `prepare 단계: ${agree}개가 일치합니다. 비잔틴 노드가 있을 수 있어 정족수는 ${needed}개입니다.`
      : `commit 단계: 정족수인 ${needed}개가 prepare를 마쳐 COMMIT을 주고받습니다.`,
  equivocation: (who, to, word, other, otherWord) => {
    const sender = appendKoreanParticle(who ?? '한 노드', '이/가');
    return otherWord === null
      ? `${sender} ${appendKoreanParticle(`“${word}”`, '을/를')} ${to}에게는 보내고 ${other}에게는 보내지 않았습니다.`
      : `${sender} ${to}에게는 “${word}”, ${other}에게는 “${otherWord}”부터 보냈습니다.`;
  },
  equivocationWhy:
    '프라이머리는 모두에게 같은 순서를 보내야 합니다. 모순된 메시지(equivocation)는 비잔틴 장애입니다.',
  equivocationUnnamedWhy: '비잔틴 장애: 두 레플리카가 같은 순번에 서로 다른 요청을 수락했습니다.',
  committed: (author, word) => `${author}의 ${appendKoreanParticle(`“${word}”`, '이/가')} 커밋되었습니다.`,
  committedWhy: (holders, of) =>
    `로그 ${of}개 중 ${holders}개에 있습니다. 정족수만큼 복제되어 노드가 다운되어도 남습니다.`,
  committedByQuorum: (needed, of, tolerated) =>
    `정족수(${of}개 중 ${needed}개)를 채워 커밋되었습니다. 3f + 1개 중 비잔틴 노드 f개까지 견딥니다(지금 f = ${tolerated}).`,
  committedOnRetry: '처음 엔트리는 덮어쓰였지만, 클라이언트가 재시도한 새 엔트리가 커밋되었습니다.',
  retried: '클라이언트가 같은 명령을 새 엔트리로 재시도했습니다.',
  committedInARow: (count) => `${formatNumber(count)}건 연속 커밋되었습니다.`,
  overwritten: (node, word) =>
    `${node}의 로그에서 ${appendKoreanParticle(`“${word}”`, '이/가')} 덮어쓰였습니다.`,
  overwrittenWhy: '커밋되지 않은 엔트리여서 새 리더가 덮어썼습니다.',
  crashed: (names) => `${appendKoreanParticle(summarizeNames(names), '이/가')} 다운되었습니다.`,
  restarted: (names) => `${appendKoreanParticle(summarizeNames(names), '이/가')} 재시작했습니다.`,
  upWhy: (up, of, needed) => `노드 ${of}개 중 ${up}개가 동작 중입니다. 정족수(quorum)는 ${needed}개입니다.`,
  restartedWhy: '디스크에서 로그를 복구하고, 놓친 엔트리는 다른 노드에서 받습니다.',
};
