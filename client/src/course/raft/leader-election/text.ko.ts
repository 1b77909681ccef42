import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const leaderElectionLesson: typeof text.value = {
  title: '리더 선출',
  summary: '팔로워, 후보, 리더와 임기(term), 하트비트, 선거 타임아웃, 정족수(쿼럼).',
  source: 'Raft 논문 5.1절, 5.2절. 이 레슨에서는 선거 도중의 두 번째 타임아웃을 보류합니다.',
  keyTerms: {
    followers: ['팔로워', '선거 타임아웃'],
    candidate: ['후보', '임기'],
    elected: ['리더'],
    predict: ['하트비트'],
    replaced: ['정족수'],
  },
  steps: {
    followers: () => ({
      headline: '모든 노드는 팔로워로 시작해 리더를 기다립니다.',
      body: 'Raft는 [리더(leader)](leader) 서버 하나가 쓰기 순서를 정하는 방식으로 [합의](consensus)합니다. 이 세 서버(노드)에는 아직 리더가 없습니다. [팔로워(follower)](follower)는 무작위로 고른 [선거 타임아웃(election timeout)](electionTimeout)만큼 기다립니다. 링은 남은 시간입니다.',
    }),
    candidate: ({ candidate, term }) => ({
      headline: `${josa(candidate, '이/가')} 가장 먼저 타임아웃되어 투표를 요청합니다.`,
      body: `${josa(candidate, '은/는')} 이제 [후보(candidate)](candidate)입니다. 선거마다 번호가 붙은 [임기(term)](term)가 새로 시작되며, 지금은 임기 ${term}입니다. 후보는 자신에게 투표하고 다른 노드에 RequestVote 메시지를 보냅니다.`,
    }),
    elected: ({ leader, term }) => ({
      headline: `과반수의 표를 얻은 ${josa(leader, '이/가')} 리더가 됩니다.`,
      body: `노드는 임기마다 한 표를 가지는데, ${josa(leader, '이/가')} 가장 먼저 요청했습니다. 후보는 절반을 넘는 [과반수(majority)](majority)의 표를 얻는 즉시 당선됩니다. 임기 ${term}에 다른 후보가 있었다면 그 후보도 당선자를 따릅니다.`,
    }),
    predict: ({ leader, early, late }) => ({
      headline: `${leader}의 하트비트가 올 때마다 타이머가 다시 시작됩니다.`,
      body: `[하트비트(heartbeat)](heartbeat)는 리더가 동작 중임을 알리는 주기적인 메시지입니다. 이를 받은 팔로워는 길이를 무작위로 새로 골라 타이머를 다시 시작합니다. 곧 ${josa(leader, '이/가')} 예고 없이 다운됩니다.`,
      question: `지금 ${josa(leader, '이/가')} 다운되면 누가 리더가 될까요?`,
      choices: {
        late: {
          label: `${late}만 된다`,
          reply: `${josa(late, '은/는')} 남은 시간이 더 길어서 타임아웃 전에 투표 요청을 받습니다.`,
        },
        early: {
          label: `${early}만 된다`,
          reply: `남은 시간이 가장 짧은 ${josa(early, '이/가')} 먼저 투표를 요청합니다.`,
        },
        both: { label: '둘 다 된다', reply: '각자 두 표가 필요한데, 노드는 한 임기에 한 번만 투표합니다.' },
        neither: { label: '둘 다 안 된다', reply: '후보 자신의 표도 세므로 한 표만 더 얻으면 과반수입니다.' },
      },
    }),
    replaced: ({ successor, term }) => ({
      headline: `하트비트가 끊기자 ${josa(successor, '이/가')} 타임아웃되어 임기 ${term}의 리더가 됩니다.`,
      body: `${josa(successor, '은/는')} 자기 표에 한 표를 더해, 결정에 필요한 [정족수(quorum)](quorum)를 채웠습니다. Raft의 정족수는 다운된 노드까지 포함한 전체의 과반수입니다.`,
    }),
    explore: () => ({
      headline: '노드 3개는 어떤 장애까지 견딜까요?',
      body: '별도의 실행에서 방금 첫 리더를 뽑은 세 노드입니다. 다운시킬 노드를 고르고 링을 지켜보세요. 리더를 뽑지 못하게 만들 수 있을까요?',
    }),
    conclusion: ({ leader, successor, term }) => ({
      headline: `돌아온 ${josa(leader, '은/는')} 임기 ${term}의 리더 ${josa(successor, '을/를')} 따릅니다.`,
      body: '메시지에는 보낸 노드의 임기가 담깁니다. 노드는 더 높은 임기는 따르고 더 낮은 임기의 요청은 거절합니다. 두 과반수에는 항상 공통 노드가 있고 그 노드는 임기마다 한 번만 투표하므로, 한 임기에 리더가 둘일 수는 없습니다.',
    }),
  },
  experiment: () => ({
    label: '다운시킬 노드',
    formatValue: (target) => ({ follower: '팔로워 하나', leader: '리더', both: '리더와 팔로워' })[target],
    describe: ({ outcome, term }) =>
      ({
        unchanged: { summary: '리더 유지', headline: '하트비트가 계속 오므로 선거는 열리지 않습니다.' },
        replaced: { summary: '새 리더', headline: `남은 두 노드가 임기 ${term}의 리더를 뽑습니다.` },
        leaderless: {
          summary: '리더 없음',
          headline: '다운된 노드도 세므로 3표 중 1표로는 당선될 수 없습니다.',
        },
      })[outcome],
  }),
};
