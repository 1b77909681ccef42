import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const electionRestrictionLesson: typeof text.value = {
  title: '선거 제한',
  summary: 'RequestVote에는 무엇이 담기고, 로그가 뒤처진 후보는 어떻게 될까요?',
  source: 'Raft 논문 5.4.1절',
  keyTerms: {
    refused: ['RequestVote의 필드', '선거 제한'],
  },
  steps: {
    missing: ({ leader, behind, tea }) => ({
      headline: `${josa(tea, '은/는')} 커밋되었지만 ${behind}에게는 없습니다.`,
      body: `[리더](leader) ${josa(leader, '이/가')} ${josa(tea, '을/를')} 만든 임기 안에 [과반수](majority)인 두 노드에 저장했으므로 이 [엔트리](logEntry)는 [커밋](commit)되었습니다. ${behind} 쪽 링크는 끊겨 있습니다. 다음에는 ${josa(leader, '이/가')} 다운됩니다.`,
    }),
    predict: ({ leader, behind, successor, term, tea }) => ({
      headline: `${josa(behind, '이/가')} 먼저 타임아웃되어 투표를 요청합니다.`,
      body: `[임기(term)](term) ${term}의 [후보](candidate)는 ${behind}뿐이고, 한 표만 더 얻으면 됩니다. 이 선거가 실패하면 둘 중 누구든 다음 선거를 시작할 수 있습니다.`,
      question: `${leader} 없이 다음 리더가 될 수 있는 노드는 누구일까요?`,
      choices: {
        term: {
          label: `${behind}만 가능`,
          reply: '임기가 높은 것만으로는 부족합니다. 투표하는 노드는 로그도 비교합니다.',
        },
        lastTerm: {
          label: '둘 다 가능',
          reply: '마지막 임기가 같으면 긴 로그가 더 최신입니다.',
        },
        shorter: {
          label: `${successor}만 가능`,
          reply: `마지막 임기가 같으므로 길이로 판단합니다. 그래서 ${josa(tea, '이/가')} 보존됩니다.`,
        },
        voted: {
          label: '둘 다 불가능',
          reply: '이번 선거는 실패하지만 임기가 바뀌면 다시 투표할 수 있고, 셋 중 둘이면 과반수입니다.',
        },
      },
    }),
    refused: ({ behind, successor }) => ({
      headline: `${behind}의 로그가 뒤처져서 ${josa(successor, '이/가')} 거절합니다.`,
      body: 'RequestVote에는 후보가 가진 마지막 엔트리의 인덱스와 임기가 담깁니다. 받은 노드는 자기 마지막 엔트리의 임기가 더 높거나, 임기가 같고 인덱스가 더 크면 거절합니다. 이 규칙이 [선거 제한(election restriction)](electionRestriction)입니다.',
    }),
    explore: ({ behind, tea }) => ({
      headline: '로그를 비교하지 않고 투표하면 어떻게 될까요?',
      body: `규칙을 끄고 선거를 다시 해 보세요. ${josa(behind, '이/가')} 당선되면 클라이언트가 새 명령을 보냅니다. ${josa(tea, '이/가')} 어떻게 되는지 지켜보세요.`,
    }),
    conclusion: ({ successor, behind, tea }) => ({
      headline: `규칙이 있으면 ${josa(successor, '이/가')} 당선되어 ${behind}에게 ${josa(tea, '을/를')} 보냅니다.`,
      body: `${josa(tea, '은/는')} 생성된 임기 안에 과반수에 저장되었고 당선에도 과반수가 필요합니다. 양쪽에 속한 노드가 로그를 비교하므로, 커밋된 엔트리는 모두 이후의 리더에게 있습니다. 이것이 리더 완전성(Leader Completeness)입니다.`,
    }),
  },
  experiment: ([, , behind = '']) => ({
    label: '선거 제한',
    describe: ({ isViolation, tea }) =>
      isViolation
        ? {
            summary: '커밋된 엔트리 유실',
            headline: `${josa(behind, '이/가')} 당선되어 이미 커밋된 ${josa(tea, '을/를')} 덮어씁니다.`,
          }
        : {
            summary: '투표 거절',
            headline: `${josa(behind, '은/는')} 표를 얻지 못하고 ${josa(tea, '은/는')} 보존됩니다.`,
          },
  }),
};
