import { appendKoreanParticle } from '../../../ui/text/josa.js';
import type { RaftFacts, text } from './text.js';

const followerRemarks = {
  followerDown: ({ node, leader }: RaftFacts) =>
    `${appendKoreanParticle(node, '이/가')} 다운되었지만 ${appendKoreanParticle(leader, '은/는')} 나머지에게 계속 하트비트를 보냅니다.`,
  followerCut: ({ node, majority }: RaftFacts) =>
    `고립된 ${appendKoreanParticle(node, '은/는')} 자기 표만 얻습니다. 리더가 되려면 ${majority}표가 필요합니다.`,
};

export const crashRaftLab: typeof text.value = {
  title: 'Raft 다운시키기',
  summary: '탭을 닫고 링크를 끊으면서 Raft 클러스터가 어디까지 버티는지 알아봅니다.',
  conclusion:
    'Raft의 리더는 자기 임기의 엔트리를 [과반수](majority)가 저장하면 커밋하고, 과반수의 표를 얻어야 리더가 됩니다. 두 과반수는 반드시 겹치므로 커밋된 명령은 다운, 파티션, 선거를 거쳐도 남습니다. 과반수가 없으면 Raft는 기다립니다.',
  failover: {
    title: '선거 일으키기',
    goal: '새 리더가 뽑히게 하세요.',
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
    goals: {
      elect: ({ oldLeader, majority }) => ({
        body: '새 [리더](leader)가 뽑히게 하세요. 누구의 탭을 닫아야 할까요?',
        solo: '새 [리더](leader)가 뽑히게 하세요. 어느 노드가 다운되어야 할까요?',
        hint: `팔로워는 고리가 다 줄면 선거를 시작하고, 하트비트가 올 때마다 고리가 다시 찹니다. ${appendKoreanParticle(oldLeader, '을/를')} 다운시키고 노드 ${majority}개는 살려 두세요.`,
      }),
      commit: ({ leader, term, majority }) => ({
        body: `${appendKoreanParticle(leader, '이/가')} [임기](term) ${term}에 당선되었습니다. 이제 명령을 하나 더 커밋하세요.`,
        hint: `아무 값이나 제출하세요. 서로 연결되어 동작 중인 노드 ${majority}개가 필요합니다.`,
      }),
    },
    remarks: followerRemarks,
    verdicts: {
      elected: {
        summary: '새 리더가 이어받음',
        explain: ({ leader, term, pizza, command }) =>
          `${appendKoreanParticle(leader, '이/가')} [후보](candidate)가 되어 임기 ${term}에 과반수의 표를 얻었습니다. ${appendKoreanParticle(pizza, '은/는')} 로그에 남았고 그 뒤에 ${appendKoreanParticle(command, '이/가')} 커밋되었습니다.`,
      },
    },
  },
  majority: {
    title: '한계 찾기',
    goal: '클러스터가 노드를 몇 개까지 잃어도 되는지 알아보세요.',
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
    goals: {
      survive: ({ majority }) => ({
        body: '탭을 최대한 많이 닫은 채로 명령을 커밋하세요.',
        solo: '노드를 최대한 많이 다운시킨 채로 명령을 커밋하세요.',
        hint: `노드를 정확히 ${majority}개만 살려 두고 값을 제출하세요.`,
      }),
      stall: ({ count, tolerated, down }) => ({
        body: `노드 ${count}개 중 ${tolerated}개 없이 커밋했습니다. 하나 더 다운시키고 다시 제출하세요.`,
        hint: `${appendKoreanParticle(down.join(', '), '은/는')} 그대로 두고 다른 노드를 다운시킨 다음, 남은 노드에서 제출하세요.`,
      }),
      recover: ({ node, majority }) => ({
        body: `${appendKoreanParticle(node, '은/는')} [정족수](quorum)에 닿지 못했습니다. 최소한의 조치로 명령이 커밋되게 하세요.`,
        hint: `노드 ${majority}개가 동작할 때까지 재시작하세요. 그래도 커밋되지 않으면 다시 제출하세요.`,
      }),
    },
    remarks: {
      tooFew: ({ command }) =>
        `${appendKoreanParticle(command, '이/가')} 커밋되었습니다. 노드를 더 잃어도 버틸 수 있습니다.`,
    },
    verdicts: {
      reconfigured: {
        summary: '투표 노드가 바뀜',
        explain: ({ count }) =>
          `투표 노드를 빼면 [과반수](majority)의 기준이 바뀌지만, 노드가 다운될 때는 그대로입니다. 새 실행에서는 투표 노드 ${count}개를 모두 유지하세요.`,
      },
      found: {
        summary: '과반수가 동작해야 함',
        explain: ({ leader, down, command, node, count, reached, majority }) =>
          `${appendKoreanParticle(leader, '은/는')} ${appendKoreanParticle(down.join(', '), '과/와')} 연결이 끊긴 채로 ${appendKoreanParticle(command, '을/를')} 커밋했습니다. ${node} 쪽에 노드가 ${count}개 중 ${reached}개뿐일 때는 기다려야 했습니다. 몇 개가 다운되든 [과반수](majority)는 ${majority}개입니다.`,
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
    goals: {
      split: () => ({
        body: '리더가 동시에 둘이 되게 하세요. 누구의 링크를 끊어야 할까요?',
        hint: '리더는 더 높은 임기를 받기 전까지 리더로 남습니다. 리더의 링크만 끊으세요.',
      }),
      conflict: () => ({
        body: '[파티션](partition) 양쪽에서 서로 다른 명령을 제출하세요.',
        hint: '고립된 리더에서 값 하나를, 다른 노드에서 또 다른 값을 제출하세요.',
      }),
      heal: ({ index, node }) => ({
        body: `인덱스 ${index}의 엔트리가 서로 다릅니다. 링크를 복구하고 ${node}의 로그를 보세요.`,
        hint: '다운된 노드를 모두 재시작하고 링크를 모두 복구하세요.',
      }),
    },
    remarks: {
      ...followerRemarks,
      crashed: ({ node }) =>
        `다운된 ${appendKoreanParticle(node, '은/는')} 팔로워로 재시작합니다. 두 리더 모두 동작해야 합니다.`,
      healed: () => '파티션이 없으면 이전 리더가 물러납니다. 리더를 다시 고립시키세요.',
    },
    verdicts: {
      overwritten: {
        summary: '커밋되지 않은 엔트리가 덮어써짐',
        explain: ({ node, oldTerm, index, command }) =>
          `${appendKoreanParticle(node, '이/가')} [임기](term) ${oldTerm}에 인덱스 ${index}에 저장한 ${appendKoreanParticle(command, '은/는')} 커밋되지 못했고 이후의 리더가 덮어썼습니다. ${appendKoreanParticle(command, '이/가')} 다시 나타난다면 클라이언트가 재시도한 것입니다.`,
      },
    },
  },
  outage: {
    title: '모두 다운시키기',
    goal: '모든 노드를 다운시켰다가 되살리고 무엇이 남았는지 확인하세요.',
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
    goals: {
      closeAll: ({ pizza }) => ({
        body: `${appendKoreanParticle(pizza, '이/가')} 커밋되었습니다. 모두 탭을 닫았다가 다시 열거나 다운시키기를 누르세요.`,
        solo: `${appendKoreanParticle(pizza, '이/가')} 커밋되었습니다. 모든 노드를 다운시키세요.`,
        hint: '순서와 상관없이 모든 노드가 한 번씩 다운되어야 합니다. 노드를 눌러 다운시킬 수 있습니다.',
      }),
      recover: ({ pizza, majority }) => ({
        body: `모든 노드가 메모리를 잃었습니다. 되살린 뒤 ${appendKoreanParticle(pizza, '이/가')} 남아 있는지 보세요.`,
        hint: `선거에는 서로 연결되어 동작 중인 노드 ${majority}개가 필요합니다.`,
      }),
    },
    remarks: {
      held: ({ count, down }) =>
        `모든 노드가 다운될 때까지 메시지를 보류합니다. 지금까지 ${count}개 중 ${down.length}개입니다.`,
    },
    verdicts: {
      survived: {
        summary: '커밋된 명령이 살아남음',
        explain: ({ leader, term, pizza }) =>
          `재시작한 노드는 자기 디스크에서 [영속 상태](persistentState)를 읽고 팔로워로 시작합니다. ${appendKoreanParticle(leader, '이/가')} 임기 ${term}에 당선되었고 ${appendKoreanParticle(pizza, '이/가')} 다시 적용되었습니다.`,
      },
    },
  },
};
