import { appendKoreanParticle } from '../ui/text/josa.js';
import type { proposeEn, submitEn } from './submit.en.js';

/** Korean text for submitting a preset or typed command and for reporting its outcome. */
export const submitKo: typeof submitEn = {
  own: '직접 입력',
  submitVia: (name) => `${name} 노드에서 보내기`,
  typed: '명령 직접 입력',
  hint: '단어를 누르면 클러스터로 보냅니다.',
  pending: (word) => `내 명령 ${appendKoreanParticle(word, '은/는')} 대기 중입니다.`,
  chosenWhy: '이제 다른 값은 선택될 수 없습니다.',
  broadcast: (word) => `${appendKoreanParticle(word, '을/를')} 브로드캐스트했습니다.`,
  failed: (word) => `${word}의 처리 결과를 알 수 없습니다.`,
  latestChoices: '각자의 최근 선택',
  nothing: '아직 없음',
  hide: '이 단어 가리기',
  show: '다시 표시',
  hidden: '모든 화면에서 가린 단어',
  reportedBy: (name) => `${name} 노드 기준`,
  partition: (which, up, of) => `${which} 파티션에 있습니다(노드 ${of}개 중 ${up}개).`,
  ledBy: (leader) => `${leader} 쪽`,
};

/** Korean text for proposing a value and reporting which value was chosen. */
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
