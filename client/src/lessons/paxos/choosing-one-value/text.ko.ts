import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const choosingOneValueLesson: typeof text.value = {
  title: '값 하나 선택하기',
  summary: '준비(prepare)와 수락(accept)의 두 단계로 이루는 합의: 제안자, 수락자, 학습자, 제안 번호, 과반수.',
  source: 'Lamport, “Paxos Made Simple” 2.2절과 2.3절',
  keyTerms: {
    roles: ['제안자·수락자·학습자'],
    prepare: ['제안 번호'],
    promise: ['1단계: 준비와 약속'],
    chosen: ['2단계: 수락'],
  },
  steps: {
    roles: ({ proposer, idle, early, both, late }) => ({
      body: `Paxos는 값 하나에 합의하는 프로토콜이며 역할이 셋입니다. ${josa(proposer, '과/와')} ${josa(idle, '은/는')} 값을 내놓는 [제안자(proposer)](proposer)입니다. ${early}, ${both}, ${josa(late, '은/는')} 제안에 투표하는 [수락자(acceptor)](acceptor)입니다. 여기서는 모든 노드가 결과를 알아내는 [학습자(learner)](learner)를 겸합니다.`,
    }),
    prepare: ({ proposer, late, pizza, ballot }) => ({
      body: `${josa(proposer, '은/는')} ${josa(pizza, '을/를')} 제안하려 합니다. 1단계에서는 [제안 번호(proposal number)](proposalNumber)를 정합니다. 이 번호는 다른 제안자와 겹치지 않고 시도할 때마다 커집니다. 수락자에게 보내는 Prepare(${ballot})에는 값이 없습니다. ${late}에게 가는 Prepare는 도착하지 않습니다.`,
    }),
    promise: ({ proposer, early, both, pizza, ballot }) => ({
      headline: '1단계: 과반수가 약속했습니다.',
      body: `${josa(early, '과/와')} ${josa(both, '이/가')} 번호가 ${ballot}보다 작은 제안은 거절하겠다고 [약속(promise)](promise)했습니다. 수락자 3개 중 2개는 [과반수](majority)이므로 1단계가 끝났습니다. 둘 다 이전에 수락한 값이 없어서 ${josa(proposer, '은/는')} ${josa(pizza, '을/를')} 제안할 수 있습니다.`,
    }),
    crash: ({ proposer, early }) => ({
      body: `2단계에서 ${josa(proposer, '은/는')} 수락자에게 값을 수락해 달라고 요청합니다. 과반수가 수락하면 그 값이 [선택(chosen)](chosen)됩니다. 그런데 요청이 도착하기 전에, 약속한 두 수락자 중 하나인 ${josa(early, '이/가')} 다운됩니다.`,
    }),
    predict: ({ proposer, both, late, pizza, ballot }) => ({
      body: `${josa(proposer, '이/가')} Accept(${ballot}, ${pizza}) 메시지를 보냅니다. 동작 중인 수락자는 둘입니다. ${josa(both, '은/는')} 약속을 했고, ${josa(late, '은/는')} Prepare를 받지 못해 아무 약속도 하지 않았습니다.`,
      question: '이 제안은 선택될까요?',
      choices: {
        crashed: {
          label: '아니요. 약속한 수락자가 모두 수락해야 합니다.',
          reply: '2단계에도 과반수가 필요하지만, 약속한 과반수와 같을 필요는 없습니다.',
        },
        chosen: {
          label: `예. ${josa(both, '과/와')} ${josa(late, '이/가')} 모두 수락합니다.`,
          reply: '수락자는 더 큰 번호에 약속하지 않았다면 어떤 제안이든 수락합니다.',
        },
        unprepared: {
          label: `아니요. ${josa(late, '은/는')} 약속 없이는 수락할 수 없습니다.`,
          reply: '약속은 수락자를 제약할 뿐입니다. 약속한 적이 없는 수락자는 어떤 제안이든 수락합니다.',
        },
      },
    }),
    chosen: ({ both, late, pizza }) => ({
      headline: '2단계: 과반수가 수락했습니다.',
      body: `${josa(both, '과/와')} ${josa(late, '이/가')} 제안을 수락했습니다. 수락은 그 번호에 대한 약속을 겸합니다. 과반수가 수락한 이 순간 ${josa(pizza, '이/가')} 선택되었지만, 아직 그 사실을 아는 노드는 없습니다. 두 수락자는 학습자에게 Accepted를 보냅니다.`,
    }),
    conclusion: ({ pizza }) => ({
      body: `동작 중인 학습자가 모두 과반수의 수락을 확인하고 ${josa(pizza, '을/를')} 학습했습니다. Paxos는 준비와 수락의 두 단계로 값을 선택합니다. 단계마다 수락자의 과반수가 필요하지만, 같은 과반수일 필요는 없습니다.`,
    }),
  },
};
