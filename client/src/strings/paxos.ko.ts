import { appendKoreanParticle } from '../ui/text/josa.js';
import { summarizeNames } from '../ui/text/names.ko.js';
import {
  formatEventField,
  formatNumber,
  getNodeNameFromField,
  getReportingNodeNames,
} from '../ui/text/sentence.js';
import type { ballotsEn, paxosNotesEn, proposeEn } from './paxos.en.js';

/** Korean text for the table of Paxos ballots. */
export const ballotsKo: typeof ballotsEn = {
  promised: '약속',
  accepted: '수락',
  chosen: '학습한 값',
  state: (promised, accepted) =>
    accepted === null
      ? `${formatNumber(promised)}번 약속`
      : `${accepted} 수락 · ${formatNumber(promised)}번 약속`,
  learned: (value) => `${value} 학습`,
  nothingChosen: '아직 선택된 값 없음',
  nothing: '아직 수락된 값이 없습니다.',
  progress: (value, votes, quorum, ballot) =>
    `“${value}”: 제안 번호 ${formatNumber(ballot)}에서 정족수 ${quorum}개 중 ${votes}개가 수락했습니다.`,
  again: (value, votes, quorum, ballot) =>
    `“${value}”: 이미 선택되었을 수 있어 다시 제안합니다. 제안 번호 ${formatNumber(ballot)}에서 정족수 ${quorum}개 중 ${votes}개가 수락했습니다.`,
  notLearned: (value, votes, ballot) =>
    `“${value}”: 제안 번호 ${formatNumber(ballot)}에서 ${votes}개가 수락해 선택되었지만, 아직 학습한 노드가 없습니다.`,
  isChosen: (value, by, known, all) =>
    `${appendKoreanParticle(by, '이/가')} 제안한 ${appendKoreanParticle(`“${value}”`, '이/가')} 선택되었습니다. ${known === all ? '모든 노드가' : `노드 ${all}개 중 ${known}개가`} 학습했습니다.`,
  conflict: (one, other) => `노드들이 서로 다른 값을 학습했습니다: “${one}”, “${other}”.`,
  of: (value, by) => `“${value}”, ${by}의 제안`,
  crashMidProposal: '2단계 도중 제안자 다운시키기',
  crashMidProposalTitle:
    '내 노드가 값을 제안하고, 다른 노드 하나가 수락하면 다운됩니다. 노드는 딱 정족수만큼 남습니다',
  crashMidProposalValue: '빨강',
  alreadyProposed: '이미 제안된 값이 있습니다. 새로 시작하세요.',
  needsFive: '이 탭을 포함해 투표 노드가 5개나 7개여야 합니다.',
  detail: {
    promised: '약속한 제안 번호',
    accepted: '수락한 제안 번호',
    acceptedValue: '수락한 값',
    acceptedBy: '수락한 값의 제안자',
    acceptedDigest: '수락한 값의 다이제스트',
    chosenValue: '선택된 값',
    chosenBy: '선택된 값의 제안자',
    chosenDigest: '선택된 값의 다이제스트',
    quorum: '정족수',
    wanted: '제안하려는 값',
  },
};

/** Korean text for proposing a Paxos value and reporting the outcome. */
export const proposeKo: typeof proposeEn = {
  title: (name) => `${name} 노드에서 값 제안`,
  placeholder: '피자',
  help: '제안된 값 중 하나만 선택됩니다.',
  pending: (value) => `${appendKoreanParticle(`“${value}”`, '을/를')} 제안하는 중…`,
  own: (value) => `${appendKoreanParticle(`“${value}”`, '이/가')} 선택되었습니다.`,
  same: (value, by) =>
    `${appendKoreanParticle(`“${value}”`, '이/가')} 선택되었습니다. ${by}도 같은 값을 제안했습니다.`,
  another: (own, value, by) =>
    `${appendKoreanParticle(`“${own}”`, '이/가')} 아니라 ${by}의 ${appendKoreanParticle(`“${value}”`, '이/가')} 선택되었습니다.`,
};

/** Korean sentences for the explanatory notes that Paxos adds to the trace, keyed by the note's code. */
export const paxosNotesKo: typeof paxosNotesEn = {
  'ballot-begun': (me, d) =>
    `1단계: ${appendKoreanParticle(me, '이/가')} 제안 번호 ${appendKoreanParticle(formatEventField(d, 'ballot'), '으로/로')} Prepare를 보냈습니다.`,
  promised: (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${formatEventField(d, 'ballot')}보다 작은 제안 번호는 거절하겠다고 ${getNodeNameFromField(d, 'to', name)}에게 약속했습니다.`,
  'ballot-refused': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'to', name)}의 제안 번호 ${appendKoreanParticle(formatEventField(d, 'ballot'), '을/를')} 거절했습니다: 이미 ${formatEventField(d, 'promised')}번에 약속했습니다.`,
  'ballot-won': (me, d) =>
    `${appendKoreanParticle(me, '이/가')} 1단계를 마치고 리더가 되었습니다: 정족수 이상이 이후 모든 슬롯에 대해 제안 번호 ${formatEventField(d, 'ballot')}에 약속했습니다.`,
  'value-free': (me, d) =>
    `2단계: 제안 번호 ${formatEventField(d, 'ballot')}의 약속에 수락된 값이 없어 ${appendKoreanParticle(me, '이/가')} ${appendKoreanParticle(`“${formatEventField(d, 'value')}”`, '을/를')} 제안합니다.`,
  'value-bound': (me, d, name) =>
    `2단계: ${appendKoreanParticle(me, '은/는')} 제안 번호 ${formatEventField(d, 'ballot')}에서 ${getNodeNameFromField(d, 'by', name)}의 ${appendKoreanParticle(`“${formatEventField(d, 'value')}”`, '을/를')} 제안해야 합니다. 제안 번호 ${formatEventField(d, 'earlier')}에서 이미 수락된 값입니다.`,
  'pre-empted': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} 제안 번호 ${appendKoreanParticle(formatEventField(d, 'ballot'), '을/를')} 포기했습니다: ${getNodeNameFromField(d, 'from', name) === me ? '자신이' : appendKoreanParticle(getNodeNameFromField(d, 'from', name), '이/가')} 이미 ${formatEventField(d, 'promised')}번에 약속했습니다.`,
  'no-ballot-left': (me) =>
    `${appendKoreanParticle(me, '은/는')} 더 제안할 수 없습니다. 비잔틴 노드가 제안 번호를 최댓값까지 올렸습니다. 새로 시작하세요.`,
  accepted: (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 제안 번호 ${formatEventField(d, 'ballot')}에서 ${appendKoreanParticle(`“${formatEventField(d, 'value')}”`, '을/를')} 수락했습니다.`,
  chosen: (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'by', name)}의 ${appendKoreanParticle(`“${formatEventField(d, 'value')}”`, '이/가')} 선택되었음을 학습했습니다.`,
};
