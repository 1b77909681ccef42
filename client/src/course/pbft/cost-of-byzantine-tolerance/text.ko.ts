import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const costOfByzantineToleranceLesson: typeof text.value = {
  title: '비잔틴 장애 허용의 비용',
  summary: '크래시 장애와 비잔틴 장애: Raft를 공격해 보고 Raft와 PBFT의 메시지 복잡도를 비교합니다.',
  source: 'Raft 논문 2절, PBFT 논문(Castro, Liskov, 1999) 4.2절',
  keyTerms: {
    violated: ['크래시 장애와 비잔틴 장애'],
    conclusion: ['메시지 복잡도'],
  },
  steps: {
    raft: ({ leader, pizza, raft }) => ({
      headline: `Raft 리더는 메시지 ${raft}개만으로 ${josa(pizza, '을/를')} 커밋합니다.`,
      body: `[리더](leader)는 [팔로워](follower)마다 메시지를 하나씩 주고받습니다. 하트비트와 클라이언트 메시지는 세지 않습니다. 그렇다면 PBFT는 왜 필요할까요? 다음에는 ${josa(leader, '이/가')} [비잔틴 노드](byzantine)가 됩니다.`,
    }),
    predict: ({ leader, victim, tea }) => ({
      headline: `비잔틴이 된 ${josa(leader, '이/가')} ${victim}에게만 다른 2번 엔트리를 보냅니다.`,
      body: `팔로워 둘은 ${josa(tea, '을/를')} 받습니다. ${josa(victim, '은/는')} 인덱스와 [임기](term)는 같지만 명령이 없는 [엔트리](logEntry)인 no-op을 받습니다. 그 밖에는 ${leader}도 프로토콜을 따릅니다.`,
      question: `${josa(leader, '이/가')} 다른 규칙은 지킨다면, 받은 2번을 적용할 팔로워는 몇 개일까요?`,
      choices: {
        none: {
          label: '0개',
          reply: '팔로워끼리는 엔트리를 비교하지 않으므로 아무도 충돌을 알아채지 못합니다.',
        },
        majority: {
          label: '2개',
          reply: `${victim}에게는 다른 노드의 표가 필요 없습니다. 일관성 검사는 통과하고, 리더는 인덱스 2가 커밋되었다고 알립니다.`,
        },
        all: { label: '3개', reply: 'Raft는 인덱스와 임기가 같은 엔트리는 내용도 같다고 가정합니다.' },
      },
    }),
    violated: ({ victim, tea }) => ({
      headline: `${victim}만 ${tea} 대신 no-op을 적용해 Raft의 일치성이 깨집니다.`,
      body: '노드 4개 중 3개가 [정상](correctNode)인데도 [일치성(agreement)](agreement)이 깨졌습니다. Raft는 크래시 장애(crash fault)는 견디지만 비잔틴 장애는 견디지 못합니다. 리더가 보낸 엔트리를 팔로워끼리 확인하지 않기 때문입니다.',
    }),
    pbft: ({ pizza, pbft }) => ({
      headline: `PBFT는 레플리카끼리 확인하느라 메시지 ${pbft}개를 씁니다.`,
      body: `모두 정상으로 돌아온 네 노드가 이번에는 PBFT로 ${josa(pizza, '을/를')} 커밋합니다. prepare와 commit 단계에서 모든 [레플리카](replica)에게 표를 보냅니다. 이 표 덕분에 프라이머리가 [모순된 메시지](equivocation)를 보내도 일치성이 유지됩니다.`,
    }),
    explore: () => ({
      headline: '클러스터가 커지면 비용은 얼마나 늘어날까요?',
      body: '노드를 4개에서 8개로 늘리며 메시지 수를 비교해 보세요. 매번 새 클러스터가 두 프로토콜로 명령을 하나씩 커밋합니다. 화살표는 PBFT의 메시지입니다.',
    }),
    conclusion: ({ raft, pbft }) => ({
      headline: '비잔틴 장애를 견디려면 메시지도 노드도 더 필요합니다.',
      body: `Raft의 메시지 ${raft}개는 노드 수에 따라 선형으로, PBFT의 ${pbft}개는 제곱으로 늘어납니다. PBFT는 모든 메시지를 인증하기도 합니다. Raft는 크래시 f개에 노드 2f + 1개가, PBFT는 비잔틴 장애 f개에 3f + 1개가 필요합니다.`,
    }),
  },
  experiment: () => ({
    label: '클러스터 크기',
    formatValue: (size) => `노드 ${size}개`,
    describe: ({ size, raft, pbft }) => ({
      summary: `Raft ${raft}개, PBFT ${pbft}개`,
      headline: `노드가 ${size}개이면 메시지는 Raft ${raft}개, PBFT ${pbft}개입니다.`,
    }),
  }),
  figure: {
    leader: '리더',
    follower: '팔로워',
    acknowledge: '확인 응답',
    total: (protocol, count) => `${protocol}: 노드 간 메시지 ${count}개`,
    messages: (size) => `노드 ${size}개의 메시지 수`,
    nodes: (faults) => ({
      raft: `크래시 ${faults}개를 견디는 노드 수`,
      pbft: `비잔틴 ${faults}개를 견디는 노드 수`,
    }),
  },
};
