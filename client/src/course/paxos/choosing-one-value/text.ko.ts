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
    roles: ({ proposer, learner, early, both, late }) => ({
      headline: 'Paxos는 세 가지 역할로 값 하나를 선택합니다.',
      body: `${josa(proposer, '은/는')} 값을 내놓는 [제안자](proposer)이고, ${early}, ${both}, ${josa(late, '은/는')} 투표하는 [수락자](acceptor)입니다. ${josa(learner, '은/는')} 결과를 알아내는 [학습자](learner)를 맡습니다. 한 노드가 여러 역할을 맡아도 됩니다.`,
    }),
    prepare: ({ proposer, late, pizza, ballot }) => ({
      headline: `1단계: ${josa(proposer, '이/가')} 수락자에게 약속을 요청합니다.`,
      body: `${josa(proposer, '은/는')} ${josa(pizza, '을/를')} 원하지만 Prepare에는 값이 없습니다. 다른 제안자와 겹치지 않는 [제안 번호](proposalNumber) ${ballot}번만 담깁니다. ${late}에게 가는 메시지는 지연됩니다.`,
    }),
    promise: ({ early, both, ballot }) => ({
      headline: '셋 중 둘이 약속해서 1단계가 끝났습니다.',
      body: `${josa(early, '과/와')} ${josa(both, '은/는')} ${ballot}번보다 작은 제안을 거절하겠다는 [약속](promise)을 디스크에 쓴 뒤 응답했습니다. 둘이면 [과반수](majority)이고, 이전에 수락한 값은 없습니다. 다음으로 ${josa(early, '이/가')} 다운됩니다.`,
    }),
    predict: ({ proposer, both, late, pizza }) => ({
      headline: `2단계: ${josa(proposer, '이/가')} ${pizza} 수락을 요청합니다.`,
      body: `${josa(both, '은/는')} 약속했고, ${josa(late, '은/는')} 아직 Prepare를 받지 못했습니다.`,
      question: `누가 ${josa(pizza, '을/를')} 수락할까요?`,
      choices: {
        none: {
          label: '둘 다 거절',
          reply: '수락자는 각자 판단합니다. 다른 수락자가 다운되어도 상관없습니다.',
        },
        promised: {
          label: `${both}만`,
          reply: '약속은 수락자를 제한할 뿐입니다. 약속한 적이 없으면 어떤 제안이든 수락합니다.',
        },
        free: { label: `${late}만`, reply: '약속한 번호보다 작은 제안만 거절합니다.' },
        all: { label: '둘 다 수락', reply: '더 큰 번호를 약속하지 않은 수락자는 제안을 수락합니다.' },
      },
    }),
    chosen: ({ both, late, pizza }) => ({
      headline: `과반수가 수락해서 ${josa(pizza, '이/가')} 선택되었습니다.`,
      body: `${josa(both, '과/와')} ${josa(late, '이/가')} 제안을 디스크에 썼습니다. 수락하면 그 번호를 약속한 셈이기도 합니다. 아직 아는 노드는 없지만 ${josa(pizza, '은/는')} 이미 [선택](chosen)되었습니다. 단계마다 과반수가 필요하지만 같은 과반수일 필요는 없습니다.`,
    }),
    explore: () => ({
      headline: '누가 다운되면 값이 선택되지 않을까요?',
      body: '새 실행에서는 수락자 셋이 모두 약속했습니다. Accept를 보내기 직전에 다운시킬 노드를 골라 보세요.',
    }),
    conclusion: ({ learner, pizza }) => ({
      headline: `${josa(learner, '이/가')} 두 표를 확인하고 ${josa(pizza, '을/를')} 학습합니다.`,
      body: '원래 실행으로 돌아오면, 수락자가 학습자에게 수락 사실을 알립니다. 과반수가 같은 제안을 수락했다고 알리면 학습자는 선택된 값을 알게 됩니다.',
    }),
  },
  experiment: ([proposer, , first, , third]) => ({
    label: '다운시킬 노드',
    formatValue: (target) =>
      ({
        nobody: '없음',
        oneAcceptor: `${third}`,
        twoAcceptors: `${first}, ${third}`,
        proposer: `${proposer}`,
      })[target],
    describe: ({ count, isChosen }) => ({
      summary: isChosen ? '선택됨' : '선택되지 않음',
      headline:
        count === 0
          ? '선택된 값은 없지만 다른 제안자가 이어 갈 수 있습니다.'
          : `수락이 3표 중 ${count}표이므로 ${isChosen ? '값이 선택되었습니다' : '아직 선택된 값이 없습니다'}.`,
    }),
  }),
};
