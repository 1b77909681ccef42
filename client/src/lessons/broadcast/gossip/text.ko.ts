import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const gossipLesson: typeof text.value = {
  title: '가십',
  summary: '무작위 팬아웃으로 퍼지는 가십(gossip)과 그 중복 비용, 그리고 Plumtree의 신장 트리.',
  source: 'Leitão, Pereira, Rodrigues, “Epidemic Broadcast Trees” (2007) 2~3절',
  keyTerms: {
    spread: ['가십'],
    tree: ['신장 트리'],
  },
  steps: {
    algorithm: ({ sender, pizza, peers, fanOut }) => ({
      body: `클러스터가 크면 송신자가 모든 노드에 직접 보내기 어렵습니다. [가십(gossip)](gossip)에서는 [팬아웃(fan-out)](fanOut)만큼의 피어를 무작위로 골라 보내고, 받은 노드도 한 번씩 그렇게 합니다. 여기서는 피어 ${peers}개 ${fanOut < peers ? `중 ${fanOut}개` : '전부'}입니다. 이제 ${josa(sender, '이/가')} ${josa(pizza, '을/를')} 브로드캐스트합니다.`,
    }),
    firstRound: ({ sender, pizza, reached, others }) => ({
      body: `${josa(sender, '은/는')} 지금까지 다른 노드 ${others}개 중 ${reached}개에 보냈습니다. ${josa(pizza, '이/가')} [전달](deliver)된 노드는 색이 채워져 있습니다. 바로 이때 ${josa(sender, '이/가')} 다운됩니다.`,
    }),
    predict: ({ sender, pizza, reached, others }) => ({
      body: `${josa(sender, '이/가')} 다운되었고, 노드 ${others - reached}개는 아직 ${josa(pizza, '을/를')} 받지 못했습니다. 확인 응답도 장애 감지기도 없어서 어느 노드가 못 받았는지 아무도 모릅니다.`,
      question: `그중 몇 개가 ${josa(pizza, '을/를')} 받게 될까요?`,
      choices: {
        none: {
          label: '송신자가 다운되어 아무도 받지 못합니다.',
          reply: '첫 라운드가 지나면 송신자는 필요 없습니다. 받은 노드가 모두 중계합니다.',
        },
        half: {
          label: '무작위로 고르므로 절반쯤 받습니다.',
          reply: '노드마다 따로 고르기 때문에 모두가 같은 노드를 빠뜨릴 확률은 낮습니다.',
        },
        all: {
          label: '전부, 또는 거의 전부가 받습니다.',
          reply: '메시지를 받은 노드 중 아무도 고르지 않은 노드만 놓칩니다.',
        },
      },
    }),
    spread: ({ pizza, reached, others }) => ({
      body: `동작 중인 노드 ${others}개 중 ${reached}개에 ${josa(pizza, '이/가')} 전달되었습니다. 메시지는 전염병처럼 퍼지며, 노드가 N개이면 약 log N 라운드가 걸립니다. 팬아웃이 ln(N) + 4이면 높은 확률로 모두에게 도달하지만 보장은 없습니다. 노드가 1,000개여도 11이면 됩니다.`,
    }),
    redundancy: ({ reached, copies, peers, fanOut }) => ({
      body: `대가는 중복(redundancy)입니다. ${reached}개면 될 사본을 ${copies}개 보냈고, 중복은 버립니다. ${
        fanOut < peers
          ? `플러딩(flooding)이라면 약 ${peers * peers}개입니다.`
          : '이렇게 작은 클러스터에서는 플러딩(flooding)과 같습니다.'
      }`,
    }),
    tree: ({ root, tea, kimbap }) => ({
      body: `이번 실행은 노드마다 이웃을 몇 개씩 두는 Plumtree입니다. ${root}의 첫 브로드캐스트인 ${josa(tea, '은/는')} 모든 이웃 링크를 지났습니다. 중복 사본이 지나간 링크는 가지치기(prune)되어 점선이 되었고, 남은 실선은 [신장 트리(spanning tree)](spanningTree)를 이룹니다. 이제 ${josa(root, '이/가')} ${josa(kimbap, '을/를')} 브로드캐스트합니다.`,
    }),
    conclusion: ({ others, reached, copies, treeOthers, treeReached, treeCopies }) => ({
      body: '가십은 중복 덕분에 다운을 견딥니다. Plumtree는 메시지를 트리로만 보내고 점선 링크로는 ID만 알려서 중복 사본을 대부분 없앱니다. 노드가 다운되어 트리가 끊기면 ID만 받은 노드가 메시지를 요청하고, 이로써 트리가 복구됩니다.',
      table: [
        ['', '도달한 노드', '보낸 사본'],
        ['팬아웃 가십', `${others}개 중 ${reached}개`, `${copies}`],
        ['Plumtree', `${treeOthers}개 중 ${treeReached}개`, `${treeCopies}`],
      ],
    }),
  },
};
