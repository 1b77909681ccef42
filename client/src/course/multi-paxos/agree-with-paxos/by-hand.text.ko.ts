import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './by-hand.text.js';

export const paxosByHandRound: typeof text.value = {
  round: {
    title: 'Paxos 직접 실행하기',
    goal: '내 노드가 보낼 메시지를 직접 정하세요. 네 노드 모두 수락자이고, 그중 둘은 제안도 합니다.',
    question: '과반수의 약속을 받은 제안자는 어떤 값을 제안할까요?',
    choices: {
      own: { label: '언제나 자기 값', reply: '그러면 이미 선택된 값이 바뀔 수 있습니다.' },
      reported: {
        label: '보고된 값이 없을 때만 자기 값',
        reply: '보고 하나가 선택된 값의 유일한 흔적일 수 있습니다.',
      },
      most: {
        label: '약속 대부분에 값이 없으면 자기 값',
        reply: '응답하지 않은 수락자도 그 값을 수락했을 수 있습니다.',
      },
    },
    goals: {},
    verdicts: {
      adopted: {
        summary: '두 단계를 거쳐 선택됨',
        explain: () =>
          '1단계에서 수락자는 더 작은 번호를 거절하겠다고 [약속](promise)하고 수락한 값을 보고했습니다. 피자가 보고되어 2번 제안에는 녹차 대신 피자가 담겼고, 2단계에서 과반수가 수락해 [선택](chosen)되었습니다.',
      },
    },
  },
  states: {
    promised: (ballot) => `${ballot}번에 약속`,
    noPromise: '약속 없음',
    accepted: (ballot) => `${ballot}번에서 수락`,
    noValue: '수락한 값 없음',
    learned: '학습함',
  },
  messages: { rejected: '거절', empty: '값 없음', report: (ballot, value) => `${ballot}번의 ${value}` },
  stories: {
    prepare: (name) => `피자를 원하는 ${name}의 Prepare 1이 [수락자](acceptor)들에게 도착합니다.`,
    count: (name) => `${josa(name, '이/가')} 도착한 [약속](promise)을 확인합니다.`,
    accept: (name) => `2단계: ${name}의 Accept를 받은 수락자가 응답합니다.`,
    rival: (name) => `녹차를 원하는 ${josa(name, '이/가')} Prepare 2를 보냈습니다.`,
    learn: (name) => `각 노드가 ${name}의 제안을 수락한 노드를 셉니다.`,
  },
  prepare: {
    sentence: (name, ballot) =>
      `1단계: ${josa(name, '이/가')} [제안 번호](proposalNumber) ${ballot}번에 [약속](promise)해 달라고 합니다.`,
    question: '올바른 수락자는 어떻게 응답할까요?',
    choices: { promise: '값 없이 약속', report: '약속하고 피자 보고', reject: '거절' },
    rule: '더 큰 번호에 약속한 적이 없으면 약속합니다. 마지막으로 수락한 값이 있으면 함께 보고합니다.',
    reasons: {
      promise: '이제부터 더 작은 번호는 거절합니다. 수락한 값이 없으므로 보고할 값도 없습니다.',
      report: '2번이 더 크므로 약속합니다. 피자가 이미 선택되었을 수 있으니 함께 보고합니다.',
    },
  },
  accept: {
    sentence: (name, ballot) =>
      `${josa(name, '이/가')} ${ballot}번으로 피자를 수락해 달라고 합니다. 내 마지막 약속을 확인하세요.`,
    interrupted: (name) =>
      `나는 녹차를 원해서 방금 2번 제안을 시작했습니다. 이때 ${name}의 1번 Accept가 도착합니다.`,
    question: '올바른 수락자는 어떻게 응답할까요?',
    choices: { accept: '수락', reject: '거절' },
    rule: '더 큰 번호에 약속한 적이 없으면 수락합니다. 값이 무엇인지는 상관없습니다.',
    reasons: {
      accept: '더 큰 번호에 약속한 적이 없습니다. 제안을 저장하고 모든 노드에 알립니다.',
      reject: '예전에 1번에 약속했더라도, 2번에 약속한 뒤에는 1번을 거절합니다.',
    },
  },
  propose: {
    question: '올바른 제안자는 어떻게 할까요?',
    choices: { wait: '기다리기', pizza: '피자 제안', tea: '녹차 제안' },
    rule: '넷 중 셋이 약속하면, 보고된 값 중 번호가 가장 큰 것을 제안합니다. 보고된 값이 없으면 자기 값을 제안합니다.',
    minority: {
      rule: '약속이 아직 둘뿐입니다. 과반수인 넷 중 셋의 약속을 받아야 값을 제안할 수 있습니다.',
      sentence: '나는 피자를 원합니다. 1번에 스스로 약속했고, 두 번째 약속이 도착합니다.',
      reason: '넷 중 둘은 과반수가 아닙니다. 약속이 하나 더 필요합니다.',
    },
    free: {
      sentence: '나는 피자를 원합니다. 세 번째 약속이 도착했고, 보고된 값은 없습니다.',
      reason:
        '과반수가 아무것도 수락하지 않았으니 더 작은 번호로 선택된 값은 없습니다. 내 값을 제안해도 됩니다.',
    },
    bound: {
      sentence: '나는 녹차를 원합니다. 2번에 스스로 약속했고, 약속 두 개가 더 도착합니다.',
      reason:
        '피자가 보고되었으므로 이어받습니다. 모든 제안자가 이렇게 하기 때문에 선택된 값은 바뀌지 않습니다.',
    },
  },
  compare: {
    sentence: '다른 실행을 상상해 보세요. 약속 셋이 각각 1번의 피자, 2번의 녹차, 값 없음을 보고합니다.',
    rule: '약속은 셋이면 충분합니다. 먼저 나온 값이 아니라 번호가 가장 큰 값을 제안합니다.',
    reason:
      '1번에서 피자가 선택되었다면 2번에도 피자가 담겼을 것입니다. 그래서 번호가 가장 큰 값이 안전합니다.',
  },
  learn: {
    sentence: '나는 2번으로 피자를 수락했습니다. 받은 Accepted는 그림에 있는 것뿐입니다.',
    question: '이 수락만으로 피자가 선택되었다고 할 수 있을까요?',
    choices: { yes: '그렇다', no: '아직 아니다' },
    rule: '수락자 넷 중 셋이 같은 번호로 수락해야 선택됩니다. 나도 포함해서 세어 보세요.',
    reasons: {
      yes: '나를 포함해 셋이 2번으로 수락했습니다. 값을 학습했습니다.',
      no: '2번의 수락은 나를 포함해 둘뿐입니다. 값은 내가 학습하기 전에 선택되어 있을 수도 있습니다.',
    },
  },
};
