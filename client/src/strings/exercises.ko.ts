import type { exercisesEn } from './exercises.en.js';
import { josa } from './josa.js';

/** Exercises for a class of one, in Korean. */
export const exercisesKo: typeof exercisesEn = {
  title: '혼자 하는 실험실',
  goal: '이렇게 만들어 보세요',
  moves: '할 수 있는 일',
  done: '지금까지 한 일',
  heard: '각자가 믿는 말의 순서',
  nothingDone: '아직 없음',
  plays: '어떻게 되는지 보세요.',
  solved: '해냈습니다.',
  lost: '이제는 그렇게 될 수 없습니다.',
  undo: '한 수 물리기',
  again: '처음부터',
  next: '다음 문제',
  hint: '힌트',
  save: '오프라인 파일로 저장',
  saveTitle: '네트워크 없이 어느 컴퓨터에서나 열리는 파일 하나입니다',
  problems: {
    damaged: '일부가 빠졌거나 손상된 줄입니다. 다시 보내 달라고 하세요.',
    mismatch: '확인하지 못했습니다. 전송 중에 손상되었을 수 있으니 다시 보내 달라고 하세요.',
    error: '이 줄을 재생하다가 오류가 났습니다. 더 짧은 풀이를 보내 달라고 하세요.',
    homework: '수업 중에 만든 숙제의 답입니다. 그때 저장한 숙제 파일에서 확인하세요.',
    otherVersion: '다른 버전의 Quorate에서 만든 줄입니다. 그 버전에서 확인하세요.',
  },
  omitted: (count) => `줄이 너무 많아 ${count}줄은 표시하지 않았습니다. 나누어서 붙여 넣으세요.`,
  line: '선생님께 보낼 내용',
  tooLong: '충분히 했습니다. 처음부터 다시 하세요.',
  isGone:
    '페이지를 더 불러올 수 없습니다. 페이지를 보내던 노트북이 떠났습니다. 저장해 둔 오프라인 파일을 여세요.',
  handIn: '선생님께 보내기',
  handInFirst: '왜 그렇게 되었는지 쓰세요.',
  classOf: (name) => `${name}의 반`,
  otherName: '다른 이름',
  nameFirst: '이름을 쓰세요.',
  playAs: '시작하기',
  ownBeginning: '선생님께 답을 보내려면 필요합니다. 이름마다 반이 다릅니다.',
  ownFirst: '자기 이름의 반에서 푼 답을 보낼 수 있습니다.',
  showTurn: '어떻게 되었는지 보기',
  why: '왜 그렇게 되었나요? 한 문장으로',
  copy: '복사',
  answers: '우리 반이 푼 문제',
  answersTitle: '선생님용: 모든 답을 표 하나로',
  paste: '받은 답을 한꺼번에 붙여 넣으세요.',
  columns: ['이름', '문제', '결과', '왜 그렇게 되었나'],
  isSolved: '풀었음',
  freePlay: '자유롭게 하기',
  ownClass: '나만의 반',
  ownClassText: '다른 사람이 없어도 됩니다. 다른 탭은 여기서 누르는 대로 합니다.',
  tabs: '탭 수',
  tabsRange: (most) => `1부터 ${most}까지의 수를 넣으세요.`,
  toExercises: '문제로 가기',
  freePlayTitle: '시키는 대로 하는 반과 함께 실험실 전체를 씁니다',
  number: (n, of) => `${of}문제 중 ${n}번`,
  titles: {
    halfTheClass: '반만 듣기',
    adaWins: '꼴찌의 승리',
    nobodyWins: '승자 없는 선거',
    lostWord: '사라진 말',
    savePizza: '살아남은 말',
    rescueRed: '빨강 구하기',
    lastInTurn: '마지막 차례',
    oldNews: '어제의 점심',
    threeHadIt: '다섯 중 셋이 가진 말',
    twoTruths: '두 가지 진실',
  },
  all: {
    halfTheClass: {
      goal: ([who = '']) =>
        `${josa(who, '이/가')} 말한 “hello”를 몇 명만 듣고, 나머지는 끝내 듣지 못하게 하세요.`,
      now: ([who = '']) =>
        `최선형 브로드캐스트: ${josa(who, '이/가')} 모두에게 직접 말하고, 아무도 대신 전하지 않습니다.`,
      moves: {
        cutHalf: ([who = '']) => `${josa(who, '과/와')} 절반 사이를 끊기`,
        saysHello: ([who = '']) => `${josa(who, '이/가')} “hello”라고 말하기`,
        crash: ([who = '']) => `${who} 끄기`,
        repair: () => '연결 고치기',
      },
      because: {
        allHave: ([who = '']) =>
          `모두 들었습니다. ${josa(who, '이/가')} 살아 있었고, 모두에게 닿을 수 있었습니다.`,
        repeats: ([who = '']) =>
          `못 들은 사람이 있습니다. 하지만 ${josa(who, '이/가')} 살아 있어서, 연결되는 대로 다시 말합니다.`,
        nobodyHas: ([who = '']) => `${josa(who, '은/는')} 아무에게도 말하지 못하고 꺼졌습니다.`,
        isGone: ([who = '']) =>
          `나머지에게 말해 줄 사람은 ${who}뿐이었습니다. 최선형이 약속하는 것은 여기까지입니다.`,
      },
      hint: ([who = '']) => `${josa(who, '이/가')} 살아 있으면, 끊겼던 사람도 나중에 듣습니다.`,
    },
    adaWins: {
      goal: ([who = '']) => `${josa(who, '이/가')} 선거에서 이기게 하세요.`,
      now: ([who = '', rival = '']) =>
        `Raft: 리더가 꺼졌고, ${josa(rival, '이/가')} 곧 표를 부탁합니다. ${josa(who, '은/는')} 가장 늦게 나서고, 공유기에서도 멀리 있습니다.`,
      moves: {
        stands: ([who = '']) => `${josa(who, '이/가')} 지금 나서게 하기`,
        slowRival: ([, rival = '']) => `${rival}의 메시지를 느리게 하기`,
        goOn: () => '계속하기',
      },
      because: {
        tookVote: (_, [winner = '', voter = '']) =>
          `${josa(winner, '이/가')} ${voter}의 표를 먼저 얻어 과반이 되었습니다.`,
        heardFirst: (_, [winner = '', voter = '']) =>
          `${josa(voter, '은/는')} ${winner}의 부탁을 먼저 들었고, 표는 하나뿐입니다. 그래서 과반이 되었습니다.`,
      },
      hint: () => '먼저 부탁한 쪽이 아니라, 부탁이 먼저 도착한 쪽이 표를 얻습니다.',
    },
    nobodyWins: {
      goal: () => '아무도 이기지 못하는 선거를 만드세요.',
      now: () => 'Raft: 리더가 꺼졌습니다. 가장 먼저 참지 못한 노드가 다른 노드에게 표를 부탁합니다.',
      moves: {
        oneStands: ([a = '']) => `${josa(a, '이/가')} 지금 나서게 하기`,
        otherStands: ([, b = '']) => `${josa(b, '이/가')} 지금 나서게 하기`,
        crossed: ([a = '', b = '', c = '', d = '']) => `${a}→${c}, ${b}→${d} 메시지를 느리게 하기`,
        goOn: () => '계속하기',
      },
      because: {
        tookVote: (_, [winner = '', voter = '']) =>
          `${josa(winner, '이/가')} ${voter}의 표를 먼저 얻어 과반이 되었습니다.`,
        votesSplit: () => '둘이 동시에 부탁해서 두 표씩 얻었습니다. 다섯 중 세 표가 있어야 합니다.',
      },
      hint: () => '모두 한 표씩 있고, 부탁이 먼저 도착한 쪽에 줍니다. 이미 떠난 메시지는 느려지지 않습니다.',
    },
    lostWord: {
      goal: ([who = '']) =>
        `${who}의 “pizza”를 모든 로그에서 사라지게 하세요. 끝에는 다섯 모두 켜져 있어야 합니다.`,
      now: ([who = '']) =>
        `Raft: 리더 ${josa(who, '이/가')} “pizza”를 적었습니다. 사본은 아직 가는 중입니다.`,
      moves: {
        cutOff: ([who = '']) => `${who}의 연결 끊기`,
        crash: ([who = '']) => `${who} 끄기`,
        repair: () => '연결 고치기',
        openAgain: ([who = '']) => `${who} 다시 켜기`,
      },
      because: {
        decided: () => '“pizza”가 확정되었습니다. 확정된 것은 사라지지 않습니다.',
        askedAgain: ([who = '']) =>
          `${who}의 탭이 켜져 있어서 새 리더에게 “pizza”를 다시 부탁했습니다. 그래서 확정되었고, 확정된 것은 사라지지 않습니다.`,
        struck: ([who = '']) =>
          `적어 둔 노드는 ${who}뿐이었고, 새 리더의 로그가 기준입니다. 그래서 지워졌습니다.`,
      },
      hint: ([who = '']) => `${josa(who, '이/가')} 켜져 있으면 “pizza”를 다시 부탁합니다.`,
    },
    savePizza: {
      goal: ([who = '']) => `${who}의 “pizza”를 살리세요. 확정되어야 합니다.`,
      now: ([who = '']) =>
        `ZAB: 리더 ${josa(who, '이/가')} “pizza”를 적었지만, 아무도 사본을 받기 전에 연결이 끊기고 꺼졌습니다. 나머지는 그 말 없이 새로 시작하려고 합니다.`,
      moves: {
        openAgain: ([who = '']) => `${who} 다시 켜기`,
        cutOne: ([, one = '']) => `${one}의 연결 끊기`,
        cutOther: ([, , other = '']) => `${other}의 연결 끊기`,
        repair: () => '연결 고치기',
      },
      because: {
        newEpoch: (_, [winner = '']) =>
          `${josa(winner, '이/가')} 먼저 과반을 얻었습니다. 새 에포크가 시작되었고, 거기에 “pizza”는 없습니다.`,
        knewMost: ([who = '']) =>
          `${josa(who, '이/가')} 늦지 않게 돌아왔습니다. 가장 많이 아는 노드가 리더가 됩니다.`,
      },
      hint: () => '다섯 중 셋이 없으면 아무것도 새로 시작되지 않습니다.',
    },
    rescueRed: {
      goal: () => '“red”가 선택되게 하세요.',
      now: ([holder = '', , , , asker = '']) =>
        `Paxos: “red”를 받아들인 노드는 ${josa(asker, '과/와')} ${holder}뿐인데, 둘 다 연결이 끊기고 꺼졌습니다. 연결이 좋아도 ${holder}의 답은 가장 늦게 옵니다.`,
      moves: {
        asksBlue: ([, one = '']) => `${josa(one, '이/가')} “blue” 제안하기`,
        openAgain: ([holder = '']) => `${holder} 다시 켜기`,
        cutOff: ([, , other = '']) => `${other}의 연결 끊기`,
        repair: () => '연결 고치기',
      },
      because: {
        tooFew: () => '아직 아무도 다섯 중 세 약속을 받지 못했습니다. 꺼졌거나 끊긴 노드가 너무 많습니다.',
        free: ([holder = ''], [who = '']) =>
          `${josa(who, '은/는')} ${holder}의 약속 없이 셋을 채워서, 원하는 것을 고를 수 있었습니다.`,
        bound: ([holder = ''], [who = '']) =>
          `${josa(who, '은/는')} ${holder}의 약속이 필요했고, 그때 “red”를 알게 되었습니다. 그러면 다른 것은 제안할 수 없습니다.`,
      },
      hint: ([holder = '']) => `약속은 셋이면 됩니다. 그중 하나가 ${holder}의 약속이어야 합니다.`,
    },
    lastInTurn: {
      goal: ([, , , last = '']) => `${josa(last, '이/가')} 리더일 때 “tea”가 확정되게 하세요.`,
      now: (cast) => `PBFT: ${cast.join(', ')} 차례로 리더가 됩니다. 넷 중 하나는 꺼져도 됩니다.`,
      moves: {
        crashLeader: () => '리더 끄기',
        bringBack: () => '꺼진 노드 다시 켜기',
        sayTea: () => '“tea”라고 말하기',
      },
      because: {
        nobodyMisses: () => '누가 무엇을 부탁하기 전에는 아무도 리더를 찾지 않습니다.',
        bearsOne: () => '넷 중 하나가 꺼져도 나머지는 계속합니다. 하나 더 꺼지면 안 됩니다.',
        otherLed: ([, , , last = '']) =>
          `“tea”가 확정되었지만, 그때 리더는 ${josa(last, '이/가')} 아니었습니다.`,
        twoAreDown: () => '넷 중 둘이 꺼져 아무것도 확정할 수 없습니다.',
        byTurns: ([, , , last = '']) =>
          `${last}에게 투표한 노드는 없습니다. 리더가 보이지 않을 때마다 다음 차례로 넘어갔습니다.`,
      },
      hint: () => '다음 리더를 끄기 전에 꺼진 노드를 다시 켜세요.',
    },
    oldNews: {
      goal: ([who = '']) => `점심이 “bulgogi”로 확정된 뒤에도 ${josa(who, '이/가')} “pizza”로 읽게 하세요.`,
      now: ([who = '']) =>
        `Multi-Paxos: 리더는 ${who}입니다. 다른 노드가 한동안 따르기로 약속해서, ${josa(who, '은/는')} 묻지 않고 읽습니다.`,
      moves: {
        slowClock: ([who = '']) => `${who}의 시계 느리게 하기`,
        cutOff: ([who = '']) => `${who}의 연결 끊기`,
        changes: ([, other = '']) => `${josa(other, '이/가')} 점심을 “bulgogi”로 바꾸기`,
        reads: ([who = '']) => `${josa(who, '이/가')} 점심을 읽기`,
      },
      because: {
        noAnswer: ([who = '']) => `답이 없습니다. ${josa(who, '은/는')} 약속이 끝난 것을 압니다.`,
        stillTrue: ([who = '']) =>
          `${josa(who, '은/는')} “pizza”를 읽었습니다. 그때는 “bulgogi”가 아직 확정되지 않았습니다.`,
        isTrue: ([who = '']) => `${josa(who, '은/는')} “bulgogi”를 읽었습니다. 맞는 값입니다.`,
        believed: ([who = '']) =>
          `${josa(who, '은/는')} “pizza”를 읽었습니다. 자기의 느린 시계로는 약속이 아직 남아 있었습니다. 그래서 리스에는 거의 맞는 시계가 필요합니다.`,
      },
      hint: ([who = '']) => `${josa(who, '은/는')} 자기 시계로 약속이 언제 끝나는지 압니다.`,
    },
    threeHadIt: {
      goal: () => '다섯 중 셋의 디스크에 “pizza”가 있습니다. 그 자리에 다른 것이 확정되게 하세요.',
      now: ([leader = '', last = '']) =>
        `Raft: 다시 리더가 된 ${josa(leader, '이/가')} 옛 임기의 “pizza”를 계속 복사합니다. 꺼져 있는 ${last}에게는 더 새로운 임기의 항목이 있습니다.`,
      moves: {
        crash: ([leader = '']) => `${leader} 끄기`,
        openAgain: ([, last = '']) => `${last} 다시 켜기`,
        lastStands: ([, last = '']) => `${josa(last, '이/가')} 표를 부탁하기`,
        otherStands: ([, , other = '']) => `${josa(other, '이/가')} 표를 부탁하기`,
      },
      because: {
        decided: () => '“pizza”가 확정되었습니다. 확정된 것은 사라지지 않습니다.',
        hasVoted: (_, [voter = '']) =>
          `${josa(voter, '은/는')} 이번 임기에 이미 투표했습니다. 다시 부탁하면 새 임기가 시작됩니다.`,
        newerTerm: ([, last = '']) =>
          `${last}의 마지막 항목이 더 새로운 임기의 것이라 과반이 ${last}에게 투표했습니다. 옛 임기의 항목은 사본이 셋이어도 확정된 것이 아닙니다.`,
      },
      hint: ([leader = '']) =>
        `${leader}의 새 임기에 적힌 첫 항목을 과반이 받으면 “pizza”도 확정됩니다. 그 항목이 지금 가는 중입니다.`,
    },
    twoTruths: {
      goal: ([, , one = '', two = '']) =>
        `${josa(one, '과/와')} ${josa(two, '은/는')} 거짓말을 하지 않습니다. 둘이 서로 다른 것을 믿게 하세요.`,
      now: ([leader = '', other = '']) =>
        `PBFT: 리더는 ${leader}이고, ${josa(other, '은/는')} 꺼져 있습니다. 넷 중 하나는 꺼지거나 거짓말을 해도 괜찮습니다.`,
      moves: {
        leaderLies: ([leader = '']) => `${josa(leader, '이/가')} 두 가지로 말하기`,
        otherLies: ([, other = '']) => `${josa(other, '이/가')} 두 가지로 말하기`,
        openAgain: ([, other = '']) => `${other} 다시 켜기`,
        twoWords: ([, , one = '', two = '']) =>
          `${josa(one, '은/는')} “tea”, ${josa(two, '은/는')} “pizza”라고 말하기`,
      },
      because: {
        isDown: ([, other = '']) => `${josa(other, '은/는')} 꺼져 있어서 아무 말도 할 수 없습니다.`,
        nobodyLies: () => '아무도 거짓말을 하지 않아서 모두 같은 것을 들었습니다.',
        oneLies: () => '하나만 거짓말을 합니다. 두 이야기가 통하려면 각각 넷 중 셋이 찬성해야 합니다.',
        twoLie: () => '이제 둘이 거짓말을 합니다. 하지만 그 뒤로 아무도 말하지 않았습니다.',
        isBehind: ([, , one = '', two = '']) =>
          `이제 둘이 거짓말을 합니다. 하지만 ${one}, ${two} 중 하나가 앞의 말을 아직 받지 못했고, 그때까지 새 말을 믿지 않습니다.`,
        twoLied: ([, , one = '', two = '']) =>
          `둘이 거짓말을 하며 두 이야기에 모두 찬성했습니다. 그래서 ${josa(one, '과/와')} ${josa(two, '은/는')} 각각 넷 중 셋이 찬성하는 것을 보았습니다.`,
      },
      hint: () =>
        '거짓말하는 노드가 하나 더 많아야 하고, 둘 다 켜져 있어야 합니다. 꺼진 노드는 거짓말을 못 합니다.',
    },
  },
};
