import { appendKoreanParticle } from '../ui/text/josa.js';
import { formatNumber } from '../ui/text/sentence.js';
import { evidenceKo } from './evidence.ko.js';
import type { safetyEn } from './safety.en.js';

const names: { readonly [invariant: string]: string } = {
  'one-prepared': '순번당 요청 하나',
  'election-safety': '선거 안전성',
  'one-vote-per-term': '임기당 한 표',
  'state-machine-safety': '상태 머신 안전성',
  'commit-monotonic': '적용 인덱스 단조 증가',
  'term-monotonic': '임기 단조 증가',
  agreement: '일치성',
  'executed-in-order': '순서대로 실행',
  'one-primary-per-view': '뷰당 프라이머리 하나',
  'view-monotonic': '뷰 단조 증가',
  'no-duplication': '중복 없음',
  'one-value-per-ballot': '제안 번호당 값 하나',
  'one-value-chosen': '값 하나만 선택',
  'promise-kept': '약속 준수',
  'fresh-reads': '최신 읽기',
  'one-leader-per-epoch': '에포크당 리더 하나',
  'one-promise-per-epoch': '에포크당 약속 하나',
  'epochs-monotonic': '에포크 단조 증가',
  integrity: '무결성',
  fifo: 'FIFO 순서',
  'fifo-order': 'FIFO 순서',
};

const sentences: { readonly [invariant: string]: string } = {
  'one-prepared': '한 뷰의 한 순번에서 prepared 상태가 되는 배치는 최대 하나입니다.',
  'election-safety': '한 임기에 리더는 최대 하나입니다.',
  'one-vote-per-term': '노드는 한 임기에 최대 한 후보에게 투표합니다.',
  'state-machine-safety': '같은 인덱스에 서로 다른 명령을 적용하는 노드는 없습니다.',
  'commit-monotonic': '노드가 동작하는 동안 적용 인덱스는 줄어들지 않습니다.',
  'term-monotonic': '노드는 이전 임기로 돌아가지 않습니다.',
  agreement: '두 노드가 같은 위치에서 서로 다른 명령을 실행하지 않습니다.',
  'executed-in-order': '명령을 누락이나 중복 없이 순서대로 실행합니다.',
  'one-primary-per-view': '한 뷰에 프라이머리는 최대 하나입니다.',
  'view-monotonic': '레플리카는 이전 뷰로 돌아가지 않습니다.',
  'one-value-per-ballot': '한 제안 번호로는 한 값만 제안됩니다.',
  'one-value-chosen': '선택되는 값은 하나뿐입니다.',
  'fresh-reads': '읽기에는 그 전에 커밋된 쓰기가 모두 반영됩니다.',
  'promise-kept': '수락자는 약속한 것보다 번호가 작은 제안을 수락하지 않습니다.',
  'one-leader-per-epoch': '한 에포크에 리더는 최대 하나입니다.',
  'one-promise-per-epoch': '노드는 한 에포크를 한 리더에게만 약속합니다.',
  'epochs-monotonic': '약속한 에포크와 현재 에포크는 줄어들지 않습니다.',
  'no-duplication': '노드는 같은 메시지를 두 번 전달하지 않습니다.',
  integrity: '브로드캐스트된 메시지만, 내용 그대로 전달됩니다.',
  fifo: '보낸 순서대로 전달됩니다.',
  'fifo-order': '보낸 순서대로 전달됩니다.',
};

