import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './figure-8.text.js';

export const figure8Round: typeof text.value = {
  title: 'Figure 8 재현하기',
  goal: '투표 노드 셋 중 이전 리더 둘에게 보내지 못한 엔트리가 하나씩 있습니다. 타임아웃은 직접 일으킵니다.',
  question: '리더가 엔트리를 과반수에 복사했습니다. 그래도 덮어써질 수 있을까요?',
  choices: {
    never: { label: '아니다, 커밋되었다', reply: '리더는 자기 임기의 엔트리만 사본 수로 커밋합니다.' },
    depends: {
      label: '이전 임기의 엔트리라면 그렇다',
      reply: '마지막 엔트리의 임기가 더 큰 노드가 당선될 수 있습니다.',
    },
    always: {
      label: '모든 노드에 복사되기 전에는 그렇다',
      reply: '리더 자신의 임기에 만든 엔트리는 과반수로 충분합니다.',
    },
  },
  timeOut: '지금 타임아웃',
  goals: {
    replicate: ({ first, pizza, voter, rival }) => ({
      body: `새 명령 없이 ${josa(first, '을/를')} 당선시켜 ${josa(pizza, '을/를')} 과반수에 복사하세요.`,
      turns: { first: `새 명령은 제출하지 말고, 당선되어 ${josa(pizza, '을/를')} 과반수에 복사하세요.` },
      hint: `당선될 때까지 ${first}의 타임아웃을 일으키세요. ${voter}의 표가 필요합니다. ${rival}에게 가는 엔트리는 지연됩니다.`,
    }),
    challenge: ({ pizza, rival }) => ({
      body: `셋 중 둘에게 ${josa(pizza, '이/가')} 있습니다. 그래도 ${josa(rival, '이/가')} 당선될지 해 보세요.`,
      turns: { rival: `셋 중 둘에게 ${josa(pizza, '이/가')} 있습니다. 그래도 내가 당선될지 해 보세요.` },
      hint: `${rival}의 타임아웃을 일으키세요. 투표할 때는 마지막 엔트리의 임기부터 비교합니다.`,
    }),
  },
  remarks: {
    down: ({ node }) => `${josa(node, '이/가')} 다운되었습니다. 선거에 참여하도록 재시작하세요.`,
    cut: ({ node }) => `${node}의 링크가 끊겼습니다. 선거에 참여하도록 복구하세요.`,
  },
  verdicts: {
    overwritten: {
      summary: '과반수에 있었지만 덮어써짐',
      explain: ({ tea, rivalTerm, pizza, oldTerm, rival }) =>
        `${tea}(임기 ${rivalTerm}) 쪽이 ${pizza}(임기 ${oldTerm})보다 최신이라 ${josa(rival, '이/가')} 당선되었고, 과반수에 있던 ${josa(pizza, '을/를')} 덮어썼습니다. 그래서 리더는 이전 임기의 엔트리를 자기 임기의 엔트리와 함께일 때만 [커밋](commit)합니다.`,
    },
    protected: {
      summary: '새 엔트리가 보호함',
      explain: ({ first, rivalTerm, pizza }) =>
        `${josa(first, '이/가')} 새 임기의 명령도 과반수에 복사해, 임기 ${rivalTerm}에서 끝나는 로그로는 [당선될 수 없습니다](electionRestriction). 그림의 (e)처럼 ${josa(pizza, '은/는')} 안전합니다. 새 명령 없이 해 보세요.`,
    },
    rivalRepaired: {
      summary: '경쟁 엔트리가 사라짐',
      explain: ({ rival, tea, pizza }) =>
        `리더가 ${rival}의 ${josa(tea, '을/를')} ${josa(pizza, '으로/로')} 바꿔서, 덮어쓸 엔트리가 남지 않았습니다.`,
    },
    rivalFirst: {
      summary: '경쟁 엔트리가 복사됨',
      explain: ({ rival, tea, node, pizza }) =>
        `${josa(rival, '이/가')} 당선되어 ${josa(tea, '이/가')} ${node}에게 복사되었습니다. ${josa(pizza, '으로/로')} 끝나는 로그로는 이제 당선될 수 없습니다.`,
    },
  },
};
