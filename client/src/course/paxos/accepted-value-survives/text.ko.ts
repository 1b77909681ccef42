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
    partial: ({ first, earlier, pizza }) => ({
      headline: `${earlier}만 ${josa(pizza, '을/를')} 수락했습니다.`,
      body: `${josa(first, '은/는')} 1단계를 마쳤지만 Accept는 [수락자](acceptor) 셋 중 하나에만 도착했습니다. [과반수](majority)가 아니므로 ${josa(pizza, '은/는')} [선택](chosen)되지 않았습니다.`,
    }),
    rival: ({ second, unknown, later, tea }) => ({
      headline: `${josa(second, '이/가')} ${josa(tea, '을/를')} 제안하고 ${later}만 수락합니다.`,
      body: `[약속](promise)에는 수락자가 마지막으로 수락한 제안이 담깁니다. 약속은 ${josa(unknown, '과/와')} ${later}에게서만 왔고 둘 다 비어 있어서 ${josa(tea, '을/를')} 제안할 수 있었습니다. 다음으로 ${josa(second, '과/와')} ${josa(unknown, '이/가')} 다운됩니다.`,
    }),
    predict: ({ first, pizza, tea, ballot }) => ({
      headline: `${josa(first, '이/가')} 더 큰 번호로 다시 시도합니다.`,
      body: `늦게 도착한 Accept가 거절되어 ${ballot}번 Prepare를 보냅니다. 동작 중인 두 수락자는 모두 약속합니다.`,
      question: `${josa(first, '이/가')} 2단계에서 제안할 수 있는 값은?`,
      choices: {
        pizza: {
          label: `${pizza}만`,
          reply: '먼저 나온 값이나 제안자 자신의 값이라고 해서 우선하지는 않습니다.',
        },
        tea: { label: `${tea}만`, reply: '더 큰 제안 번호로 수락된 값입니다.' },
        either: {
          label: '둘 중 아무 값이나',
          reply: `${josa(first, '이/가')} 보기에 ${josa(tea, '은/는')} 이미 선택되었을 수 있습니다.`,
        },
        neither: { label: '둘 다 안 됨', reply: '담긴 값이 서로 달라도 약속 두 개면 과반수입니다.' },
      },
    }),
    adopted: ({ first, unknown, tea }) => ({
      headline: `${josa(first, '이/가')} 번호가 더 큰 ${josa(tea, '을/를')} 제안합니다.`,
      body: `[제안자](proposer)는 보고받은 제안 중 번호가 가장 큰 것의 값을 이어받아야 합니다. ${unknown}도 ${josa(tea, '을/를')} 수락했다면 이미 선택된 값인데, ${josa(first, '은/는')} 이를 확인할 수 없기 때문입니다.`,
    }),
    explore: ({ first, unknown, tea }) => ({
      headline: `${josa(unknown, '이/가')} 다운되기 전에 ${josa(tea, '을/를')} 수락했다면?`,
      body: `이 실행에서는 ${josa(tea, '이/가')} 이미 선택되었습니다. ${josa(first, '이/가')} 받을 약속은 조금 전과 똑같습니다. 규칙을 꺼서 자기 값을 제안하게 해 보세요.`,
    }),
    conclusion: ({ tea }) => ({
      headline: `원래 실행에서는 처음 제안한 노드 없이도 ${josa(tea, '이/가')} 선택됩니다.`,
      body: '값이 선택되면 어느 과반수에나 그 값을 수락한 수락자가 있습니다. 제안자는 보고받은 것 중 번호가 가장 큰 값을 이어받으므로, 번호가 더 큰 제안은 모두 선택된 값을 담게 됩니다.',
    }),
  },
  experiment: () => ({
    label: '보고받은 값 이어받기',
    describe: ({ isViolation, chosen }) =>
      isViolation
        ? {
            summary: '두 값이 선택됨',
            headline: `${chosen.join(', ')} 두 값이 모두 선택되어 일치성이 깨졌습니다.`,
          }
        : { summary: '한 값만 선택됨', headline: `${chosen[0]}만 선택됩니다.` },
  }),
};