/** Korean text for the safety panel, which shows whether each invariant holds. */
export const safetyKo: typeof safetyEn = {
  title: '안전성',
  holdInShort: (all) => `불변식 ${all}개 유지`,
  violatedInShort: (violated) => `불변식 ${violated}개 위반`,
  byzantineInShort: '비잔틴 장애',
  isViolated: (invariant) => `불변식 위반: ${invariant}.`,
  violation: {
    title: '일치성(agreement)이 위반되었습니다.',
    conflict: (sequence, first, second) =>
      `순번 ${formatNumber(sequence)}에서 ${first.nodes.join(', ')}의 요청은 ${evidenceKo.commands(first.commands)}, ${second.nodes.join(', ')}의 요청은 ${evidenceKo.commands(second.commands)}입니다.`,
    byzantine: (names, all, tolerated) =>
      `비잔틴 노드: ${names.join(', ')}(${all}개 중 ${names.length}개). n ≥ 3f + 1이므로 허용 한도는 f = ${tolerated}입니다.`,
  },
  byzantineWhy: '정상 노드는 모순된 메시지(equivocation)를 보내지 않습니다. 어느 노드일까요?',
  toNow: '현재로',
  nameOf: (invariant) => names[invariant] ?? invariant,
  sentenceOf: (invariant, english) => sentences[invariant] ?? english,
  verdicts: { holds: '유지', violated: '위반', unchecked: '아직 판단 불가' },
  allHold: (all) => `불변식(invariant) ${all}개가 모두 유지됩니다`,
  someHold: (some, all) => `불변식 ${all}개 중 ${some}개가 유지되고, 나머지는 아직 판단할 수 없습니다`,
  someViolated: (some, all) => `불변식 ${all}개 중 ${some}개가 위반되었습니다`,
  uncheckable: '검사할 수 없습니다',
  incomplete: (missing) => `위반은 없지만 보고 ${missing}개가 빠졌습니다`,
  unless: (who, tolerated, all) =>
    who.length === 0
      ? `노드 ${all}개 중 비잔틴 노드가 ${tolerated}개를 넘습니다`
      : `노드 ${all}개 중 비잔틴 노드가 ${tolerated}개를 넘거나, ${who.join(' 또는 ')}의 보고가 거짓입니다`,
  eitherWay: (who) =>
    `비잔틴 노드가 다른 노드를 속였거나, ${who.length === 0 ? '여러 노드' : who.join(' 또는 ')}의 보고가 거짓입니다`,
  clocks: '리스는 시계 오차가 작아야 안전한데, 오차가 큰 시계가 있습니다',
  tooMany: (known, all, protocol, tolerated) =>
    `노드 ${all}개 중 ${known}개가 비잔틴으로 밝혀졌고, ${appendKoreanParticle(protocol, '은/는')} ${tolerated === 0 ? '하나도 견디지 못합니다' : `f = ${tolerated}개까지 견딥니다`}`,
  tolerance: (byzantineNodes) =>
    byzantineNodes === 0
      ? '이 클러스터는 비잔틴 노드를 견디지 못합니다.'
      : `이 클러스터는 비잔틴 노드를 f = ${byzantineNodes}개까지 견딥니다(n ≥ 3f + 1).`,
  leftOut: (count) => `비잔틴으로 밝혀진 노드 ${count}개의 보고는 제외했습니다.`,
  andMore: (more) => `외 ${more}건.`,
  show: (who) => `${who}에서 보기`,
  reasons: {
    leads: (one, other, epoch) =>
      `${appendKoreanParticle(one, '과/와')} ${appendKoreanParticle(other, '이/가')} 모두 ${epoch}의 리더입니다.`,
    votes: (me, one, other, epoch) =>
      `${appendKoreanParticle(me, '이/가')} ${epoch}에서 ${appendKoreanParticle(one, '과/와')} ${appendKoreanParticle(other, '을/를')} 모두 지지했습니다.`,
    stale: (me, client, read, other, decided) =>
      `오래된 읽기: ${appendKoreanParticle(me, '이/가')} 리스로 ${client === me ? '자기 클라이언트' : client}에게 ${read}번 엔트리 기준으로 응답했지만, ${other}에게는 이미 ${decided}번 엔트리가 있었습니다.`,
    chosen: (one, other) =>
      `${appendKoreanParticle(one.join(', '), '이/가')} 학습한 값이 ${other.join(', ')}의 값과 다릅니다.`,
    accepted: (ballot, one, other) =>
      `제안 번호 ${ballot}에서 ${appendKoreanParticle(one.join(', '), '이/가')} 수락한 값이 ${other.join(', ')}의 값과 다릅니다.`,
    applied: (index, one, a, other, b) =>
      `${index}번 엔트리 적용 후 저장소 다이제스트가 ${one.join(', ')}에서는 ${a}, ${other.join(', ')}에서는 ${b}입니다.`,
    prepared: (view, number, one, other) =>
      `뷰 ${view}, 순번 ${number}에서 ${appendKoreanParticle(one.join(', '), '이/가')} prepare한 요청이 ${other.join(', ')}의 요청과 다릅니다.`,
    committed: (sequence, one, other) =>
      `순번 ${sequence}에서 ${appendKoreanParticle(one.join(', '), '이/가')} 커밋한 요청이 ${other.join(', ')}의 요청과 다릅니다.`,
    inOrder: (me, now, before) =>
      `${appendKoreanParticle(me, '이/가')} ${before}번 엔트리 바로 다음에 ${now}번을 적용했습니다.`,
    epoch: (me, before, now) =>
      `${appendKoreanParticle(me, '이/가')} ${before}에서 ${appendKoreanParticle(now, '으로/로')} 되돌아갔습니다.`,
    twice: (me) => `${appendKoreanParticle(me, '이/가')} 같은 메시지를 두 번 전달했습니다.`,
    content: (one, other) =>
      `메시지 ID가 같은데 ${one.join(', ')}에 전달된 내용이 ${other.join(', ')}에 전달된 내용과 다릅니다.`,
    fifo: (me, now, before) =>
      `${appendKoreanParticle(me, '이/가')} ${before}번 메시지 다음에 ${now}번을 전달했습니다.`,
  },
};
