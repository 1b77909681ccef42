import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const whyThreeFPlusOneLesson: typeof text.value = {
  title: '왜 3f + 1인가',
  summary: '정족수의 교집합, 그리고 크기가 다른 클러스터에서 비잔틴 노드가 공모하는 경우.',
  source: 'PBFT 논문(Castro, Liskov, 1999) 3절, 4.2절',
  keyTerms: {
    overlap: ['정족수의 교집합'],
    conclusion: ['3f + 1'],
  },
  steps: {
    overlap: ({ primary, partner }) => ({
      headline: '레플리카가 4개이면 두 정족수는 적어도 2개가 겹칩니다.',
      body: `[레플리카](replica) 하나는 침묵할 수 있으므로 [정족수(quorum)](quorum)는 넷 중 셋입니다. 두 정족수의 자리는 여섯이니 적어도 둘은 양쪽에 속합니다. 다음에는 ${josa(primary, '과/와')} ${josa(partner, '이/가')} [비잔틴 노드](byzantine)가 되어 [공모(collusion)](collusion)합니다.`,
    }),
    predict: ({ primary, partner, deceived, pizza, tea }) => ({
      headline: `${josa(primary, '이/가')} ${josa(partner, '과/와')} 공모해 두 요청을 모두 1번으로 제안합니다.`,
      body: '남은 단계에서 공모자들은 각 [정상](correctNode) 레플리카가 수락한 요청에 맞춰 표를 보냅니다.',
      question: `${josa(primary, '과/와')} ${josa(partner, '이/가')} 양쪽에 투표하면 ${josa(deceived, '은/는')} 1번으로 무엇을 실행할까요?`,
      choices: {
        pizza: {
          label: pizza,
          reply: `${josa(deceived, '은/는')} ${josa(tea, '을/를')} 수락했으므로 ${pizza}의 표는 세지 않습니다.`,
        },
        tea: { label: tea, reply: '자기 표에 공모자 둘의 표를 더하면 정족수가 됩니다.' },
        nothing: {
          label: '없음',
          reply: `${primary} 혼자라면 ${josa(tea, '은/는')} 2표에 그칩니다. 하지만 ${josa(partner, '이/가')} 세 번째 표를 채워 줍니다.`,
        },
      },
    }),
    violated: ({ other, deceived, pizza, tea }) => ({
      headline: `둘 다 정족수를 얻어 ${josa(other, '은/는')} ${josa(pizza, '을/를')}, ${josa(deceived, '은/는')} ${josa(tea, '을/를')} 실행합니다.`,
      body: '[일치성(agreement)](agreement)이 깨졌습니다. 정상 레플리카는 한쪽에만 투표하지만, 두 정족수의 교집합에는 양쪽에 투표한 공모자밖에 없습니다. 레플리카 4개는 비잔틴 노드를 하나까지만 견딥니다.',
    }),
    explore: () => ({
      headline: '이 공격을 견디려면 레플리카가 몇 개 필요할까요?',
      body: '레플리카 n개 중 f개가 비잔틴인 새 클러스터에서 다시 공격해 보세요. 비잔틴 노드는 침묵할 수도 있으므로 정족수는 n − f입니다. 공격자는 정상 레플리카를 최대한 반씩 나눕니다.',
    }),
    conclusion: () => ({
      headline: '3f + 1개이면 두 정족수의 교집합에 늘 정상 레플리카가 있습니다.',
      body: '정족수를 n − f까지 키워도 최악의 경우에는 n − 2f개만 겹칩니다. 그중 f개가 비잔틴이어도 하나는 정상이어야 합니다. 따라서 n − 2f ≥ f + 1, 즉 n ≥ 3f + 1입니다.',
    }),
  },
  experiment: () => ({
    label: '레플리카 수(n)와 비잔틴 노드 수(f)',
    formatValue: (n) => `n = ${n}, f = ${Math.floor(n / 3)}`,
    describe: ({ isViolation }) =>
      isViolation
        ? { summary: '일치성 위반', headline: '교집합에 정상 레플리카가 없어 일치성이 깨집니다.' }
        : { summary: '일치성 유지', headline: '정상 레플리카는 한쪽에만 투표하므로 정족수는 하나뿐입니다.' },
  }),
  figure: {
    quorumOf: (size, total) => `정족수: ${total}개 중 ${size}개`,
    generalQuorum: '정족수: n − f',
    inBoth: '교집합',
    votedTwice: '양쪽에 모두 투표',
    tally: (command, votes, isQuorum) => `#1 ${command}: ${votes}표 ${isQuorum ? '✓' : '(정족수 미달)'}`,
    executed: (command) => `${command} 실행`,
    violated: '일치성 위반',
    correct: '정상',
  },
};
