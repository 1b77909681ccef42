import { getOwn } from '@quorate/shared/core';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { summarizeNames } from '../../ui/text/names.ko.js';
import { formatNumber } from '../../ui/text/sentence.js';
import type { PollOutcome, pollsText } from './text.js';

/** Explains why a node became the leader, or why no node did. */
function explainLeader({ choice, lacking, winnerWhy }: PollOutcome): string {
  if (choice === 'nobody') return '동작 중인 노드가 정족수에 못 미칩니다.';
  if (lacking !== null)
    return `${lacking.node}의 로그는 ${appendKoreanParticle(lacking.word, '이/가')} 없어 뒤처져 있었습니다.`;
  return winnerWhy;
}

export const polls: typeof pollsText.value = {
  topics: {
    'warm-up': {
      before: () => '기다리는 동안:',
      ask: () => '프로젝터 화면에 있는 단어는 무엇인가요?',
      choices: {},
      why: () => '',
    },
    'next-leader': {
      before: ([node = '']) => `리더 ${appendKoreanParticle(node, '이/가')} 다운되었습니다.`,
      ask: () => '다음 리더는 누구일까요?',
      choices: { nobody: '선출되지 않는다' },
      why: explainLeader,
    },
    'who-is-byzantine': {
      before: ([node = '', one = '', other = '']) =>
        `${appendKoreanParticle(one, '과/와')} ${appendKoreanParticle(other, '은/는')} ${node}에게서 서로 모순된 메시지를 받았다고 주장합니다.`,
      ask: () => '누가 비잔틴 노드일까요?',
      choices: { 'one-of-them': '주장한 둘 중 하나', 'cannot-know': '알 수 없다' },
      why: ({ choice, text }) =>
        choice === 'cannot-know'
          ? '서명된 증거가 없어 어느 쪽 주장이 맞는지 가릴 수 없습니다.'
          : `${appendKoreanParticle(text, '이/가')} 두 메시지에 모두 서명했습니다.`,
    },
    'which-entry-commits': {
      before: () => '두 노드가 리더로 동작하고, 각자 커밋 전인 명령을 갖고 있습니다.',
      ask: () => '어느 명령이 먼저 커밋될까요?',
      choices: {},
      why: () => '그 명령을 받은 리더가 정족수만큼 복제했습니다.',
    },
    'stale-read': {
      before: ([node = '', path = '', newer = '']) =>
        `다른 노드들이 ${appendKoreanParticle(path, '을/를')} ${appendKoreanParticle(newer, '으로/로')} 바꿨습니다. 파티션에 고립된 ${appendKoreanParticle(node, '은/는')} 리스(lease)가 있는 동안 로컬에서 읽기를 처리하는데, 시계가 느립니다.`,
      ask: ([node = '']) => `${appendKoreanParticle(node, '은/는')} 무엇을 읽을까요?`,
      choices: { 'no-answer': '응답이 없다' },
      why: ({ choice }) =>
        choice === 'no-answer'
          ? '리스가 만료되었고, 통신할 수 있는 노드도 정족수에 못 미쳤습니다.'
          : '느린 시계로는 리스가 아직 유효해서 오래된 읽기(stale read)가 일어났습니다.',
    },
    'is-overwritten': {
      before: ([node = '', word = '']) =>
        `${node}의 로그에 ${appendKoreanParticle(word, '이/가')} 있습니다. 다른 파티션은 이 엔트리 없이 진행했고, 이제 네트워크가 복구됩니다.`,
      ask: ([node, word = '']) =>
        `${node}의 로그에 있는 ${appendKoreanParticle(word, '은/는')} 어떻게 될까요?`,
      choices: { stays: '그대로 있다', overwritten: '덮어쓰인다', both: '둘 다 남는다' },
      why: () => '커밋되지 않은 엔트리여서 새 리더가 덮어썼습니다.',
    },
    'retry-outcome': {
      before: ([, word = '']) => `${appendKoreanParticle(word, '이/가')} 덮어쓰였습니다.`,
      ask: ([, word = '']) => `${appendKoreanParticle(word, '은/는')} 완전히 사라졌을까요?`,
      choices: {
        lost: '그렇다',
        behind: '아니다, 뒤에 추가된다',
        'original-index': '아니다, 원래 자리에 들어간다',
      },
      why: ({ choice }) =>
        choice === 'lost'
          ? '클라이언트의 재시도가 커밋되지 않았습니다.'
          : '응답을 받지 못한 클라이언트가 재시도했습니다.',
    },
    'when-committed': {
      before: ([, word = '']) =>
        `${appendKoreanParticle(word, '이/가')} 로그에 있지만 동작 중인 노드가 모자랍니다.`,
      ask: () => '언제 커밋될까요?',
      choices: { now: '바로', 'after-restart': '노드가 재시작하면', never: '커밋되지 않는다' },
      why: ({ choice }) =>
        getOwn(
          {
            now: '동작 중인 노드로 정족수를 채웠습니다.',
            'after-restart': '다시 정족수를 채웠습니다.',
            never: '정족수는 다시 채웠지만 그 엔트리는 커밋되지 않았습니다.',
          },
          choice,
        ) ?? '',
    },
    'state-after-restart': {
      before: ([node = '']) => `${appendKoreanParticle(node, '이/가')} 다운된 동안 놓친 엔트리가 있습니다.`,
      ask: ([node = '']) => `재시작 직후 ${node}의 로그에는 무엇이 있을까요?`,
      choices: { nothing: '아무것도 없다', 'until-crash': '다운 전까지의 엔트리', everything: '전부' },
      why: () => '디스크에 있던 엔트리입니다. 나머지는 다른 노드에서 받습니다.',
    },
    'will-deliver': {
      before: ([by = '', text = '']) =>
        `${appendKoreanParticle(by, '이/가')} ${appendKoreanParticle(text, '을/를')} 브로드캐스트하다가 모두에게 도달하기 전에 다운되었습니다.`,
      ask: ([, text = '', node = '']) =>
        `${appendKoreanParticle(text, '은/는')} 결국 ${node}에게 전달될까요?`,
      choices: { yes: '전달된다', no: '전달되지 않는다', 'if-restarted': '송신자가 재시작하면' },
      why: ({ choice }) =>
        getOwn(
          {
            yes: '메시지를 받은 노드들이 중계했습니다.',
            no: '중계하는 노드가 없고, 송신자는 다운되면서 메시지를 잃었습니다.',
            'if-restarted': '송신자의 디스크에 남아 있었습니다.',
          },
          choice,
        ) ?? '',
    },
  },
  askClass: (question) => `설문: ${question}`,
  ownQuestion: '질문',
  ownChoice: (letter) => `선택지 ${letter}`,
  ownMore: '선택지 추가',
  ownMissing: '질문과 선택지 두 개 이상을 입력하세요.',
  startPoll: '설문 시작',
  answered: (answered, asked) => `${formatNumber(asked)}명 중 ${formatNumber(answered)}명 응답`,
  haveAnswered: '응답',
  lacks: (word) => `“${word}” 없음`,
  crashed: '다운',
  you: (name) => `${name}(나)`,
  stillSending: '답이 아직 전송되지 않았습니다. 탭을 열어 두면 연결이 복구되는 대로 자동으로 전송됩니다.',
  canChange: '설문이 끝날 때까지 답을 바꿀 수 있습니다. 점수에는 반영되지 않습니다.',
  discussNow: '옆 사람을 설득해 보세요. 답은 아직 바꿀 수 있습니다.',
  discuss: '토론하기',
  discussTitle: '첫 응답을 기록해 두고, 답을 바꿀 수 있게 합니다.',
  resumeAndReveal: '재개하고 정답 확인',
  asleep: (names) => `절전 중인 탭: ${summarizeNames(names)}. 기다리거나 그대로 재개하세요.`,
  close: '닫기',
  done: '마치기',
  discardPoll: '설문 폐기…',
  discardWarning: (owner) =>
    `학생들에게 결과가 공개되지 않습니다. 지금까지 받은 응답은 ${owner} 님의 브라우저에서만 저장할 수 있습니다.`,
  confirmDiscard: '모든 화면에서 폐기',
  showAnswers: '응답 보기',
  hideAnswers: '응답 숨기기',
  watchProjector: '프로젝터 화면을 보세요.',
  yourAnswer: (choice) => `내 답: ${choice}`,
  notAnswered: '응답하지 않았습니다. 결과를 함께 보세요.',
  isRight: '정답입니다.',
  isWrong: '예상과 다른 결과입니다.',
  answer: '정답',
  yours: '내 답',
  noneIsRight: '정해진 답은 없습니다. 함께 이야기해 보세요.',
  isVoid: '그사이 상황이 바뀌어 이 설문은 무효입니다.',
  correctCount: (last, of) => `${formatNumber(of)}명 중 ${formatNumber(last)}명이 맞혔습니다.`,
  correctBeforeDiscussion: (first) => `토론 전에는 ${formatNumber(first)}명이었습니다.`,
  back: '내 노드로',
  newPoll: '설문 만들기…',
  saveResults: '설문 결과 저장',
  saveResultsTitle: '선택지별 응답 수를 이름 없이 CSV로 저장합니다.',
  notStored:
    '이 브라우저에 설문 결과를 보관할 수 없습니다. 페이지를 새로고침하거나 닫기 전에 ⋯ 메뉴에서 저장하세요.',
  anonymousNode: (number) => `노드 ${number}`,
};
