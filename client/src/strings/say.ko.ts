import { josa } from './josa.js';
import type { sayEn } from './say.en.js';

export const sayKo: typeof sayEn = {
  own: '하고 싶은 말',
  at: (name) => `${josa(name, '으로/로')} 말하기`,
  typed: '직접 쓰기',
  hint: '단어를 누르고 어떻게 되는지 보세요.',
  waits: (word) => `내 ${josa(word, '은/는')} 대기 중입니다.`,
  waitsWhy: {
    paused: '실험실이 일시정지되었습니다.',
    'no-majority': '켜진 노드가 너무 적어 아무것도 확정할 수 없습니다.',
    'no-leader': '새 리더가 나오면 확정할 수 있습니다.',
  },
  nobodyLeads: '지금은 리더가 없습니다. 말을 해도 새 리더가 나올 때까지 대기합니다.',
  answerComes: '확정되었지만 답이 아직 오지 않았습니다.',
  noAnswer: (needed, of) => `아직 답이 없습니다. ${of}명 중 ${needed}명이 있어야 확정됩니다.`,
  decided: (word) => `내 ${josa(word, '이/가')} 확정되었습니다.`,
  chosenWhy: '이제 다른 값은 결정될 수 없습니다.',
  said: (word) => `${josa(word, '을/를')} 말했습니다.`,
  failed: (word) => `내 ${josa(word, '이/가')} 어떻게 되었는지 아무도 모릅니다.`,
  lastWords: '모두의 마지막 한 마디',
  nothing: '아직 없음',
  hide: '이 단어 가리기',
  show: '다시 보이기',
  hidden: '모든 화면에서 가린 단어',
  toldBy: (name) => `${josa(name, '이/가')} 아는 대로`,
  side: (leader, up, of, decides) =>
    `${leader === null ? '리더 없는' : leader} 쪽에 있습니다. ${of}명 중 ${up}명입니다.${decides ? '' : ' 여기서 하는 말은 대기합니다.'}`,
  promises: {
    'best-effort': '이 탭이 노드마다 직접 보냅니다. 다 보내기 전에 꺼지면 끝내 못 듣는 노드가 있습니다.',
    reliable: '남아 있는 노드 하나라도 받으면, 남아 있는 모든 노드가 받습니다.',
    gossip: '남아 있는 모두가 받을 때까지 이웃끼리 전합니다.',
  },
};
