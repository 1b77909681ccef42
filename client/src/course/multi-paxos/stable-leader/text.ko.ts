import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const stableLeaderLesson: typeof text.value = {
  title: '안정된 리더',
  summary: 'Multi-Paxos는 언제 1단계가 필요할까요? 슬롯마다 드는 왕복을 기본 Paxos와 비교합니다.',
  source: 'Lamport, “Paxos Made Simple” 3절',
  keyTerms: {
    prepare: ['슬롯'],
    skipped: ['1단계 생략'],
  },
  figure: {
    phase: (phase) => `${phase}단계`,
    prepare: (ballot, slot) => `Prepare ${ballot}, 슬롯 ≥ ${slot}`,
    accept: (ballot, slot) => `Accept ${ballot}, 슬롯 ${slot}`,
    slot: '슬롯',
    plain: '기본 Paxos',
    roundTrips: (count) => `왕복 ${count}회`,
  },
  steps: {
    prepare: ({ leader }) => ({
      headline: `로그에는 슬롯마다 값이 필요합니다. ${josa(leader, '이/가')} 1단계부터 시작합니다.`,
      body: `Paxos는 값을 하나만 선택하므로 Multi-Paxos는 [슬롯(slot)](slot)마다 인스턴스를 하나씩 둡니다. 세 노드 모두 [수락자](acceptor)입니다. [과반수](majority)의 약속을 받은 ${josa(leader, '은/는')} [리더](leader)가 되고, 평소에는 리더만 [제안자](proposer)로 나섭니다.`,
    }),
    accept: ({ leader, pizza }) => ({
      headline: `2단계에서 슬롯 1의 값으로 ${josa(pizza, '이/가')} 선택됩니다.`,
      body: `기본 Paxos처럼 ${josa(leader, '은/는')} 단계마다 [왕복(round trip)](roundTrip) 한 번을 기다렸습니다. 이어서 다른 [학습자](learner)에게 결과를 알리는데, 기다릴 필요가 없는 메시지여서 그림에서는 뺐습니다.`,
    }),
    predict: ({ leader, tea, soup }) => ({
      headline: `이제 클라이언트가 ${josa(tea, '을/를')} 보내고, 응답을 받으면 ${josa(soup, '을/를')} 보냅니다.`,
      body: '명령마다 슬롯이 하나씩 필요합니다. 장애는 없고, 다른 노드는 제안하지 않습니다.',
      question: `${josa(leader, '이/가')} 슬롯 2와 3을 차례로 채우려면 왕복이 몇 회 필요할까요?`,
      choices: {
        two: { label: '2회', reply: `${josa(leader, '이/가')} 이미 받은 약속은 이 슬롯들에도 유효합니다.` },
        three: {
          label: '3회',
          reply: `새 리더라면 1단계가 한 번 더 필요하지만, ${josa(leader, '이/가')} 받은 약속은 아직 유효합니다.`,
        },
        four: {
          label: '4회',
          reply: '기본 Paxos라면 그렇습니다. Prepare 하나로 여러 슬롯을 한꺼번에 준비할 수 있습니다.',
        },
      },
    }),
    skipped: ({ leader }) => ({
      headline: `첫 Prepare가 모든 슬롯에 유효하므로 ${josa(leader, '은/는')} 1단계를 생략합니다.`,
      body: 'Prepare에는 값이 없으므로 이후의 모든 슬롯에 대한 [약속](promise)을 한 번에 받아 둘 수 있습니다. 그 뒤로는 명령마다 같은 [제안 번호](proposalNumber)로 2단계만 실행합니다.',
    }),
    explore: () => ({
      headline: '리더가 자꾸 바뀌면 어떻게 될까요?',
      body: '빈 로그에서 다시 시작합니다. 세 명령 사이에 리더가 몇 번 바뀔지 골라 보세요. 이제 한 줄이 왕복 한 번입니다.',
    }),
    conclusion: () => ({
      headline: '1단계는 선거마다 한 번, 2단계는 명령마다 한 번 실행합니다.',
      body: '리더가 안정적이면 로그가 길수록 왕복이 기본 Paxos의 절반에 가까워집니다. 새 리더는 슬롯마다 보고받은 것 중 번호가 가장 큰 값을 다시 제안하고, 그 사이의 빈 슬롯은 no-op으로 채웁니다. Raft에서는 선거가 1단계에 해당합니다.',
    }),
  },
  experiment: () => ({
    label: '리더 교체',
    formatValue: (count) => `${count}회`,
    describe: ({ roundTrips }) => ({
      summary: `왕복 ${roundTrips}회`,
      headline: `선거마다 1단계를 거치므로 명령 세 개에 왕복 ${roundTrips}회가 듭니다.`,
    }),
  }),
};
