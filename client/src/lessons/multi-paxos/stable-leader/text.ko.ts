import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const stableLeaderLesson: typeof text.value = {
  title: '안정된 리더',
  summary: 'Multi-Paxos는 언제 1단계가 필요할까요? 슬롯마다 드는 왕복과 메시지를 기본 Paxos와 비교합니다.',
  source: 'Lamport, “Paxos Made Simple” 3절',
  keyTerms: {
    leader: ['슬롯'],
    skipped: ['1단계 생략'],
  },
  steps: {
    log: ({ proposer, pizza }) => ({
      body: `Paxos는 값을 하나만 선택하지만, 복제 로그에는 [슬롯(slot)](slot)마다 값이 필요합니다. 슬롯마다 기본 Paxos를 새로 실행하면 비용이 얼마나 들까요? ${josa(proposer, '이/가')} ${josa(pizza, '을/를')} 제안하게 해서 세어 봅니다. 다섯 노드 모두 [제안자](proposer), [수락자](acceptor), [학습자](learner)를 겸합니다.`,
    }),
    plain: ({ proposer, roundTrips, phase1, phase2, learning }) => ({
      body: `${josa(proposer, '은/는')} 단계마다 [왕복(round trip)](roundTrip) 한 번을 기다렸습니다. 먼저 Prepare와 Promise, 다음은 Accept와 Accepted입니다. 수락자는 다른 학습자에게도 Accepted를 보냈습니다. 표는 방금 본 실행에서 센 값입니다.`,
      table: [
        ['값 하나당', 'Paxos'],
        ['왕복', `${roundTrips}`],
        ['1단계 메시지', `${phase1}`],
        ['2단계 메시지', `${phase2}`],
        ['학습자 통지', `${learning}`],
      ],
    }),
    leader: ({ leader, pizza, slot }) => ({
      body: `이제 같은 노드들이 슬롯마다 Paxos 인스턴스를 하나씩 두는 Multi-Paxos를 실행합니다. ${josa(leader, '이/가')} 1단계를 마치고 유일한 제안자인 [리더](leader)가 되었고, 2단계에서 ${slot}번 슬롯의 값으로 ${josa(pizza, '이/가')} 선택되었습니다.`,
    }),
    predict: ({ leader, tea, slot }) => ({
      body: `장애는 없고, Prepare를 보낸 다른 노드도 없습니다. 이제 ${leader}의 클라이언트가 ${josa(tea, '을/를')} 제출합니다. ${slot}번 슬롯을 위한 새 Paxos 인스턴스가 필요합니다.`,
      question: `${josa(tea, '이/가')} 선택되려면 왕복이 몇 번 필요할까요?`,
      choices: {
        none: {
          label: '0회. 리더가 결정한 뒤 다른 노드에 알립니다.',
          reply: '리더도 혼자서는 값을 선택할 수 없습니다. 여전히 과반수가 수락해야 합니다.',
        },
        one: {
          label: '1회. Prepare 없이 바로 Accept를 보냅니다.',
          reply: '리더가 이미 받은 약속은 이 슬롯에도 유효합니다.',
        },
        two: {
          label: '2회. 슬롯마다 Prepare와 Accept를 따로 보냅니다.',
          reply: '모든 슬롯에 두 단계가 필요하지만, Prepare 하나로 여러 슬롯을 한꺼번에 준비할 수 있습니다.',
        },
      },
    }),
    skipped: ({ leader, tea }) => ({
      body: `${josa(leader, '은/는')} 1단계를 생략하고 ${tea}의 Accept를 바로 보냈습니다. Prepare에는 값이 없으므로, 처음 보낸 Prepare 하나로 이후의 모든 슬롯에 대한 [약속](promise)을 받아 둘 수 있었습니다. [과반수](majority)가 Accepted로 응답하자 ${josa(leader, '이/가')} 학습자에게 결과를 알렸습니다. 메시지 다이어그램의 마지막 세 화살표 묶음이 이 과정입니다.`,
    }),
    conclusion: (facts) => ({
      body: `${facts.bulgogi}도 왕복 한 번으로 선택되었습니다. 안정된 리더는 1단계를 한 번만 실행하고, [제안 번호](proposalNumber)가 바뀔 때만 다시 합니다. 마지막 행이 줄어든 이유는 따로 있습니다. 여기서는 리더만 학습자에게 통지합니다. 주기적인 하트비트는 세지 않았습니다.`,
      table: [
        ['값 하나당', 'Paxos', 'Multi-Paxos'],
        ['왕복', `${facts.plainRoundTrips}`, `${facts.roundTrips}`],
        ['1단계 메시지', `${facts.plainPhase1}`, `${facts.phase1}`],
        ['2단계 메시지', `${facts.plainPhase2}`, `${facts.phase2}`],
        ['학습자 통지', `${facts.plainLearning}`, `${facts.learning}`],
      ],
    }),
  },
};
