import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const byzantinePrimaryLesson: typeof text.value = {
  title: '비잔틴 프라이머리',
  summary: '한 순번에 두 요청을 제안하는 모순된 메시지(equivocation), 그리고 뷰 변경.',
  source: 'PBFT 논문(Castro, Liskov, 1999) 4.2절, 4.4절, 4.5.2절',
  keyTerms: {
    predict: ['모순된 메시지'],
    viewChange: ['뷰 변경'],
  },
  steps: {
    requests: ({ primary, pizza, tea }) => ({
      headline: `${josa(pizza, '과/와')} ${tea}의 순서는 프라이머리 ${josa(primary, '이/가')} 정합니다.`,
      body: `요청에는 클라이언트의 서명이 있어 [프라이머리(primary)](primary)도 지어낼 수 없습니다. 하지만 [순번](sequenceNumber)은 프라이머리가 매깁니다. 다음에는 ${josa(primary, '이/가')} [비잔틴 노드](byzantine)가 됩니다.`,
    }),
    predict: ({ primary, deceived, pizza, tea }) => ({
      headline: `비잔틴이 된 ${josa(primary, '이/가')} 두 요청을 모두 1번으로 제안합니다.`,
      body: '[모순된 메시지(equivocation)](equivocation)입니다. 각 [백업](backup)은 서명이 유효한 PRE-PREPARE를 하나만 받았으므로 그대로 수락했습니다. 이제 서로 PREPARE를 보냅니다.',
      question: `${josa(primary, '이/가')} 프라이머리인 동안 ${josa(deceived, '은/는')} 1번에서 어느 요청의 정족수를 채울까요?`,
      choices: {
        pizza: {
          label: `${pizza}만`,
          reply: '백업은 다수를 따라가지 않습니다. 자기가 수락한 PRE-PREPARE와 일치하는 표만 셉니다.',
        },
        tea: {
          label: `${tea}만`,
          reply: `${tea}에 투표한 노드는 ${primary}, ${deceived}뿐인데 정족수는 3표입니다.`,
        },
        neither: {
          label: '둘 다 아님',
          reply: `${josa(tea, '은/는')} 2표뿐이고, ${pizza}의 표는 세지 않습니다.`,
        },
        both: {
          label: '둘 다',
          reply: '서로 다른 요청의 표는 합산되지 않고, 백업은 둘 중 하나만 수락합니다.',
        },
      },
    }),
    prepared: ({ primary, matching, deceived, pizza, tea }) => ({
      headline: `${josa(deceived, '은/는')} 정족수를 못 채우고, 다른 백업만 ${pizza} 3표를 모읍니다.`,
      body: `${josa(matching.join(', '), '은/는')} [정족수](quorum)를 채워 [prepared](prepared) 상태입니다. 백업은 한 [뷰(view)](view)에서 순번마다 요청을 하나만 수락하므로 ${tea}의 표는 더 늘지 않습니다. ${josa(primary, '이/가')} COMMIT을 보내지 않아 아무것도 실행되지 않습니다.`,
    }),
    explore: ({ primary }) => ({
      headline: '두 백업이 서로 다른 요청을 실행하게 만들 수 있을까요?',
      body: `새 클러스터에서 ${josa(primary, '이/가')} 되어 각 백업에게 1번으로 보낼 요청을 골라 보세요. 이번에는 그 요청에 맞는 COMMIT도 보냅니다.`,
    }),
    viewChange: ({ primary, matching, deceived }) => ({
      headline: `타임아웃된 두 백업이 ${primary} 교체를 요청하자 ${deceived}도 동참합니다.`,
      body: `멈춰 있던 클러스터에서 ${josa(matching.join(', '), '이/가')} prepared 증명을 보내며 [뷰 변경(view change)](viewChange)을 시작합니다. VIEW-CHANGE 하나는 비잔틴 노드의 것일 수 있지만 f + 1 = 2개 중에는 정상 노드의 것이 있습니다. 그래서 ${josa(deceived, '은/는')} 타임아웃 전에 동참합니다.`,
    }),
    conclusion: ({ successor, pizza, tea }) => ({
      headline: `새 프라이머리 ${josa(successor, '이/가')} 다시 제안한 ${josa(pizza, '이/가')} 1번으로 실행됩니다.`,
      body: `${josa(successor, '이/가')} VIEW-CHANGE 3개로 뷰 1을 시작합니다. 여기에 prepared 증명이 담긴 ${josa(pizza, '은/는')} 이미 실행되었을 수 있어 다시 제안해야 합니다. ${josa(tea, '은/는')} 그다음입니다. 백업은 NEW-VIEW를 VIEW-CHANGE와 대조합니다. 공격은 실행을 늦췄을 뿐입니다.`,
    }),
  },
  experiment: ([, ...backups]) => ({
    label: `${backups.join(', ')}에게 보낼 요청`,
    formatValue: (plan) =>
      ({
        same: '피자, 피자, 피자',
        oneTea: '피자, 녹차, 피자',
        twoTeas: '피자, 녹차, 녹차',
        oneEach: '피자, 녹차, 없음',
      })[plan],
    describe: ({ executed }) =>
      executed[0] === undefined
        ? { summary: '실행되지 않음', headline: '두 요청 모두 정족수에 못 미쳐 실행되지 않습니다.' }
        : {
            summary: `${executed.length}개가 ${executed[0]} 실행`,
            headline: `백업 ${executed.length}개가 ${josa(executed[0], '을/를')} 실행하고, 다른 요청을 실행한 백업은 없습니다.`,
          },
  }),
  figure: {
    afterTimeout: '타임아웃 후',
    afterOthers: 'f + 1개 수신 후',
    viewChangeNote: '원 안의 수는 뷰 1을 요청한 레플리카 수입니다.',
  },
};
