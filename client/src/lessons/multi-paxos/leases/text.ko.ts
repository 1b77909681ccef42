import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const leasesLesson: typeof text.value = {
  title: '리스와 시계 드리프트',
  summary: '리스(lease)는 어떻게 부여되고 갱신되며, 시계 드리프트는 읽기에 어떤 영향을 줄까요?',
  source: 'Chandra, Griesemer, Redstone, “Paxos Made Live” 5.2절',
  keyTerms: {
    lease: ['리스 갱신'],
    drift: ['시계 드리프트와 시계 오차'],
    stale: ['오래된 읽기'],
  },
  steps: {
    reads: ({ leader, pizza }) => ({
      body: `[리더](leader)는 자신도 모르는 사이에 교체되었을 수 있습니다. 그래서 읽기에 응답하기 전에 [왕복](roundTrip) 한 번을 들여 [과반수](majority)에 확인해야 합니다. [리스(lease)](lease)가 있으면 이 확인을 생략할 수 있습니다. 이제 ${josa(leader, '이/가')} 리더가 되어 점심(/lunch)을 ${josa(pizza, '으로/로')} 정하고 리스를 얻습니다.`,
    }),
    lease: ({ leader, grantMs }) => ({
      headline: '리더가 리스를 얻었습니다.',
      body: `[하트비트](heartbeat)에 응답하는 [수락자](acceptor)는 ${grantMs}ms 동안 다른 리더를 지지하지 않겠다는 리스를 부여합니다(얇은 막대). 과반수에게서 리스를 받은 ${josa(leader, '은/는')} 혼자 읽기에 응답할 수 있습니다(굵은 막대). 리스는 하트비트마다 갱신됩니다(눈금). 시간은 각자 자기 시계로 재며, ${josa(leader, '은/는')} 안전을 위해 조금 일찍 끝냅니다.`,
    }),
    drift: ({ leader, slowdown }) => ({
      body: `[네트워크 파티션](partition)으로 ${josa(leader, '이/가')} 고립되어 리스가 갱신되지 않았습니다. 게다가 ${leader}의 시계는 정상의 ${slowdown}분의 1 속도로 갑니다. 이런 속도 차이가 [시계 드리프트(clock drift)](clockDrift)이고, 그래서 벌어진 시각 차이가 시계 오차(clock skew)입니다. 세로선이 가리키는 지금, 수락자의 시계로는 리스가 만료되었지만 ${leader}의 시계로는 아직입니다.`,
    }),
    predict: ({ leader, successor, pizza, bulgogi }) => ({
      body: `나머지 네 노드가 ${josa(successor, '을/를')} 선출했고, 한 클라이언트가 점심을 ${pizza}에서 ${josa(bulgogi, '으로/로')} 바꿨습니다. 이 쓰기는 [선택](chosen)되어 완료되었습니다. 이제 파티션의 ${leader} 쪽에 있는 다른 클라이언트가 ${leader}에게서 /lunch를 읽습니다. ${leader}의 시계는 여전히 느립니다.`,
      question: '이 클라이언트는 어떤 응답을 받을까요?',
      choices: {
        fresh: {
          label: `${bulgogi}. 읽기에는 선택된 쓰기가 모두 반영됩니다.`,
          reply: `그래야 하지만, ${josa(leader, '은/는')} ${bulgogi}에 관한 메시지를 받은 적이 없습니다.`,
        },
        blocked: {
          label: `응답 없음. ${josa(leader, '은/는')} 과반수와 통신할 수 없습니다.`,
          reply: '리스가 없다면 그렇습니다. 리스를 가진 리더는 다른 노드에 확인하지 않습니다.',
        },
        stale: {
          label: `${pizza}. ${josa(leader, '이/가')} 자기 사본에서 읽어 응답합니다.`,
          reply: `${leader}의 시계로는 리스가 아직 유효합니다.`,
        },
      },
    }),
    stale: ({ leader, pizza, bulgogi }) => ({
      headline: '오래된 읽기(stale read)가 발생했습니다.',
      body: `${bulgogi} 쓰기가 이미 완료되었는데도 ${josa(leader, '은/는')} ${josa(pizza, '을/를')} 반환했습니다. 이것이 [오래된 읽기(stale read)](staleRead)입니다. 빨간 빗금은 두 리더가 모두 자기 리스를 유효하다고 본 구간입니다. 빗금이 끊긴 곳은 레슨이 잠시 멈췄던 때입니다. 시계가 정확했다면 ${leader}의 리스는 새 리더가 선출되기 전에 끝났을 것입니다.`,
    }),
    conclusion: ({ leader, bulgogi, driftPercent }) => ({
      body: `장애가 복구되자 ${josa(leader, '은/는')} 리더에서 물러나 ${josa(bulgogi, '을/를')} 학습했습니다. Paxos의 안전성은 시계와 무관하므로 로그는 한 번도 충돌하지 않았습니다. 하지만 리스는 시계에 의존합니다. 리스 읽기는 시계 속도의 차이가 가정한 한도(여기서는 ${driftPercent}%) 이내일 때만 안전합니다. 리스는 기간으로 재므로 일정한 시각 차이는 상관없습니다.`,
    }),
  },
};
