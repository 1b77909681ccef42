import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const zabBroadcastLesson: typeof text.value = {
  title: '브로드캐스트 단계',
  summary: 'ZooKeeper의 키 트리(znode), 리더와 에포크, zxid 순서를 따르는 제안, ACK, 커밋.',
  source: 'Zab 논문(DSN 2011) III절과 IV절 3단계',
  keyTerms: {
    write: ['리더·에포크·zxid'],
    tree: ['znode 트리'],
    predict: ['파이프라이닝'],
    quorum: ['브로드캐스트: ACK와 COMMIT'],
    conclusion: ['프라이머리 순서'],
  },
  figure: { applies: (command) => `${command} 적용` },
  steps: {
    write: ({ leader, pizza, epoch }) => ({
      headline: `${josa(leader, '이/가')} ${josa(pizza, '을/를')} 제안하면 팔로워는 디스크에 쓴 뒤 ACK를 보냅니다.`,
      body: `ZooKeeper는 쓰기, 즉 트랜잭션을 ZAB로 복제합니다. [에포크(epoch)](epoch) ${epoch}의 [리더](leader) ${josa(leader, '은/는')} 트랜잭션마다 에포크와 카운터로 된 [zxid](zxid)를 붙입니다. 확인 응답(ACK)은 다운된 뒤에도 유효해야 하므로 디스크에 먼저 기록합니다.`,
    }),
    tree: ({ pizza }) => ({
      headline: `COMMIT 뒤에 각 노드가 ${josa(pizza, '을/를')} 자기 트리에 적용합니다.`,
      body: 'ZooKeeper의 데이터는 [znode](znode)라는 키의 트리이고, 각 노드는 자기 [히스토리(history)](history)로 사본을 만듭니다. ZAB(ZooKeeper Atomic Broadcast)가 트랜잭션을 어디서나 같은 순서로 전달하므로 사본은 서로 같아집니다.',
    }),
    predict: ({ leader, fast, slow, tea, soup }) => ({
      headline: `${josa(leader, '이/가')} ${josa(tea, '과/와')} ${josa(soup, '을/를')} 제안합니다. ${slow} 쪽 링크는 매우 느립니다.`,
      body: `${josa(leader, '은/는')} ${tea}의 ACK를 기다리지 않고 ${josa(soup, '을/를')} 제안했습니다. 이것이 [파이프라이닝(pipelining)](pipelining)입니다.`,
      question: `${fast}의 ACK가 모두 도착하면 ${josa(leader, '은/는')} 무엇을 커밋할까요?`,
      choices: {
        neither: {
          label: '없음',
          reply: '모든 ACK가 필요하다면 느린 팔로워 하나가 쓰기를 전부 막게 됩니다.',
        },
        first: {
          label: `${tea}만`,
          reply: `${josa(fast, '이/가')} ${soup}에도 ACK를 보냈으므로 왕복이 더 필요하지 않습니다.`,
        },
        both: {
          label: `${josa(tea, '과/와')} ${soup}`,
          reply: `리더 자신의 사본도 세므로 ${fast}의 ACK만으로 충분합니다.`,
        },
      },
    }),
    quorum: ({ leader, fast, slow }) => ({
      headline: '둘 다 커밋합니다. ACK는 전원이 아니라 정족수면 충분합니다.',
      body: `${josa(leader, '과/와')} ${josa(fast, '은/는')} 셋 중 둘, 즉 [정족수(quorum)](quorum)이므로 두 트랜잭션을 zxid 순서로 [커밋](commit)합니다. 2단계 커밋과 달리 ZAB는 모든 팔로워의 ACK를 기다리지 않습니다. ${josa(slow, '은/는')} 아직 제안도 받지 못했습니다.`,
    }),
    explore: () => ({
      headline: '느린 팔로워가 몇이면 쓰기가 지연될까요?',
      body: '이번에는 노드가 다섯인 새 클러스터입니다. 느린 링크의 수를 고르고, 클라이언트가 OK를 받는지 확인해 보세요.',
    }),
    fifo: ({ slow, tea, soup }) => ({
      headline: `${slow}에게 가는 메시지는 늦어도 보낸 순서대로 도착합니다.`,
      body: `ZAB는 TCP 같은 FIFO(선입선출) 채널을 전제하므로 ${josa(soup, '이/가')} ${josa(tea, '을/를')} 앞지를 수 없습니다. Raft에는 이 전제가 없습니다. 대신 AppendEntries마다 직전 엔트리를 명시하고 팔로워가 이를 검사합니다.`,
    }),
    conclusion: () => ({
      headline: '모든 노드가 리더의 순서를 따르므로 트리가 같아집니다.',
      body: '트랜잭션은 앞선 트랜잭션에 의존할 수 있습니다. 그래서 ZAB는 [프라이머리 순서(primary order)](primaryOrder)를 보장합니다. 각 리더의 트랜잭션은 에포크 순, 제안 순으로 전달되며 끝부분만 빠질 수 있습니다. 이어지는 두 레슨에서는 리더가 바뀝니다.',
    }),
  },
  experiment: () => ({
    label: '느린 팔로워',
    formatValue: (count) => `4개 중 ${count}개`,
    describe: ({ isCommitted, copies }) =>
      isCommitted
        ? { summary: '커밋됨', headline: `5개 중 ${copies}개는 정족수이므로 쓰기가 커밋됩니다.` }
        : {
            summary: '클라이언트 대기',
            headline: `5개 중 ${copies}개는 정족수가 아니어서 클라이언트가 기다립니다.`,
          },
  }),
};
