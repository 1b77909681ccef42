import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const logReplicationLesson: typeof text.value = {
  title: '로그 복제',
  summary: 'AppendEntries, 디스크 쓰기, 커밋을 거쳐 상태 머신이 같아지는 과정을 봅니다.',
  source: 'Raft 논문 5.3절',
  keyTerms: {
    log: ['상태 머신'],
    predict: ['로그 복제'],
    applied: ['과반수 커밋'],
    notified: ['커밋 인덱스'],
  },
  steps: {
    log: ({ pizza }) => ({
      headline: '노드마다 쓰기를 기록한 로그와 그 결과인 값이 있습니다.',
      body: `클라이언트가 ${josa(pizza, '을/를')} 썼습니다. 이 명령이 로그의 첫 [엔트리(entry)](logEntry)이고, t1은 [임기](term) 1을 뜻합니다. 모든 노드가 명령을 적용해서 원 안에 표시된 [상태 머신(state machine)](stateMachine)의 값이 ${josa(pizza, '이/가')} 되었습니다.`,
    }),
    append: ({ leader, pizza, tea }) => ({
      headline: `클라이언트가 ${josa(tea, '을/를')} 쓰자 리더가 로그에 추가합니다.`,
      body: `[리더](leader) ${josa(leader, '은/는')} 팔로워의 응답을 기다리지 않고 엔트리를 디스크에 씁니다. 디스크의 내용은 다운되어도 남습니다. 저장만 하고 적용하지는 않았으므로 값은 아직 ${pizza}입니다.`,
    }),
    predict: ({ leader, follower, lagging, tea }) => ({
      headline: `${josa(follower, '은/는')} 엔트리를 디스크에 쓴 뒤에야 응답합니다.`,
      body: `${josa(leader, '은/는')} [AppendEntries](appendEntries) 메시지로 [팔로워](follower)에게 엔트리를 복제합니다. ${josa(follower, '은/는')} ${josa(tea, '을/를')} 저장했지만 응답은 아직 도착하지 않았습니다. ${josa(lagging, '은/는')} 사본을 받지 못한 채 곧 다운됩니다.`,
      question: `${follower}의 응답이 도착한 직후, 값이 ${tea}인 노드는?`,
      choices: {
        leader: {
          label: `${leader}만`,
          reply: '사본 수를 세는 노드는 리더뿐이므로, 충분하다는 사실도 리더가 가장 먼저 압니다.',
        },
        follower: {
          label: `${follower}만`,
          reply: '저장과 적용은 다릅니다. 팔로워는 리더가 커밋 사실을 알려 줄 때까지 기다립니다.',
        },
        both: {
          label: '둘 다',
          reply: `아직은 아닙니다. ${josa(follower, '은/는')} 사본 수를 세지 않으므로 ${leader}의 메시지가 더 필요합니다.`,
        },
        neither: { label: '둘 다 아님', reply: '리더는 모든 팔로워를 기다리지 않으며 자기 사본도 셉니다.' },
      },
    }),
    applied: ({ leader, tea }) => ({
      headline: `사본 2개는 과반수이므로 ${josa(leader, '이/가')} ${josa(tea, '을/를')} 적용하고 OK를 보냅니다.`,
      body: `리더가 현재 임기에 만든 엔트리를 [과반수](majority)에 저장하는 순간 [커밋(commit)](commit)되어 더는 사라지지 않습니다. ${josa(leader, '은/는')} 방금 응답을 받고 이를 알았습니다. 채운 칸은 그 노드가 커밋 사실을 안다는 뜻입니다.`,
    }),
    notified: ({ follower, tea }) => ({
      headline: `${follower}도 커밋 사실을 알고 ${josa(tea, '을/를')} 적용합니다.`,
      body: `[하트비트](heartbeat) 등 모든 AppendEntries에는 리더의 마지막 커밋 위치인 [커밋 인덱스(commit index)](commitIndex)가 담깁니다. 팔로워는 그 안에서 리더와 로그가 일치하는 데까지만 적용합니다.`,
    }),
    explore: ({ tea }) => ({
      headline: `어느 시점부터 리더가 다운되어도 ${josa(tea, '이/가')} 남을까요?`,
      body: `${josa(tea, '을/를')} 쓰기 전으로 돌아가 리더가 다운될 시점을 고르세요. 남은 노드들은 새 리더를 뽑고 쓰기를 하나 더 처리합니다. 그 로그에서 ${josa(tea, '을/를')} 찾아보세요.`,
    }),
    conclusion: ({ leader, lagging, pizza, tea }) => ({
      headline: `${lagging}도 따라잡습니다. 같은 로그를 적용하면 값도 같습니다.`,
      body: `원래 실행으로 돌아오면, ${josa(leader, '은/는')} 재시작한 ${josa(lagging, '이/가')} 놓친 엔트리를 받을 때까지 재시도합니다. 이제 모두 ${pizza}, ${tea} 순으로 적용했습니다. 상태 머신은 결정론적이어야 합니다. 명령과 순서가 같으면 상태도 같습니다.`,
    }),
  },
  experiment: () => ({
    label: '리더가 다운되는 시점',
    formatValue: (point) => ({ oneDisk: '사본 1개', twoDisks: '사본 2개', replied: 'OK 이후' })[point],
    describe: ({ outcome, tea }) =>
      ({
        lost: {
          summary: '유실, OK 없음',
          headline: `${josa(tea, '은/는')} 사라지지만, 이 쓰기에는 OK가 나간 적도 없습니다.`,
        },
        unconfirmed: {
          summary: '보존, OK 없음',
          headline: `${josa(tea, '은/는')} 남습니다. 아무도 몰랐지만 이미 커밋되어 있었습니다.`,
        },
        confirmed: {
          summary: '보존',
          headline: `${josa(tea, '은/는')} 남습니다. OK를 받은 쓰기는 사라지지 않습니다.`,
        },
      })[outcome],
  }),
  figure: {
    write: (value) => `${value} 쓰기`,
    stored: '저장함',
    onDisk: (value) => `디스크: ${value}`,
    copies: (count) => `${count}개 확인`,
    commitIndex: (index) => `커밋 인덱스 ${index}`,
  },
};
