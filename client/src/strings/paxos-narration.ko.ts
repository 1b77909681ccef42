import { appendKoreanParticle } from '../ui/text/josa.js';
import { formatNumber } from '../ui/text/sentence.js';
import type { paxosNarrationEn } from './paxos-narration.en.js';

/** Korean text for the narration of single-decree Paxos. */
export const paxosNarrationKo: typeof paxosNarrationEn = {
  timeline: {
    prepares: (node) => `${node} 준비 요청`,
    proposes: (value) => `${value} 제안됨`,
    bound: (value) => `${value} 이어받음`,
    chosen: (value) => `${value} 선택됨`,
  },
  nothing: '아직 선택된 값이 없습니다.',
  nothingWhy: '어느 노드든 값을 제안할 수 있습니다. 하나만 선택(chosen)되고, 그 뒤로는 바뀌지 않습니다.',
  noQuorum: '정족수 미달로 값을 선택할 수 없습니다.',
  prepares: (node) => `1단계: ${appendKoreanParticle(node, '이/가')} Prepare를 보냅니다.`,
  preparesHigher: (node, older) =>
    `1단계: ${appendKoreanParticle(node, '이/가')} ${older}보다 큰 제안 번호로 준비합니다.`,
  preparesWhy: (promises, of, ballot) =>
    `수락자 ${of}개 중 ${promises}개가 ${formatNumber(ballot)}보다 작은 제안 번호(ballot)는 거절하기로 약속했습니다.`,
  proposes: (node, value) =>
    `2단계: ${appendKoreanParticle(node, '이/가')} ${appendKoreanParticle(`“${value}”`, '을/를')} 제안합니다.`,
  proposesWhy: (votes, of, needed) =>
    votes < needed
      ? `수락자 ${of}개 중 ${votes}개가 수락(accept)했습니다. 정족수는 ${needed}개입니다.`
      : `수락자 ${of}개 중 ${votes}개가 수락해 정족수를 채웠지만, 아직 이를 학습한 노드는 없습니다.`,
  bound: (node, value) =>
    `2단계: ${appendKoreanParticle(node, '은/는')} ${appendKoreanParticle(`“${value}”`, '을/를')} 제안해야 합니다.`,
  boundWhy: (votes, of) =>
    `약속에 담겨 온 값이라 이미 선택되었을 수 있습니다. 지금 ${of}개 중 ${votes}개가 수락했습니다.`,
  accepted: (value) => `${appendKoreanParticle(`“${value}”`, '을/를')} 수락한 노드가 있습니다.`,
  acceptedWhy: '지금은 제안자가 없습니다. 다음 제안자는 1단계에서 이미 수락된 값이 있는지부터 확인합니다.',
  chosen: (value) => `${appendKoreanParticle(`“${value}”`, '이/가')} 선택되었습니다.`,
  chosenWhy: (votes, of) =>
    `${of}개 중 ${votes}개가 수락해 정족수를 채웠습니다. 이후 어떤 제안도 이 값을 바꾸지 못합니다.`,
  stays: (value) => `선택된 값 ${appendKoreanParticle(`“${value}”`, '은/는')} 그대로입니다.`,
};
