import { evidenceKo } from './evidence.ko.js';
import { josa } from './josa.js';
import type { safetyEn } from './safety.en.js';
import { num } from './sentence.js';

const names: { readonly [rule: string]: string } = {
  'one-prepared': '한 순번에 한 요청',
  'election-safety': '선거 안전성',
  'one-vote-a-term': '한 임기에 한 표',
  'state-machine-safety': '상태 기계 안전성',
  'commit-never-back': '적용은 뒤로 가지 않음',
  'term-never-back': '임기는 뒤로 가지 않음',
  agreement: '합의',
  'executed-in-order': '순서대로 실행',
  'one-primary-a-view': '한 뷰에 프라이머리 하나',
  'view-never-back': '뷰는 뒤로 가지 않음',
  'no-duplication': '중복 없음',
  'one-value-a-ballot': '한 번호에 한 값',
  'one-value-chosen': '하나의 결정',
  'promise-kept': '약속은 지켜짐',
  'fresh-reads': '최신 읽기',
  'one-leader-an-epoch': '한 에포크에 리더 하나',
  'one-promise-an-epoch': '에포크 약속은 하나에게',
  'epoch-never-back': '에포크는 뒤로 가지 않음',
  integrity: '무결성',
  fifo: 'FIFO 순서',
  'fifo-order': 'FIFO 순서',
};

const sentences: { readonly [rule: string]: string } = {
  'one-prepared': '한 뷰의 한 순번에서 prepared가 되는 요청 묶음은 많아야 하나입니다.',
  'election-safety': '한 임기에 리더는 많아야 하나입니다.',
  'one-vote-a-term': '서버는 한 임기에 많아야 한 후보에게 투표합니다.',
  'state-machine-safety': '같은 인덱스에 서로 다른 명령을 적용하는 서버는 없습니다.',
  'commit-never-back': '서버가 살아 있는 동안 적용은 뒤로 가지 않습니다.',
  'term-never-back': '서버는 이전 임기로 돌아가지 않습니다.',
  agreement: '같은 자리에서 서로 다른 것을 실행하는 노드는 없습니다.',
  'executed-in-order': '빠짐도 중복도 없이 차례로 실행합니다.',
  'one-primary-a-view': '한 뷰에 프라이머리는 많아야 하나입니다.',
  'view-never-back': '레플리카는 이전 뷰로 돌아가지 않습니다.',
  'one-value-a-ballot': '한 제안 번호로는 한 값만 제안됩니다.',
  'one-value-chosen': '결정되는 값은 하나뿐입니다.',
  'fresh-reads': '읽기는 묻기 전에 커밋된 것을 모두 보여 줍니다.',
  'promise-kept': '약속한 번호보다 낮은 제안은 수락하지 않습니다.',
  'one-leader-an-epoch': '한 에포크에 리더는 많아야 하나입니다.',
  'one-promise-an-epoch': '서버는 한 에포크를 한 리더에게만 약속합니다.',
  'epoch-never-back': '약속한 에포크와 따르는 에포크는 뒤로 가지 않습니다.',
  'no-duplication': '노드는 같은 것을 두 번 전달하지 않습니다.',
  integrity: '보낸 것만, 보낸 내용 그대로 전달됩니다.',
  fifo: '보낸 순서대로 전달됩니다.',
  'fifo-order': '보낸 순서대로 전달됩니다.',
};

