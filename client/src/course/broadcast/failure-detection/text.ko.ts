import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const failureDetectionLesson: typeof text.value = {
  title: '장애 감지',
  summary:
    '하트비트, 타임아웃, 의심: 장애 감지기(failure detector)는 다운된 노드와 느린 노드를 어떻게 다룰까요?',
  source: 'Chandra, Toueg (1996) 1~2절, SWIM (2002) 4.2절',
  keyTerms: {
    heartbeats: ['장애 감지기'],
    mistaken: ['잘못된 의심'],
  },
  steps: {
    heartbeats: ({ crashed, observer, timeoutMs }) => ({
      headline: '노드들이 하트비트를 주고받습니다.',
      body: `주기적인 핑과 그 응답이 [하트비트(heartbeat)](heartbeat) 역할을 합니다. 눈금은 ${observer}에게 도착한 시각입니다. [장애 감지기(failure detector)](failureDetector)는 타임아웃인 약 ${timeoutMs}ms 동안 하트비트가 없는 노드를 의심합니다. 이제 ${josa(crashed, '이/가')} 다운됩니다.`,
    }),
    predict: ({ crashed, slow, late, observer, longMs, shortMs }) => ({
      headline: `${josa(crashed, '은/는')} 다운되었고 ${josa(slow, '과/와')} ${late}의 링크는 느려집니다.`,
      body: `지금부터 ${slow}의 메시지는 ${longMs}ms, ${late}의 메시지는 ${shortMs}ms 더 걸립니다. 둘 다 하트비트를 계속 보내고 유실은 없습니다.`,
      question: `${josa(observer, '이/가')} 잠깐이라도 의심하게 될 노드는 몇 개일까요?`,
      choices: {
        none: { label: '0개', reply: '감지기는 다운의 증거가 없어도 하트비트가 끊기면 의심합니다.' },
        one: {
          label: '1개',
          reply: `${josa(slow, '은/는')} 동작 중이지만 감지기는 오는 중인 하트비트를 볼 수 없습니다.`,
        },
        two: {
          label: '2개',
          reply: `${josa(crashed, '과/와')} ${slow}에게서는 타임아웃까지 아무것도 오지 않습니다.`,
        },
        three: { label: '3개', reply: `${late}의 하트비트는 늦지만 타임아웃 전에 도착합니다.` },
      },
    }),
    mistaken: ({ crashed, slow, late, observer }) => ({
      headline: `${josa(observer, '은/는')} ${crashed}뿐 아니라 느리기만 한 ${slow}도 의심합니다.`,
      body: `위의 두 줄은 ${observer}에게 똑같아 보입니다. 타임아웃으로는 느린 노드와 다운된 노드를 구별할 수 없습니다. ${late}의 하트비트는 제때 도착해 타이머가 다시 시작되었습니다.`,
    }),
    explore: () => ({
      headline: '타임아웃이 얼마면 오판이 없고, 그 대가는 무엇일까요?',
      body: '타임아웃을 바꿔 다시 실행해 보세요. 빨간 막대는 잘못된 의심입니다. 이 감지기는 의심 사실을 그 노드에 알리고 응답을 기다리므로, 그 전에 보낸 하트비트로는 의심이 풀리지 않습니다.',
    }),
    conclusion: ({ crashed, slow }) => ({
      headline: `응답이 도착하자 ${josa(slow, '은/는')} 의심이 풀리고 ${crashed}만 의심받습니다.`,
      body: '고정된 타임아웃은 계속 틀릴 수 있습니다. 언젠가부터 지연에 상한이 있다면, 오판할 때마다 타임아웃을 늘려 결국 다운된 노드는 모두 의심하고 [정상 노드](correctNode)는 의심하지 않게 됩니다([eventually perfect](eventuallyPerfect)). 프로토콜은 그 전에도 안전해야 합니다.',
    }),
  },
  experiment: () => ({
    label: '타임아웃',
    formatValue: (ms) => `${ms}ms`,
    describe: ({ mistakes, detectionMs }) => ({
      summary: `오판 ${mistakes}건, ${detectionMs}ms 만에 감지`,
      headline: `다운은 ${detectionMs}ms 만에 감지했고 잘못된 의심은 ${mistakes}건입니다.`,
    }),
  }),
  figure: {
    running: '동작 중',
    detector: '감지기',
    heartbeat: '하트비트',
    delay: (ms) => `지연\n+${ms}ms`,
    timeout: (ms) => `타임아웃 ${ms}ms`,
    heartbeatsOf: (name) => `${name}의 하트비트`,
    trusted: '신뢰',
    trustedAgain: '의심 풀림',
    suspected: '의심',
    falselySuspected: '잘못된 의심',
  },
};
