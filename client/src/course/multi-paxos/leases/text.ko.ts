import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const leasesLesson: typeof text.value = {
  title: '리스와 시계 드리프트',
  summary: '리스(lease)는 어떻게 부여되고 갱신되며, 시계 드리프트는 읽기에 어떤 영향을 줄까요?',
  source: 'Chandra, Griesemer, Redstone, “Paxos Made Live” 5.2절',
  keyTerms: {
    lease: ['리스 갱신'],
    drift: ['시계 드리프트와 시계 오차'],
    stale: ['오래된 읽기'],
  },
  steps: {
    lease: ({ leader, grantMs, leaseMs }) => ({
      headline: `리스가 있는 동안 ${josa(leader, '은/는')} 혼자 읽기에 응답할 수 있습니다.`,
      body: `[하트비트](heartbeat)에 응답한 노드는 ${grantMs}ms 동안 다른 [리더](leader)를 지지하지 않습니다. 자신을 포함한 [과반수](majority)가 승인해야 ${josa(leader, '은/는')} [리스(lease)](lease)를 얻거나 갱신합니다. 안전을 위해 하트비트를 보낸 때부터 ${leaseMs}ms까지만 사용합니다.`,
    }),
    drift: ({ leader, slowPercent }) => ({
      headline: `리스 승인은 만료되었지만 ${leader}의 시계는 느리게 갑니다.`,
      body: `[파티션](partition) 때문에 갱신이 끊겼습니다. 리스 기간은 각자 자기 시계로 재는데, ${leader}의 시계는 ${slowPercent}% 느리게 갑니다. 속도 차이가 [시계 드리프트(clock drift)](clockDrift)이고, 그래서 벌어진 시각 차이가 시계 오차(clock skew)입니다.`,
    }),
    predict: ({ leader, successor, pizza, tea }) => ({
      headline: `과반수가 ${josa(successor, '을/를')} 선출하고 ${josa(tea, '을/를')} 씁니다.`,
      body: `${tea} 쓰기가 완료되었습니다. 이제 다른 클라이언트가 ${leader}에게서 값을 읽습니다.`,
      question: `지금 ${leader}에게서 값을 읽으면 어떤 응답을 받을까요?`,
      choices: {
        blocked: {
          label: '응답 없음',
          reply: '리스가 없다면 그렇습니다. 리스를 가진 리더는 다른 노드에 확인하지 않습니다.',
        },
        stale: {
          label: pizza,
          reply: `${leader}의 시계로는 리스가 아직 유효합니다.`,
        },
        expired: {
          label: `${successor}에게 요청하라는 안내`,
          reply: `${josa(leader, '은/는')} 선거에 관한 메시지를 받은 적이 없습니다.`,
        },
        fresh: {
          label: tea,
          reply: `그래야 하지만, ${josa(leader, '은/는')} ${tea}에 관한 메시지를 받은 적이 없습니다.`,
        },
      },
    }),
    stale: ({ leader, pizza, tea }) => ({
      headline: `${tea} 쓰기가 끝났는데도 ${josa(pizza, '이/가')} 읽힙니다.`,
      body: `이것이 [오래된 읽기(stale read)](staleRead)입니다. 시계가 정확했다면 ${leader}의 리스는 새 리더가 선출되기 전에 끝났을 것입니다.`,
    }),
    explore: ({ leader }) => ({
      headline: '시계가 얼마나 느려야 오래된 값이 읽힐까요?',
      body: `리스의 여유 시간은 일정 한도까지의 드리프트만 감당합니다. 파티션, 쓰기, 읽기를 다시 실행합니다. 오래된 값이 읽힐 때까지 ${leader}의 시계 속도를 낮춰 보세요.`,
    }),
    conclusion: ({ driftPercent }) => ({
      headline: '리스는 시계 드리프트가 가정한 한도 이내일 때만 안전합니다.',
      body: `Paxos는 시계와 무관하게 값을 안전하게 선택합니다. 리스 읽기는 다른 시계가 리더의 시계보다 한도(여기서는 ${driftPercent}%) 넘게 빠르지 않을 때만 보장됩니다. 리스는 기간으로 재므로 일정한 시각 차이는 상관없습니다.`,
    }),
  },
  experiment: ([leader]) => ({
    label: `${leader}의 시계`,
    formatValue: (percent) => (percent === 0 ? '정확함' : `${percent}% 느림`),
    describe: ({ isViolation, isWithinBound }) =>
      isViolation
        ? {
            summary: '오래된 읽기',
            headline: `읽을 때까지 ${leader}의 리스가 남아 오래된 값이 읽힙니다.`,
          }
        : {
            summary: '응답 없음',
            headline: isWithinBound
              ? `${leader}의 리스가 먼저 끝나서 응답하지 않습니다.`
              : '드리프트가 한도를 넘었지만 이번 읽기는 리스가 끝난 뒤였습니다.',
          },
  }),
  figure: {
    reader: '읽는 클라이언트',
    writer: '쓰는 클라이언트',
    grant: '승인',
    read: '읽기',
    write: (value) => `쓰기\n${value}`,
    stale: (value) => `${value}\n오래된 값`,
    ownLease: '리스',
    expired: (name) => `${name} 만료`,
    elapsed: (name, ms, totalMs) => `${name} ${ms}/${totalMs}ms 경과`,
    lease: (name, slowPercent) => `${name}의 리스${slowPercent > 0 ? `, 시계 ${slowPercent}% 느림` : ''}`,
    leads: (name) => `${name}의 리더 기간`,
    accurate: '리스, 정확한 시계',
    atBound: '리스, 허용 한도',
    slow: (percent) => `리스, ${percent}% 느림`,
    grantsExpire: '승인 만료',
    overlap: '위험한 겹침',
  },
};
