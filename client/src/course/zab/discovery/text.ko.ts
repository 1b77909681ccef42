import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const zabDiscoveryLesson: typeof text.value = {
  title: '디스커버리 단계',
  summary:
    '발견 단계라고도 합니다. 예비 리더는 새 에포크를 어떻게 정하고, 지난 에포크의 제안은 어떻게 될까요?',
  source:
    'Zab 논문(DSN 2011) IV절, 1단계. 논문의 리더는 최신 히스토리를 가져옵니다. 여기서는 ZooKeeper처럼 그것을 가진 노드를 선출하고, ACK-E에 히스토리 대신 마지막 zxid를 담습니다.',
  keyTerms: {
    newEpoch: ['예비 리더', '디스커버리'],
    rejected: ['지난 에포크'],
  },
  figure: {
    rejected: (epoch, accepted) => `${epoch} < ${accepted}: 거절`,
    notFollower: '팔로워 아님',
    currentEpochs: (reported, own) => `먼저 현재 에포크: ${reported} 대 ${own}`,
    lastZxids: (reported, own) => `같으면 마지막 zxid: ${reported} 대 ${own}`,
  },
  steps: {
    delayed: ({ former, oldEpoch, tea }) => ({
      headline: `${josa(former, '이/가')} 에포크 ${oldEpoch}에서 ${josa(tea, '을/를')} 제안하지만 메시지가 지연됩니다.`,
      body: `${josa(tea, '은/는')} [리더](leader) ${former}의 [히스토리(history)](history)에만 있습니다. 다음에는 [네트워크 파티션](partition)으로 ${josa(former, '과/와')} [팔로워](follower) 사이가 끊깁니다.`,
    }),
    newEpoch: ({ elected, follower, epoch }) => ({
      headline: `남은 두 노드가 ${josa(elected, '을/를')} 선출하고 새 에포크 ${josa(String(epoch), '을/를')} 수락합니다.`,
      body: `아직 [예비 리더(prospective leader)](prospectiveLeader)인 ${josa(elected, '이/가')} [디스커버리(discovery)](discovery)를 시작합니다. [정족수](quorum)가 마지막으로 수락한 [에포크](epoch)를 모으고(CEPOCH), 그보다 큰 에포크를 제안합니다(NEWEPOCH). ${josa(follower, '은/는')} 이를 디스크에 기록합니다.`,
    }),
    report: ({ elected, follower }) => ({
      headline: `${josa(follower, '이/가')} 최근에 동기화한 에포크와 마지막 zxid를 보고합니다.`,
      body: `수락한 에포크는 [동기화](synchronization)를 거쳐야 현재 에포크가 됩니다. 현재 에포크가 큰 쪽의 히스토리가 더 최신이고, 같을 때만 마지막 [zxid](zxid)를 비교합니다. 여기서는 둘 다 같으므로 새 에포크는 ${elected}의 히스토리로 시작합니다.`,
    }),
    predict: ({ former, elected, follower, tea }) => ({
      headline: `파티션이 복구되고 ${former}의 PROPOSAL이 곧 도착합니다.`,
      body: `${josa(former, '은/는')} 여전히 리더로 동작합니다. ${josa(elected, '은/는')} 아직 리더로 확정되지 않았고, 제안한 트랜잭션도 없습니다.`,
      question: `지연된 PROPOSAL이 도착하면 누가 ${josa(tea, '을/를')} 저장할까요?`,
      choices: {
        neither: { label: '둘 다 아님', reply: '둘 다 이미 더 큰 에포크를 수락했습니다.' },
        follower: {
          label: `${follower}만`,
          reply: `이제는 ${josa(former, '을/를')} 따르지 않습니다. 지금 저장하면 이미 보고한 내용과 어긋납니다.`,
        },
        elected: {
          label: `${elected}만`,
          reply: '새 에포크의 히스토리는 정족수의 보고로 정합니다. 늦게 온 제안은 넣지 않습니다.',
        },
        both: { label: '둘 다', reply: '에포크는 리더가 확정되기 전이라도 수락한 순간부터 효력이 있습니다.' },
      },
    }),
    rejected: ({ former, oldEpoch, epoch, tea }) => ({
      headline: `둘 다 에포크 ${josa(String(epoch), '을/를')} 수락했으므로 에포크 ${oldEpoch}의 제안을 거절합니다.`,
      body: `에포크 수락은 그 이전 에포크를 모두 거절하겠다는 약속입니다. 아무도 저장하거나 ACK를 보내지 않으므로 ${josa(former, '은/는')} 에포크 ${oldEpoch}에서 ${josa(tea, '을/를')} [커밋](commit)할 수 없습니다.`,
    }),
    explore: ({ tea }) => ({
      headline: '팔로워가 지난 에포크도 받아 주면 어떻게 될까요?',
      body: `이번에는 링크가 끊기지 않았고, 이전 리더가 느려서 교체되었습니다. 팔로워의 규칙을 끄고, 클라이언트가 받는 응답과 ${josa(tea, '을/를')} 지켜보세요.`,
    }),
    conclusion: ({ former, elected, follower, oldEpoch }) => ({
      headline: `${josa(elected, '이/가')} 없어도 ${josa(follower, '은/는')} 에포크 ${josa(String(oldEpoch), '을/를')} 다시 수락하지 않습니다.`,
      body: `이 구현에서는 늦은 ACK를 받은 ${josa(former, '이/가')} 지난 NEWEPOCH를 다시 보내지만 거절됩니다. 두 정족수는 항상 겹치므로, 정족수가 새 에포크를 수락하면 이전 에포크에서는 새 제안을 커밋할 수 없습니다.`,
    }),
  },
  experiment: () => ({
    label: '지난 에포크 거절',
    describe: ({ isViolation, tea }) =>
      isViolation
        ? {
            summary: '커밋된 쓰기 유실',
            headline: `클라이언트가 OK를 받은 ${josa(tea, '이/가')} 새 에포크에서 삭제됩니다.`,
          }
        : {
            summary: '제안 거절',
            headline: `${josa(tea, '은/는')} 거절되고 클라이언트도 OK를 받지 않습니다.`,
          },
  }),
};
