import { formatNumber } from '../../ui/text/sentence.js';
import type { pollsText } from './text.js';

export const polls: typeof pollsText.value = {
  warmUp: '프로젝터 화면에 있는 단어는 무엇인가요?',
  ownQuestion: '질문',
  ownChoice: (letter) => `선택지 ${letter}`,
  ownMore: '선택지 추가',
  ownMissing: '질문과 선택지 두 개 이상을 입력하세요.',
  startPoll: '설문 시작',
  answered: (answered, asked) => `${formatNumber(asked)}명 중 ${formatNumber(answered)}명 응답`,
  haveAnswered: '응답',
  stillSending:
    '답이 아직 선생님의 탭에 전송되지 않았습니다. 탭을 열어 두면 연결이 복구되는 대로 자동으로 전송됩니다.',
  canChange: '설문이 끝날 때까지 답을 바꿀 수 있습니다. 틀려도 감점되지 않습니다.',
  discussNow: '옆 사람을 설득해 보세요. 답은 아직 바꿀 수 있습니다.',
  discuss: '토론하기',
  discussTitle: '첫 응답을 기록해 두고, 답을 바꿀 수 있게 합니다.',
  close: '마감하고 공개',
  done: '마치기',
  discardPoll: '설문 폐기…',
  discardWarning: (owner) =>
    `학생들에게 결과가 공개되지 않습니다. 지금까지 받은 응답은 ${owner} 님의 브라우저에서만 저장할 수 있습니다.`,
  confirmDiscard: '모든 화면에서 폐기',
  showAnswers: '나만 응답 보기',
  hideAnswers: '응답 숨기기',
  watchProjector: '프로젝터 화면을 보세요.',
  yourAnswer: (choice) => `내 답: ${choice}`,
  notAnswered: '응답하지 않았습니다. 결과를 함께 보세요.',
  isRight: '정답입니다.',
  isWrong: '예상과 다른 결과입니다.',
  answer: '정답',
  yours: '내 답',
  noneIsRight: '정해진 답은 없습니다. 함께 이야기해 보세요.',
  correctCount: (last, of) => `${formatNumber(of)}명 중 ${formatNumber(last)}명이 맞혔습니다.`,
  correctBeforeDiscussion: (first) => `토론 전에는 ${formatNumber(first)}명이었습니다.`,
  back: '클러스터로',
  newPoll: '설문 만들기…',
};
