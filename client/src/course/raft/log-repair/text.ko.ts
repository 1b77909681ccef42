import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { labels, text } from './text.js';

export const logRepairLabels: typeof labels.value = {
  append: (commands, index, term) =>
    `${index}번(t${term}) 뒤에 ${commands === '' ? '추가할 것 없음' : `${commands} 추가`}`,
  missing: (index) => `거절: ${index}번 없음`,
  otherTerm: (index, term) => `거절: ${index}번은 t${term}`,
  accepted: '수락',
  state: (commands) => `상태: ${commands || '비어 있음'}`,
};

export const logRepairLesson: typeof text.value = {
  title: '팔로워의 로그 복구',
  summary: 'AppendEntries의 일관성 검사는 서로 달라진 로그를 어떻게 다시 맞출까요?',
  source: 'Raft 논문 5.3절',
  keyTerms: {
    predict: ['일관성 검사'],
    conclusion: ['로그 일치'],
  },
  steps: {
    isolated: ({ first, tea }) => ({
      headline: `${josa(first, '이/가')} ${josa(tea, '을/를')} 추가했지만 복제하지 못합니다.`,
      body: `[리더](leader)의 링크가 모두 끊겨 이 [엔트리](logEntry)는 리더의 로그에만 있습니다. 이 레슨에서 노드의 상태는 적용한 명령의 목록입니다. 다음에는 ${josa(first, '이/가')} 다운됩니다.`,
    }),
    diverged: ({ first, second, soup, rice }) => ({
      headline: `${josa(second, '이/가')} 리더가 되고 로그가 서로 달라집니다.`,
      body: `${josa(second, '이/가')} 당선되어 ${josa(soup, '과/와')} ${josa(rice, '을/를')} [커밋](commit)합니다. 다음에는 ${josa(second, '이/가')} 다운되고 ${josa(first, '이/가')} 재시작합니다. 로그는 디스크에 남아 있지만, 어디까지 커밋되었는지 알 때까지 상태는 비어 있습니다.`,
    }),
    predict: ({ first, third }) => ({
      headline: `새 리더 ${josa(third, '이/가')} 자기 마지막 엔트리부터 ${josa(first, '과/와')} 맞춰 봅니다.`,
      body: '이제 시간은 아래로 흐릅니다. [AppendEntries](appendEntries)에는 항상 직전 엔트리의 인덱스와 임기가 담깁니다. 그 엔트리가 없는 팔로워는 거절하고, 리더는 한 칸 앞에서 다시 시도합니다. 이것이 일관성 검사(consistency check)입니다.',
      question: `거절될 때마다 한 칸 앞에서 재시도하면 ${josa(first, '은/는')} 몇 번 거절할까요?`,
      choices: {
        none: {
          label: '0회',
          reply: '현재 리더의 메시지도 검사를 통과해야 합니다. 로그에는 빈칸이 있을 수 없습니다.',
        },
        one: { label: '1회', reply: '인덱스 2에 엔트리가 있는 것만으로는 부족합니다. 임기도 같아야 합니다.' },
        two: { label: '2회', reply: '인덱스 3은 비어 있고 인덱스 2는 임기가 다릅니다.' },
      },
    }),
    repaired: ({ first, third, tea }) => ({
      headline: `${josa(third, '이/가')} 일치하는 곳까지 되돌아가 그 뒤를 덮어씁니다.`,
      body: `인덱스 1에서 검사를 통과하자 ${josa(first, '은/는')} ${josa(tea, '을/를')} 지우고 리더의 엔트리를 저장합니다. ${josa(tea, '은/는')} 커밋된 적이 없어 지워도 안전합니다. 적용한 노드도, 성공 응답을 받은 클라이언트도 없습니다.`,
    }),
    explore: ({ first }) => ({
      headline: '직전 엔트리의 임기를 비교하지 않으면 어떻게 될까요?',
      body: `검사를 끄고 다시 복구해 보세요. ${josa(first, '은/는')} 빈칸은 여전히 허용하지 않지만 직전 엔트리가 무엇인지는 따지지 않습니다. 두 노드의 상태를 비교해 보세요.`,
    }),
    conclusion: ({ second }) => ({
      headline: '검사로 같아진 로그를 적용하면 상태도 같아집니다.',
      body: `두 로그에 인덱스와 임기가 같은 엔트리가 있으면 거기까지는 모두 같습니다. 이것이 로그 일치(Log Matching)입니다. 재시작한 ${josa(second, '을/를')} 포함해 모든 노드의 [상태 머신](stateMachine)이 같은 명령을 같은 순서로 적용합니다.`,
    }),
  },
  experiment: ([first = '', , third = '']) => ({
    label: '일관성 검사',
    describe: ({ isViolation }) =>
      isViolation
        ? {
            summary: '상태 불일치',
            headline: `${josa(first, '이/가')} 잘못된 2번 엔트리를 적용해 ${josa(third, '과/와')} 상태가 달라집니다.`,
          }
        : {
            summary: '상태 일치',
            headline: `${josa(first, '이/가')} 2번 엔트리를 교체해 ${josa(third, '과/와')} 상태가 같아집니다.`,
          },
  }),
};
