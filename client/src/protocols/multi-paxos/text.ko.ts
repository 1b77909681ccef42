import { formatEventField } from '../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { summarizeNames } from '../../ui/text/lists.ko.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { multiPaxosText } from './text.js';

export const multiPaxos: typeof multiPaxosText.value = {
  name: 'Multi-Paxos',
  description: '슬롯마다 Paxos로 값을 선택해 로그를 복제합니다',
  survives: '절반 미만이 다운돼도 로그에 합의합니다',
  indices: { lastIndex: '마지막 슬롯', commitIndex: '선택', appliedIndex: '적용' },
  roles: {
    preparing: '1단계: 준비',
    acceptor: '수락자',
    leading: '리더',
  },
  wording: {
    epoch: '제안 번호',
    pauseAtVote: '제안자가 약속을 받을 때',
    epochLabel: (epoch) => (epoch === 0 ? '' : `제안 번호 ${epoch}`),
    committedSoFar: '지금까지 선택된 명령',
    allDownWhy: (count) =>
      count === 0 ? '' : `선택된 명령 ${formatNumber(count)}개는 디스크에 남아 있습니다.`,
    notCommittedWhy: ({ count, of, isLowerBound }, needed) =>
      count < needed
        ? `수락자 ${of}개 중 ${isLowerBound ? '적어도 ' : ''}${count}개가 수락했습니다. 정족수(quorum)는 ${needed}개입니다.`
        : `수락자 ${of}개 중 ${isLowerBound ? '적어도 ' : ''}${count}개가 수락했지만, 리더는 아직 모릅니다.`,
    committed: (author, command) =>
      `${author}의 ${appendKoreanParticle(`“${command}”`, '이/가')} 선택되었습니다.`,
    committedWhy: () => '2단계에서 정족수가 수락했으므로 이 슬롯에 다른 값은 선택(chosen)될 수 없습니다.',
    committedOnRetry: '원래 슬롯을 다른 값이 차지해서 다시 보낸 명령입니다.',
    overwrittenWhy: '그 슬롯에서 선택되지 않은 값이어서 더 큰 제안 번호의 값으로 바뀌었습니다.',
    ownCommitted: (command) => `내 명령 ${appendKoreanParticle(`“${command}”`, '이/가')} 선택되었습니다.`,
    pauseAtCommit: '명령이 선택될 때',
  },
  electedWhy: (node, epoch) =>
    `과반수가 ${node}에게 ${formatNumber(epoch)}보다 작은 제안 번호(ballot)는 거절하겠다고 약속했습니다.`,
  noLeaderWhy: '먼저 타임아웃된 노드가 더 큰 제안 번호로 1단계(준비)를 시작합니다.',
  countdown: (seconds) => `${seconds}초 뒤 한 노드가 타임아웃되어 더 큰 제안 번호로 1단계를 시작합니다.`,
  blockedProposer: (proposer, needed) =>
    `지금의 장애가 이어지는 동안 ${appendKoreanParticle(proposer, '은/는')} 약속 ${needed}개를 모을 수 없습니다.`,
  rejectedProposer: (proposer, leader) =>
    `${appendKoreanParticle(proposer, '이/가')} 리더가 되려 하지만, ${leader}의 하트비트를 받는 노드들이 거절합니다.`,
  leaderChanges: {
    'phase-1': {
      text: (names) => `1단계: ${appendKoreanParticle(summarizeNames(names), '이/가')} Prepare를 보냅니다.`,
      why: (ballot, needed, of) =>
        `노드 ${of}개 중 ${needed}개(정족수)가 제안 번호(ballot) ${formatNumber(ballot)}에 약속해야 합니다.`,
    },
  },
  fields: {
    promised: '약속한 제안 번호',
    accepted: '수락했지만 선택 전인 슬롯',
  },
  events: {
    'note:ballot-won': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 1단계를 마치고 리더가 되었습니다: 과반수가 제안 번호 ${formatEventField(d, 'ballot')}에 약속했고, 이 약속은 이후 모든 슬롯에 적용됩니다.`,
  },
};
