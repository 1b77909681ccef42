import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const zabSynchronizationLesson: typeof text.value = {
  title: '동기화 단계',
  summary: '히스토리가 서로 다를 때 새 리더가 하는 일: DIFF, TRUNC, SNAP, NEWLEADER.',
  source: 'Zab 논문(DSN 2011) IV절, 2단계. DIFF, TRUNC, SNAP은 ZooKeeper 구현의 메시지',
  keyTerms: {
    diff: ['동기화: DIFF'],
    trunc: ['TRUNC'],
    conclusion: ['SNAP'],
  },
  figure: {
    restarted: '재시작',
    reconnected: '다시 연결됨',
    report: (zxid) => `ACK-E 마지막 ${zxid}`,
    lacks: (zxid) => `${zxid} 없음`,
    snapshotUpTo: (zxid) => `${zxid}까지의 스냅샷`,
    compacted: '회색: 스냅샷에만 있음',
  },
  steps: {
    crash: ({ former, behind, pizza, tea }) => ({
      headline: `${behind}에게는 ${josa(pizza, '이/가')} 없고, ${josa(tea, '은/는')} 리더 ${former}에게만 있습니다.`,
      body: `링크가 느려서 세 [히스토리(history)](history)가 모두 다릅니다. ${josa(pizza, '은/는')} [정족수](quorum)에 저장되어 [커밋](commit)되었고 클라이언트도 OK를 받았습니다. 다음에는 ${josa(former, '이/가')} 다운됩니다.`,
    }),
    diff: ({ leader, behind, pizza }) => ({
      headline: `히스토리가 더 최신인 ${josa(leader, '이/가')} ${behind}에게 빠진 부분을 보냅니다.`,
      body: `선출된 ${josa(leader, '이/가')} [디스커버리](discovery)를 마치고 [동기화(synchronization)](synchronization)를 시작합니다. 빈 히스토리를 보고한 ${josa(behind, '은/는')} 뒤처졌을 뿐입니다. 그래서 [DIFF](diff)에 이어 ${josa(pizza, '을/를')} 원래 [zxid](zxid) 그대로 보냅니다.`,
    }),
    established: ({ leader, former, soup }) => ({
      headline: `정족수의 히스토리가 같아진 뒤에야 ${josa(leader, '이/가')} ${josa(soup, '을/를')} 제안합니다.`,
      body: `정족수가 NEWLEADER에 ACK를 보내면 물려받은 히스토리 전체가 커밋되고 브로드캐스트 단계가 시작됩니다. Raft에는 동기화 단계가 없어서, 리더가 곧바로 명령을 받으면서 로그를 맞춰 갑니다. 다음에는 ${josa(former, '이/가')} 재시작합니다.`,
    }),
    predict: ({ leader, former, epoch, tea, soup }) => ({
      headline: `재시작한 ${former}의 디스크에는 ${josa(tea, '이/가')} 남아 있습니다.`,
      body: `${josa(former, '은/는')} [에포크](epoch) ${josa(String(epoch), '을/를')} 수락하고 ${leader}에게 마지막 zxid를 보고합니다. 재시작했으므로 어디까지 커밋되었는지는 모릅니다.`,
      question: `동기화가 끝나면 ${former}에게는 ${josa(tea, '과/와')} ${soup} 중 무엇이 있을까요?`,
      choices: {
        older: {
          label: `${tea}만`,
          reply: `${josa(former, '이/가')} 일찍 돌아와 선출되었다면 ${josa(tea, '이/가')} 남았을 것입니다. 지금은 ${leader}의 히스토리가 기준입니다.`,
        },
        newer: {
          label: `${soup}만`,
          reply: `에포크 ${josa(String(epoch), '이/가')} ${tea} 없이 시작되었으므로 그 트랜잭션은 커밋될 수 없습니다.`,
        },
        both: {
          label: '둘 다',
          reply: `${josa(tea, '은/는')} ${soup}보다 앞에 와야 하는데, 다른 노드는 이미 ${josa(soup, '을/를')} 적용했습니다.`,
        },
        neither: { label: '둘 다 없음', reply: '팔로워는 다운된 동안 커밋된 트랜잭션도 받습니다.' },
      },
    }),
    trunc: ({ leader, former, tea, soup }) => ({
      headline: `${josa(former, '은/는')} ${leader}에게 없는 ${josa(tea, '을/를')} 지우고 ${josa(soup, '을/를')} 받습니다.`,
      body: `[TRUNC](trunc)에는 두 히스토리가 공유하는 마지막 zxid가 담기고, ${josa(former, '은/는')} 그 뒤를 모두 지웁니다. ${josa(tea, '은/는')} 커밋된 적이 없어 OK를 받은 클라이언트도 없으므로 안전합니다.`,
    }),
    explore: ({ pizza }) => ({
      headline: '새 에포크를 아무 히스토리로나 시작하면 어떻게 될까요?',
      body: `리더가 다운된 시점으로 돌아갑니다. 규칙을 끄면 히스토리를 비교하지 않고 ID가 가장 큰 노드를 선출합니다. 이미 커밋된 ${josa(pizza, '을/를')} 지켜보세요.`,
    }),
    conclusion: ({ leader, behind, kimbap }) => ({
      headline: '너무 뒤처진 팔로워는 스냅샷을 통째로 받습니다.',
      body: `${josa(behind, '이/가')} ${josa(kimbap, '을/를')} 놓친 사이 ${josa(leader, '은/는')} 로그를 트리의 스냅샷으로 대체했습니다. 팔로워는 결국 리더와 같은 상태가 됩니다. 뒤처졌으면 DIFF, 어긋났으면 TRUNC, 필요한 로그가 리더에게 남아 있지 않으면 SNAP을 받습니다.`,
    }),
  },
  experiment: () => ({
    label: '최신 히스토리로 시작',
    describe: ({ isViolation, pizza }) =>
      isViolation
        ? {
            summary: '커밋된 쓰기 유실',
            headline: `빈 히스토리가 채택되어 커밋된 ${josa(pizza, '이/가')} TRUNC로 지워집니다.`,
          }
        : {
            summary: '커밋된 쓰기 보존',
            headline: `더 최신인 히스토리가 채택되어 ${josa(pizza, '이/가')} 보존됩니다.`,
          },
  }),
};
