import { appendKoreanParticle } from '../../../ui/text/josa.js';
import type { text } from './text.js';

type SecretRoundText = typeof text.value.collusion;

/** Joins one or two names, and appends the subject particle. */
function formatSubject([first = '', second]: readonly string[]): string {
  return second === undefined
    ? appendKoreanParticle(first, '이/가')
    : `${appendKoreanParticle(first, '과/와')} ${appendKoreanParticle(second, '이/가')}`;
}

const secretSteps: SecretRoundText['goals'] = {
  briefing: () => ({ body: '새 클러스터를 시작하고 역할을 나눴습니다.', continueLabel: '준비 완료' }),
  prePrepare: ({ primary }) => ({
    body: `피자와 녹차 요청이 들어왔습니다. 무엇을 먼저 실행할지 [프라이머리](primary)인 ${appendKoreanParticle(primary, '이/가')} 제안합니다.`,
  }),
  prepare: () => ({ body: '정상 [백업](backup)은 받은 제안 그대로 PREPARE를 보냅니다.' }),
  commit: () => ({ body: '정상 레플리카는 [준비된](prepared) 뒤에만 COMMIT을 보냅니다.' }),
  accuse: () => ({ body: '메시지를 모두 보냈습니다. 무엇을 알 수 있을까요?' }),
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
    `${formatSubject(byzantine)} [비잔틴](byzantine)이었지만 아무것도 보내지 않았습니다. 다운된 것과 다를 바 없어 [일치성](agreement)을 시험하지 못했습니다. 공격하려면 매 단계 받는 사람마다 피자나 녹차를 고르세요.`,
};

const conclusion =
  '비잔틴이 하나면 두 [정족수](quorum)가 겹치는 곳에 정상 레플리카가 있고, 이 레플리카는 한 요청에만 투표합니다. 둘이면 겹치는 곳을 비잔틴만으로 채울 수 있습니다. 이것이 정족수 교차(quorum intersection)입니다. 비잔틴 f개를 견디려면 f + 1개가 겹쳐야 하므로 레플리카가 3f + 1개 필요합니다. f = 2면 7개입니다.';

const abandoned = {
  summary: '시도가 중단됨',
  explain: () =>
    '비잔틴 역할을 맡은 사람이 나갔거나 역할이 너무 일찍 공개되었습니다. 역할을 새로 뽑아 다시 해 보세요.',
};

