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
    missing: ({ leader, behind, tea, index }) => ({
      body: `[리더](leader) ${josa(leader, '과/와')} ${behind} 사이의 링크가 끊겨서 ${josa(behind, '은/는')} 인덱스 ${index}의 ${josa(tea, '을/를')} 받지 못했습니다. 리더는 이 [엔트리](logEntry)를 5개 중 [과반수](majority)인 4개에 복제하고 [커밋(commit)](commit)했습니다.`,
    }),
    crash: ({ leader }) => ({
      body: `이제 ${josa(leader, '이/가')} 다운됩니다. [하트비트](heartbeat)가 끊기면 [팔로워](follower)가 타임아웃되어 선거를 시작합니다. 어느 팔로워든 먼저 타임아웃될 수 있습니다.`,
    }),
    predict: ({ behind, term, tea }) => ({
      body: `${behind}의 [선거 타임아웃](electionTimeout)이 가장 먼저 끝났습니다. ${josa(behind, '은/는')} [임기(term)](term) ${term}의 [후보](candidate)가 되어 RequestVote를 보냅니다. 투표를 요청한 다른 노드는 없습니다. 그림에서 RequestVote를 누르면 필드를 볼 수 있습니다.`,
      question: `${josa(behind, '이/가')} 당선될까요?`,
      choices: {
        first: {
          label: '예. 먼저 요청한 후보가 표를 얻습니다.',
          reply: '먼저 요청하는 것만으로는 부족합니다. 투표 노드는 후보의 로그도 자기 로그와 비교합니다.',
        },
        fetch: {
          label: `예. 당선된 뒤에 ${josa(tea, '을/를')} 다른 노드에서 가져옵니다.`,
          reply: 'Raft의 리더는 엔트리를 가져오지 않습니다. 엔트리는 리더에서 팔로워로만 전송됩니다.',
        },
        refused: {
          label: '아니요. 다른 노드들이 요청을 거절합니다.',
          reply: '노드는 자기보다 로그가 뒤처진 후보에게 투표하지 않습니다.',
        },
      },
    }),
    refused: ({ behind, lastIndex, index, lastTerm }) => ({
      headline: '후보가 표를 얻지 못합니다.',
      body: `RequestVote에는 후보의 마지막 로그 인덱스와 임기가 담깁니다. 마지막 임기가 높은 로그가 더 최신이고, 여기서처럼 임기가 같으면 긴 로그가 더 최신입니다. ${behind}의 로그가 더 짧으므로 세 노드 모두 거절합니다. 이 규칙이 [선거 제한(election restriction)](electionRestriction)입니다.`,
      table: [
        ['', 'lastLogTerm', 'lastLogIndex'],
        ['RequestVote', `${lastTerm}`, `${lastIndex}`],
        ['투표 노드의 로그', `${lastTerm}`, `${index}`],
      ],
    }),
    conclusion: ({ successor, behind, tea }) => ({
      body: `다음으로 타임아웃된 ${josa(successor, '이/가')} 당선되어 ${behind}에게 ${josa(tea, '을/를')} 보냈습니다. 커밋된 엔트리는 과반수에 저장되어 있고 리더는 과반수의 표를 얻어야 합니다. 두 과반수는 겹치므로, 선거 제한을 통과한 새 리더는 항상 커밋된 엔트리를 모두 가지고 있습니다.`,
    }),
  },
};
