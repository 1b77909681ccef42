import type { ClaimSlotKind } from '@quorate/shared/core';
import { appendKoreanParticle } from '../ui/text/josa.js';
import { formatNumber } from '../ui/text/sentence.js';
import type { evidenceEn } from './evidence.en.js';

const places: { readonly [Kind in ClaimSlotKind]: (a: number, b: number) => string } = {
  'pre-prepare': (view, sequence) => `뷰 ${formatNumber(view)}, 순번 ${formatNumber(sequence)}의 PRE-PREPARE`,
  prepare: (view, sequence) => `뷰 ${formatNumber(view)}, 순번 ${formatNumber(sequence)}의 PREPARE`,
  checkpoint: (sequence) => `순번 ${formatNumber(sequence)}의 체크포인트`,
  'new-view': (view) => `뷰 ${formatNumber(view)}의 NEW-VIEW`,
  entry: (term, index) => `임기 ${formatNumber(term)}의 ${formatNumber(index)}번 엔트리`,
  vote: (term) => `임기 ${formatNumber(term)}의 투표`,
  broadcast: (_incarnation, sequence) => `${formatNumber(sequence)}번 메시지의 내용`,
  accept: (ballot) => `제안 번호 ${formatNumber(ballot)}의 값`,
  accepted: (ballot) => `제안 번호 ${formatNumber(ballot)}에서 수락한 값`,
  value: (ballot, slot) => `제안 번호 ${formatNumber(ballot)}, ${formatNumber(slot)}번 슬롯의 값`,
  transaction: (epoch, counter) => `에포크 ${formatNumber(epoch)}의 ${formatNumber(counter)}번 트랜잭션`,
  promise: (epoch) => `에포크 ${formatNumber(epoch)}의 약속`,
};

const fields: { readonly [field: string]: string } = {
  '': '내용',
  digest: '다이제스트',
  sequence: '순번',
  view: '뷰',
  viewChanges: 'VIEW-CHANGE 목록',
  prePrepare: 'PRE-PREPARE',
  prePrepares: 'PRE-PREPARE 목록',
};

/** Korean text for the evidence that a node has equivocated. */
export const evidenceKo: typeof evidenceEn = {
  title: '증거',
  summaries: {
    signed: (names, count) =>
      `${appendKoreanParticle(names === null ? `노드 ${count}개` : names.join(', '), '이/가')} 비잔틴임이 서명으로 증명되었습니다`,
    unsigned: (names, count) =>
      `${appendKoreanParticle(names === null ? `노드 ${count}개` : names.join(', '), '이/가')} 모순된 메시지를 보냈다는 보고가 있습니다`,
  },
  showWho: '누구인지 보기',
  show: '보기',
  none: '이 실행에는 증거가 없습니다.',
  field: (name) => fields[name] ?? name,
  equivocates: (name, place) => `${name}의 모순된 메시지: ${place}`,
  conflicting: (name, message, view, sequence) =>
    `${appendKoreanParticle(name, '이/가')} 뷰 ${formatNumber(view)}, 순번 ${formatNumber(sequence)}에서 서로 모순되는 ${message} 두 개에 서명했습니다.`,
  request: '요청',
  commands: (commands) =>
    commands.length === 0 ? '빈 요청(null)' : commands.map((command) => `“${command}”`).join(', '),
  place: (kind, a, b) => (Object.hasOwn(places, kind) ? places[kind as ClaimSlotKind](a, b) : kind),
  statement: (which) => `메시지 ${which}`,
  passedOn: (name) => `${name} 경유`,
  receivedBy: (name) => `${appendKoreanParticle(name, '이/가')} 받은 내용`,
  signature: '서명',
  signed: (name) =>
    `둘 다 ${appendKoreanParticle(name, '이/가')} 서명했으므로 어느 노드든 검증할 수 있습니다.`,
  unsigned: '서명이 없습니다. 수신자의 주장일 뿐이어서 증명할 수 없습니다.',
  foundBy: (name) => `${appendKoreanParticle(name, '이/가')} 발견했고, 이 탭이 검증했습니다.`,
  differs: '다름',
  of: (at, all) => `${all}개 중 ${at}번째`,
  earlier: '이전 증거',
  later: '다음 증거',
  save: '저장',
  saveTitle: '이 실행의 모든 증거를 JSON으로 저장합니다. 확인 방법은 docs/evidence.md에 있습니다',
};
