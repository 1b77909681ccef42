import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const acceptedValueSurvivesLesson: typeof text.value = {
  title: '중단된 제안',
  summary: '제안자가 2단계 도중에 다운됩니다. 다음 제안자가 나서면 이미 수락된 값은 어떻게 될까요?',
  source: 'Lamport, “Paxos Made Simple” 2.2절',
  keyTerms: {
    adopted: ['수락된 값 이어받기'],
  },
  steps: {
    partial: ({ first, holder, unknown, pizza }) => ({
      headline: `${holder}만 ${josa(pizza, '을/를')} 수락했습니다.`,
      body: `${josa(first, '은/는')} 1단계를 마쳤지만 Accept는 [수락자](acceptor) 셋 중 하나에만 도착했습니다. [과반수](majority)가 아니므로 ${josa(pizza, '은/는')} [선택](chosen)되지 않았습니다. 이제 ${josa(first, '과/와')} ${josa(unknown, '이/가')} 다운됩니다.`,
    }),
    predict: ({ next, pizza, tea, earlier, ballot }) => ({
      headline: `${josa(next, '이/가')} 새 제안을 시작합니다.`,
      body: `다른 [제안자](proposer)인 ${josa(next, '은/는')} ${josa(tea, '을/를')} 원하며 ${ballot}번 Prepare를 보냅니다. [제안 번호](proposalNumber)가 ${earlier}번보다 크므로 동작 중인 두 수락자는 모두 [약속](promise)으로 응답합니다.`,
      question: `${josa(next, '은/는')} 2단계에서 어떤 값을 제안할까요?`,
      choices: {
        adopted: {
          label: `${pizza}. 약속에 담겨 오기 때문입니다.`,
          reply: '수락된 값이 담긴 약속이 하나만 있어도 제안자는 값을 마음대로 고를 수 없습니다.',
        },
        oldest: {
          label: `${pizza}. 먼저 제안된 값이기 때문입니다.`,
          reply: `순서는 상관없습니다. 어느 약속에도 ${josa(pizza, '이/가')} 없다면 ${josa(tea, '을/를')} 제안해도 됩니다.`,
        },
        higher: {
          label: `${tea}. 제안 번호가 큰 쪽이 이기기 때문입니다.`,
          reply: '번호가 크면 제안을 진행할 수 있을 뿐, 값을 마음대로 고를 수 있는 것은 아닙니다.',
        },
        unchosen: {
          label: `${tea}. 과반수가 ${josa(pizza, '을/를')} 수락하지 않았기 때문입니다.`,
          reply: `화면에는 보이지만, 두 수락자의 응답만 받은 ${josa(next, '은/는')} 그 사실을 알 수 없습니다.`,
        },
      },
    }),
    adopted: ({ next, holder, unknown, pizza }) => ({
      headline: `${josa(next, '이/가')} 자기 값 대신 ${josa(pizza, '을/를')} 제안합니다.`,
      body: `${holder}의 약속에 ${josa(pizza, '이/가')} 있었습니다. 제안자는 보고받은 제안 중 번호가 가장 큰 것의 값을 이어받아야 합니다. ${unknown}도 수락했다면 이미 선택된 값인데, ${josa(next, '은/는')} 이를 확인할 수 없기 때문입니다.`,
    }),
    explore: ({ next, unknown, pizza }) => ({
      headline: '제안자가 자기 값을 그대로 제안하면 어떻게 될까요?',
      body: `이번에는 ${unknown}도 수락해서 ${josa(pizza, '이/가')} 이미 선택되었습니다. ${josa(next, '이/가')} 받을 약속은 조금 전과 똑같습니다. 규칙을 꺼 보세요.`,
    }),
    conclusion: ({ pizza }) => ({
      headline: `제안자가 다운되었는데도 ${josa(pizza, '이/가')} 선택됩니다.`,
      body: '값이 선택되면 어느 과반수에나 그 값을 수락한 수락자가 있습니다. 제안자는 보고받은 것 중 번호가 가장 큰 값을 이어받으므로, 번호가 더 큰 제안은 모두 선택된 값을 담게 됩니다.',
    }),
  },
  experiment: () => ({
    label: '보고받은 값 이어받기',
    describe: ({ isViolation, earlier, later }) =>
      isViolation
        ? {
            summary: '두 값이 선택됨',
            headline: `${josa(earlier, '과/와')} ${josa(later, '이/가')} 모두 선택되어 합의가 깨졌습니다.`,
          }
        : { summary: '한 값만 선택됨', headline: `두 제안 모두에서 ${josa(later, '이/가')} 선택됩니다.` },
  }),
};
