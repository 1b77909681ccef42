import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const gossipLesson: typeof text.value = {
  title: '가십',
  summary: '무작위 팬아웃으로 퍼지는 가십(gossip)과 그 중복 비용, 그리고 안티 엔트로피.',
  source:
    'Demers 외 (1987) 1절, Cachin, Guerraoui, Rodrigues (2011) 3.8절. ln(N) + c는 Kermarrec, Massoulié, Ganesh (2003)',
  keyTerms: {
    spread: ['가십', '신장 트리'],
    conclusion: ['안티 엔트로피'],
  },
  steps: {
    firstRound: ({ sender, pizza, fanOut }) => ({
      headline: `새 메시지는 무작위 피어 ${fanOut}개에 보냅니다. 시작은 ${sender}의 ${pizza}입니다.`,
      body: `[가십(gossip)](gossip)은 모두에게 직접 보낼 때보다 메시지는 많지만 송신자의 부하가 작습니다. 각 노드가 새 메시지를 무작위 피어 몇 개에 중계하며, 그 수가 [팬아웃(fan-out)](fanOut)입니다. 이제 ${josa(sender, '이/가')} 다운됩니다.`,
    }),
    predict: ({ sender, pizza, fanOut, doubleFanOut, tripleFanOut }) => ({
      headline: `${josa(sender, '이/가')} 다운되어 나머지는 수신자들의 몫입니다.`,
      body: `누가 ${josa(pizza, '을/를')} 받았는지 서로 모르므로 여러 노드가 같은 피어를 고를 수 있습니다. 한 노드가 세 번 받는다고 합시다.`,
      question: `${josa(pizza, '을/를')} 세 번 받은 노드는 사본을 모두 몇 개 보낼까요?`,
      choices: {
        once: { label: `${fanOut}개`, reply: '처음 받았을 때만 중계합니다. 그래서 가십이 언젠가 끝납니다.' },
        twice: {
          label: `${doubleFanOut}개`,
          reply: '중복이 나와도 계속하는 변형도 있지만 여기서는 새 메시지만 중계합니다.',
        },
        always: { label: `${tripleFanOut}개`, reply: '중복까지 중계하면 사본이 끝없이 돌게 됩니다.' },
      },
    }),
    spread: ({ pizza, reached, missed }) => ({
      headline:
        missed !== 0
          ? `한 번씩 중계하자 노드 ${reached}개가 ${josa(pizza, '을/를')} 받고 ${missed}개는 누락됩니다.`
          : `한 번씩 중계하자 이번에는 노드 ${reached}개 모두 ${josa(pizza, '을/를')} 받습니다.`,
      body: '첫 사본이 지나간 길은 받은 노드들의 [신장 트리(spanning tree)](spanningTree)를 이룹니다. 그 밖의 사본은 중복이므로 버립니다. 가십은 송신자 없이도 퍼지지만 아무도 고르지 않은 노드는 누락됩니다.',
    }),
    explore: ({ nodes, runs }) => ({
      headline: '팬아웃이 얼마면 거의 항상 모두에게 도달할까요?',
      body: `노드 ${nodes}개가 서로 누구든 고를 수 있는 새 클러스터입니다. 트리는 실행 한 번, 막대는 ${runs}번의 통계입니다. 마지막 막대는 평균 비용을 모두가 모두에게 보내는 플러딩(flooding)과 비교합니다.`,
    }),
    conclusion: ({ message, unreachable: [node] }) => ({
      headline:
        node === undefined
          ? `누락된 노드는 안티 엔트로피로 ${josa(message, '을/를')} 받습니다.`
          : `${josa(node, '이/가')} 잠시 끊겨 놓친 ${josa(message, '을/를')} 안티 엔트로피로 받습니다.`,
      body: '전체 노드 N개 중에서 피어를 ln(N) + 3개쯤 고르면 누락은 드물지만 없어지지는 않습니다. 그래서 주기적으로 무작위 피어와 메시지를 비교해 빠진 것을 채웁니다. 이것이 [안티 엔트로피(anti-entropy)](antiEntropy)입니다.',
    }),
  },
  experiment: () => ({
    label: '팬아웃',
    formatValue: (fanOut) => `${fanOut}`,
    describe: ({ reached, missed, completeRuns, meanCopies }) => ({
      summary: `전체 도달 ${completeRuns}%, 사본 ${Math.round(meanCopies)}개`,
      headline: `이번에는 ${reached + missed}개 중 ${reached}개가 받았고, 전체 도달은 100회 중 ${completeRuns}회입니다.`,
    }),
  }),
  figure: {
    title: (value, fanOut, nodes) => `${value}: 팬아웃 ${fanOut}, 노드 ${nodes}개`,
    completeRuns: '누락 없는 실행',
    meanReached: '평균 도달 노드',
    meanCopies: '플러딩 대비 사본',
  },
};
