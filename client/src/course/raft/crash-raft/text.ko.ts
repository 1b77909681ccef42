import { appendKoreanParticle } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const crashRaftLab: typeof text.value = {
  title: 'Raft 다운시키기',
  summary: '탭을 닫고 링크를 끊으면서 Raft 클러스터가 어디까지 버티는지 알아봅니다.',
  conclusion:
    'Raft에서는 [과반수](majority)가 저장해야 명령이 커밋되고, 과반수의 표를 얻어야 리더가 됩니다. 두 과반수는 반드시 겹치므로 커밋된 명령은 다운, 파티션, 선거를 거쳐도 남습니다. 과반수가 없으면 Raft는 기다립니다.',
  commit: {
    title: '명령 커밋하기',
    goal: '리더와 팔로워에서 명령을 하나씩 제출하세요.',
    question: '팔로워의 탭에서 명령을 제출하면 어떻게 될까요?',
    choices: {
      itself: { label: '그 팔로워가 직접 복제한다', reply: '엔트리는 리더에서 팔로워로만 흐릅니다.' },
      viaLeader: { label: '먼저 리더에게 간다', reply: '로그에서 명령의 위치는 리더만 정합니다.' },
      election: { label: '그 팔로워가 선거를 시작한다', reply: '선거는 타임아웃이 나야 시작됩니다.' },
    },
    steps: {
      atLeader: ({ pizza }) => ({
        body: `왕관이 있는 노드가 [리더](leader)입니다. 리더가 ${appendKoreanParticle(pizza, '을/를')} 제출하는 것을 지켜보세요.`,
        turns: { submit: `내가 [리더](leader)입니다. ${appendKoreanParticle(pizza, '을/를')} 제출하세요.` },
        hint: '리더는 다른 모든 노드에 하트비트를 보냅니다. 제출 버튼은 리더의 화면에만 있습니다.',
      }),
      atFollower: ({ pizza, tea, leader }) => ({
        body: `${appendKoreanParticle(pizza, '이/가')} [커밋](commit)되었습니다. 이제 [팔로워](follower)가 제출하는 ${appendKoreanParticle(tea, '이/가')} 어디로 가는지 보세요.`,
        turns: {
          submit: `나는 [팔로워](follower)입니다. ${appendKoreanParticle(tea, '을/를')} 제출하고 어디로 가는지 보세요.`,
        },
        hint: `지금은 ${leader} 말고는 모두 제출 버튼이 있습니다.`,
      }),
    },
    verdicts: {
      committed: {
        summary: '두 명령 모두 커밋됨',
        explain: ({ count, majority }) =>
          `어디서 제출했든 두 명령 모두 그 시점의 리더를 거쳐 팔로워에 복사되었고, [과반수](majority)인 ${count}개 중 ${majority}개 노드에 저장되자 커밋되었습니다. 이것이 로그 복제(log replication)입니다.`,
      },
    },
  },
  failover: {
    title: '선거 일으키기',
    goal: '탭 하나를 닫아 새 리더가 뽑히게 하세요.',
    question: '다음 리더는 어느 노드가 될까요?',
    choices: {
      deputy: {
        label: '이전 리더가 지명한 노드',
        reply: '다운은 예고 없이 일어나므로 리더는 아무도 지명하지 못합니다.',
      },
      order: {
        label: '정해진 순서상 다음 노드',
        reply: '차례대로 맡는 것은 PBFT입니다. Raft는 무작위 타임아웃을 씁니다.',
      },
      timeout: {
        label: '대개 가장 먼저 타임아웃이 난 노드',
        reply: '가장 먼저 투표를 요청하므로 로그가 최신이면 당선됩니다.',
      },
    },
    steps: {
      close: ({ oldLeader }) => ({
        body: '누가 다운되어야 선거가 열릴까요? 탭 하나를 정해서 닫으세요.',
        hint: `${oldLeader}의 하트비트가 끊기면 팔로워가 선거를 시작합니다.`,
      }),
      elect: ({ majority }) => ({
        body: '[하트비트](heartbeat)가 끊겼습니다. 노드 둘레의 고리가 [선거 타임아웃](electionTimeout)이니 잘 보세요.',
        hint: `선거에는 동작 중인 노드 ${majority}개가 필요합니다. 탭을 다시 여세요.`,
      }),
      submit: ({ leader, term, tea }) => ({
        body: `${appendKoreanParticle(leader, '이/가')} [임기](term) ${term}의 리더가 되었습니다. ${tea}도 커밋될까요?`,
        turns: {
          submit: `[임기](term) ${term}의 리더가 뽑혔습니다. ${appendKoreanParticle(tea, '을/를')} 제출해 여전히 동작하는지 확인하세요.`,
        },
      }),
    },
    verdicts: {
      elected: {
        summary: '새 리더가 이어받음',
        explain: ({ oldLeader, leader, pizza, term, oldTerm }) =>
          `${oldLeader}의 하트비트가 끊기자 팔로워가 타임아웃으로 [후보](candidate)가 되어 과반수의 표를 얻었습니다.${term > oldTerm + 1 ? ` [표가 갈리는](splitVote) 등의 이유로 타임아웃이 다시 날 때마다 선거를 새로 하므로 임기가 ${term}까지 올랐습니다.` : ''} 라운드가 끝날 때의 리더는 ${leader}입니다. 커밋된 ${appendKoreanParticle(pizza, '은/는')} 그대로 남았습니다. 이것이 리더 선출(leader election)입니다.`,
      },
      followerClosed: {
        summary: '팔로워가 다운되어 선거가 없었음',
        explain: ({ down }) =>
          `${appendKoreanParticle(down.join(', '), '을/를')} 다운시켰지만 리더가 아니었습니다. 리더의 [하트비트](heartbeat)가 계속 와서 어느 팔로워도 타임아웃이 나지 않았습니다.`,
      },
    },
  },
  majority: {
    title: '한계 찾기',
    goal: '명령이 계속 커밋되는 한도 안에서 탭을 최대한 많이 닫으세요.',
    question: '노드가 몇 개까지 다운되어도 명령이 커밋될까요?',
    choices: {
      minority: { label: '절반 미만', reply: 'f개의 다운을 견디려면 노드 2f + 1개가 필요합니다.' },
      half: {
        label: '절반(홀수면 올림)',
        reply: '남은 노드가 절반을 넘어야 합니다. 아니면 양쪽이 서로 다른 명령을 커밋할 수 있습니다.',
      },
      allButOne: {
        label: '리더만 빼고 전부',
        reply: '리더는 팔로워들이 다운된 것인지, 파티션 너머에서 새 리더를 뽑은 것인지 구별하지 못합니다.',
      },
    },
    steps: {
      tryFirst: ({ count, command }) => ({
        body: `탭 ${count}개 중 클러스터가 버틸 만큼 닫은 다음, ${appendKoreanParticle(command, '을/를')} 제출해 확인하세요.`,
        hint: '전체 노드의 절반을 넘는 수가 명령을 저장해야 합니다.',
      }),
      tryMore: ({ count, down, command, majority }) => ({
        body: `노드 ${count}개 중 ${down.length}개가 다운된 채로 커밋되었습니다. 탭을 더 닫고 ${appendKoreanParticle(command, '을/를')} 제출하세요.`,
        hint: `탭을 정확히 ${majority}개만 열어 두세요.`,
      }),
      oneMore: ({ count, tolerated, bulgogi }) => ({
        body: `노드 ${count}개 중 ${tolerated}개가 다운되어도 커밋됩니다. 탭을 하나 더 닫고 ${appendKoreanParticle(bulgogi, '을/를')} 제출하세요.`,
        turns: {
          submit: `노드가 하나 더 다운되었습니다. ${appendKoreanParticle(bulgogi, '을/를')} 제출하세요.`,
        },
        hint: `탭 ${tolerated + 1}개가 동시에 닫혀 있어야 제출 버튼이 나타납니다.`,
      }),
      stalled: ({ bulgogi, majority }) => ({
        body: `[정족수](quorum)가 없으면 ${appendKoreanParticle(bulgogi, '은/는')} 커밋되지 않습니다. 커밋되게 하려면 최소한 무엇을 해야 할까요?`,
        hint: `노드 ${majority}개가 동작할 때까지 탭을 다시 여세요.`,
      }),
    },
    verdicts: {
      found: {
        summary: '과반수가 동작해야 함',
        explain: ({ count, tolerated, bulgogi, majority }) =>
          `노드 ${count}개 중 ${tolerated}개가 다운되어도 명령은 커밋되었습니다. 더 다운되자 ${appendKoreanParticle(bulgogi, '은/는')} [과반수](majority)인 ${majority}개가 모일 때까지 기다렸습니다. [정족수](quorum)가 없으면 Raft는 멈춰서 안전성을 지킵니다.`,
      },
      tooMany: {
        summary: '노드가 너무 많이 다운됨',
        explain: ({ count, down }) =>
          `노드 ${count}개 중 ${down.length}개가 다운되면 아무것도 커밋되지 않습니다. [정족수](quorum)는 다운된 노드까지 포함한 전체를 기준으로 셉니다.`,
      },
    },
  },
  twoLeaders: {
    title: '리더 둘 만들기',
    goal: '리더가 동시에 둘이 되게 하고 서로 다른 명령을 제출하세요.',
    question: '두 리더가 각각 엔트리를 추가했습니다. 이전 리더의 엔트리는 어떻게 될까요?',
    choices: {
      merged: {
        label: '두 로그가 병합된다',
        reply: 'Raft는 로그를 병합하지 않습니다. 팔로워는 현재 리더의 로그를 따릅니다.',
      },
      overwritten: {
        label: '덮어써진다',
        reply: '커밋된 적이 없으므로 성공 응답을 받은 클라이언트도 없습니다.',
      },
      both: { label: '커밋되어 로그가 서로 달라진다', reply: '과반수와 통신할 수 있는 리더는 하나뿐입니다.' },
    },
    steps: {
      cut: ({ oldLeader }) => ({
        body: '누가 링크를 끊어야 리더가 둘이 될까요? 한 명을 정해서 끊으세요.',
        hint: `${appendKoreanParticle(oldLeader, '은/는')} 더 높은 임기를 받기 전까지 리더로 남습니다.`,
      }),
      elect: ({ oldLeader, majority }) => ({
        body: `${appendKoreanParticle(oldLeader, '이/가')} [파티션](partition)에 혼자 남았습니다. 다른 노드에는 다운된 것처럼 보입니다.`,
        hint: `선거에는 서로 연결되어 동작 중인 노드 ${majority}개가 필요합니다.`,
      }),
      submit: ({ oldLeader, oldTerm, leader, term, tea, bulgogi }) => ({
        body: `${appendKoreanParticle(oldLeader, '은/는')} [임기](term) ${oldTerm}, ${appendKoreanParticle(leader, '은/는')} 임기 ${term}의 리더입니다. 양쪽에서 명령을 하나씩 제출합니다.`,
        turns: {
          [`submit ${oldLeader}`]: `나는 아직 [임기](term) ${oldTerm}의 리더이고 ${appendKoreanParticle(leader, '은/는')} 임기 ${term}의 리더입니다. ${appendKoreanParticle(tea, '을/를')} 제출하세요.`,
          submit: `우리 쪽에 [임기](term) ${term}의 새 리더가 생겼습니다. ${appendKoreanParticle(bulgogi, '을/를')} 제출하세요.`,
        },
        hint: `${appendKoreanParticle(oldLeader, '은/는')} ${appendKoreanParticle(tea, '을/를')}, 다른 한 명은 ${appendKoreanParticle(bulgogi, '을/를')} 제출하세요.`,
      }),
      heal: ({ tea, oldLeader }) => ({
        body: `${appendKoreanParticle(tea, '은/는')} ${oldLeader}의 로그에만 있습니다. 링크가 복구될 때 그 엔트리를 지켜보세요.`,
        turns: {
          [`reconnect ${oldLeader}`]: `${appendKoreanParticle(tea, '은/는')} 내 로그에만 있습니다. 링크를 복구하고 그 엔트리를 지켜보세요.`,
        },
      }),
    },
    verdicts: {
      overwritten: {
        summary: '커밋되지 않은 엔트리가 덮어써짐',
        explain: ({ oldLeader, tea }) =>
          `${appendKoreanParticle(oldLeader, '은/는')} 더 높은 [임기](term)를 받고 물러났습니다. 커밋되지 않은 ${tea} 엔트리는 새 리더의 로그와 충돌해 덮어써졌습니다. 클라이언트는 ${appendKoreanParticle(tea, '을/를')} 새 엔트리로 재시도해야 합니다.`,
      },
      followerCut: {
        summary: '고립된 팔로워는 당선될 수 없음',
        explain: ({ majority }) =>
          `팔로워의 링크를 끊었습니다. 이 노드는 자기 표밖에 얻지 못하는데 리더가 되려면 ${majority}표가 필요합니다. 두 번째 리더는 [과반수](majority)가 있는 쪽에서 나와야 합니다.`,
      },
      steppedDown: {
        summary: '첫 리더가 물러남',
        explain: ({ oldLeader, oldTerm }) =>
          `${appendKoreanParticle(oldLeader, '은/는')} 더 이상 [임기](term) ${oldTerm}의 리더가 아닙니다. 리더는 재시작하거나 더 높은 임기를 받으면 팔로워가 됩니다. 느린 탭 하나 때문에 임기가 오르기도 합니다.`,
      },
      leaderCrashed: {
        summary: '첫 리더가 다운됨',
        explain: ({ oldLeader }) =>
          `${appendKoreanParticle(oldLeader, '이/가')} 다운되었고, 노드는 항상 [팔로워](follower)로 재시작합니다. 리더가 둘이 되려면 첫 리더가 계속 동작해야 합니다.`,
      },
    },
  },
  outage: {
    title: '탭 모두 닫기',
    goal: '탭을 모두 닫았다가 다시 열고 무엇이 남았는지 확인하세요.',
    question: '모든 노드가 다운되면 무엇이 남을까요?',
    choices: {
      log: {
        label: '로그는 남고 리더 역할은 사라진다',
        reply: '임기, 투표, 로그는 디스크에 있지만 역할은 그렇지 않습니다.',
      },
      everything: {
        label: '로그와 리더 역할이 모두 남는다',
        reply: '모든 노드가 팔로워로 재시작하므로 이전 리더도 선거를 다시 치러야 합니다.',
      },
      nothing: { label: '아무것도 남지 않는다', reply: '노드는 엔트리를 디스크에 쓴 뒤에야 응답합니다.' },
    },
    steps: {
      closeAll: ({ pizza }) => ({
        body: '모든 노드가 한 번씩 다운될 때까지 메시지는 보류됩니다.',
        turns: {
          crash: `${appendKoreanParticle(pizza, '이/가')} 커밋되었습니다. 탭을 닫았다가 다시 여세요.`,
          restart: '내 노드가 다운되었습니다. 재시작하세요.',
        },
        hint: '다운 버튼이 아직 보이는 사람은 다운되지 않은 것입니다.',
      }),
      reopen: ({ pizza, majority }) => ({
        body: `모든 노드가 메모리를 잃었습니다. 노드를 모두 되살리고 ${appendKoreanParticle(pizza, '이/가')} 남아 있는지 보세요.`,
        turns: { restart: `노드를 재시작하고 ${appendKoreanParticle(pizza, '이/가')} 남아 있는지 보세요.` },
        hint: `선거에는 동작 중인 노드 ${majority}개가 필요합니다.`,
      }),
      stragglers: ({ leader }) => ({
        body: `과반수가 돌아와 ${appendKoreanParticle(leader, '을/를')} 선출했습니다. 나머지 노드도 되살리세요.`,
        turns: { restart: '과반수가 돌아왔습니다. 내 노드도 재시작하세요.' },
      }),
    },
    verdicts: {
      survived: {
        summary: '커밋된 명령이 살아남음',
        explain: ({ leader, term, pizza }) =>
          `각 노드는 자기 기기에서 [영속 상태](persistentState)를 읽고 팔로워로 재시작했습니다. ${appendKoreanParticle(leader, '이/가')} 임기 ${term}의 리더가 되었고, 노드들은 ${appendKoreanParticle(pizza, '을/를')} 다시 적용했습니다. 이것이 장애 복구(crash recovery)입니다.`,
      },
    },
  },
};
