import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const threePhasesLesson: typeof text.value = {
  title: 'PBFT의 세 단계',
  summary: 'pre-prepare, prepare, commit 단계와 정족수 2f + 1, 그리고 침묵하는 비잔틴 노드.',
  source: 'PBFT 논문(Castro, Liskov, 1999) 4.1절, 4.2절',
  keyTerms: {
    prePrepare: ['pre-prepare·prepare·commit'],
    predict: ['비잔틴 노드'],
  },
  steps: {
    prePrepare: ({ primary, pizza }) => ({
      headline: `pre-prepare: 프라이머리가 ${josa(pizza, '을/를')} 1번 요청으로 제안합니다.`,
      body: `PBFT는 [레플리카(replica)](replica) 3f + 1개 중 f개가 어떤 메시지든 보낼 수 있는 [비잔틴 노드](byzantine)여도 동작합니다. 여기서 f는 1입니다. [프라이머리(primary)](primary) ${josa(primary, '이/가')} 요청에 [순번](sequenceNumber)을 매겨 [백업(backup)](backup)에게 보냅니다. 시간은 오른쪽으로 흐릅니다.`,
    }),
    prepare: () => ({
      headline: 'prepare: 같은 요청을 받았는지 서로 확인합니다.',
      body: '프라이머리도 비잔틴일 수 있으므로 각 백업은 모두에게 PREPARE를 보내 투표합니다. 프라이머리의 표인 PRE-PREPARE에 일치하는 PREPARE 2f개를 더해 [정족수(quorum)](quorum) 2f + 1 = 3표를 채우면 [prepared](prepared) 상태가 됩니다.',
    }),
    commit: ({ pizza, silent }) => ({
      headline: `commit: 한 번 더 투표한 뒤 ${josa(pizza, '을/를')} 실행하고 응답합니다.`,
      body: `prepared 상태인 레플리카는 COMMIT을 보냅니다. 자기 것을 포함해 3개가 모이면, 충분히 많은 레플리카가 prepared 상태이므로 프라이머리가 바뀌어도 이 순서가 유지됩니다. 다음에는 ${josa(silent, '이/가')} 비잔틴 노드가 됩니다.`,
    }),
    predict: ({ primary, silent, tea }) => ({
      headline: `${josa(primary, '이/가')} ${josa(tea, '을/를')} 제안하지만 ${josa(silent, '은/는')} 이제 침묵합니다.`,
      body: `[비잔틴 노드](byzantine)는 아무것도 보내지 않을 수도 있습니다. 그림에는 표시되지만 [정상](correctNode) 레플리카 셋은 이 사실을 모릅니다. PREPARE를 보낼 백업은 둘뿐이고 정족수는 여전히 3표입니다.`,
      question: '정족수 3표를 채우지 못하는 정상 레플리카는 몇 개일까요?',
      choices: {
        none: { label: '0개', reply: '모두 PRE-PREPARE 하나와 PREPARE 둘로 3표를 채웁니다.' },
        primary: {
          label: '1개',
          reply: 'PREPARE를 보내지 않는 프라이머리도 자기 PRE-PREPARE를 합치면 3표입니다.',
        },
        backups: {
          label: '2개',
          reply: '정상 백업이 받는 PREPARE는 하나뿐이지만, 자기 PREPARE와 PRE-PREPARE도 표로 셉니다.',
        },
        all: { label: '3개', reply: 'PRE-PREPARE도 한 표이므로 PREPARE는 둘이면 충분합니다.' },
      },
    }),
    executed: ({ silent, tea }) => ({
      headline: `3표면 충분하므로 ${silent} 없이도 ${josa(tea, '이/가')} 실행됩니다.`,
      body: `어느 단계도 2f + 1표보다 많이 기다리지 않습니다. 침묵은 느린 링크와 구별되지 않아 ${josa(silent, '이/가')} 비잔틴 노드임을 증명할 수는 없지만, 그럴 필요도 없습니다.`,
    }),
    explore: ({ pizza }) => ({
      headline: '누가 침묵하면 요청이 멈출까요?',
      body: `매번 새 클러스터에서 클라이언트가 ${josa(pizza, '을/를')} 보냅니다. 침묵할 노드를 고르고, 타임아웃 전까지 요청이 어디까지 가는지 보세요.`,
    }),
    conclusion: () => ({
      headline: '클라이언트는 같은 응답이 f + 1개 모이면 받아들입니다.',
      body: '응답 하나는 거짓일 수 있지만 두 개 중 적어도 하나는 정상 레플리카의 것입니다. 투표는 어느 요청부터 해도 되지만 실행은 순번대로, 결정론적으로 하므로, 정상 레플리카의 결과는 모두 같습니다.',
    }),
  },
  experiment: ([primary, second, third]) => ({
    label: '침묵하는 노드',
    formatValue: (target) =>
      ({ nobody: '없음', backup: `${third}`, twoBackups: `${second}, ${third}`, primary: `${primary}` })[
        target
      ],
    describe: ({ votes, isExecuted }) => {
      if (isExecuted)
        return { summary: '실행됨', headline: `${votes}표가 모여 모든 정상 레플리카가 요청을 실행합니다.` };
      return votes === 0
        ? {
            summary: '제안되지 않음',
            headline: '제안이 없습니다. 재전송을 받은 백업이 프라이머리를 바꿔야 합니다.',
          }
        : { summary: '정족수 미달', headline: `f개보다 많이 침묵해서 ${votes}표밖에 모이지 않습니다.` };
    },
  }),
  figure: { silent: '침묵', replies: (count, needed) => `응답 ${count}개 (${needed}개 필요)` },
};
