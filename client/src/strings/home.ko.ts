import type { animalsEn, homeEn } from './home.en.js';
import { josa } from './josa.js';

/** The same in Korean. */
export const homeKo: typeof homeEn = {
  title: '집에 가져가기',
  open: '집에 가져가기',
  openTitle: '바로 이 순간부터 혼자서, 네트워크 없이 이어서 해 보기',
  what: '바로 이 순간부터 이어지는 나만의 페이지예요. 모든 노드가 지금 이대로 들어 있고, 네트워크도 다른 사람도 필요 없어요.',
  whatLast: (time) =>
    `${time}에 모두 멈췄던 순간부터 이어지는 나만의 페이지예요. 모든 노드가 그때 그대로 들어 있고, 네트워크도 다른 사람도 필요 없어요.`,
  whichMoment: '언제 멈췄던 순간인가요?',
  thisMoment: '지금',
  working: '노드들이 가지고 있는 것을 모으는 중이에요…',
  youAre: (animal) => `거기서 쓰는 내 이름: ${animal}`,
  names: '모두의 이름이 동물 이름으로 바뀌어요. 쓴 말은 그대로 남아요.',
  save: '파일로 저장',
  link: '여기서 열기',
  copyLink: '링크 복사',
  away: (names) => `탭이 닫혔거나 잠들어서 빠진 노드: ${names}`,
  runs: '수업이 움직이고 있어요. 먼저 멈춰 주세요.',
  late: '아직 답하지 않은 노드가 있어요. 잠시 뒤에 다시 해 보세요.',
  gone: '페이지를 더는 받을 수 없어요. 페이지를 주던 서버가 떠났어요.',
  noScriptsLink: '아니면 여기서 여세요:',
  homework: '숙제',
  forTeachers: '선생님용',
  set: '숙제로 내기',
  setWhat: '무엇을 일어나게 할까요?',
  note: '덧붙이고 싶은 말 (없어도 돼요)',
  setHow:
    '모두가 이 순간에서 시작해요. 이름은 학생마다 다른 동물로 바뀌고, 해내면 페이지가 알려 줘요. 학생들이 보내온 답도 같은 페이지의 “선생님용”에서 읽어요.',
  goals: {
    leads: (name) => `${josa(name, '이/가')} 운에 기대지 않고 리더가 된다`,
    struck: (word) => `${josa(word, '이/가')} 지워진다`,
    decided: (word) => `${josa(word, '이/가')} 확정된다`,
  },
  because: {
    first: (name) => `${name}의 요청이 먼저 닿아서 ${josa(name, '이/가')} 이겼어요.`,
    knowsMost: (name) => `${josa(name, '이/가')} 이겼어요. 그 과반 중에 더 많이 아는 노드가 없었어요.`,
    turns: (name) => `이번에는 ${name}의 차례였어요.`,
    luck: (name, rival) =>
      `${josa(name, '이/가')} 운으로 이겼어요. ${josa(rival, '이/가')} 이기지 못하게 한 일이 없어요.`,
    decided: (word) => `과반이 ${josa(word, '을/를')} 받았어요. 한번 확정된 것은 그대로 남아요.`,
    struck: (word) => `${josa(word, '이/가')} 없는 노드가 리더가 됐어요. 로그는 리더의 것을 따라요.`,
  },
  hints: {
    first: (name) =>
      `과반에 닿지 못하면 이길 수 없어요. ${name}의 연결은 두고 나머지끼리의 연결을 끊은 다음, 리더를 끄세요.`,
    knowsMost: (name) => `가장 많이 아는 노드가 뽑혀요. 다른 노드는 못 듣는 말을 ${name}만 듣게 해 보세요.`,
    turns: (name) =>
      `${name}의 차례가 올 때까지 리더는 돌아가며 맡아요. 누군가 말을 해야 리더가 없다는 걸 알아채요.`,
    struck: (word) =>
      `${josa(word, '을/를')} 말한 노드는 다시 요청하니까 꺼 두세요. 다른 노드가 리더가 될 때까지 그 말을 가진 노드의 연결을 끊고, 그다음 모두 고치세요.`,
    decided: (word) =>
      `${josa(word, '을/를')} 가진 노드를 다시 켜세요. 그 노드가 리더가 될 때까지 나머지끼리 과반이 되지 못하게 하세요.`,
  },
  otherVersion: (version) =>
    `이 주소는 Quorate ${version} 버전에서 만들어졌어요. 여기서는 다르게 흘러갈 수 있어요.`,
  bad: '가져온 것을 열 수 없어요:',
};

export const animalsKo: typeof animalsEn = [
  '수달',
  '오소리',
  '왜가리',
  '여우',
  '까치',
  '호랑이',
  '두루미',
  '토끼',
  '사슴',
  '올빼미',
  '물개',
  '거북이',
  '다람쥐',
  '고슴도치',
  '참새',
  '고래',
  '곰',
  '늑대',
  '개구리',
  '백조',
  '비버',
  '염소',
  '코알라',
  '판다',
  '스라소니',
  '순록',
  '까마귀',
  '두꺼비',
  '얼룩말',
  '낙타',
  '돌고래',
  '독수리',
  '족제비',
  '기린',
  '햄스터',
  '이구아나',
  '제비',
  '펭귄',
  '원숭이',
  '두더지',
];