/** The safety panel, in Korean. */
export const safetyKo: typeof safetyEn = {
  title: '안전성',
  holdInShort: (all) => `규칙 ${all}개 지켜짐`,
  brokenInShort: (broken) => `규칙 ${broken}개 깨짐`,
  liesInShort: '누군가 거짓말함',
  isBroken: (rule) => `규칙이 깨졌습니다: ${rule}.`,
  violation: {
    title: '합의(agreement)가 깨졌습니다.',
    conflict: (sequence, first, second) =>
      `순번 ${num(sequence)}에서 ${first.nodes.join(', ')}의 요청은 ${evidenceKo.commands(first.commands)}, ${second.nodes.join(', ')}의 요청은 ${evidenceKo.commands(second.commands)}입니다.`,
    byzantine: (names, all, tolerated) =>
      `비잔틴 노드: ${names.join(', ')} (${all}개 중 ${names.length}개, 허용 한도 f = ${tolerated}).`,
  },
  liesWhy: '둘 다 참일 수 없는 말을 했습니다. 누구일까요?',
  toNow: '지금으로',
  nameOf: (rule) => names[rule] ?? rule,
  sentenceOf: (rule, english) => sentences[rule] ?? english,
  verdicts: { holds: '지켜짐', broken: '깨짐', untold: '아직 알 수 없음' },
  allHold: (all) => `규칙 ${all}개가 모두 지켜집니다`,
  someHold: (some, all) => `규칙 ${all}개 중 ${some}개가 지켜지고, 나머지는 아직 알 수 없습니다`,
  someBroken: (some, all) => `규칙 ${all}개 중 ${some}개가 깨졌습니다`,
  unjudged: '판단할 수 없습니다',
  incomplete: (missing) => `깨진 것은 없지만 보고 ${missing}개가 빠졌습니다`,
  unless: (who, borne, all) =>
    who.length === 0
      ? `${all}명 중 ${borne}명보다 많은 노드가 거짓말합니다`
      : `${all}명 중 ${borne}명보다 많은 노드가 거짓말하거나, ${who.join(' 또는 ')}의 보고가 거짓입니다. 아직은 아무도 알 수 없습니다`,
  eitherWay: (who) =>
    who.length === 0
      ? '한 노드가 다른 노드들을 속였거나, 여럿의 보고가 거짓입니다. 어느 쪽인지는 아무도 알 수 없습니다'
      : `한 노드가 다른 노드들을 속였거나, ${who.join(' 또는 ')}의 보고가 거짓입니다. 어느 쪽인지는 아무도 알 수 없습니다`,
  clocks: '리스는 시계를 믿는 약속인데, 어느 시계가 틀렸습니다',
  tooMany: (known, all, protocol, borne) =>
    `${all}명 중 ${known}명이 거짓말쟁이로 밝혀졌고, ${josa(protocol, '은/는')} ${borne === 0 ? '한 명도 견디지 못합니다' : `${borne}명까지 견딥니다`}`,
  borne: (liars) =>
    liars === 0
      ? '이 프로토콜은 모든 노드를 믿으며, 거짓말쟁이를 견디지 못합니다.'
      : `이만한 투표자로는 거짓말쟁이 ${liars}명까지 견딥니다.`,
  leftOut: (count) => `거짓말쟁이로 밝혀진 노드 ${count}개의 보고는 뺐습니다.`,
  andMore: (more) => `외 ${more}건.`,
  show: (who) => `${who}에서 보기`,
  reasons: {
    leads: (one, other, reign) => `${josa(one, '과/와')} ${josa(other, '이/가')} 모두 ${reign}의 리더입니다.`,
    votes: (me, one, other, reign) =>
      `${josa(me, '이/가')} ${reign}에서 ${josa(one, '과/와')} ${other} 모두에게 약속했습니다.`,
    stale: (me, client, read, other, decided) =>
      `${josa(me, '이/가')} 리스를 믿고 ${client === me ? '자기 사용자' : client}에게 ${read}번 항목까지로 답했는데, ${other}에는 이미 ${decided}번 항목이 있었습니다.`,
    decided: (one, other) =>
      `${josa(one.join(', '), '이/가')} 결정으로 아는 값이 ${other.join(', ')}의 것과 다릅니다.`,
    accepted: (ballot, one, other) =>
      `${ballot}번 제안에서 ${josa(one.join(', '), '이/가')} 수락한 값이 ${other.join(', ')}의 것과 다릅니다.`,
    applied: (index, one, a, other, b) =>
      `항목 ${index} 다음의 저장소가 ${one.join(', ')}에서는 ${a}, ${other.join(', ')}에서는 ${b}입니다.`,
    prepared: (view, number, one, other) =>
      `뷰 ${view}의 순번 ${number}에서 prepared가 된 요청이 ${one.join(', ')}와 ${other.join(', ')}에서 서로 다릅니다.`,
    committed: (sequence, one, other) =>
      `순번 ${sequence}에서 ${josa(one.join(', '), '이/가')} 커밋한 요청이 ${other.join(', ')}의 것과 다릅니다.`,
    inOrder: (me, now, before) => `${josa(me, '이/가')} 항목 ${before} 바로 다음에 ${now}번을 적용했습니다.`,
    reign: (me, before, now) => `${josa(me, '이/가')} ${before}에서 ${josa(now, '으로/로')} 되돌아갔습니다.`,
    twice: (me) => `${josa(me, '이/가')} 같은 것을 두 번 전달했습니다.`,
    content: (one, other) =>
      `${one.join(', ')}에 전달된 내용이 같은 이름으로 ${other.join(', ')}에 전달된 것과 다릅니다.`,
    fifo: (me, now, before) => `${josa(me, '이/가')} ${before}번 다음에 ${now}번을 전달했습니다.`,
  },
};
