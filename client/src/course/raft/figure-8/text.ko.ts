import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { labels, text } from './text.js';

export const figure8Labels: typeof labels.value = {
  term: (term) => `임기 ${term}`,
  requestVote: (lastTerm) => `RequestVote, 마지막: t${lastTerm}`,
  stored: (count, total) => `${total}곳 중 ${count}곳`,
  committed: (count, total) => `${total}곳 중 ${count}곳, 커밋`,
};

export const figure8Lesson: typeof text.value = {
  title: '이전 임기의 엔트리 커밋',
  summary: 'Raft 논문의 그림 8(Figure 8): 리더는 이전 임기의 엔트리를 언제 커밋할 수 있을까요?',
  source: 'Raft 논문 5.4.2절, 그림 8(노드 5개를 3개로 줄임)',
  keyTerms: {
    overwritten: ['커밋 규칙'],
  },
  steps: {
    minority: ({ first, pizza }) => ({
      headline: `${josa(first, '이/가')} ${josa(pizza, '을/를')} 저장했지만 아직 보내지 않았습니다.`,
      body: `[엔트리](logEntry)에는 만들어진 [임기(term)](term)가 기록됩니다. 다음에는 메시지가 나가기 전에 ${josa(first, '이/가')} 다운됩니다.`,
    }),
    rival: ({ first, voter, rival, tea, term }) => ({
      headline: `${josa(first, '이/가')} 다운되고, 새 리더 ${josa(rival, '이/가')} 같은 인덱스에 ${josa(tea, '을/를')} 저장합니다.`,
      body: `${josa(rival, '이/가')} ${voter}의 표로 임기 ${term}에서 당선됩니다. 이제 인덱스 1에는 서로 다른 엔트리가 둘 있습니다. 다음에는 ${rival}도 보내기 전에 다운되고 ${josa(first, '이/가')} 재시작합니다.`,
    }),
    predict: ({ first, voter, rival, pizza, tea, term }) => ({
      headline: `${josa(first, '이/가')} 다시 당선되어 ${voter}에게 ${josa(pizza, '을/를')} 복제합니다.`,
      body: `${josa(first, '은/는')} 임기 ${term}의 리더이고 ${josa(pizza, '은/는')} [과반수](majority)에 저장되었습니다. 다음에는 ${josa(first, '이/가')} 다운되고, ${josa(rival, '이/가')} 재시작해 더 높은 임기의 [후보](candidate)가 됩니다.`,
      question: `${josa(first, '이/가')} 다운되고 ${josa(rival, '이/가')} 돌아오면 ${voter}의 로그에는 무엇이 남을까요?`,
      choices: {
        overwritten: {
          label: `${tea}만`,
          reply: '이 후보는 마지막 엔트리의 임기가 더 높아 당선되고, 그 로그가 기준이 됩니다.',
        },
        refused: {
          label: `${pizza}만`,
          reply: '투표하는 노드는 사본이 몇 개인지 모릅니다. 마지막 엔트리의 임기를 비교합니다.',
        },
        appended: {
          label: `${pizza} 다음에 ${tea}`,
          reply: '엔트리의 인덱스는 바뀌지 않고, 리더는 팔로워의 엔트리를 가져오지 않습니다.',
        },
        moved: {
          label: `${tea} 다음에 ${pizza}`,
          reply: '팔로워는 충돌하는 엔트리를 지웁니다. 클라이언트가 재시도해야만 다시 들어옵니다.',
        },
      },
    }),
    overwritten: ({ first, voter, rival, pizza }) => ({
      headline: `${josa(rival, '이/가')} 당선되어 과반수에 있던 ${josa(pizza, '을/를')} 덮어씁니다.`,
      body: `${josa(rival, '은/는')} 마지막 엔트리의 임기가 ${voter}보다 높아 [선거 제한](electionRestriction)을 통과합니다. 이런 위험 때문에 ${josa(first, '은/는')} ${josa(pizza, '을/를')} [커밋](commit)하지 않았습니다. 리더는 자기 임기의 엔트리만 사본 수를 세어 커밋합니다.`,
    }),
    explore: ({ first, pizza }) => ({
      headline: '이전 임기의 엔트리도 과반수만 보고 커밋하면 어떻게 될까요?',
      body: `규칙을 꺼 보세요. ${josa(first, '은/는')} ${josa(pizza, '이/가')} 두 노드에 저장되자마자 커밋합니다. 그 뒤의 다운과 선거는 똑같습니다.`,
    }),
    committed: ({ first, pizza, soup }) => ({
      headline: `다른 결말: 현재 임기의 ${josa(soup, '을/를')} 커밋하면 ${pizza}도 커밋됩니다.`,
      body: `새 실행에서 처음 세 단계를 반복한 뒤, 이번에는 ${josa(first, '이/가')} 새 명령도 복제합니다. 이 엔트리가 커밋되면 앞의 엔트리도 모두 커밋됩니다. 다음에는 아까처럼 ${josa(first, '이/가')} 다운됩니다.`,
    }),
    conclusion: ({ voter, rival, pizza }) => ({
      headline: `이번에는 로그가 더 최신인 ${josa(voter, '이/가')} 거절하므로 ${josa(pizza, '은/는')} 안전합니다.`,
      body: `${josa(rival, '은/는')} 이 로그로는 당선될 수 없습니다. 리더는 이전 임기의 엔트리를 그 뒤에 있는 자기 임기의 엔트리를 통해서만 커밋합니다. 그래서 실제로는 새 리더가 명령을 기다리지 않고 곧바로 [no-op](noOp)을 추가합니다.`,
    }),
  },
  experiment: ([first = '', , rival = '']) => ({
    label: '현재 임기 커밋 규칙',
    describe: ({ isViolation }) =>
      isViolation
        ? {
            summary: '커밋된 엔트리 유실',
            headline: `${josa(first, '이/가')} 커밋하고 적용한 엔트리를 ${josa(rival, '이/가')} 덮어씁니다.`,
          }
        : {
            summary: '커밋된 엔트리 유실 없음',
            headline: `${josa(rival, '이/가')} 덮어쓴 엔트리는 아무도 커밋하거나 적용하지 않았습니다.`,
          },
  }),
};
