import { type ClaimSlotKind, getOwn } from '@quorate/protocols/core';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { byzantineText, evidenceText, manualText } from './text.js';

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
  digest: '요청',
  sequence: '순번',
  view: '뷰',
  viewChanges: 'VIEW-CHANGE 목록',
  prePrepare: 'PRE-PREPARE',
  prePrepares: 'PRE-PREPARE 목록',
};

export const byzantine: typeof byzantineText.value = {
  keepSecret: '비밀로 하기',
  equivocation: {
    primary: '일부 백업에는 받은 명령을, 나머지에는 다른 명령을 제안합니다.',
    backup: '일부 노드에는 받은 명령에, 나머지에는 다른 명령에 찬성한다고 알립니다.',
    leader: '일부 팔로워에게는 받은 명령을, 나머지에게는 다른 엔트리를 보냅니다.',
    follower: '리더가 되어야 효과가 있습니다. 그때부터 서로 다른 엔트리를 보냅니다.',
    decision: '일부 노드에 다른 값을 제안하거나 다른 값을 수락했다고 알립니다.',
    broadcast: '보내거나 중계하는 사본 일부의 내용을 바꿉니다.',
  },
  broadcasts: {
    silent: '아무것도 보내거나 중계하지 않습니다.',
  },
  choose: {
    own: '내 메시지 직접 고르기',
    other: '이 노드의 메시지 직접 고르기',
    text: '단계마다 어느 노드에 무엇을 보낼지 직접 정합니다.',
  },
  stop: '정상으로 되돌리기',
  reveal: '공개',
  setByHost: '호스트 권한으로 설정한 비잔틴 동작은 호스트나 공동 호스트만 해제할 수 있습니다.',
  unavailable: '지금은 사용할 수 없습니다.',
  tabClosed: '탭이 닫혀 있습니다. 먼저 다시 여세요.',
};

export const evidence: typeof evidenceText.value = {
  title: '증거',
  staysPrimary: '백업은 요청이 제때 실행되지 않을 때만 프라이머리를 바꿉니다.',
  proof: '증거 보기',
  showWho: '누구인지 보기',
  show: '보기',
  none: '이 실행에는 증거가 없습니다.',
  field: (name) => getOwn(fields, name) ?? name,
  equivocates: (name, place) => `${name}의 모순된 메시지: ${place}`,
  conflicting: (name, message, view, sequence) =>
    `${appendKoreanParticle(name, '이/가')} 뷰 ${formatNumber(view)}, 순번 ${formatNumber(sequence)}에서 서로 모순되는 ${message} 두 개에 서명했습니다.`,
  place: (kind, a, b) => (Object.hasOwn(places, kind) ? places[kind as ClaimSlotKind](a, b) : kind),
  statement: (which) => `메시지 ${which}`,
  copyOf: (name) => `${name}의 사본`,
  receivedBy: (name) => `${appendKoreanParticle(name, '이/가')} 받은 내용`,
  signature: '서명',
  unknownRequest: '다른 요청',
  valid: '유효함',
  version: (which) => `버전 ${which}`,
  signed: (name) =>
    `둘 다 ${appendKoreanParticle(name, '이/가')} 서명했으므로 어느 노드든 검증할 수 있습니다.`,
  unsigned: '서명이 없습니다. 받은 노드의 주장일 뿐이라 증거가 되지 못합니다.',
  foundBy: (name) => `${appendKoreanParticle(name, '이/가')} 발견했고, 이 탭이 검증했습니다.`,
  differs: '다름',
  of: (at, all) => `${all}개 중 ${at}번째`,
  earlier: '이전 증거',
  later: '다음 증거',
  save: '저장',
  saveTitle: '이 실행의 모든 증거를 JSON으로 저장합니다. 확인 방법은 docs/evidence.md에 있습니다',
};

export const manualPlay: typeof manualText.value = {
  nothing: '없음',
  byzantine: (names) => `비잔틴: ${names}`,
  picture: '정상 레플리카가 받은 메시지',
  fromTo: '송신 ↓ 수신 →',
  executed: '실행',
};
