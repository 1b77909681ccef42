import { appendKoreanParticle } from '../ui/text/josa.js';
import { summarizeNames } from '../ui/text/names.ko.js';
import {
  formatEventField,
  formatNumber,
  formatRangeFromFields,
  getNodeNameFromField,
  getNodeNamesFromField,
  getReasonText,
  getRejectionReasonText,
  getReportingNodeNames,
} from '../ui/text/sentence.js';
import type { EventSentenceTable } from './notes.en.js';
import { paxosNotesKo } from './paxos.ko.js';
import { pbftNotesKo } from './pbft-notes.ko.js';
import { formatEntryRange } from './run.ko.js';
import { zabNotesKo } from './zab.ko.js';

const voteRejections: { readonly [reason: string]: (to: string) => string } = {
  'older-term': (to) => `${to}의 임기가 더 낮습니다`,
  'already-voted': () => '이번 임기에 이미 투표했습니다',
  'leader-active': () => '현재 리더가 아직 동작 중입니다',
  'log-older': (to) => `${to}의 마지막 엔트리 임기가 더 낮습니다`,
  'log-shorter': (to) => `${to}의 로그가 더 짧습니다`,
};

const broadcasts = (first: number, last: number): string =>
  first === last ? `${formatNumber(last)}번` : `${formatNumber(first)}–${formatNumber(last)}번`;

const neighbourDown: { readonly [why: string]: string } = {
  failed: '응답이 없습니다',
  disconnected: '상대가 연결을 끊었습니다',
  dropped: '다른 이웃으로 교체했습니다',
};

const steppedDown: { readonly [reason: string]: string } = {
  'higher-term': '더 높은 임기를 확인했습니다',
  'no-quorum': '응답하는 노드가 정족수 미만입니다(CheckQuorum)',
  'clock-jumped': '시계가 건너뛰어 그사이 새 리더가 나왔을 수 있습니다',
  removed: '더 이상 투표 노드가 아닙니다',
};

const roles: { readonly [role: string]: string } = {
  leader: '리더',
  candidate: '후보',
  'pre-candidate': '예비 후보',
};

