import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text, ZabFacts } from './text.js';

const quorumHint: string =
  '선출에는 서로 연결되어 동작하는 과반수가 필요합니다. 팔로워를 재시작하고 링크를 복구하세요.';

const remarks = {
  leaderCut: ({ oldLeader }: ZabFacts) =>
    `${oldLeader}의 링크가 끊겼습니다. 이 라운드에서는 리더가 다운되어야 선출이 시작됩니다.`,
  followerDown: ({ node }: ZabFacts) =>
    `다운된 ${josa(node, '은/는')} 팔로워였습니다. 선출에 이 노드가 필요할 수 있습니다.`,
};

const committedEarly = {
  summary: '이전 리더가 커밋함',
  explain: ({ oldLeader, pizza }: ZabFacts) =>
    `[정족수](quorum)의 ACK가 도착했을 때 ${josa(oldLeader, '이/가')} 아직 동작 중이어서 ${josa(pizza, '을/를')} 커밋했습니다. 그 전에 다운되어야 합니다.`,
};

export const recoverZabLab: typeof text.value = {
  title: 'ZAB 복구하기',
  summary: '쓰기 도중에 리더를 다운시키고 다음 에포크에 무엇이 남는지 알아봅니다.',
  conclusion:
    '[디스커버리](discovery)에서 정족수가 새 에포크를 약속하고, 그중 가장 최신인 히스토리로 에포크를 시작합니다. [동기화](synchronization)는 그 히스토리에 있는 것을 모두 커밋하고 나머지는 지웁니다. 커밋된 쓰기는 반드시 남고, 커밋되지 않은 쓰기는 남을 수도 사라질 수도 있습니다.',
  writeValue: (value) => `${josa(value, '으로/로')} 덮어쓰기`,
  receive: '제안 받기',
  write: {
    title: '트리에 쓰기',
    goal: '두 노드에서 같은 znode에 값을 쓰세요.',
    question: '두 노드가 한 번씩 값을 씁니다. ZAB은 쓰기에 어떻게 번호를 붙일까요?',
    choices: {
      clock: {
        label: '쓴 노드의 현재 시각으로',
        reply: 'zxid에는 시각이 없습니다. 먼저 보낸 쓰기도 늦게 도착하면 뒤에 놓입니다.',
      },
      zxid: { label: '리더의 카운터 하나로', reply: '리더에게 도착한 순서가 곧 쓰기의 순서입니다.' },
      writer: {
        label: '쓴 노드마다 따로 세는 카운터로',
        reply: '그러면 둘 다 1번이 되어 어느 쪽이 나중인지 알 수 없습니다.',
      },
    },
    goals: {
      write: () => ({
        body: '값을 제출하고, 트리의 [znode](znode)가 되는 과정을 보세요.',
        hint: '아무 값이나 누르세요. 리더는 PROPOSAL을 보내고, 정족수의 ACK를 받으면 COMMIT을 보냅니다.',
      }),
      overwrite: ({ first, firstValue }) => ({
        body: `${first}의 ${josa(firstValue, '을/를')} 다른 노드에서 덮어쓰고 [zxid](zxid)를 비교하세요.`,
        hint: `${first} 말고 다른 노드에서 덮어쓰기 버튼을 누르세요. 로그의 1:2는 에포크 1의 두 번째 트랜잭션입니다.`,
      }),
    },
    remarks: {
      otherZnode: ({ path }) => `제출은 각자의 znode에 씁니다. ${path}의 값은 덮어쓰기 버튼으로 바꾸세요.`,
    },
    verdicts: {
      ordered: {
        summary: '모든 노드에서 같은 순서',
        explain: ({ node, value, first, firstValue }) =>
          `리더는 쓰기마다 [에포크](epoch)와 카운터로 된 [zxid](zxid)를 붙입니다. ${node}의 ${josa(value, '이/가')} ${first}의 ${firstValue}보다 큰 zxid를 받았습니다. 모든 노드가 이 순서로 적용하므로 트리는 결국 같아집니다.`,
      },
    },
  },
  keep: {
    title: '쓰기 중단시키기',
    goal: '팔로워가 제안을 저장한 뒤, ACK가 도착하기 전에 리더를 다운시키세요.',
    question: '새 리더는 자기 히스토리에 있는 커밋되지 않은 제안을 어떻게 할까요?',
    choices: {
      commits: { label: '커밋한다', reply: '이전 리더가 커밋했는지 알 수 없기 때문입니다.' },
      deletes: { label: '지운다', reply: '클라이언트가 이미 OK를 받았을 수도 있습니다.' },
      counts: { label: '정족수에 있을 때만 남긴다', reply: '다운된 노드의 사본은 셀 수 없습니다.' },
    },
    goals: {
      copy: ({ pizza, oldLeader }) => ({
        body: `${josa(pizza, '은/는')} 리더 ${oldLeader}에게만 있습니다. 팔로워 하나가 제안을 받게 하세요.`,
        hint: '사본이 대기 중입니다. 리더와 연결된 팔로워에서 제안 받기를 누르세요.',
      }),
      crash: ({ oldLeader }) => ({
        body: `ACK가 지연되어 리더는 자기 사본만 셉니다. ${josa(oldLeader, '을/를')} 다운시키세요.`,
        turns: { oldLeader: 'ACK가 지연되어 내 사본만 셀 수 있습니다. 내 노드를 다운시키세요.' },
        hint: `${oldLeader}만 다운시키고 팔로워는 그대로 두세요.`,
      }),
      recover: ({ pizza }) => ({
        body: `새 [에포크](epoch)를 기다리세요. 누가 뽑히고 ${josa(pizza, '은/는')} 어떻게 될까요?`,
        hint: quorumHint,
      }),
    },
    remarks: { ...remarks, unacknowledged: () => '사본은 ACK가 리더에게 도착해야 정족수에 포함됩니다.' },
    verdicts: {
      survived: {
        summary: '제안이 살아남음',
        explain: ({ leader, pizza, epoch }) =>
          `선출에서는 최신 [히스토리](history)가 우선하고, ${leader}의 히스토리에는 ${josa(pizza, '이/가')} 있었습니다. 새 리더는 히스토리 전체를 정족수에 복사하고 커밋합니다. 그래서 ${josa(pizza, '은/는')} 원래 [zxid](zxid) 그대로 에포크 ${epoch}에 남았습니다.`,
      },
      discarded: {
        summary: '새 리더에게 제안이 없음',
        explain: ({ epoch, leader, pizza }) =>
          `에포크 ${epoch}의 리더 ${leader}에게 ${josa(pizza, '이/가')} 없어 이 제안은 커밋될 수 없습니다. 제안을 저장한 노드가 선출에 참여해야 합니다.`,
      },
      committedEarly,
    },
  },
  discard: {
    title: '이전 리더 되살리기',
    goal: '제안이 나가기 전에 리더를 다운시키고, 다음 에포크에 재시작하세요.',
    question: '이전 리더가 새 리더에게 없는 제안을 가지고 돌아오면 어떻게 될까요?',
    choices: {
      leads: {
        label: '히스토리가 더 길어 다시 리더가 된다',
        reply: '히스토리의 길이보다 에포크가 우선합니다.',
      },
      merged: { label: '새 리더가 그 제안을 추가한다', reply: '에포크의 초기 히스토리는 바뀌지 않습니다.' },
      deleted: { label: '그 제안을 지운다', reply: '모든 팔로워는 리더의 히스토리를 따릅니다.' },
    },
    goals: {
      crash: ({ pizza, oldLeader }) => ({
        body: `${josa(pizza, '은/는')} 리더 ${oldLeader}에게만 있습니다. 리더를 다운시킨 채로 두세요.`,
        turns: {
          oldLeader: `${josa(pizza, '은/는')} 나에게만 있습니다. 탭을 닫거나 노드를 다운시킨 채 기다리세요.`,
        },
        hint: `${josa(oldLeader, '이/가')} 곧바로 재시작하면 선출에 참여하게 됩니다.`,
      }),
      recover: ({ oldLeader }) => ({
        body: `${oldLeader} 없이 새 [에포크](epoch)가 시작될 때까지 기다리세요.`,
        hint: quorumHint,
      }),
      rejoin: ({ epoch, leader, oldLeader, pizza }) => ({
        body: `에포크 ${epoch}의 리더는 ${leader}입니다. ${josa(oldLeader, '을/를')} 되살리고 ${josa(pizza, '을/를')} 지켜보세요.`,
        hint: `${josa(oldLeader, '을/를')} 재시작하세요. 정족수를 가진 리더와 연결되어야 합니다.`,
      }),
    },
    remarks: {
      ...remarks,
      stillCut: ({ oldLeader }) => `링크가 끊긴 동안 ${josa(oldLeader, '은/는')} 동기화할 수 없습니다.`,
    },
    verdicts: {
      truncated: {
        summary: '제안이 버려짐',
        explain: ({ epoch, pizza, oldLeader }) =>
          `에포크 ${epoch}에는 ${josa(pizza, '이/가')} 없으므로 ${josa(oldLeader, '은/는')} [TRUNC](trunc)를 받고 이를 지웠습니다. 커밋된 적이 없어 OK를 받은 클라이언트도 없으므로 안전합니다.`,
      },
      survived: {
        summary: '새 리더에게 제안이 있음',
        explain: ({ pizza, leader, epoch }) =>
          `[히스토리](history)에 ${josa(pizza, '이/가')} 있는 ${josa(leader, '이/가')} 선출되어 에포크 ${epoch}에서 커밋했습니다. 새 리더가 뽑힐 때까지 이전 리더를 다운된 채로 두세요.`,
      },
      committedEarly,
    },
  },
};
