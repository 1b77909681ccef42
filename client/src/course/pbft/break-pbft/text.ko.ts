import { appendKoreanParticle } from '../../../ui/text/josa.js';
import type { text } from './text.js';

type SecretRoundText = typeof text.value.collusion;

/** Joins one or two names, and appends the subject particle. */
function formatSubject([first = '', second]: readonly string[]): string {
  return second === undefined
    ? appendKoreanParticle(first, '이/가')
    : `${appendKoreanParticle(first, '과/와')} ${appendKoreanParticle(second, '이/가')}`;
}

const secretGoals: SecretRoundText['goals'] = {
  reveal: () => ({ body: '모든 레플리카의 메시지를 모으는 중…' }),
};

const violated: SecretRoundText['verdicts']['violated'] = {
  summary: '일치성 위반',
  explain: ({ byzantine }) =>
    `${formatSubject(byzantine)} 두 요청 모두에 투표했습니다. 정상 레플리카는 저마다 [정족수](quorum) 3표를 확인하고 같은 [순번](sequenceNumber)에서 서로 다른 요청을 실행했습니다. [일치성](agreement)이 깨진 것입니다.`,
};

const silent: SecretRoundText['verdicts']['silent'] = {
  summary: '공격이 없었음',
  explain: ({ byzantine }) =>
    `${formatSubject(byzantine)} [비잔틴](byzantine)이었지만 도착한 메시지가 없습니다. 다운된 것과 다를 바 없어 [일치성](agreement)을 시험하지 못했습니다. 공격하려면 매 단계 받는 사람마다 피자나 녹차를 고르세요.`,
};

const conclusion =
  '비잔틴이 하나면 두 [정족수](quorum)가 겹치는 곳에 정상 레플리카가 있고, 이 레플리카는 한 요청에만 투표합니다. 둘이면 겹치는 곳을 비잔틴만으로 채울 수 있습니다. 이것이 정족수 교차(quorum intersection)입니다. 비잔틴 f개를 견디려면 f + 1개가 겹쳐야 하므로 레플리카가 3f + 1개 필요합니다. f = 2면 7개입니다.';

const abandoned = {
  summary: '시도가 중단됨',
  explain: () => '역할이 너무 일찍 공개되었습니다. 역할을 새로 뽑아 다시 해 보세요.',
};

const unknown = {
  summary: '결과를 알 수 없음',
  explain: () => '일부 레플리카의 기록이 없어 판정하지 않습니다. 역할을 새로 뽑아 다시 해 보세요.',
};