/** Korean sentences for the explanatory notes that protocols add to the trace, keyed by the note's code. */
export const protocolNotesKo: EventSentenceTable = {
  committed: (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${appendKoreanParticle(formatRangeFromFields(d, 'first', 'last', formatEntryRange), '을/를')} 커밋했습니다: 정족수만큼 복제되었습니다(${summarizeNames(getNodeNamesFromField(d, 'holders', name))}).`,
  'vote-granted': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 임기 ${formatEventField(d, 'term')}에서 ${getNodeNameFromField(d, 'to', name)}에게 투표했습니다.`,
  'vote-refused': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '은/는')} ${getNodeNameFromField(d, 'to', name)}에게 투표하지 않았습니다: ${getRejectionReasonText(voteRejections, d, name)}.`,
  'pre-vote-granted': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 임기 ${formatEventField(d, 'term')}의 사전 투표에서 ${getNodeNameFromField(d, 'to', name)}에게 찬성했습니다.`,
  'pre-vote-refused': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'to', name)}의 사전 투표를 거절했습니다: ${getRejectionReasonText(voteRejections, d, name)}.`,
  'read-by-lease': (me, d, name) => {
    const client = getNodeNameFromField(d, 'client', name);
    return `${appendKoreanParticle(me, '이/가')} 정족수 확인 없이 리스로 ${client === me ? '자기 클라이언트' : client}의 읽기에 응답했습니다(${formatEventField(d, 'index')}번 엔트리 기준).`;
  },
  'pre-vote-not-won': (me, d) =>
    `${appendKoreanParticle(me, '은/는')} 사전 투표에서 정족수를 채우지 못해(찬성 ${formatEventField(d, 'yes')}, 반대 ${formatEventField(d, 'no')}) 임기 ${formatEventField(d, 'term')}에 머뭅니다.`,
  'election-not-won': (me, d) =>
    `${appendKoreanParticle(me, '은/는')} 임기 ${formatEventField(d, 'term')}의 선거에서 선출되지 못했습니다(찬성 ${formatEventField(d, 'yes')}, 반대 ${formatEventField(d, 'no')}).`,
  'stepped-down': (me, d) =>
    `${appendKoreanParticle(me, '이/가')} ${roles[formatEventField(d, 'was')] ?? formatEventField(d, 'was')}에서 물러났습니다: ${getReasonText(steppedDown, d)}.`,
  'term-raised': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}의 메시지를 받고 임기를 ${appendKoreanParticle(formatEventField(d, 'term'), '으로/로')} 올렸습니다.`,
  'second-leader': (me, d, name) =>
    `임기 ${formatEventField(d, 'term')}의 리더는 ${me}인데 ${getNodeNameFromField(d, 'from', name)}도 리더라고 주장합니다.`,
  'log-truncated': (me, d) =>
    `${appendKoreanParticle(me, '이/가')} 리더의 로그와 충돌하는 ${appendKoreanParticle(formatRangeFromFields(d, 'from', 'to', formatEntryRange), '을/를')} 삭제했습니다.`,
  'append-rejected': (me, d, name) =>
    `${getNodeNameFromField(d, 'from', name)}의 로그가 ${formatEventField(d, 'prevLogIndex')}번 엔트리에서 일치하지 않아 ${appendKoreanParticle(me, '이/가')} ${formatEventField(d, 'nextIndex')}번부터 AppendEntries를 다시 보냅니다.`,
  'snapshot-sent': (me, d, name) =>
    `${getNodeNameFromField(d, 'to', name)}에게 필요한 ${formatEventField(d, 'nextIndex')}번 엔트리가 ${me}의 로그에서 압축되어 스냅샷을 보냅니다(InstallSnapshot).`,
  'learners-added': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${appendKoreanParticle(summarizeNames(getNodeNamesFromField(d, 'learners', name)), '을/를')} 학습자(learner)로 추가했습니다. 먼저 투표권 없이 로그를 따라잡습니다.`,
  'learner-caught-up': (me, d, name) =>
    `${appendKoreanParticle(getNodeNameFromField(d, 'node', name), '이/가')} ${me}의 로그를 따라잡아 투표 노드가 될 수 있습니다.`,
  'learner-too-slow': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getNodeNamesFromField(d, 'nodes', name)), '이/가')} 제때 따라잡지 못해 ${appendKoreanParticle(me, '이/가')} 멤버십 변경을 취소했습니다.`,
  'joint-entered': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} 공동 합의(joint consensus)를 시작했습니다: 이전 구성(${summarizeNames(getNodeNamesFromField(d, 'voters', name))})과 새 구성(${summarizeNames(getNodeNamesFromField(d, 'incoming', name))})의 과반수가 모두 필요합니다.`,
  'configuration-entered': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} 새 구성으로 전환했습니다. 투표 노드: ${summarizeNames(getNodeNamesFromField(d, 'voters', name))}.`,
  'configuration-rolled-back': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} 멤버십 변경을 롤백했습니다. 투표 노드: ${summarizeNames(getNodeNamesFromField(d, 'voters', name))}.`,
  'transfer-began': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'to', name)}에게 리더십을 이양합니다. 그동안 명령을 받지 않습니다.`,
  'transfer-aborted': (me, d, name) =>
    `${appendKoreanParticle(getNodeNameFromField(d, 'to', name), '이/가')} 제때 리더가 되지 못해 ${appendKoreanParticle(me, '이/가')} 리더로 남습니다.`,
  'no-term-left': (me) =>
    `${appendKoreanParticle(me, '은/는')} 후보가 될 수 없습니다. 비잔틴 노드가 임기를 최댓값까지 올렸습니다. 새로 시작하세요.`,
  'timeout-now': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}의 TimeoutNow를 받아 바로 선거를 시작합니다.`,
  'snapshot-stale': (me, d, name) =>
    `${getNodeNameFromField(d, 'from', name)}의 스냅샷은 ${appendKoreanParticle(me, '이/가')} 이미 가진 내용입니다.`,
  'broadcast-dropped': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'to', name)}에게 보낼 ${formatEventField(d, 'sequence')}번 메시지의 재전송을 중단했습니다: ACK를 받지 못한 메시지가 너무 많습니다.`,
  'relays-for-suspected': (me, d, name) =>
    `${getNodeNameFromField(d, 'origin', name)}의 다운이 의심되어 ${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 그 메시지를 대신 중계합니다.`,
  'broadcast-missed': (me, d, name) =>
    `${getNodeNameFromField(d, 'origin', name)}의 메시지 ${formatRangeFromFields(d, 'first', 'last', broadcasts)}은 ${me}에게 전달될 수 없습니다: 다른 노드의 버퍼가 가득 차 이미 삭제되었습니다.`,
  'node-suspected': (me, d, name) =>
    d['isReported'] === true
      ? `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'node', name)}의 다운을 의심합니다: 다른 노드의 장애 감지기가 보고했습니다.`
      : `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'node', name)}의 다운을 의심합니다: 장애 감지기(failure detector)가 응답을 받지 못했습니다.`,
  'node-trusted': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'node', name)}에 대한 의심을 해제했습니다.`,
  'node-confirmed': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${appendKoreanParticle(getNodeNameFromField(d, 'node', name), '을/를')} 다운으로 판정했습니다: 제때 반박이 없었습니다.`,
  'suspicion-refuted': (me, d) =>
    `${appendKoreanParticle(me, '이/가')} 인카네이션 ${appendKoreanParticle(formatEventField(d, 'incarnation'), '을/를')} 알려 다운 의심을 반박했습니다.`,
  'neighbour-down': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${appendKoreanParticle(getNodeNameFromField(d, 'node', name), '을/를')} 이웃에서 제외했습니다: ${neighbourDown[formatEventField(d, 'why')] ?? formatEventField(d, 'why')}.`,
  'candidate-failed': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${appendKoreanParticle(getNodeNameFromField(d, 'node', name), '을/를')} 이웃으로 추가하지 못했습니다: 응답이 없습니다.`,
  graft: (me, d, name) =>
    `${appendKoreanParticle(me, '은/는')} ${getNodeNameFromField(d, 'origin', name)}의 ${formatEventField(d, 'sequence')}번 메시지를 ID만 받아 ${getNodeNameFromField(d, 'to', name)}에게 요청합니다(GRAFT).`,
  'message-abandoned': (me, d, name) =>
    `${appendKoreanParticle(me, '은/는')} ${getNodeNameFromField(d, 'origin', name)}의 ${formatEventField(d, 'sequence')}번 메시지를 더 요청할 이웃이 없어 안티 엔트로피(anti-entropy)를 기다립니다.`,
  'tree-optimized': (me, d, name) =>
    `${appendKoreanParticle(me, '은/는')} 이제 ${getNodeNameFromField(d, 'from', name)} 대신 ${getNodeNameFromField(d, 'to', name)}에게서 메시지를 받습니다: ${formatEventField(d, 'fewer')}홉 더 짧습니다.`,
  'gap-abandoned': (me, d, name) =>
    `${appendKoreanParticle(me, '은/는')} ${getNodeNameFromField(d, 'origin', name)}의 메시지 ${formatRangeFromFields(d, 'from', 'to', broadcasts)}을 더는 기다리지 않습니다.`,
  'origin-refused': (me, d, name) =>
    `${appendKoreanParticle(me, '은/는')} ${getNodeNameFromField(d, 'origin', name)}의 메시지를 받지 않습니다: 추적 중인 송신자가 너무 많습니다.`,
  ...paxosNotesKo,
  ...pbftNotesKo,
  ...zabNotesKo,
};
