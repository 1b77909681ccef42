import { formatEventField } from '../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { summarizeNames } from '../../ui/text/names.ko.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { multiPaxosText } from './text.js';

export const multiPaxos: typeof multiPaxosText.value = {
  name: 'Multi-Paxos',
  description: '슬롯마다 Paxos로 값을 선택해 로그를 복제합니다',
  diagramNote: '숫자와 색: 제안 번호(ballot)',
  columns: ['노드', '역할', '제안 번호', '마지막', '선택', '적용', '상태'],
  stateTitle: '슬롯',
  indices: { lastIndex: '마지막 슬롯', commitIndex: '선택', appliedIndex: '적용' },
  legend: {
    Prepare: 'Prepare',
    Promise: 'Promise',
    Accept: 'Accept',
    Accepted: 'Accepted',
    Heartbeat: '하트비트',
    Refused: '거절',
    Fetch: 'Fetch',
    Learn: 'Learn',
  },
  roles: {
    preparing: '1단계: 준비',
    acceptor: '수락자',
    leading: '리더',
  },
  roleCard: {
    lead: '내 노드는 리더입니다',
    follow: '내 노드는 수락자입니다',
    electionTitles: { preparing: '1단계(준비)를 진행 중입니다' },
    roleDescriptions: {
      leading: '명령마다 슬롯을 정해 수락자(acceptor)에게 수락을 요청합니다(2단계).',
      acceptor: '리더의 제안을 수락합니다. 정족수(quorum) 이상이 수락하면 그 슬롯의 값이 선택됩니다.',
    },
    stateTitle: '내 슬롯',
    ofEpoch: (leader, epoch) => `리더 ${leader}, 제안 번호 ${epoch}`,
    ifSilent: (leader, time) =>
      `${time} 안에 ${leader}의 하트비트가 오지 않으면 새 제안 번호로 1단계를 시작합니다.`,
    ifNoLeader: (time) => `${time} 안에 리더가 나오지 않으면 새 제안 번호로 1단계를 시작합니다.`,
    ifLeading: (time) => `${time} 뒤에 다음 하트비트를 보냅니다.`,
    votesSoFar: (yes, needed) => `정족수 ${needed}개 중 ${yes}개의 약속을 받았습니다.`,
  },
  phases: {
    'phase-1': '1단계: 준비',
    'phase-2': '2단계: 수락',
  },
  wording: {
    epoch: '제안 번호',
    pauseAtVote: '제안자가 약속을 받을 때',
    epochLabel: (epoch) => (epoch === 0 ? '' : `제안 번호 ${epoch}`),
    committedSoFar: '지금까지 선택된 명령',
    uncommitted: '수락됨',
    uncommittedCount: (count) => `선택 확인 전 ${formatNumber(count)}개`,
    committedLabel: '선택됨',
    allDownWhy: (count) =>
      count === 0 ? '' : `선택된 명령 ${formatNumber(count)}개는 디스크에 남아 있습니다.`,
    notCommitted: (author, command) =>
      `2단계: ${author}의 ${appendKoreanParticle(`“${command}”`, '이/가')} 제안되었습니다.`,
    notCommittedWhy: (holders, of, needed) =>
      holders < needed
        ? `수락자 ${of}개 중 ${holders}개가 수락했습니다. 정족수(quorum)는 ${needed}개입니다.`
        : `수락자 ${of}개 중 ${holders}개가 수락했지만, 리더는 아직 모릅니다.`,
    committed: (author, command) =>
      `${author}의 ${appendKoreanParticle(`“${command}”`, '이/가')} 선택되었습니다.`,
    committedWhy: () => '2단계에서 정족수가 수락했으므로 이 슬롯에 다른 값은 선택(chosen)될 수 없습니다.',
    committedOnRetry: '처음 슬롯은 다른 값이 차지했지만, 클라이언트가 재시도해 뒤 슬롯에서 선택되었습니다.',
    committedInARow: (count) => `${formatNumber(count)}건 연속 선택되었습니다.`,
    overwrittenWhy: '그 슬롯에서 선택되지 않은 값이어서 더 큰 제안 번호의 값으로 바뀌었습니다.',
    ownCommitted: (command) => `내 명령 ${appendKoreanParticle(`“${command}”`, '이/가')} 선택되었습니다.`,
    appended: (leader, command, missing) =>
      `${appendKoreanParticle(leader ?? '내 노드', '이/가')} ${appendKoreanParticle(`“${command}”`, '을/를')} 제안했고, 수락이 ${missing}개 더 필요합니다.`,
    solidEntry: '실선: 선택됨',
    dashedEntry: '점선: 수락됨',
    committedEntry: '선택됨',
    uncommittedEntry: '수락됨',
    pauseAtCommit: '명령이 선택될 때',
  },
  electedWhy: (_, epoch) =>
    `1단계 완료: 정족수 이상이 ${formatNumber(epoch)}보다 작은 제안 번호(ballot)는 거절하기로 약속했습니다.`,
  noLeaderWhy: '먼저 타임아웃된 노드가 더 큰 제안 번호로 1단계(준비)를 시작합니다.',
  leaderChanges: {
    'phase-1': {
      text: (names) => `1단계: ${appendKoreanParticle(summarizeNames(names), '이/가')} Prepare를 보냅니다.`,
      why: (ballot, needed, of) =>
        `제안 번호(ballot) ${formatNumber(ballot)}에 정족수(${of}개 중 ${needed}개)의 약속이 필요합니다.`,
    },
  },
  fields: {
    promised: '약속한 제안 번호',
    accepted: '수락했지만 선택 전인 슬롯',
  },
  events: {
    'note:ballot-won': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 1단계를 마치고 리더가 되었습니다: 정족수 이상이 이후 모든 슬롯에 대해 제안 번호 ${formatEventField(d, 'ballot')}에 약속했습니다.`,
  },
};
