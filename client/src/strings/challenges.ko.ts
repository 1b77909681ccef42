import { appendKoreanParticle } from '../ui/text/josa.js';
import type { challengesEn } from './challenges.en.js';

/** Korean text for the challenges, in which the learner must reach a goal in a simulated cluster. */
export const challengesKo: typeof challengesEn = {
  title: '도전 과제',
  goal: '목표',
  moves: '할 수 있는 동작',
  done: '지금까지의 동작',
  delivered: '노드별로 실행한 명령 순서',
  nothingDone: '아직 없음',
  watch: '어떻게 되는지 보세요.',
  solved: '성공했습니다.',
  lost: '이제는 목표를 달성할 수 없습니다.',
  undo: '되돌리기',
  again: '처음부터',
  next: '다음 과제',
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
  tooLong: '동작이 너무 많습니다. 처음부터 다시 하세요.',
  isGone: '서버가 오프라인이라 페이지를 다시 불러올 수 없습니다. 저장해 둔 오프라인 파일을 여세요.',
  handIn: '제출하기',
  handInFirst: '먼저 성공한 이유를 쓰세요.',
  clusterOf: (name) => `${name}의 클러스터`,
  otherName: '이름 바꾸기',
  nameFirst: '이름을 입력하세요.',
  playAs: '시작',
  nameHint: '답을 제출하려면 필요합니다. 이름에 따라 노드 배치가 달라집니다.',
  ownFirst: '제출하려면 자기 이름으로 풀어야 합니다.',
  showTurn: '어떻게 되었는지 보기',
  why: '왜 성공했나요? 한 문장으로',
  copy: '복사',
  answers: '제출된 답 확인',
  answersTitle: '선생님용: 모든 답을 표 하나로',
  paste: '학생들이 보낸 답을 한꺼번에 붙여 넣으세요.',
  columns: ['이름', '과제', '결과', '성공한 이유'],
  isSolved: '성공',
  playground: '자유 실험',
  simulatedRoom: '시뮬레이션 방',
  simulatedRoomText: '다른 탭은 모두 시뮬레이션이며 여기서 조작합니다.',
  tabs: '탭 수',
  tabsRange: (most) => `1부터 ${most}까지의 수를 입력하세요.`,
  toChallenges: '도전 과제',
  playgroundTitle: '시뮬레이션 클러스터로 자유롭게 실험합니다',
  number: (n, of) => `도전 과제 ${n} / ${of}`,
  titles: {
    partialBroadcast: '일부에만 전달',
    underdogElection: '꼴찌의 승리',
    splitVote: '표 분산',
    lostEntry: '사라진 엔트리',
    rescuedEntry: '살아남은 엔트리',
    adoptedValue: '“red” 구하기',
    primaryRotation: '뷰 변경 세 번',
    staleRead: '오래된 읽기',
    figureEight: '과반수에 있어도 커밋 전',
    pbftDivergence: '비잔틴 노드가 하나 더 많으면',
  },
  all: {
    partialBroadcast: {
      goal: ([who = '']) =>
        `${who}의 “hello”가 일부 노드에만 전달되고, 나머지에는 끝내 전달되지 않게 하세요.`,
      now: ([who = '']) =>
        `최선 노력(best-effort) 브로드캐스트: ${appendKoreanParticle(who, '이/가')} 모든 노드에 직접 보내고, 받은 노드는 중계하지 않습니다.`,
      moves: {
        cutHalf: ([who = '']) => `${appendKoreanParticle(who, '과/와')} 노드 절반 사이의 링크 끊기`,
        broadcast: ([who = '']) => `${who} 노드에서 “hello” 브로드캐스트`,
        crash: ([who = '']) => `${who} 다운시키기`,
        heal: () => '네트워크 복구',
      },
      reasons: {
        allDelivered: ([who = '']) =>
          `모든 노드에 전달되었습니다. ${appendKoreanParticle(who, '이/가')} 동작 중이었고 모두와 통신할 수 있었습니다.`,
        willRetransmit: ([who = '']) =>
          `받지 못한 노드가 있지만, ${appendKoreanParticle(who, '이/가')} 동작 중이라 연결되는 대로 재전송합니다.`,
        noneDelivered: ([who = '']) =>
          `${appendKoreanParticle(who, '은/는')} 어느 노드에도 보내지 못하고 다운되었습니다.`,
        senderCrashed: ([who = '']) =>
          `나머지에 보낼 수 있는 노드는 ${who}뿐이었습니다. 최선 노력 브로드캐스트는 송신자가 정상일 때만 전달을 보장합니다.`,
      },
      hint: ([who = '']) =>
        `${appendKoreanParticle(who, '이/가')} 동작하는 한, 끊겼던 노드에도 나중에 재전송합니다.`,
    },
    underdogElection: {
      goal: ([who = '']) => `${appendKoreanParticle(who, '이/가')} 리더로 선출되게 하세요.`,
      now: ([who = '', rival = '']) =>
        `Raft: 리더가 다운되었고, ${appendKoreanParticle(rival, '이/가')} 곧 후보가 됩니다. ${appendKoreanParticle(who, '은/는')} 선거 타임아웃이 가장 길고 링크도 느립니다.`,
      moves: {
        timeOut: ([who = '']) => `${appendKoreanParticle(who, '을/를')} 지금 후보로 만들기`,
        slowRival: ([, rival = '']) => `${rival}의 메시지 지연시키기`,
        resume: () => '재개',
      },
      reasons: {
        tookVote: (_, [winner = '', voter = '']) =>
          `${appendKoreanParticle(winner, '이/가')} ${voter}의 표를 먼저 얻어 정족수를 채웠습니다.`,
        requestArrivedFirst: (_, [winner = '', voter = '']) =>
          `${appendKoreanParticle(voter, '은/는')} ${winner}의 RequestVote를 먼저 받았고, 표는 임기마다 하나뿐입니다. 그 표로 정족수를 채웠습니다.`,
      },
      hint: () => 'RequestVote를 먼저 보낸 쪽이 아니라 먼저 도착한 쪽이 표를 얻습니다.',
    },
    splitVote: {
      goal: () => '어느 후보도 선출되지 않는 표 분산(split vote)을 일으키세요.',
      now: () => 'Raft: 리더가 다운되었습니다. 먼저 타임아웃된 노드가 후보가 되어 투표를 요청합니다.',
      moves: {
        firstTimesOut: ([a = '']) => `${appendKoreanParticle(a, '을/를')} 지금 후보로 만들기`,
        otherTimesOut: ([, b = '']) => `${appendKoreanParticle(b, '을/를')} 지금 후보로 만들기`,
        delayCrosswise: ([a = '', b = '', c = '', d = '']) => `${a}→${c}, ${b}→${d} 메시지 지연시키기`,
        resume: () => '재개',
      },
      reasons: {
        tookVote: (_, [winner = '', voter = '']) =>
          `${appendKoreanParticle(winner, '이/가')} ${voter}의 표를 먼저 얻어 정족수를 채웠습니다.`,
        votesSplit: () => '두 후보가 두 표씩 얻었습니다. 정족수는 5표 중 3표입니다.',
      },
      hint: () =>
        '각 노드는 요청이 먼저 도착한 후보에게 투표합니다. 이미 전송 중인 메시지는 지연되지 않습니다.',
    },
    lostEntry: {
      goal: ([who = '']) =>
        `${who}의 “pizza”를 모든 로그에서 사라지게 하세요. 마지막에는 노드 5개가 모두 동작해야 합니다.`,
      now: ([who = '']) =>
        `Raft: 리더 ${appendKoreanParticle(who, '이/가')} “pizza”를 로그에 추가했습니다. AppendEntries는 아직 전송 중입니다.`,
      moves: {
        isolate: ([who = '']) => `${who} 고립시키기`,
        crash: ([who = '']) => `${who} 다운시키기`,
        heal: () => '네트워크 복구',
        restart: ([who = '']) => `${who} 재시작`,
      },
      reasons: {
        committed: () => '“pizza”가 커밋되었습니다. 커밋된 엔트리는 사라지지 않습니다.',
        retried: ([who = '']) => `${who}의 클라이언트가 새 리더에게 다시 보낸 “pizza”가 커밋되었습니다.`,
        overwritten: ([who = '']) => `${who}의 로그에만 있던 커밋 전 엔트리여서 새 리더가 덮어썼습니다.`,
      },
      hint: ([who = '']) =>
        `${appendKoreanParticle(who, '이/가')} 동작하는 한 클라이언트가 “pizza”를 다시 보냅니다.`,
    },
    rescuedEntry: {
      goal: ([who = '']) => `${who}의 “pizza”가 커밋되게 하세요.`,
      now: ([who = '']) =>
        `ZAB: 리더 ${appendKoreanParticle(who, '이/가')} “pizza”를 기록했지만 복제하기 전에 고립되고 다운되었습니다. 나머지는 이 엔트리 없이 새 에포크를 시작하려 합니다.`,
      moves: {
        restart: ([who = '']) => `${who} 재시작`,
        isolateOne: ([, one = '']) => `${one} 고립시키기`,
        isolateOther: ([, , other = '']) => `${other} 고립시키기`,
        heal: () => '네트워크 복구',
      },
      reasons: {
        newEpoch: (_, [winner = '']) =>
          `${appendKoreanParticle(winner, '이/가')} 먼저 정족수를 채워 “pizza” 없이 새 에포크를 시작했습니다.`,
        newestHistory: ([who = '']) =>
          `${appendKoreanParticle(who, '이/가')} 늦지 않게 재시작했습니다. zxid가 가장 최신인 노드가 리더로 선출됩니다.`,
      },
      hint: () => '새 에포크를 시작하려면 정족수(5개 중 3개)가 필요합니다.',
    },
    adoptedValue: {
      goal: () => '“red”가 선택되게 하세요.',
      now: ([holder = '', , , , asker = '']) =>
        `Paxos: “red”를 수락한 노드는 ${appendKoreanParticle(asker, '과/와')} ${holder}뿐인데, 둘 다 고립된 채 다운되었습니다. 네트워크를 복구해도 ${holder}의 응답이 가장 늦게 도착합니다.`,
      moves: {
        proposeBlue: ([, one = '']) => `${one} 노드에서 “blue” 제안`,
        restart: ([holder = '']) => `${holder} 재시작`,
        isolate: ([, , other = '']) => `${other} 고립시키기`,
        heal: () => '네트워크 복구',
      },
      reasons: {
        noQuorum: () =>
          '아직 약속을 정족수(3개)만큼 받은 제안자가 없습니다. 다운되거나 고립된 노드가 너무 많습니다.',
        free: ([holder = ''], [who = '']) =>
          `${appendKoreanParticle(who, '은/는')} ${holder} 없이 약속 3개를 받아 자기 값을 제안할 수 있었습니다.`,
        bound: ([holder = ''], [who = '']) =>
          `${who}에게 필요했던 ${holder}의 약속에 “red”가 담겨 있었습니다. 그러면 2단계에서 그 값을 제안해야 합니다.`,
      },
      hint: ([holder = '']) => `1단계에는 약속 3개가 필요합니다. 그중 하나가 ${holder}의 약속이어야 합니다.`,
    },
    primaryRotation: {
      goal: ([, , , last = '']) =>
        `${appendKoreanParticle(last, '이/가')} 프라이머리일 때 “tea”가 커밋되게 하세요.`,
      now: (cast) =>
        `PBFT: 프라이머리는 ${cast.join(', ')} 순으로 바뀝니다. 레플리카 4개는 장애 하나를 견딥니다.`,
      moves: {
        crashLeader: () => '프라이머리 다운시키기',
        restart: () => '다운된 노드 재시작',
        submit: () => '“tea” 보내기',
      },
      reasons: {
        noTimeoutYet: () => '대기 중인 요청이 타임아웃되어야 뷰 변경(view change)이 시작됩니다.',
        toleratesOne: () => '4개 중 하나가 다운되었고, 남은 3개가 딱 정족수입니다.',
        otherPrimary: ([, , , last = '']) =>
          `“tea”가 커밋되었지만, 그때 프라이머리는 ${appendKoreanParticle(last, '이/가')} 아니었습니다.`,
        twoAreDown: () => '4개 중 2개가 다운되어 정족수 미달로 커밋할 수 없습니다.',
        rotated: ([, , , last = '']) =>
          `${appendKoreanParticle(last, '은/는')} 선출된 것이 아닙니다. 뷰 변경 때마다 다음 레플리카가 프라이머리가 됩니다.`,
      },
      hint: () => '다음 프라이머리를 다운시키기 전에 다운된 노드를 재시작하세요.',
    },
    staleRead: {
      goal: ([who = '']) =>
        `점심으로 “bulgogi”가 선택된 뒤에도 ${appendKoreanParticle(who, '이/가')} “pizza”를 읽게 하세요.`,
      now: ([who = '']) =>
        `Multi-Paxos: 리더 ${appendKoreanParticle(who, '은/는')} 리스(lease)가 만료될 때까지 정족수 확인 없이 읽기에 응답합니다.`,
      moves: {
        slowClock: ([who = '']) => `${who}의 시계 늦추기`,
        isolate: ([who = '']) => `${who} 고립시키기`,
        write: ([, other = '']) => `${other} 노드에서 점심을 “bulgogi”로 바꾸기`,
        read: ([who = '']) => `${who} 노드에서 점심 읽기`,
      },
      reasons: {
        noReply: ([who = '']) =>
          `응답이 없습니다. ${appendKoreanParticle(who, '은/는')} 리스가 만료된 것을 압니다.`,
        readBeforeWrite: ([who = '']) =>
          `${appendKoreanParticle(who, '은/는')} “pizza”를 읽었지만, 그때는 “bulgogi”가 아직 선택되지 않았습니다.`,
        freshRead: ([who = '']) => `${appendKoreanParticle(who, '은/는')} 최신 값인 “bulgogi”를 읽었습니다.`,
        leaseAssumed: ([who = '']) =>
          `${appendKoreanParticle(who, '은/는')} 오래된 값 “pizza”를 읽었습니다. 느린 시계로는 리스가 아직 유효했습니다. 리스는 시계 오차가 작아야 안전합니다.`,
      },
      hint: ([who = '']) => `${appendKoreanParticle(who, '은/는')} 자기 시계로 리스 만료를 판단합니다.`,
    },
    figureEight: {
      goal: () => '노드 5개 중 3개가 “pizza”를 저장했습니다. 그 인덱스에 다른 엔트리가 커밋되게 하세요.',
      now: ([leader = '', last = '']) =>
        `Raft: 다시 리더가 된 ${appendKoreanParticle(leader, '이/가')} 이전 임기의 “pizza”를 복제하고 있습니다. 다운된 ${last}에게는 더 높은 임기의 엔트리가 있습니다.`,
      moves: {
        crash: ([leader = '']) => `${leader} 다운시키기`,
        restart: ([, last = '']) => `${last} 재시작`,
        lastTimesOut: ([, last = '']) => `${appendKoreanParticle(last, '을/를')} 지금 후보로 만들기`,
        otherTimesOut: ([, , other = '']) => `${appendKoreanParticle(other, '을/를')} 지금 후보로 만들기`,
      },
      reasons: {
        committed: () => '“pizza”가 커밋되었습니다. 커밋된 엔트리는 사라지지 않습니다.',
        hasVoted: (_, [voter = '']) =>
          `${appendKoreanParticle(voter, '은/는')} 이번 임기에 이미 투표했습니다. 다시 타임아웃되면 새 임기가 시작됩니다.`,
        newerTerm: ([, last = '']) =>
          `${appendKoreanParticle(last, '은/는')} 마지막 엔트리의 임기가 더 높아 리더로 선출되었습니다. 이전 임기의 엔트리는 과반수가 저장했다는 것만으로는 커밋되지 않습니다(Raft 논문 그림 8).`,
      },
      hint: ([leader = '']) =>
        `${leader}의 새 임기 엔트리가 정족수만큼 복제되면 “pizza”도 커밋됩니다. 그 엔트리가 지금 전송 중입니다.`,
    },
    pbftDivergence: {
      goal: ([, , one = '', two = '']) =>
        `정상 레플리카인 ${appendKoreanParticle(one, '과/와')} ${appendKoreanParticle(two, '이/가')} 서로 다른 명령을 커밋하게 하세요.`,
      now: ([leader = '', other = '']) =>
        `PBFT: 프라이머리는 ${leader}이고, ${appendKoreanParticle(other, '은/는')} 다운되어 있습니다. 레플리카 4개(3f + 1)는 다운되거나 비잔틴인 노드를 f = 1개까지 견딥니다.`,
      moves: {
        leaderEquivocates: ([leader = '']) =>
          `${appendKoreanParticle(leader, '이/가')} 노드마다 다른 값 보내기`,
        otherEquivocates: ([, other = '']) =>
          `${appendKoreanParticle(other, '이/가')} 노드마다 다른 값 보내기`,
        restart: ([, other = '']) => `${other} 재시작`,
        submitTwo: ([, , one = '', two = '']) =>
          `${appendKoreanParticle(one, '은/는')} “tea”, ${appendKoreanParticle(two, '은/는')} “pizza” 보내기`,
      },
      reasons: {
        isDown: ([, other = '']) =>
          `${appendKoreanParticle(other, '은/는')} 다운되어 메시지를 보낼 수 없습니다.`,
        noByzantine: () => '비잔틴 노드가 없어 레플리카의 결과가 모두 일치합니다.',
        oneByzantine: () =>
          '비잔틴 노드가 하나뿐입니다. 어느 순서든 3표가 필요한데, 두 정족수에는 공통된 정상 레플리카가 반드시 있습니다.',
        twoByzantine: () => '이제 비잔틴 노드가 둘이지만, 그 뒤로 보낸 명령이 없습니다.',
        isBehind: ([, , one = '', two = '']) =>
          `이제 비잔틴 노드가 둘이지만, ${one}, ${two} 중 하나가 앞선 명령을 받지 못해 따라잡기 전에는 새 명령을 실행하지 못합니다.`,
        diverged: ([, , one = '', two = '']) =>
          `비잔틴 노드 둘이 두 순서에 모두 찬성해서 ${appendKoreanParticle(one, '과/와')} ${appendKoreanParticle(two, '이/가')} 각각 정족수인 3표를 모았습니다.`,
      },
      hint: () =>
        '비잔틴 노드가 f + 1 = 2개 필요하고, 둘 다 동작해야 합니다. 다운된 노드는 비잔틴으로 만들 수 없습니다.',
    },
  },
};
