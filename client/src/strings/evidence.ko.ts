import type { SlotKind } from '@quorate/shared/core';
import type { evidenceEn } from './evidence.en.js';
import { josa } from './josa.js';
import { num } from './sentence.js';

const places: { readonly [Kind in SlotKind]: (a: number, b: number) => string } = {
  'pre-prepare': (view, sequence) => `뷰 ${num(view)}, 순번 ${num(sequence)}에서 제안한 것`,
  prepare: (view, sequence) => `뷰 ${num(view)}, 순번 ${num(sequence)}에서 동의한 것`,
  checkpoint: (sequence) => `순번 ${num(sequence)}에서의 상태`,
  'new-view': (view) => `뷰 ${num(view)}의 시작`,
  entry: (term, index) => `임기 ${num(term)}의 ${num(index)}번 항목`,
  vote: (term) => `임기 ${num(term)}의 투표`,
  broadcast: (_incarnation, sequence) => `${num(sequence)}번 메시지의 내용`,
  accept: (ballot) => `${num(ballot)}번 제안의 값`,
  accepted: (ballot) => `${num(ballot)}번 제안에서 수락한 값`,
  value: (ballot, slot) => `${num(ballot)}번 제안, ${num(slot)}번 슬롯의 값`,
  transaction: (epoch, counter) => `에포크 ${num(epoch)}의 ${num(counter)}번 트랜잭션`,
  promise: (epoch) => `에포크 ${num(epoch)}의 약속`,
};

const fields: { readonly [field: string]: string } = {
  '': '내용',
  digest: '다이제스트',
  sequence: '순번',
  view: '뷰',
  viewChanges: '뷰 변경',
  prePrepare: 'pre-prepare',
  prePrepares: 'pre-prepare 목록',
};

/** Nodes that have contradicted themselves, in Korean. */
export const evidenceKo: typeof evidenceEn = {
  title: '증거',
  summaries: {
    signed: (names, count) => {
      if (names !== null) return `${names.join(', ')}: 스스로 한 서명이 거짓말을 증명합니다`;
      return count === 1
        ? '누군가의 서명이 스스로 거짓말을 증명합니다'
        : `노드 ${count}개의 서명이 스스로 거짓말을 증명합니다`;
    },
    unsigned: (names, count) => {
      if (names !== null) return `${josa(names.join(', '), '이/가')} 서로 다른 말을 했습니다`;
      return count === 1
        ? '누군가 두 노드에게 서로 다른 말을 했습니다'
        : `노드 ${count}개가 서로 다른 말을 했습니다`;
    },
  },
  showWho: '누구인지 보기',
  show: '보기',
  none: '이 실행에는 없습니다.',
  field: (name) => fields[name] ?? name,
  says: (name, place) => `${josa(name, '이/가')} 두 가지로 말했습니다: ${place}`,
  conflicting: (name, message, view, sequence) =>
    `${josa(name, '이/가')} 뷰 ${num(view)}, 순번 ${num(sequence)}에서 서로 모순되는 ${message} 두 개에 서명했습니다.`,
  request: '요청',
  commands: (commands) =>
    commands.length === 0 ? '빈 요청(null)' : commands.map((command) => `“${command}”`).join(', '),
  place: (kind, a, b) => (Object.hasOwn(places, kind) ? places[kind as SlotKind](a, b) : kind),
  statement: (which) => `진술 ${which}`,
  passedOn: (name) => `${josa(name, '이/가')} 전함`,
  wasTold: (name) => `${josa(name, '이/가')} 들은 말`,
  signature: '서명',
  signed: (name) => `둘 다 ${josa(name, '이/가')} 서명했습니다. 누구나 확인할 수 있어요.`,
  unsigned: '서명이 없습니다. 각자 들었다는 말일 뿐, 아무도 증명할 수 없어요.',
  foundBy: (name) => `${josa(name, '이/가')} 찾았고, 이 탭이 확인했습니다.`,
  differs: '다름',
  of: (at, all) => `${all}개 중 ${at}번째`,
  earlier: '이전 증거',
  later: '다음 증거',
  save: '저장',
  saveTitle: '이 실행의 모든 증거를 JSON으로 저장합니다. 확인 방법은 docs/evidence.md에 있습니다',
};
