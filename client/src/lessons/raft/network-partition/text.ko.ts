import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const networkPartitionLesson: typeof text.value = {
  title: '네트워크 파티션',
  summary: '임기가 다른 두 리더, 소수 쪽과 과반수 쪽, 서로 충돌하는 로그를 봅니다.',
  source: 'Raft 논문 5.1절, 5.3절',
  keyTerms: {
    twoLeaders: ['네트워크 파티션'],
    overwritten: ['엔트리 덮어쓰기'],
  },
  steps: {
    partition: ({ oldLeader, follower }) => ({
      body: `[네트워크 파티션(network partition)](partition)으로 [리더](leader) ${josa(oldLeader, '과/와')} 팔로워 ${josa(follower, '이/가')} 나머지 세 노드와 분리되었습니다. 다운된 노드는 없지만 두 그룹 사이에는 [하트비트](heartbeat)를 비롯해 어떤 메시지도 오가지 못합니다.`,
    }),
    twoLeaders: ({ oldLeader, newLeader, oldTerm, newTerm }) => ({
      body: `노드 3개는 [과반수](majority)이므로, 타임아웃된 ${josa(newLeader, '이/가')} [임기(term)](term) ${newTerm}에서 당선되었습니다. ${josa(oldLeader, '은/는')} 새 임기의 메시지를 받지 못해 여전히 임기 ${oldTerm}의 리더로 동작합니다. Raft에서는 임기만 다르면 리더가 동시에 둘일 수 있습니다.`,
    }),
    minority: ({ oldLeader, follower, tea, index }) => ({
      body: `클라이언트가 보낸 ${josa(tea, '을/를')} ${josa(oldLeader, '이/가')} 인덱스 ${index}에 추가하고 ${follower}에게 복제했습니다. 사본 2개는 과반수가 아니므로 이 엔트리는 [커밋](commit)할 수 없고, 클라이언트는 응답을 받지 못합니다.`,
    }),
    predict: ({ newLeader, tea, bulgogi, index }) => ({
      body: `${josa(newLeader, '은/는')} 당선 직후의 빈 [no-op](noOp)에 이어 ${josa(bulgogi, '을/를')} 커밋했습니다. 로그는 인덱스 ${index}부터 다릅니다. 이제 네트워크가 복구됩니다.`,
      question: `인덱스 ${index}의 ${tea} 엔트리는 어떻게 될까요?`,
      choices: {
        committed: {
          label: '나머지 세 노드의 같은 인덱스에 복제되어 커밋됩니다.',
          reply: '나머지 세 노드는 이전 임기의 AppendEntries를 거절합니다.',
        },
        overwritten: {
          label: `삭제되고 ${newLeader}의 엔트리로 바뀝니다.`,
          reply: '팔로워의 로그가 리더의 로그와 충돌하면 리더의 로그를 따릅니다.',
        },
        merged: {
          label: `${josa(newLeader, '이/가')} 가져가서 두 로그를 병합합니다.`,
          reply: 'Raft는 로그를 병합하지 않습니다. 엔트리는 리더에서 팔로워로만 전송됩니다.',
        },
      },
    }),
    overwritten: ({ oldLeader, newLeader, follower, tea, newTerm, index }) => ({
      body: `${josa(oldLeader, '은/는')} 임기 ${newTerm}의 메시지를 받고 리더에서 물러났습니다. ${newLeader}의 [AppendEntries](appendEntries)에 담긴 인덱스 ${index}의 엔트리는 임기가 달랐으므로, ${josa(follower, '과/와')} ${josa(oldLeader, '은/는')} ${josa(tea, '을/를')} 지우고 새 리더의 엔트리로 덮어썼습니다. ${josa(tea, '은/는')} 커밋된 적이 없고 성공 응답도 나가지 않았으므로 안전합니다.`,
    }),
    retry: ({ newLeader, tea, index }) => ({
      headline: '재시도한 명령이 커밋되었습니다.',
      body: `결과를 받지 못한 클라이언트가 재시도(retry)하여, 이번에는 ${newLeader}에게 ${josa(tea, '을/를')} 보냈습니다. 그래서 인덱스 ${index}에 새 엔트리가 생기고 커밋되었습니다. Raft가 예전 엔트리를 되살린 것이 아닙니다. 재시도가 없었다면 이 명령은 사라졌을 것입니다.`,
    }),
    conclusion: () => ({
      headline: '과반수 쪽만 커밋할 수 있었습니다.',
      body: '리더가 둘이었지만 임기는 서로 달랐고, 같은 인덱스에서 서로 다른 엔트리를 적용한 노드도 없습니다. 파티션 중에는 과반수가 있는 그룹만 커밋할 수 있습니다. 소수 쪽은 일관성을 지키는 대신 가용성을 잃습니다.',
    }),
  },
};
