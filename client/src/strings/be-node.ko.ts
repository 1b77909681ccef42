import type { beNodeEn } from './be-node.en.js';
import { josa } from './josa.js';

/** Somebody answers in a node's place, in Korean. */
export const beNodeKo: typeof beNodeEn = {
  title: '노드가 되어 보기',
  buttonTitle: '메시지가 오면 노드 대신 직접 대답합니다',
  plays: '잠시만요 …',
  toExercises: '문제',
  stop: (n, of) => `${of}개 중 ${n}번째`,
  you: '나',
  yourself: '자신',
  answered: '이미 대답했습니다.',
  accept: '받아들이기',
  refuse: '거절하기',
  right: {
    yes: (protocol) => `맞습니다. ${protocol}의 대답도 “예”입니다.`,
    no: (protocol) => `맞습니다. ${protocol}의 대답도 “아니요”입니다.`,
    word: (protocol, word) => `맞습니다. ${protocol}의 제안도 “${word}”입니다.`,
  },
  wrong: {
    yes: (protocol) => `아쉽습니다. ${protocol}의 대답은 “예”입니다.`,
    no: (protocol) => `아쉽습니다. ${protocol}의 대답은 “아니요”입니다.`,
    word: (protocol, word) => `아쉽습니다. ${protocol}의 제안은 “${word}”입니다.`,
  },
  next: '다음',
  result: (right, of, protocol) => `${of}개 중 ${right}개를 ${protocol}처럼 대답했습니다`,
  readAgain: '이 규칙을 다시 보면 좋습니다.',
  again: '다시 해 보기',
  raft: {
    words: '임기, 로그, 리더가 뭔가요?',
    task: '노드 다섯이 Raft를 돌리고, 그중 하나가 당신입니다. Raft라면 어떻게 대답할까요?',
    asksForVote: (who, term) => `${josa(who, '이/가')} 임기 ${term}의 표를 달라고 합니다.`,
    leads: (who, term) => `${josa(who, '이/가')} 임기 ${term}의 리더라고 합니다.`,
    sends: (who, term, words) =>
      `임기 ${term}의 리더라는 ${josa(who, '이/가')} ${josa(words, '을/를')} 보냈습니다.`,
    voted: (term, who) => `당신은 임기 ${term}에 있고, ${who}에게 투표했습니다.`,
    notVoted: (term) => `당신은 임기 ${term}에 있고, 아직 투표하지 않았습니다.`,
    youLead: (term) => `당신이 임기 ${term}의 리더입니다.`,
    logs: '적힌 것',
    entry: '항목',
    term: (term) => `임기 ${term}`,
    newLeader: '새 리더',
    end: '끝',
    vote: (who) => `${who}에게 투표하기`,
    noVote: '투표하지 않기',
    glossary: [
      '다섯 노드는 모두 같은 낱말 목록을 가집니다. 이것이 로그입니다.',
      '그중 하나가 리더입니다. 리더는 새 낱말을 먼저 적고 다른 노드에 보냅니다.',
      '리더가 조용하면 다른 노드가 표를 달라고 합니다. 그러면 새 임기가 시작됩니다. 임기는 1, 2, 3으로 셉니다.',
    ],
    rules: {
      terms: '새 임기가 먼저다 (Raft 논문 5.1절)',
      'one-vote': '한 임기에 한 표 (Raft 논문 5.2절)',
      'log-matching': '로그 일치 (Raft 논문 5.3절)',
      'election-restriction': '선거 제한 (Raft 논문 5.4.1절)',
    },
    because: {
      newTerm: (who) => `새 임기에는 새 표가 있습니다. 그리고 ${josa(who, '은/는')} 당신만큼 알고 있습니다.`,
      askedTwice: (who) =>
        `같은 메시지가 한 번 더 왔습니다. 표는 이미 ${who}에게 있으니 다시 그렇다고 대답합니다. 그래도 한 표입니다.`,
      votedAlready: (who, votedFor) =>
        `한 임기에 표는 하나이고, 이미 ${votedFor}에게 주었습니다. 안 그러면 ${who}도 같은 임기에서 이길 수 있습니다.`,
      otherWon: (who) =>
        `당신도 이 임기의 리더가 되려고 했지만 ${josa(who, '이/가')} 이겼습니다. 그래서 따릅니다.`,
      youLead: (who) =>
        `${who}의 임기가 더 새롭습니다. 당신의 임기는 끝났습니다. 리더였던 노드도 다른 노드처럼 투표합니다.`,
      lateRequest: (who) => `메시지가 너무 늦게 왔습니다. ${who}의 임기는 이미 끝났습니다.`,
      oldLeader: (who) =>
        `${josa(who, '은/는')} 다른 임기가 시작된 것을 아직 모릅니다. 당신의 대답을 듣고 알게 됩니다.`,
      longerLog: (who) => `${josa(who, '은/는')} 당신보다 많이 압니다. 리더라면 그래야 합니다.`,
      newerLog: (who) =>
        `당신의 로그가 더 길지만 ${who}의 로그는 더 새로운 임기로 끝납니다. 임기를 먼저 봅니다. 당신 로그의 끝은 확정된 적이 없습니다.`,
      shorterLog: (who) =>
        `${who}의 로그는 당신 것보다 먼저 끝납니다. 빠진 것이 이미 확정되었을 수도 있는데, 리더는 확정된 것을 모두 알아야 합니다.`,
      olderLog: (who) =>
        `${who}의 로그가 더 길지만 당신 것보다 오래된 임기로 끝납니다. 임기를 먼저 봅니다. 리더는 확정된 것을 모두 알아야 합니다.`,
      nextEntry: () => '바로 앞 항목이 두 로그에서 같습니다. 그러면 그 앞도 모두 같습니다.',
      missedOne: (who) =>
        `바로 앞 항목이 당신에게 없습니다. 로그에는 빈자리가 없어야 합니다. 이제 ${josa(who, '이/가')} 둘 다 보내 줍니다.`,
      otherBefore: (who) =>
        `바로 앞 항목이 당신 로그에서는 다릅니다. 이제 ${josa(who, '은/는')} 둘 다 가진 마지막 항목을 찾습니다.`,
      otherWord: () =>
        '리더의 로그가 기준입니다. 당신이 그 자리에 적은 것은 확정된 적이 없으므로 지워집니다.',
    },
  },
  paxos: {
    words: '번호와 약속이 뭔가요?',
    task: '노드 다섯이 매번 낱말 하나를 정하고, 그중 하나가 당신입니다. Paxos라면 어떻게 대답할까요?',
    asksPromise: (who, number) =>
      `${josa(who, '이/가')} 번호 ${josa(String(number), '으로/로')} 제안하려고 합니다.`,
    proposes: (who, number, word) =>
      `${josa(who, '이/가')} 번호 ${josa(String(number), '으로/로')} ${josa(`“${word}”`, '을/를')} 제안합니다.`,
    promised: (number) =>
      number === 0
        ? '아직 아무 약속도 하지 않았습니다.'
        : `${number}보다 작은 번호는 받아들이지 않겠다고 약속했습니다.`,
    accepted: (number, word) => `번호 ${number}의 ${josa(`“${word}”`, '을/를')} 받아들였습니다.`,
    promise: '약속하기',
    whichWord: (wanted, number) =>
      `당신은 ${josa(`“${wanted}”`, '을/를')} 원하고, 번호 ${number}에 셋의 약속을 받았습니다. 무엇을 제안할까요?`,
    told: (who, number, word) =>
      `${josa(who, '은/는')} 번호 ${number}의 ${josa(`“${word}”`, '을/를')} 받아들였다고 합니다.`,
    propose: (word) => `“${word}” 제안하기`,
    highestWord: (word) =>
      `전해 들은 것 중에서 “${word}”의 번호가 가장 큽니다. 이미 정해진 낱말일 수도 있으니 내 낱말은 제안할 수 없습니다.`,
    glossary: [
      '누군가 낱말을 제안합니다. 다섯 중 셋이 받아들이면 그 낱말로 정해지고, 다시는 바뀌지 않습니다.',
      '둘이 한꺼번에 제안하려 할 수도 있습니다. 그래서 먼저 지금까지 들은 것보다 큰 번호를 고릅니다.',
      '그리고 “이보다 작은 번호는 받아들이지 말라”는 약속을 받습니다. 셋이 약속하면 제안합니다.',
    ],
    rules: {
      promise: '더 큰 번호에 약속하지 않았으면 약속한다 (Paxos Made Simple, 1단계)',
      accept: '더 큰 번호에 약속하지 않았으면 받아들인다 (Paxos Made Simple, 2단계)',
      propose: '받아들여진 낱말 중 번호가 가장 큰 것을 제안한다 (Paxos Made Simple, 2단계)',
    },
    because: {
      newerNumber: () => '약속은 더 작은 번호를 막을 뿐입니다. 더 큰 번호에는 다시 약속합니다.',
      tellsWord: (who, word) =>
        `번호가 더 큽니다. 그리고 ${josa(`“${word}”`, '을/를')} 받아들였다고 ${who}에게 알립니다. 이미 정해진 낱말일 수도 있으니, 다른 약속에 더 새로운 낱말이 없다면 ${josa(who, '은/는')} 그것을 제안해야 합니다.`,
      notAsked: () =>
        '약속해 달라는 메시지는 오다가 사라졌습니다. 그래도 번호가 충분히 크고, 중요한 것은 그것뿐입니다.',
      otherWord: (who, word) =>
        `다른 낱말을 받아들여도 됩니다. ${josa(`“${word}”`, '으로/로')} 이미 정해졌다면 ${josa(who, '이/가')} 그것을 듣고 제안했을 것입니다.`,
      lateNumber: (who) =>
        `이미 더 큰 번호에 약속했습니다. ${josa(who, '은/는')} 그보다 큰 번호로 다시 해 볼 수 있습니다.`,
      brokenPromise: (who) =>
        `${who}에게도 약속했지만, 그 뒤에 더 큰 번호에 약속했습니다. 마지막 약속을 지킵니다.`,
      newerAccepted: () => '늦게 온 메시지입니다. 그사이 더 큰 번호의 낱말을 받아들였습니다.',
      sameWord: () => '당신이 받아들인 바로 그 낱말입니다. 하지만 더 큰 번호에 약속했고, 번호만 봅니다.',
    },
  },
};
