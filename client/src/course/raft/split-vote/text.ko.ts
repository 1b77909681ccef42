import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const splitVoteLesson: typeof text.value = {
  title: '표 분산(split vote)',
  summary: '타임아웃이 모두 같을 때와 무작위일 때의 선거를 비교합니다.',
  source: 'Raft 논문 확장판 5.2절, 9.3절',
  keyTerms: {
    split: ['표 분산'],
    randomized: ['무작위 타임아웃'],
  },
  steps: {
    predict: ({ leader, first, second, minMs }) => ({
      headline: `선거 타임아웃이 모두 정확히 ${minMs}ms라고 해 봅시다.`,
      body: `Raft의 [선거 타임아웃](electionTimeout)은 왜 무작위일까요? 여기서는 고정해 보았습니다. [하트비트](heartbeat)가 올 때마다 두 타이머가 같은 길이로 다시 시작됩니다. 곧 리더 ${josa(leader, '이/가')} 다운됩니다.`,
      question: `${josa(leader, '이/가')} 다운되면 ${josa(first, '은/는')} 다음 임기에 총 몇 표를 얻을까요?`,
      choices: {
        none: {
          label: '0표',
          reply: `${josa(first, '은/는')} ${second}의 요청이 오기 전에 후보가 되어 자신에게 투표합니다.`,
        },
        one: { label: '1표', reply: `${first}도 ${second}도 자기 표만 얻습니다.` },
        two: {
          label: '2표',
          reply: `${josa(second, '은/는')} 이미 자신에게 투표했습니다. 표는 바꿀 수 없고 동점을 가리는 규칙도 없습니다.`,
        },
        three: { label: '3표', reply: `다운된 노드는 투표할 수 없고, ${second}도 후보입니다.` },
      },
    }),
    split: ({ first, second, term }) => ({
      headline: '동시에 타임아웃되어 각자 자신에게 투표하니 당선자가 없습니다.',
      body: `노드는 [임기](term)마다 한 표뿐이므로 ${josa(first, '과/와')} ${josa(second, '은/는')} 서로의 요청을 거절합니다. [과반수](majority)를 얻은 [후보](candidate)가 없어 임기 ${term}에는 리더가 없습니다. 이것이 [표 분산(split vote)](splitVote)입니다.`,
    }),
    repeated: ({ term }) => ({
      headline: '재시도도 동시에 하므로 표가 계속 갈립니다.',
      body: `후보는 타임아웃되면 새 임기를 시작합니다. 벌써 임기 ${term}이고 끝없이 반복될 수도 있습니다. 데이터가 사라지지는 않지만 리더가 없으면 쓰기를 처리할 수 없습니다.`,
    }),
    explore: ({ sampleSize }) => ({
      headline: '얼마나 무작위여야 동점이 깨질까요?',
      body: `타임아웃을 고르는 범위를 넓혀 보세요. 새 실행 하나를 보여 준 뒤 ${sampleSize}회를 더 실행해 막대로 집계합니다. 여기서 메시지는 약 25ms 걸립니다. 네트워크가 더 빠르면 표 분산도 줄어듭니다.`,
    }),
    randomized: ({ leader, minMs, maxMs }) => ({
      headline: `Raft는 타임아웃을 무작위로 고릅니다. 여기서는 ${minMs}~${maxMs}ms입니다.`,
      body: `이번에는 Raft 논문이 권하는 범위로 새로 실행합니다. 타이머를 다시 시작할 때마다 길이를 새로 고르므로 링이 서로 다릅니다. 곧 ${josa(leader, '이/가')} 다시 다운됩니다.`,
    }),
    conclusion: ({ early, late }) => ({
      headline: `${josa(late, '이/가')} 타임아웃되기 전에 요청이 도착해 ${josa(early, '이/가')} 당선됩니다.`,
      body: '메시지가 가는 시간만큼만 앞서면 충분합니다. 무작위 타임아웃으로도 표 분산을 완전히 막을 수는 없지만, 임기마다 새로 기회가 생기므로 오래 이어질 확률은 매우 낮습니다.',
    }),
  },
  experiment: () => ({
    label: '선거 타임아웃',
    formatValue: (maxMs) => `150~${maxMs}ms`,
    describe: ({ splitVotes }) => {
      const share = `${splitVotes.length}회 중 ${splitVotes.filter((count) => count > 0).length}회`;
      return { summary: `${share} 표 분산`, headline: `이 범위에서는 ${share} 표가 갈립니다.` };
    },
  }),
  figure: {
    voter: '투표자',
    term: (term) => `임기 ${term}`,
    winner: '당선자',
    nobody: '없음',
    splitVotes: ['표 분산 없음', '표 분산 한 번', '두 번 이상'],
    runs: (count, total) => `${total}회 중 ${count}회`,
  },
};
