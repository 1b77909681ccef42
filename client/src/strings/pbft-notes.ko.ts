import { appendKoreanParticle } from '../ui/text/josa.js';
import { summarizeNames } from '../ui/text/names.ko.js';
import {
  type EventSentenceFormatter,
  formatEventField,
  formatNumber,
  getNodeNameFromField,
  getReasonText,
  getReportingNodeNames,
} from '../ui/text/sentence.js';
import type { pbftNotesEn } from './pbft-notes.en.js';

const viewChangeReasons: { readonly [reason: string]: string } = {
  'request-not-executed': '요청이 타임아웃되었습니다',
  'no-new-view': '이전 뷰가 제때 시작되지 않았습니다',
  'others-left': '충분히 많은 레플리카가 뷰 변경을 요청했습니다',
  'lone-view-change': '혼자 뷰를 떠난 레플리카의 응답이 필요합니다',
  'new-view-refused': '이전 프라이머리가 잘못된 NEW-VIEW를 보냈습니다',
};

/** Korean sentences for the explanatory notes that PBFT adds to the trace, keyed by the note's code. */
export const pbftNotesKo: { readonly [Code in keyof typeof pbftNotesEn]: EventSentenceFormatter } = {
  'view-change': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 뷰 ${appendKoreanParticle(formatEventField(d, 'view'), '으로/로')} 뷰 변경을 요청했습니다: ${getReasonText(viewChangeReasons, d)}.`,
  'view-entered': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 뷰 ${formatEventField(d, 'view')}에 진입했습니다(이어받은 제안 ${formatNumber(Number(d['prePrepares']))}개).`,
  'conflicting-pre-prepare': (me, d) =>
    `${appendKoreanParticle(me, '이/가')} 순번 ${formatEventField(d, 'sequence')}에서 서로 모순된 PRE-PREPARE 두 개를 받았습니다. 둘 다 뷰 ${formatEventField(d, 'view')}의 프라이머리가 서명했습니다.`,
  'wrong-digest': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} 순번 ${formatEventField(d, 'sequence')}에 대한 ${getNodeNameFromField(d, 'from', name)}의 제안을 거절했습니다: 다이제스트가 배치와 맞지 않습니다.`,
  'batch-missing': (me, d) =>
    `${appendKoreanParticle(me, '은/는')} 순번 ${formatEventField(d, 'sequence')}의 다이제스트만 있어 배치를 요청합니다.`,
  'view-change-refused': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} 뷰 ${formatEventField(d, 'view')}에 대한 ${getNodeNameFromField(d, 'from', name)}의 VIEW-CHANGE를 거절했습니다: 증명(certificate)이 유효하지 않습니다.`,
  'new-view-incomplete': (me, d, name) =>
    `${appendKoreanParticle(me, '은/는')} 뷰 ${formatEventField(d, 'view')}에 대한 ${getNodeNameFromField(d, 'from', name)}의 NEW-VIEW를 아직 검증할 수 없습니다: 빠진 VIEW-CHANGE가 있습니다.`,
  'new-view-refused': (me, d) =>
    `${appendKoreanParticle(me, '이/가')} 뷰 ${appendKoreanParticle(formatEventField(d, 'view'), '을/를')} 떠났습니다: 프라이머리의 NEW-VIEW가 증명(certificate)과 맞지 않습니다.`,
  'checkpoint-stable': (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))}에서 순번 ${formatEventField(d, 'sequence')}의 체크포인트가 안정(stable) 상태가 되었습니다: 정족수 이상이 같은 상태입니다.`,
  'state-diverged': (me, d) =>
    `순번 ${formatEventField(d, 'sequence')}에서 ${me}의 상태가 정족수를 이룬 노드들과 다릅니다: 비잔틴 노드가 f개를 넘습니다.`,
  'state-requested': (me, d, name) =>
    `뒤처진 ${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}에게 순번 ${formatEventField(d, 'sequence')}의 상태를 요청합니다.`,
  'state-sent': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} 순번 ${formatEventField(d, 'sequence')}의 상태를 ${getNodeNameFromField(d, 'to', name)}에게 보냈습니다.`,
  'state-refused': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}에게서 받은 상태를 거절했습니다: 체크포인트 증명과 맞지 않습니다.`,
  'request-refused': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'client', name)}의 요청을 거절했습니다: 대기 중인 요청이 너무 많습니다.`,
  'read-refused': (me, d, name) =>
    `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'client', name)}의 읽기를 거절했습니다: 대기 중인 읽기가 너무 많습니다.`,
};
