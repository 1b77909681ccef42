import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const competingProposersLesson: typeof text.value = {
  title: '경쟁하는 제안자',
  summary: '제안 번호가 작은 Prepare, 추월당한 Accept, 라이브락(livelock)과 백오프(backoff).',
  source: 'Lamport, “Paxos Made Simple” 2.2절과 2.4절',
  keyTerms: {
    lowPrepare: ['Prepare 거절'],
    overtaken: ['Accept 거절'],
    livelock: ['제안 번호 증가', '라이브락'],
  },
  steps: {
    rivals: ({ winner, loser, pizza, tea, low, first }) => ({
      headline: `${josa(loser, '은/는')} ${josa(tea, '을/를')}, ${josa(winner, '은/는')} ${josa(pizza, '을/를')} 원합니다.`,
      body: `${josa(loser, '은/는')} ${first}번으로 1단계를 마쳤지만 Accept가 지연되고 있습니다. ${josa(winner, '은/는')} ${low}번으로 시작합니다. [수락자](acceptor) 셋은 같은 메시지를 받으므로 하나만 그렸습니다.`,
    }),
    lowPrepare: ({ winner, low, first }) => ({
      headline: `이미 ${first}번을 약속했으므로 ${low}번 Prepare는 거절됩니다.`,
      body: `${winner}에게는 더 큰 [제안 번호](proposalNumber)가 필요합니다. 번호는 계속 커지는 카운터나 타임스탬프에 노드 id를 붙여 겹치지 않게 만듭니다. 여기서는 노드가 5개이므로 카운터 × 5 + id입니다.`,
    }),
    predict: ({ winner, loser, pizza, tea, first, second }) => ({
      headline: `${josa(winner, '이/가')} ${second}번으로 다시 시도해 약속을 받습니다.`,
      body: `${winner}의 Accept도 지연됩니다. 다음으로 ${loser}의 ${first}번 Accept만 도착합니다.`,
      question: `지금 ${first}번 Accept만 도착하면 수락자에게 남는 값은?`,
      choices: {
        nothing: {
          label: '값 없음',
          reply: '수락자는 Accept의 번호를 자신이 약속한 가장 큰 번호와 비교합니다.',
        },
        old: {
          label: `${first}번 ${tea}`,
          reply: '약속은 예약이 아닙니다. 더 큰 번호의 약속이 이전 약속을 대체합니다.',
        },
        renumbered: { label: `${second}번 ${tea}`, reply: '값에 새 번호를 붙이는 것은 제안자뿐입니다.' },
        other: {
          label: `${second}번 ${pizza}`,
          reply: `Prepare에는 값이 없으므로 수락자는 ${josa(pizza, '을/를')} 받은 적이 없습니다.`,
        },
      },
    }),
    overtaken: ({ loser, first, second }) => ({
      headline: `${second}번 Prepare에 추월당한 ${first}번 Accept는 거절됩니다.`,
      body: `수락자는 마지막 [약속](promise)을 지킵니다. ${josa(loser, '은/는')} ${second}번보다 큰 번호로 1단계부터 다시 해야 합니다.`,
    }),
    explore: () => ({
      headline: '수락자가 약속을 지키지 않으면 어떻게 될까요?',
      body: '두 Accept가 모두 지연되던 때로 돌아갑니다. 규칙을 끄고 차례로 도착하게 해 보세요.',
    }),
    livelock: ({ first, second, third, fourth }) => ({
      headline: '둘 다 바로 재시도하면 끝내 값이 선택되지 않을 수 있습니다.',
      body: `규칙을 지켜도 새 Prepare가 매번 상대 [제안자](proposer)의 Accept를 추월할 수 있습니다. 번호만 ${first}, ${second}, ${third}, ${fourth}번으로 커지고 끝없이 반복될 수 있습니다. 이것이 [라이브락(livelock)](livelock)입니다.`,
    }),
    conclusion: ({ winner, loser, pizza }) => ({
      headline: `${josa(loser, '이/가')} 기다리는 사이 ${winner}의 ${josa(pizza, '이/가')} 선택됩니다.`,
      body: '무작위 시간을 기다리는 [백오프(backoff)](backoff)를 쓰면 대개 이렇게 끝납니다. 논문의 해법은 제안자를 하나만 선출하는 것입니다. 경쟁 때문에 늦어질 수는 있어도 서로 다른 두 값이 [선택](chosen)되지는 않습니다.',
    }),
  },
  experiment: () => ({
    label: '약속 지키기',
    describe: ({ isViolation, chosen }) =>
      isViolation
        ? {
            summary: '두 값이 선택됨',
            headline: `${chosen.join(', ')} 두 값이 모두 선택되어 일치성이 깨졌습니다.`,
          }
        : { summary: '한 값만 선택됨', headline: `${chosen[0]}만 선택됩니다.` },
  }),
  figure: { refused: (request) => `${request}: 거절`, oneOfThree: (name) => `${name} 외 수락자 둘` },
};
