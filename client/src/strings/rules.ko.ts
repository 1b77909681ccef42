import type { rulesEn } from './rules.en.js';

/** The same in Korean. */
export const rulesKo: typeof rulesEn = {
  studentsMay: '학생은',
  students: { nothing: '노드 조작 금지', 'own-node': '자기 노드만', everything: '모두 가능' },
  setWords: '말할 단어…',
  wordsAbout: '무엇에 대해',
  wordsReady: '준비된 단어, 쉼표로 나누어',
  wordsTyping: '다른 단어도 쓸 수 있음',
  end: '방 끝내기…',
  endSure: '모두에게서 이 방이 닫힙니다. 되돌릴 수 없습니다.',
  endYes: '완전히 끝내기',
  endNo: '그대로 두기',
};
