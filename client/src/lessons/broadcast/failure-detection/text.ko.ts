import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const failureDetectionLesson: typeof text.value = {
  title: '장애 감지',
  summary:
    '하트비트, 타임아웃, 의심: 장애 감지기(failure detector)는 다운된 노드와 느린 노드를 어떻게 다룰까요?',
  source: 'Chandra, Toueg (1996) 1~2절',
  keyTerms: {
    detected: ['장애 감지기'],
    mistaken: ['잘못된 의심'],
  },
  steps: {
    heartbeats: ({ crashed, heartbeatMs }) => ({
      headline: '노드들이 하트비트를 주고받습니다.',
      body: `다운에 대처하려면 먼저 다운을 알아채야 합니다. 각 노드의 [장애 감지기(failure detector)](failureDetector)는 ${heartbeatMs}ms마다 다른 노드에 핑을 보내고, 그 응답을 [하트비트(heartbeat)](heartbeat)로 삼습니다. 하트비트가 타임아웃보다 오래 끊기면 그 노드가 다운되었다고 의심합니다. 이제 ${josa(crashed, '이/가')} 다운됩니다.`,
    }),
    detected: ({ crashed }) => ({
      body: `${josa(crashed, '이/가')} 핑에 응답하지 않아 다른 노드 모두가 ${josa(crashed, '을/를')} 의심합니다. 이번에는 연결까지 닫혀서 타임아웃을 기다리지 않고 감지되었습니다. 멈추거나 전원이 나간 장비는 연결을 닫지 못하므로 타임아웃으로만 알 수 있습니다.`,
    }),
    predict: ({ crashed, slow, delayMs, heartbeatMs }) => ({
      body: `${josa(slow, '은/는')} 동작 중이고 모든 핑에 응답합니다. 그런데 링크가 혼잡해져서(빨간 물결) 지금부터 ${slow}의 메시지는 도착까지 ${delayMs}ms가 걸립니다. 유실되지는 않습니다. 지금까지는 하트비트가 ${heartbeatMs}ms마다 도착했고, 타임아웃은 그 몇 배 정도입니다.`,
      question: `다른 노드의 감지기는 이제 ${josa(slow, '을/를')} 어떻게 판단할까요?`,
      choices: {
        trusted: {
          label: '모든 핑에 응답하므로 정상이라고 봅니다.',
          reply: '감지기는 도착한 응답만 볼 수 있고, 오는 중인 응답은 알지 못합니다.',
        },
        slow: {
          label: '느리지만 다운되지는 않았다고 봅니다.',
          reply: '메시지가 도착하기 전에는 그 노드가 동작 중이라는 근거가 없습니다.',
        },
        suspected: {
          label: `${crashed}처럼 다운되었다고 의심합니다.`,
          reply: '다음 하트비트가 도착하기 한참 전에 타임아웃이 끝납니다.',
        },
      },
    }),
    mistaken: ({ crashed, slow }) => ({
      body: `${josa(slow, '은/는')} 동작 중인데도 다른 노드들은 ${josa(crashed, '과/와')} ${josa(slow, '을/를')} 모두 의심합니다. 타임아웃으로는 느린 노드와 다운된 노드를 구별할 수 없습니다. 타임아웃을 늘리면 이런 오판은 줄지만 실제 다운도 그만큼 늦게 감지합니다.`,
    }),
    withdrawn: ({ crashed, slow }) => ({
      body: `${slow}의 메시지는 여전히 느리지만 이제 도착하고 있습니다. 그러자 모든 감지기가 ${slow}에 대한 의심을 철회했습니다. 아무것도 보내지 않는 ${josa(crashed, '은/는')} 계속 의심받습니다.`,
    }),
    conclusion: () => ({
      body: '메시지 지연의 상한을 모르면 의심은 틀릴 수 있습니다. 이 감지기는 [언젠가는 정확해진다(eventually perfect)](eventuallyPerfect)는 것만 보장합니다. 다운된 노드는 결국 모두 의심하고, 네트워크가 안정되면 [정상 노드](correctNode)는 의심하지 않습니다. 프로토콜은 감지기가 틀려도 안전해야 합니다.',
    }),
  },
};
