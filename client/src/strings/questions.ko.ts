import { josa } from './josa.js';
import { and } from './names.ko.js';
import type { Came, questionsEn } from './questions.en.js';
import { num } from './sentence.js';

const patient: ReadonlySet<string> = new Set(['raft', 'multi-paxos']);

/** Why that one leads. */
function whyLeads({ choice, text, words, lacking }: Came): string {
  if (choice === 'nobody') return '켜진 노드가 모자라 아무도 뽑을 수 없습니다.';
  if (words === 'pbft') return `${text}의 차례였습니다.`;
  if (words === 'multi-paxos') return `과반수가 ${josa(text, '을/를')} 따르기로 약속했습니다.`;
  if (lacking !== null) return `${lacking.node}에게는 ${josa(lacking.word, '이/가')} 없었습니다.`;
  return words === 'zab' ? `${text}보다 많이 아는 노드가 없었습니다.` : `과반수가 ${text}에게 투표했습니다.`;
}

export const questionsKo: typeof questionsEn = {
  topics: {
    'warm-up': {
      before: () => '기다리는 동안:',
      ask: () => '앞 화면에 있는 단어는 무엇인가요?',
      choices: {},
      why: () => '',
    },
    'who-leads': {
      before: ([node = '']) => `리더였던 ${josa(node, '이/가')} 꺼졌습니다.`,
      ask: () => '다음 리더는 누구일까요?',
      hint: (words) => (patient.has(words) ? '진한 테두리가 먼저 다 닳는 노드가 먼저 나섭니다.' : ''),
      choices: { nobody: '아무도 안 된다' },
      why: whyLeads,
    },
    'who-wins': {
      before: () => '같은 임기에 여러 노드가 투표를 요청합니다.',
      ask: () => '누가 이길까요?',
      choices: { nobody: '이번에는 아무도' },
      why: ({ choice, text }) =>
        choice === 'nobody'
          ? '그 임기에는 과반수를 얻은 후보가 없습니다.'
          : `과반수가 ${text}에게 투표했습니다.`,
    },
    'who-lies': {
      before: ([node = '', one = '', other = '']) =>
        `${josa(one, '과/와')} ${josa(other, '은/는')} ${josa(node, '이/가')} 서로 다른 말을 했다고 합니다.`,
      ask: () => '누가 거짓말을 할까요?',
      choices: { 'one-of-them': '그 둘 중 하나', 'nobody-knows': '아무도 알 수 없다' },
      why: ({ choice, text }) =>
        choice === 'nobody-knows'
          ? '증거가 없어서 어느 쪽 말이 맞는지 가릴 수 없습니다.'
          : `${josa(text, '이/가')} 두 말에 모두 서명했습니다.`,
    },
    'same-for-all': {
      before: ([count]) => `노드 ${count}개가 몰래 짰고, 이제 두 마디를 더 합니다.`,
      ask: () => '정직한 노드들은 같은 것을 갖게 될까요?',
      choices: { yes: '그렇다', no: '아니다', neither: '아무것도 받지 못한다' },
      why: ({ choice }) =>
        choice === 'no'
          ? '거짓말쟁이들이 양쪽에 더해져, 양쪽 모두 합의할 만큼 모였습니다.'
          : '공모한 노드들이 서로 다른 요청을 커밋시키지 못했습니다.',
    },
    'is-next-decided': {
      before: () => '한 노드가 몰래 입을 다물었습니다.',
      ask: () => '다음 말은 확정될까요?',
      choices: { yes: '그렇다', 'new-leader': '리더가 바뀐 뒤에 된다', no: '안 된다' },
      why: ({ choice }) =>
        choice === 'yes'
          ? '나머지로 충분했습니다.'
          : choice === 'no'
            ? '합의하기에는 남은 노드가 모자랍니다.'
            : '입을 다문 노드가 리더여서, 나머지가 기다리다 바꿨습니다.',
    },
    'whose-word': {
      before: () => '둘 다 자기가 리더인 줄 알고, 각자 말을 하나씩 받았습니다.',
      ask: () => '어느 말이 먼저 확정될까요?',
      choices: {},
      why: () => '과반수가 그 말을 썼습니다.',
    },
    'what-is-read': {
      before: ([node = '', path = '', newer = '']) =>
        `나머지는 ${josa(path, '을/를')} ${josa(newer, '으로/로')} 바꿨습니다. ${josa(node, '은/는')} 끊겨 있고, 리스가 끝날 때까지 혼자 답해도 되는데, 시계가 느립니다.`,
      ask: ([node = '']) => `${josa(node, '은/는')} 무엇을 읽을까요?`,
      choices: { 'no-answer': '답이 없다' },
      why: ({ choice }) =>
        choice === 'no-answer'
          ? '리스가 끝났고, 물어볼 노드와도 끊겨 있었습니다.'
          : '느린 시계로는 리스가 아직 남아 있어, 아무에게도 묻지 않았습니다.',
    },
    'is-struck': {
      before: ([node = '', word = '']) =>
        `${josa(node, '은/는')} ${josa(word, '을/를')} 적어 두었습니다. 나머지는 그것 없이 계속했고, 이제 모두 다시 연결됩니다.`,
      ask: ([node, word = '']) => `${node}에게 있는 ${josa(word, '은/는')} 어떻게 될까요?`,
      choices: { stays: '그대로 있다', struck: '지워진다', both: '둘 다 남는다' },
      why: () => '커밋되지 않은 엔트리여서 새 리더가 덮어썼습니다.',
    },
    'is-lost': {
      before: ([, word = '']) => `${josa(word, '이/가')} 지워졌습니다.`,
      ask: ([, word = '']) => `${josa(word, '은/는')} 영영 사라졌을까요?`,
      choices: { lost: '그렇다', behind: '아니다, 뒤에 온다', 'old-place': '아니다, 제자리로 온다' },
      why: ({ choice }) =>
        choice === 'lost'
          ? '클라이언트의 재시도가 커밋되지 않았습니다.'
          : '응답을 받지 못한 클라이언트가 재시도했습니다.',
    },
    'when-decided': {
      before: ([, word = '']) => `${josa(word, '을/를')} 썼지만 켜진 노드가 모자랍니다.`,
      ask: () => '언제 확정될까요?',
      choices: { now: '바로', 'when-back': '누군가 돌아오면', never: '영영 안 된다' },
      why: ({ choice }) =>
        ({
          now: '켜진 노드로 충분했습니다.',
          'when-back': '이제 충분히 켜졌습니다.',
          never: '정족수는 돌아왔지만 그 엔트리는 커밋되지 않았습니다.',
        })[choice] ?? '',
    },
    'what-is-left': {
      before: ([node = '']) => `${josa(node, '이/가')} 꺼져 있는 동안 놓친 것이 있습니다.`,
      ask: ([node = '']) => `${josa(node, '이/가')} 돌아오면 로그에 바로 무엇이 있을까요?`,
      choices: { nothing: '아무것도 없다', 'until-then': '꺼지기 전까지 전부', everything: '전부' },
      why: () => '디스크에 있던 것입니다. 나머지는 다른 노드가 보내 줍니다.',
    },
    'which-value': {
      before: ([value = '', node = '', wishing = '', wanted = '']) =>
        `${josa(node, '이/가')} ${josa(value, '을/를')} 수락했습니다. 이제 ${josa(wishing, '이/가')} ${josa(wanted, '을/를')} 바랍니다.`,
      ask: () => '무엇으로 결정될까요?',
      hint: () => '꼭 필요한 만큼만 켜져 있습니다.',
      choices: { nothing: '결정되지 않는다' },
      why: ({ choice, text }) =>
        choice === 'nothing'
          ? '켜진 노드가 모자랐습니다.'
          : `켜진 노드 모두에게 물어야 했습니다. ${josa(text, '을/를')} 알게 되면 그 값을 이어 가야 합니다.`,
    },
    'will-hear': {
      before: ([by = '', text = '']) =>
        `${josa(by, '이/가')} ${josa(text, '을/를')} 말하고, 모두 받기 전에 꺼졌습니다.`,
      ask: ([, text = '', node = '']) => `${josa(node, '은/는')} ${josa(text, '을/를')} 언젠가 받을까요?`,
      choices: { yes: '받는다', no: '못 받는다', 'if-back': '보낸 노드가 오면' },
      why: ({ choice }) =>
        ({
          yes: '받은 노드들이 이어서 전했습니다.',
          no: '대신 전할 노드가 없고, 보낸 노드는 잊었습니다.',
          'if-back': '보낸 노드의 디스크에 남아 있었습니다.',
        })[choice] ?? '',
    },
  },
  askClass: (question) => `모두에게 묻기: ${question}`,
  ownQuestion: '질문',
  ownChoice: (letter) => `답 ${letter}`,
  ownMore: '답 하나 더',
  ownMissing: '질문과 답을 두 개 이상 쓰세요.',
  put: '모두에게 묻기',
  answered: (answered, asked) => `${num(asked)}명 중 ${num(answered)}명이 답했습니다`,
  haveAnswered: '답함',
  lacks: (word) => `“${word}” 없음`,
  crashed: '꺼짐',
  you: (name) => `${name} (나)`,
  stillSending: '답이 아직 전달되지 않았습니다. 탭을 열어 두면 연결이 복구되는 대로 자동으로 전송됩니다.',
  canChange: '질문이 닫힐 때까지 바꿀 수 있습니다. 점수는 없으니 생각대로 고르세요.',
  talkNow: '옆 사람을 설득해 보세요. 답은 아직 바꿀 수 있습니다.',
  talk: '서로 이야기하기',
  talkTitle: '첫 답을 남겨 두고, 모두 답을 바꿀 수 있습니다.',
  goOn: '계속하며 확인하기',
  asleep: (names) => `잠든 탭: ${and(names)}. 기다리거나, 그냥 계속하세요.`,
  close: '닫기',
  over: '마치기',
  takeAway: '질문 닫기',
  showAnswers: '답 보기',
  hideAnswers: '답 숨기기',
  lookUp: '앞을 보세요.',
  youSaid: (choice) => `내 답: ${choice}`,
  youSaidNothing: '답하지 않았습니다. 그래도 함께 보세요.',
  isRight: '맞았습니다.',
  isWrong: '다르게 되었습니다.',
  answer: '정답',
  yours: '내 답',
  noneIsRight: '정해진 답은 없습니다. 함께 이야기해 보세요.',
  isVoid: '그사이 다른 일이 생겨, 이 질문은 무효입니다.',
  told: (last, of) => `${num(of)}명 중 ${num(last)}명이 맞혔습니다.`,
  toldFirst: (first) => `이야기하기 전에는 ${num(first)}명이었습니다.`,
  back: '내 노드로',
};