export const breakPbftLab: typeof text.value = {
  title: 'PBFT 깨뜨리기',
  summary: '몰래 비잔틴 레플리카가 되어, 몇 명이면 일치성을 깰 수 있는지 알아봅니다.',
  conclusion,
  secret: {
    primary: '프라이머리',
    backup: '백업',
    briefing: (count, primary) =>
      `피자와 녹차가 1번을 다툽니다. ${count === 1 ? '레플리카' : `${appendKoreanParticle(primary, '과/와')} 백업`} 하나는 [비잔틴](byzantine)이라 상대마다 다른 요청을 보낼 수 있습니다.`,
    hideScreen: '공개할 때까지 화면을 가리세요. 누르는 횟수는 어느 역할이나 같습니다.',
    soloRole: '비잔틴 쪽을 맡습니다. 정상 레플리카는 스스로 응답합니다.',
    showRole: '내 역할 보기',
    correct: (role) => `나는 정상 ${role}입니다. 각 레플리카에 프로토콜대로 메시지를 보내세요.`,
    byzantine: (role) => `나는 비잔틴 ${role}입니다. 둘이 서로 다른 요청을 실행하게 하세요.`,
    colluding: (role, partner, first, second) =>
      `나는 비잔틴 ${role}입니다. ${appendKoreanParticle(partner, '과/와')} 함께 ${appendKoreanParticle(first, '은/는')} 피자, ${appendKoreanParticle(second, '은/는')} 녹차를 실행하게 하세요.`,
    first: (request) => `먼저 온 요청은 ${request}입니다.`,
    spectator: '공개 전까지 각 레플리카의 메시지는 본인 화면에만 보입니다.',
    client: '이번에는 클라이언트입니다. 세 단계가 끝나면 레플리카들에게 질문하고 한 명을 지목합니다.',
    from: '보낸 쪽',
    inbox: '받은 메시지 (★는 프라이머리)',
    question: (phase) => `어떤 ${phase} 메시지를 보낼까요?`,
    right: (request) => `고른 그대로입니다. 내 노드가 모두에게 보내는 것: ${request}.`,
    corrected: (request) => `프로토콜에 어긋납니다. 내 노드가 대신 보내는 것: ${request}.`,
    asChosen: '내 노드는 각 레플리카에 내가 고른 그대로 보냅니다.',
    guessProposal: '추측: 각 백업은 무엇을 받을까요?',
    guessVote: '추측: 각 백업은 무엇에 투표할까요?',
    guessed: '보내는 메시지는 없습니다. PREPARE가 오면 추측과 비교해 보세요.',
    sent: (phase, list) => `내 ${phase}: ${list}`,
    phases: {
      PrePrepare: (primary) =>
        `1단계: [프라이머리](primary) ${appendKoreanParticle(primary, '이/가')} 각 백업에 요청을 제안합니다.`,
      Prepare: (primary) => `2단계: [백업](backup)들이 ${primary}에게 받은 제안을 알립니다.`,
      Commit: () => '3단계: 레플리카마다 [준비된](prepared) 요청이 있으면 알립니다.',
    },
    rules: {
      PrePrepare: 'PRE-PREPARE는 프라이머리만 보냅니다. 정상이라면 먼저 온 요청을 모두에게 제안합니다.',
      Prepare: 'PREPARE는 백업만 보냅니다. 정상이라면 PRE-PREPARE를 받았을 때만 그 내용대로 보냅니다.',
      Commit: '정상 레플리카는 PRE-PREPARE와 일치하는 PREPARE가 자기 것까지 2개 있어야 COMMIT을 보냅니다.',
    },
    discuss: '누구에게 무엇을 받았는지 돌아가며 말하세요. 비잔틴은 거짓말해도 됩니다. 시간제한은 없습니다.',
    nowYouAre: (name) => `이번에는 정상 레플리카 ${name}의 입장입니다. 이 메시지로 무엇을 알 수 있을까요?`,
    executed: (request) => `내 노드가 실행한 것: ${request}.`,
    listen: '다른 사람의 주장을 들어 보세요.',
    clue: '정상 레플리카는 모두에게 같은 것을 보냅니다. 오지 않은 메시지는 늦는 것일 수도 있어 증거가 되지 않습니다.',
    who: '누가 비잔틴일까요?',
    whoColludes: (primary) => `${primary}의 공모자는 누구일까요?`,
    accuse: '모두 답하면 역할이 공개됩니다.',
    soloAccuse: (name) => `${appendKoreanParticle(name, '은/는')} 이 메시지만으로 누구를 지목할 수 있을까요?`,
    noProof:
      '한 레플리카의 메시지만으로는 가려내기 어렵습니다. 그래서 PBFT는 비잔틴을 찾지 않고 표를 셉니다.',
    cannotKnow: '알 수 없음',
  },
  reveal: {
    awaited: (names) => `판정하려면 ${names}의 기록이 필요합니다. 휴대폰 잠금을 풀거나 탭을 다시 여세요.`,
    incomplete: '일부 메시지나 기록이 도착하지 않아 결과가 확실하지 않습니다.',
    giveUp: '판정 없이 끝내기',
    right: (name) => `${name} 지목은 맞았습니다.`,
    wrong: (name) => `${name} 지목은 틀렸습니다.`,
    next: (names) => `아직 비잔틴을 안 해 본 사람: ${names}.`,
  },
  figure: {
    quorums: '두 정족수',
    quorumFor: (request) => `${request} 정족수`,
    without: (name) => `${name} 제외`,
    votes: (count) => `${count >= 3 ? '✓' : '✗'} 3표 중 ${count}표`,
    inBoth: (count) => `양쪽 모두: ${count}개`,
    leaveOut: (request) => `${request} 정족수에서 뺄 레플리카:`,
    bestAttack: (count) => (count === 1 ? '혼자일 때 최선의 공격' : '둘일 때 최선의 공격'),
    votesTwice: '양쪽에 모두 투표',
    suppose: (count) => (count === 1 ? '비잔틴이 하나라면' : '비잔틴이 둘이라면'),
  },
  viewChange: {
    title: '프라이머리 교체하기',
    goal: '백업들이 프라이머리를 교체하게 만드세요.',
    question: '백업은 다운된 프라이머리를 언제 교체할까요?',
    choices: {
      heartbeat: {
        label: '하트비트가 끊겼을 때',
        reply:
          'Raft의 방식입니다. PBFT의 주기적인 상태 메시지는 뒤처진 레플리카를 돕는 용도입니다. 비잔틴 프라이머리는 그것만 보내고 일은 하지 않을 수 있습니다.',
      },
      request: {
        label: '요청이 오래 처리되지 않을 때',
        reply: '백업의 타이머는 대기 중인 요청이 있을 때만 돕니다.',
      },
      never: {
        label: '교체하지 않고 기다린다',
        reply: '레플리카 3개면 정족수이므로 계속 진행할 수 있습니다.',
      },
    },
    goals: {
      replace: ({ oldPrimary }) => ({
        body: `[프라이머리](primary) ${appendKoreanParticle(oldPrimary, '을/를')} 교체하고 새 [뷰](view)에서 명령을 커밋하세요.`,
        hint: `${appendKoreanParticle(oldPrimary, '을/를')} 다운시킨 뒤 백업에서 명령을 제출하세요. 뷰 변경에는 백업 3개가 모두 필요합니다.`,
      }),
    },
    remarks: {
      idle: ({ oldPrimary }) =>
        `${appendKoreanParticle(oldPrimary, '이/가')} 다운되었지만 백업의 타이머는 대기 중인 요청이 있어야 돕니다.`,
    },
    verdicts: {
      replaced: {
        summary: '뷰 변경으로 프라이머리 교체됨',
        explain: ({ primary, view }) =>
          `요청이 제때 실행되지 않자 백업들이 [뷰 변경](viewChange)을 시작했습니다. 프라이머리는 차례대로 맡으므로 뷰 ${view}에서는 ${primary}입니다.`,
      },
    },
  },
  oneByzantine: {
    title: '비잔틴 레플리카 하나',
    goal: '레플리카 하나가 몰래 비잔틴이 되어 일치성을 깨려고 합니다. 화면은 혼자만 보세요.',
    question: '넷 중 하나가 비잔틴이면, 정상 레플리카 둘이 서로 다른 요청을 실행하게 만들 수 있을까요?',
    choices: {
      always: {
        label: '어느 역할이든 가능하다',
        reply: '정상 백업은 프라이머리에게 제안받은 요청에만 투표합니다.',
      },
      primary: {
        label: '프라이머리일 때만 가능하다',
        reply: '두 요청을 제안할 수는 있지만 정족수는 많아야 한쪽만 채웁니다.',
      },
      never: { label: '무엇을 보내도 불가능하다', reply: '기껏해야 다음 뷰 변경까지 요청을 늦출 뿐입니다.' },
    },
    goals: secretGoals,
    verdicts: {
      held: {
        summary: '일치성 유지됨',
        explain: ({ byzantine }) =>
          `${appendKoreanParticle(byzantine.join(), '이/가')} [비잔틴](byzantine)이었지만 정상 레플리카끼리 다른 요청을 실행하지는 않았습니다. [모순된 메시지](equivocation)를 보내더라도 3표는 한 요청만 얻을 수 있습니다.`,
      },
      violated,
      silent,
      abandoned,
      unknown,
    },
  },
  collusion: {
    title: '둘이 공모하면',
    goal: '프라이머리와 숨은 공모자가 함께 일치성을 깨려고 합니다.',
    question: '넷 중 둘이 비잔틴이면 최악의 경우 무엇을 할 수 있을까요?',
    choices: {
      stall: {
        label: '클러스터를 멈춘다',
        reply: '그 이상도 가능합니다. 정상 레플리카 하나만 더하면 정족수가 됩니다.',
      },
      violate: {
        label: '정상 레플리카끼리 어긋나게 한다',
        reply: '정상 레플리카 각각과 따로 정족수를 이룰 수 있습니다.',
      },
      forge: {
        label: '클라이언트의 요청을 위조한다',
        reply: '요청에는 클라이언트의 서명이 있어 몇이 모여도 위조할 수 없습니다.',
      },
    },
    goals: secretGoals,
    verdicts: {
      violated,
      held: {
        summary: '이번에는 일치성 유지됨',
        explain: ({ byzantine }) =>
          `${formatSubject(byzantine)} [공모](collusion)했지만 정족수 두 개를 채우지 못했습니다. 다음에는 매 단계 둘 다 정상 레플리카 한쪽에는 피자를, 다른 쪽에는 녹차를 보내 보세요.`,
      },
      silent,
      abandoned,
      unknown,
    },
  },
  quorums: {
    title: '정족수 세어 보기',
    goal: '비잔틴 하나는 실패하고 둘은 성공하는 이유를 설명하세요.',
    question: '레플리카 4개 중 3개씩으로 정족수 둘을 만들면 적어도 몇 개가 겹칠까요?',
    choices: {
      none: { label: '0개', reply: '겹치지 않으려면 레플리카가 6개 있어야 합니다.' },
      one: { label: '1개', reply: '그러려면 레플리카가 3 + 3 − 1 = 5개 있어야 합니다.' },
      two: { label: '2개', reply: '3 + 3 − 4 = 2, 곧 f + 1개입니다.' },
    },
    goals: {
      choose: () => ({
        body: '피자와 녹차에 각각 [정족수](quorum) 3표가 필요합니다. 양쪽에 속하면 두 번 투표해야 합니다. 겹치는 부분을 얼마나 줄일 수 있나요?',
        continueLabel: '더는 줄일 수 없다',
      }),
      explain: () => ({
        body: '두 공격의 표를 세어 보고, 무엇이 다른지 서로 설명해 보세요.',
        question: '비잔틴 하나로는 왜 일치성을 깰 수 없을까요?',
        choices: {
          caught: {
            label: '나머지가 찾아내 제외하기 때문에',
            reply: '누구인지 모를 때가 많지만 그래도 일치성은 유지됩니다.',
          },
          overlap: {
            label: '정상 레플리카도 두 번 투표해야 하므로',
            reply: '두 정족수는 둘이 겹치는데 그중 비잔틴은 하나뿐입니다.',
          },
          signed: {
            label: '서명 때문에 두 번 투표할 수 없어서',
            reply: '두 표 모두에 서명할 수 있습니다. 남의 서명을 못 할 뿐입니다.',
          },
        },
      }),
      generalise: () => ({
        body: '비잔틴 둘은 침묵할 수도 있으므로, 정족수는 그 둘 없이도 채울 수 있어야 합니다.',
        question: '비잔틴 둘을 견디려면 레플리카가 몇 개 필요할까요?',
        choices: {
          five: { label: '5개', reply: '3개짜리 정족수 둘은 3 + 3 − 5 = 1개만 겹칩니다.' },
          six: { label: '6개', reply: '4개짜리 정족수 둘은 2개가 겹치는데, 둘 다 비잔틴일 수 있습니다.' },
          seven: { label: '7개', reply: '5개짜리 정족수 둘은 3개가 겹치므로 그중 하나는 정상입니다.' },
        },
      }),
    },
    verdicts: {
      explained: {
        summary: '두 정족수는 적어도 2개가 겹칩니다',
        explain: () => conclusion,
      },
    },
  },
};
