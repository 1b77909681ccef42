import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const whyConsensusLesson: typeof text.value = {
  title: '왜 합의가 필요할까?',
  summary: '클라이언트 둘과 사본 둘로, 앞으로 풀어 갈 문제를 살펴봅니다.',
  source: 'Fischer, Lynch, Paterson(1985), Raft 논문 2절',
  keyTerms: {
    replicas: ['레플리카'],
    consensus: ['합의', '일치성·유효성·종료성'],
    silence: ['FLP 불가능성'],
    conclusion: ['ZooKeeper·etcd·Consul·CockroachDB'],
  },
  steps: {
    replicas: ({ left, right, pizza }) => ({
      headline: '고장에 대비해 서버 두 대가 같은 값의 사본을 보관합니다.',
      body: `${josa(left, '과/와')} ${josa(right, '은/는')} 오늘의 점심 주문을 각자 저장하는 서버, 곧 [레플리카(replica)](replica)입니다. 앱 같은 클라이언트는 쓰기 요청을 양쪽에 보냅니다. 쓰기는 이전 값을 덮어쓰므로 지금은 둘 다 ${pizza}입니다.`,
    }),
    predict: ({ left, right, tea, soup }) => ({
      headline: '두 클라이언트가 동시에 쓰는데 메시지 두 개가 늦어집니다.',
      body: `클라이언트 A는 ${josa(tea, '을/를')}, B는 ${josa(soup, '을/를')} 씁니다. 네트워크에서는 메시지마다 걸리는 시간이 다릅니다. 점선으로 그린 두 메시지도 곧 도착합니다.`,
      question: '메시지가 모두 도착하면 레플리카의 값은 무엇일까요?',
      choices: {
        tea: {
          label: `${left}: ${tea}, ${right}: ${tea}`,
          reply: `그러려면 양쪽 모두 ${josa(tea, '을/를')} 마지막에 받아야 합니다. 여기에는 순서를 맞추는 장치가 없습니다.`,
        },
        kept: {
          label: `${left}: ${tea}, ${right}: ${soup}`,
          reply: '그것은 먼저 도착한 값입니다. 늦게 온 쓰기도 값을 덮어씁니다.',
        },
        swapped: {
          label: `${left}: ${soup}, ${right}: ${tea}`,
          reply: '레플리카마다 마지막에 받은 값이 남습니다.',
        },
        soup: {
          label: `${left}: ${soup}, ${right}: ${soup}`,
          reply: `같은 쓰기를 받는 것만으로는 부족합니다. ${josa(right, '은/는')} ${josa(tea, '을/를')} 마지막에 받습니다.`,
        },
      },
    }),
    diverged: ({ left, right, tea, soup }) => ({
      headline: '같은 쓰기가 다른 순서로 도착해 사본이 서로 달라집니다.',
      body: `고장 난 서버도, 사라진 메시지도 없습니다. 그런데 점심이 ${left}에게 물으면 ${soup}, ${right}에게 물으면 ${tea}입니다. 기다려도 고쳐지지 않습니다. 이 값이 공연 좌석의 주인이라면 어떨까요?`,
    }),
    explore: () => ({
      headline: '직접 네트워크가 되어 보세요. 어느 메시지를 늦출까요?',
      body: '지연을 바꿔 두 쓰기를 다시 해 보세요. 언제 두 레플리카의 값이 같아질까요? 실제 네트워크에서는 아무도 지연을 고를 수 없습니다.',
    }),
    consensus: ({ leader }) => ({
      headline: '합의란 다음 쓰기가 무엇인지 레플리카들이 함께 결정하는 것입니다.',
      body: `순서를 제안할 레플리카 ${josa(leader, '을/를')} 더해 다시 시작합니다. [합의(consensus)](consensus)의 조건은 셋입니다. 서로 다르게 결정하지 않는 [일치성(agreement)](agreement), 누군가 보낸 값으로만 결정하는 [유효성(validity)](validity), 계속 동작하는 레플리카는 언젠가 결정하는 [종료성(termination)](termination)입니다.`,
    }),
    silence: ({ leader, crashed, slow }) => ({
      headline: `${josa(leader, '은/는')} 다운된 ${josa(crashed, '과/와')} 느릴 뿐인 ${josa(slow, '을/를')} 구별할 수 없습니다.`,
      body: '그래서 합의는 어렵습니다. [FLP 정리](flp)에 따르면, 지연에 상한이 없고 레플리카가 하나라도 다운될 수 있을 때 무작위성을 쓰지 않는 프로토콜은 세 조건을 동시에 보장하지는 못합니다. 운이 나쁘면 끝내 결정하지 못합니다.',
    }),
    conclusion: ({ slow }) => ({
      headline: 'etcd나 ZooKeeper 같은 실제 시스템은 과반수만 기다립니다.',
      body: `${slow}의 응답으로 [과반수](majority)가 찼습니다. FLP는 여전히 성립합니다. 일치성과 유효성은 늘 지키지만, 종료는 과반수가 제때 통신해야 보장됩니다. 방금 본 Raft는 etcd, Consul, CockroachDB가 쓰고, ZooKeeper는 ZAB을 씁니다.`,
    }),
  },
  experiment: () => ({
    label: '늦출 메시지',
    formatValue: (delays) =>
      ({ clientA: 'A의 쓰기', clientB: 'B의 쓰기', near: '가까운 레플리카 쪽', far: '먼 레플리카 쪽' })[
        delays
      ],
    describe: ({ left, right }) =>
      left === right
        ? {
            summary: `둘 다 ${left}`,
            headline: `둘 다 ${josa(left, '을/를')} 마지막에 받습니다. 운이 좋아 일치했을 뿐입니다.`,
          }
        : {
            summary: `${josa(left, '과/와')} ${right}`,
            headline: `순서가 달라 한쪽은 ${left}, 다른 쪽은 ${josa(right, '이/가')} 됩니다.`,
          },
  }),
  figure: {
    client: (letter) => `클라이언트 ${letter}`,
    replica: '레플리카',
    differs: '불일치',
    write: (value) => `${value} 쓰기`,
    order: '순서',
    reply: '응답',
    noReply: (name) => `${name}: 응답 없음`,
  },
};
