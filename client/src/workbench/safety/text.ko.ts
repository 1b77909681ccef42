import { appendKoreanParticle } from '../../ui/text/josa.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { safetyText } from './text.js';

const listCommands = (commands: readonly string[]): string =>
  commands.length === 0 ? '빈 값(no-op)' : commands.map((command) => `“${command}”`).join(', ');

export const safety: typeof safetyText.value = {
  title: '안전성',
  paperInvariants: (figure) => `Raft 논문의 그림 ${figure}`,
  otherInvariants: '그 밖의 검사',
  details: '자세히',
  dismiss: '알림 닫기',
  holdInShort: (all) => `불변식 ${all}개 유지`,
  violatedInShort: (violated) => `불변식 ${violated}개 위반`,
  isViolated: (invariant) => `“${invariant}” 불변식이 깨졌습니다.`,
  violations: {
    'fresh-reads': '오래된 읽기(stale read)가 발생했습니다.',
    agreement: '두 노드가 서로 다른 명령을 실행했습니다.',
    'commit-monotonic': '노드의 적용 인덱스가 줄었습니다.',
    'no-duplication': '같은 메시지가 두 번 전달되었습니다.',
    integrity: '위조되거나 변조된 메시지가 전달되었습니다.',
    fifo: '메시지가 보낸 순서와 다르게 전달되었습니다.',
    'fifo-order': '메시지가 보낸 순서와 다르게 전달되었습니다.',
    'election-safety': '한 임기에 리더가 둘입니다.',
    'leader-append-only': '리더가 자기 로그의 엔트리를 지웠습니다.',
    'log-matching': '두 로그의 내용이 서로 다릅니다.',
    'leader-completeness': '커밋된 엔트리가 리더의 로그에서 빠졌습니다.',
    'at-most-once': '같은 명령이 두 번 실행되었습니다.',
    'one-vote-per-term': '한 노드가 한 임기에 두 번 투표했습니다.',
    'state-machine-safety': '두 노드가 서로 다른 엔트리를 적용했습니다.',
    'term-monotonic': '노드의 임기가 줄었습니다.',
    'one-value-per-ballot': '한 제안 번호에 값이 둘입니다.',
    'one-value-chosen': '서로 다른 두 값이 선택되었습니다.',
    'promise-kept': '수락자가 약속을 어겼습니다.',
    'one-leader-per-epoch': '한 에포크에 리더가 둘입니다.',
    'one-promise-per-epoch': '한 노드가 같은 에포크를 두 리더에게 약속했습니다.',
    'epochs-monotonic': '노드의 에포크가 줄었습니다.',
    'one-prepared': '두 요청이 같은 순번을 받았습니다.',
    'executed-in-order': '요청이 순번과 다르게 실행되었습니다.',
    'one-primary-per-view': '한 뷰에 프라이머리가 둘입니다.',
    'view-monotonic': '레플리카의 뷰 번호가 줄었습니다.',
  },
  violation: {
    title: (index) => `${index === null ? '' : `${formatNumber(index)}번 엔트리에서 `}일치성 위반.`,
    lasts: '이번 실행은 이미 일치성이 깨져 아무것도 보장되지 않습니다.',
    conflict: (one, value, other, otherValue) =>
      `${one}에게는 ${value}, ${other}에게는 ${appendKoreanParticle(otherValue, '이/가')} 있습니다.`,
    byzantine: (names, limit) =>
      `${appendKoreanParticle(names.join(', '), '이/가')} 비잔틴 노드였습니다. ${limit}`,
    lied: (names, limit) =>
      `${appendKoreanParticle(names.join(', '), '이/가')} 노드마다 다른 값을 보냈습니다. ${limit}`,
    votedTwice: (names, quorum) =>
      `${appendKoreanParticle(names.join(', '), '이/가')} 양쪽에 투표해 두 값 모두 ${quorum}표를 얻었습니다.`,
    limit: (all, tolerated) => `레플리카 ${all}개로는 비잔틴 노드를 ${tolerated}개까지만 견딥니다.`,
    crashesOnly: (protocol) => `${appendKoreanParticle(protocol, '이/가')} 견디는 장애는 다운뿐입니다.`,
  },
  disk: {
    lost: (names) => `${appendKoreanParticle(names.join(', '), '이/가')} 디스크를 잃었습니다`,
    contradicts: (names) =>
      `${appendKoreanParticle(names.join(', '), '이/가')} 디스크를 잃기 전과 후에 서로 모순된 메시지를 보냈습니다`,
  },
  broadcastAgreement: {
    name: '일치성(agreement)',
    status: (pending) => (pending === 0 ? '유지' : `메시지 ${pending}개가 일부 노드에 아직 전달되지 않음`),
    description: '정상 노드 하나에 전달된 메시지는 결국 모든 정상 노드에 전달됩니다.',
    notGuaranteed: (protocol) => `${protocol}에서는 보장되지 않습니다.`,
  },
  toNow: '현재로',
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
  clocks: '리스는 시계 드리프트가 작아야 안전한데, 크게 어긋난 시계가 있습니다',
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
      `${appendKoreanParticle(me, '이/가')} ${client === me ? '' : `${client}의 `}읽기에 ${read}번 엔트리까지만 반영해 응답했지만, ${other}에게는 이미 ${decided}번 엔트리가 있었습니다.`,
    chosen: (one, other) =>
      `${appendKoreanParticle(one.join(', '), '이/가')} 학습한 값이 ${other.join(', ')}의 값과 다릅니다.`,
    accepted: (ballot, one, other) =>
      `제안 번호 ${ballot}에서 ${appendKoreanParticle(one.join(', '), '이/가')} 수락한 값이 ${other.join(', ')}의 값과 다릅니다.`,
    applied: (index, one, other) =>
      `${index}번 엔트리까지 적용한 ${one.join(', ')}의 저장소가 ${other.join(', ')}의 저장소와 다릅니다.`,
    prepared: (view, number, one, other) =>
      `뷰 ${view}, 순번 ${number}에서 ${appendKoreanParticle(one.join(', '), '이/가')} prepare한 요청이 ${other.join(', ')}의 요청과 다릅니다.`,
    committed: (sequence, one, other) =>
      `순번 ${sequence}에서 ${appendKoreanParticle(one.join(', '), '이/가')} 커밋한 요청이 ${other.join(', ')}의 요청과 다릅니다.`,
    removed: (leader, index, term) =>
      `임기 ${term}의 리더 ${appendKoreanParticle(leader, '이/가')} ${index}번 엔트리를 지웠습니다.`,
    mismatch: (one, other, index, term) =>
      `${one}, ${other} 모두 임기 ${term}의 ${index}번 엔트리가 있지만, 거기까지의 로그가 서로 다릅니다.`,
    incomplete: (holder, leader, index, term) =>
      `${holder}의 보고로는 ${index}번 엔트리가 커밋되었는데, 임기 ${term}의 리더 ${leader}에게는 이 엔트리가 없습니다.`,
    executedTwice: (client, one, other) =>
      `${client}의 명령이 ${one}번 엔트리에서 실행되고 ${other}번 엔트리에서 또 실행되었습니다.`,
    inOrder: (me, now, before) =>
      `${appendKoreanParticle(me, '이/가')} ${before}번 엔트리 바로 다음에 ${now}번 엔트리를 적용했습니다.`,
    epoch: (me, before, now) =>
      `${appendKoreanParticle(me, '이/가')} ${before}에서 ${appendKoreanParticle(now, '으로/로')} 되돌아갔습니다.`,
    twice: (me) => `${appendKoreanParticle(me, '이/가')} 같은 메시지를 두 번 전달했습니다.`,
    content: (one, other) =>
      `메시지 ID가 같은데 ${one.join(', ')}에 전달된 내용이 ${other.join(', ')}에 전달된 내용과 다릅니다.`,
    fifo: (me, now, before) =>
      `${appendKoreanParticle(me, '이/가')} ${before}번 메시지 다음에 ${now}번 메시지를 전달했습니다.`,
  },
  accused: {
    signed: (names, count) =>
      `${appendKoreanParticle(names === null ? `노드 ${count}개` : names.join(', '), '이/가')} 비잔틴이라는 서명된 증거가 있습니다`,
    unsigned: (names, count) =>
      `${appendKoreanParticle(names === null ? `노드 ${count}개` : names.join(', '), '이/가')} 모순된 메시지를 보냈다는 보고가 있습니다`,
  },
  commands: listCommands,
};