export const breakPbftLab: typeof text.value = {
  title: 'PBFT 깨뜨리기',
  summary: '몰래 비잔틴 레플리카가 되어, 몇 명이면 일치성을 깰 수 있는지 알아봅니다.',
  conclusion,
  briefing: {
    role: '역할 확인',
    hideScreen: '화면을 가린 뒤 눌러서 역할 확인',
    byzantine:
      '비잔틴 레플리카의 목표는 정상 레플리카 둘이 서로 다른 요청을 실행하게 하는 것입니다. 매 단계 받는 사람마다 피자, 녹차, 없음 중 하나를 고릅니다.',
    correct:
      '정상 레플리카는 자동으로 투표합니다. 받은 메시지를 보고 그 투표를 예측하고, 누가 비잔틴인지 추리하세요.',
    clock: '모두 준비되면 시작합니다. 한 단계는 20~30초이고, 그 안에 고르지 않은 메시지는 전송되지 않습니다.',
  },
  play: {
    sentIn: (phase, seconds) => `${seconds}초 뒤 ${phase} 전송`,
    revealIn: (seconds) => `${seconds}초 뒤 역할 공개`,
    among: (count, names) => `${names} 중 ${count}명이 비잔틴입니다`,
    spectator: '공개 전까지 각 레플리카의 메시지는 본인 화면에만 보입니다.',
    client:
      '이번 라운드에는 클라이언트라서 투표 메시지를 받지 않습니다. 옆 사람 한 명의 화면을 함께 보되 티는 내지 마세요.',
    byzantinePrimary: '내 역할: 비잔틴 프라이머리',
    byzantineBackup: '내 역할: 비잔틴 백업',
    correctPrimary: '내 역할: 정상 프라이머리',
    correctBackup: '내 역할: 정상 백업',
    nowYouAre: (name) => `이번에는 정상 레플리카 ${name}의 입장입니다`,
    aim: '두 레플리카가 서로 다른 요청을 실행하게 만들어 보세요.',
    collude: (partner, first, second) =>
      `공모자는 ${partner}입니다. 함께 ${appendKoreanParticle(first, '은/는')} 피자를, ${appendKoreanParticle(second, '은/는')} 녹차를 실행하게 만드세요.`,
    showHint: '힌트 보기',
    hint: (first, second) =>
      `본인의 투표를 포함해 3표씩 필요합니다. 매 단계 둘 다 ${first}에게는 피자를, ${second}에게는 녹차를 보내세요.`,
    idle: '이 단계에는 보낼 메시지가 없습니다.',
    ownMessagesOnly: '내 노드는 프로토콜을 따르며, 내 노드가 받은 메시지만 볼 수 있습니다.',
    predictVote: (phase) => `예측: 내 노드가 보낼 ${phase} 메시지는?`,
    ownVote: (phase, predicted, sent) => `${phase} 예측: ${predicted}, 실제: ${sent}`,
    who: '누가 비잔틴인지 알 수 있나요?',
    whoColludes: (primary) => `${primary}의 공모자가 누구인지 알 수 있나요?`,
    cannotKnow: '이 메시지만으로는 알 수 없다',
  },
  deduction: {
    right: '추리가 맞았습니다.',
    lucky: '맞혔지만 증거는 없었습니다.',
    wrong: '추리가 틀렸습니다.',
    certain: (observer, names) =>
      `${appendKoreanParticle(observer, '은/는')} 누가 비잔틴인지 알 수 있었습니다. 받은 메시지는 ${appendKoreanParticle(names.join(), '이/가')} 비잔틴일 때만 나올 수 있습니다.`,
    ambiguous: (observer, names) =>
      `${appendKoreanParticle(observer, '은/는')} 누가 비잔틴인지 알 수 없었습니다. 받은 메시지만 보면 ${names.join(', ')} 중 누구든 가능합니다.`,
    missing: '오지 않은 메시지는 늦는 것일 수도 있어 증거가 되지 않습니다.',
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
  commit: {
    title: '명령 커밋하기',
    goal: '정상 레플리카 4개로 명령을 커밋하세요.',
    question: '레플리카가 명령을 실행하려면 일치하는 COMMIT이 몇 개 필요할까요?',
    choices: {
      one: {
        label: '프라이머리가 보낸 1개',
        reply: '프라이머리가 비잔틴일 수 있으므로 그것만 믿지는 않습니다.',
      },
      three: { label: '4개 중 3개', reply: '3f + 1개 중 2f + 1개가 정족수이고, 여기서는 f = 1입니다.' },
      four: { label: '4개 모두', reply: '그러면 하나만 침묵해도 클러스터가 멈춥니다.' },
    },
    goals: {
      submit: ({ pizza }) => ({
        body: `${appendKoreanParticle(pizza, '을/를')} 커밋하려고 [프라이머리](primary)와 [백업](backup) 셋이 무엇을 보내는지 보세요.`,
        turns: {
          submit: `한 명이 ${appendKoreanParticle(pizza, '을/를')} 제출하고, [프라이머리](primary)와 [백업](backup)이 무엇을 보내는지 보세요.`,
        },
        hint: '제출은 누구나 할 수 있습니다. 닫힌 탭이 있으면 다시 여세요.',
      }),
    },
    verdicts: {
      committed: {
        summary: '세 단계를 거쳐 커밋됨',
        explain: () =>
          '프라이머리가 PRE-PREPARE로 명령을 제안했습니다. 각 레플리카는 일치하는 PREPARE 2개로 [준비된](prepared) 뒤 COMMIT을 보냈고, COMMIT이 [정족수](quorum)인 3개 모이자 실행했습니다. 자신이 보낸 것도 셉니다.',
      },
    },
  },
  viewChange: {
    title: '프라이머리 교체하기',
    goal: '프라이머리의 탭을 닫은 채로 명령을 커밋하세요.',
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
      close: ({ oldPrimary }) => ({
        body: `[뷰](view) 0의 [프라이머리](primary)인 ${appendKoreanParticle(oldPrimary, '이/가')} 먼저 다운되어야 합니다.`,
        turns: {
          crash: '내가 [프라이머리](primary)입니다. 다른 화면에 결과가 나올 때까지 탭을 닫아 두세요.',
        },
      }),
      submit: ({ pizza }) => ({
        body: '프라이머리가 다운되었습니다. 백업의 타이머는 대기 중인 요청이 있어야 돌아갑니다.',
        turns: {
          submit: `프라이머리가 다운되었습니다. ${appendKoreanParticle(pizza, '을/를')} 제출하고 백업의 타이머를 보세요.`,
        },
        hint: '뷰 변경에는 백업 3개가 모두 필요합니다.',
      }),
    },
    verdicts: {
      replaced: {
        summary: '뷰 변경으로 프라이머리 교체됨',
        explain: ({ primary, oldPrimary, view }) =>
          `요청이 제때 실행되지 않자 백업들이 [뷰 변경](viewChange)을 시작했습니다. 프라이머리는 차례대로 맡으므로 뷰 ${view}에서는 ${primary}입니다. 다음 라운드에는 ${oldPrimary}의 노드도 필요합니다.`,
      },
      returned: {
        summary: '프라이머리가 제때 돌아옴',
        explain: ({ oldPrimary }) =>
          `타임아웃이 나기 전에 ${appendKoreanParticle(oldPrimary, '이/가')} 돌아와 요청을 처리했습니다. 명령이 커밋될 때까지 프라이머리의 탭을 닫아 두세요.`,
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
    goals: secretSteps,
    verdicts: {
      held: {
        summary: '일치성 유지됨',
        explain: ({ byzantine }) =>
          `${appendKoreanParticle(byzantine.join(), '이/가')} [비잔틴](byzantine)이었지만 정상 레플리카끼리 다른 요청을 실행하지는 않았습니다. 혼자서는 설령 [모순된 메시지](equivocation)를 보내더라도 3표는 한 요청만 얻을 수 있습니다. 실행하지 않은 레플리카는 누구와도 어긋나지 않으므로 안전합니다.`,
      },
      violated,
      silent,
      abandoned,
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
    goals: secretSteps,
    verdicts: {
      violated,
      held: {
        summary: '이번에는 일치성 유지됨',
        explain: ({ byzantine }) =>
          `${formatSubject(byzantine)} [공모](collusion)했지만 정족수 두 개를 채우지 못했습니다. 어떤 메시지가 모자랐는지 찾아보세요. 다음 공모자는 힌트를 볼 수 있습니다. 탭 4개는 모두 열려 있어야 합니다.`,
      },
      silent,
      abandoned,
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
