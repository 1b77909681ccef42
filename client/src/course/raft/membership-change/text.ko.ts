import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { labels, text } from './text.js';

export const membershipChangeLabels: typeof labels.value = {
  names: { old: '기존', new: '신규', joint: '기존+신규' },
  removed: '제외됨',
  commit: (index) => `${index}번 커밋 시점`,
  majorityOf: (name) => `${name} 과반수`,
  needs: (name, quorum, total) => `${name} 구성: ${total}개 중 ${quorum}개 필요`,
  count: (name, count, total, isMajority) =>
    `${name} 구성: ${total}개 중 ${count}개, ${isMajority ? '과반수' : '과반수 미달'}`,
};

export const membershipChangeLesson: typeof text.value = {
  title: '멤버 변경',
  summary: '클러스터의 구성은 왜 한 번에 바꿀 수 없고, 공동 합의는 어떻게 동작할까요?',
  source: 'Raft 논문 확장판 6절, 그림 10과 11',
  keyTerms: {
    plan: ['멤버 변경'],
    joint: ['공동 합의'],
  },
  steps: {
    plan: ({ fourth, fifth }) => ({
      headline: '클러스터를 멈추지 않고 투표 노드를 5개에서 3개로 줄이려 합니다.',
      body: `운영자가 ${josa(fourth, '과/와')} ${josa(fifth, '을/를')} 빼려고 합니다. 투표 노드의 집합을 구성(configuration)이라 하며, 이것이 [과반수](majority)의 기준입니다.`,
    }),
    disjoint: ({ leader, follower }) => ({
      headline: '문제는 기존 과반수와 신규 과반수가 겹치지 않을 수 있다는 것입니다.',
      body: `모든 노드가 동시에 구성을 바꿀 수는 없습니다. ${josa(leader, '과/와')} ${josa(follower, '이/가')} 먼저 바꾸면 이 둘도 과반수이고 나머지 셋도 과반수입니다. 하나만 더하거나 뺄 때는 항상 겹칩니다.`,
    }),
    joint: ({ leader }) => ({
      headline: `${josa(leader, '은/는')} 두 과반수가 모두 필요한 “기존+신규”부터 추가합니다.`,
      body: '이것이 공동 합의(joint consensus)입니다. 선거와 [커밋](commit)에 기존 구성의 과반수와 신규 구성의 과반수가 모두 필요합니다. 노드는 커밋 여부와 상관없이 자기 로그의 마지막 구성을 따릅니다. 이름 아래에 그 구성이 적혀 있습니다.',
    }),
    predict: ({ leader, follower, rival }) => ({
      headline: `네트워크가 나뉘어 이 엔트리는 ${follower}에게만 도착합니다.`,
      body: `다음에는 ${josa(rival, '이/가')} 타임아웃되어 투표를 요청합니다. [파티션](partition) 양쪽에서 클라이언트가 명령을 하나씩 보냅니다.`,
      question: '파티션 중에 명령을 커밋할 수 있는 쪽은 어디일까요?',
      choices: {
        leader: {
          label: `${leader} 쪽만 가능`,
          reply: '신규 구성의 2개로는 부족합니다. “기존+신규”에서는 기존 구성의 3개도 필요합니다.',
        },
        rival: {
          label: `${rival} 쪽만 가능`,
          reply: '그쪽은 아직 기존 구성을 따르고, 5개 중 3개가 모여 있습니다.',
        },
        both: {
          label: '양쪽 다 가능',
          reply: '구성을 곧바로 바꿨다면 그렇게 됩니다. 지금은 양쪽 모두 기존 과반수가 필요합니다.',
        },
        neither: {
          label: '양쪽 다 불가능',
          reply: `${rival} 쪽도 “기존+신규”를 받았다면 그럴 수 있습니다. 그쪽은 아직 기존 구성을 따릅니다.`,
        },
      },
    }),
    blocked: ({ leader, rival }) => ({
      headline: `${josa(rival, '은/는')} 당선되어 커밋하고, ${josa(leader, '은/는')} 기존 과반수를 얻지 못합니다.`,
      body: `두 리더 모두 기존 구성의 과반수가 필요한데, 이는 한쪽만 얻을 수 있습니다. 네트워크가 복구되면 ${leader}의 커밋되지 않은 엔트리는 지워지고, 변경은 처음부터 다시 해야 합니다.`,
    }),
    explore: ({ leader }) => ({
      headline: '리더가 곧바로 신규 구성으로 바꾸면 어떻게 될까요?',
      body: `공동 합의를 끄면 ${josa(leader, '이/가')} 바로 “신규”를 추가합니다. 그 뒤의 파티션은 똑같습니다. 두 로그의 인덱스 2를 비교해 보세요.`,
    }),
    conclusion: () => ({
      headline: '파티션 없이 다시 하면 “기존+신규”에 이어 “신규”가 커밋됩니다.',
      body: '“기존+신규”가 두 과반수로 커밋되면 이 엔트리가 없는 노드는 당선될 수 없습니다. 리더는 그제야 “신규”를 추가하고, 이것이 커밋되면 제외된 노드를 꺼도 됩니다. 두 구성이 따로따로 결정할 수 있는 순간은 없습니다.',
    }),
  },
  experiment: ([leader = '', , rival = '']) => ({
    label: '공동 합의',
    describe: ({ isViolation }) =>
      isViolation
        ? {
            summary: '양쪽 다 커밋',
            headline: `${josa(leader, '과/와')} ${josa(rival, '이/가')} 각자 과반수를 얻어 서로 다른 엔트리를 커밋합니다.`,
          }
        : {
            summary: '한쪽만 커밋',
            headline: `${josa(leader, '은/는')} 두 과반수가 모두 필요하므로 ${rival}만 커밋합니다.`,
          },
  }),
};
