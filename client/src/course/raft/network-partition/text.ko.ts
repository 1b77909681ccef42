import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const networkPartitionLesson: typeof text.value = {
  title: '네트워크 파티션',
  summary: '임기가 다른 두 리더, 소수 쪽과 과반수 쪽, 서로 충돌하는 로그를 봅니다.',
  source: 'Raft 논문 5.1절, 5.3절',
  keyTerms: {
    partition: ['네트워크 파티션'],
    overwritten: ['엔트리 덮어쓰기'],
  },
  steps: {
    partition: ({ oldLeader }) => ({
      headline: `네트워크가 갈라져 ${josa(oldLeader, '이/가')} 팔로워들과 분리됩니다.`,
      body: '[네트워크 파티션(network partition)](partition)입니다. 다운된 노드는 없지만 [하트비트](heartbeat)를 비롯해 어떤 메시지도 선을 넘지 못합니다. 양쪽에 클라이언트가 하나씩 있습니다.',
    }),
    minority: ({ oldLeader, tea }) => ({
      headline: `클라이언트 A가 ${josa(tea, '을/를')} 쓰지만 ${josa(oldLeader, '은/는')} 복제하지 못합니다.`,
      body: `${josa(oldLeader, '은/는')} 여전히 [리더](leader)이므로 ${josa(tea, '을/를')} 로그에 추가합니다. 사본 1개는 [과반수](majority)가 아니어서 엔트리는 [커밋](commit)되지 않고, 클라이언트는 기다려야 합니다.`,
    }),
    twoLeaders: ({ oldLeader, newLeader, term }) => ({
      headline: `반대쪽에서 ${josa(newLeader, '이/가')} 당선되어 리더가 둘이 됩니다.`,
      body: `하트비트가 끊겨 타임아웃된 ${josa(newLeader, '이/가')} 3표 중 2표로 [임기](term) ${term}의 리더가 됩니다. ${josa(oldLeader, '은/는')} 새 임기의 메시지를 받지 못합니다. Raft에서는 임기만 다르면 리더가 동시에 둘일 수 있습니다.`,
    }),
    predict: ({ oldLeader, newLeader, tea, soup }) => ({
      headline: `클라이언트 B가 ${josa(soup, '을/를')} 쓰자 인덱스 1의 내용이 엇갈립니다.`,
      body: `${josa(oldLeader, '이/가')} 먼저 ${josa(tea, '을/를')} 저장했고, ${josa(newLeader, '은/는')} 같은 위치에 ${josa(soup, '을/를')} 넣어 팔로워에게 복제했습니다. 곧 네트워크가 복구됩니다.`,
      question: '네트워크가 복구되면 인덱스 1에는 무엇이 남을까요?',
      choices: {
        older: {
          label: `모두 ${tea}`,
          reply: '먼저 썼다고 이기지는 않습니다. 다른 노드들은 이전 임기의 메시지를 거절합니다.',
        },
        mixed: {
          label: `일부는 ${tea}, 일부는 ${soup}`,
          reply: '디스크에 쓴 엔트리도 바뀔 수 있습니다. 리더는 팔로워의 로그를 자기 로그에 맞춥니다.',
        },
        neither: {
          label: '모두 빈칸',
          reply: `충돌했다고 둘 다 버리지는 않습니다. ${josa(soup, '은/는')} 커밋되었으므로 남습니다.`,
        },
        newer: { label: `모두 ${soup}`, reply: '로그가 충돌하면 임기가 높은 리더의 로그를 따릅니다.' },
      },
    }),
    overwritten: ({ oldLeader, newLeader, tea, soup }) => ({
      headline: `복구되자 ${josa(oldLeader, '이/가')} 물러나고 ${josa(soup, '이/가')} ${josa(tea, '을/를')} 덮어씁니다.`,
      body: `임기가 더 높은 ${newLeader}의 [AppendEntries](appendEntries)를 받고 ${josa(oldLeader, '은/는')} 팔로워가 되어 충돌하는 엔트리를 지웁니다. Raft는 로그를 병합하지 않습니다. ${josa(tea, '은/는')} 커밋된 적이 없고 OK도 나가지 않았으므로 안전합니다.`,
    }),
    explore: ({ tea, soup }) => ({
      headline: '다른 곳을 끊으면 어느 클라이언트가 OK를 받을까요?',
      body: `빈 로그에서 다시 시작합니다. 클라이언트는 바로 위 노드와 같은 쪽에 남습니다. 네트워크가 끊긴 뒤 A는 ${josa(tea, '을/를')}, B는 ${josa(soup, '을/를')} 씁니다.`,
    }),
    conclusion: ({ newLeader, tea }) => ({
      headline: `클라이언트 A가 ${newLeader}에게 재시도해 ${josa(tea, '이/가')} 새 엔트리가 됩니다.`,
      body: `복구된 네트워크로 돌아왔습니다. 재시도가 없었다면 ${josa(tea, '은/는')} 사라졌을 것입니다. 파티션 중에는 과반수가 있는 쪽만 커밋할 수 있고, 다른 쪽의 쓰기는 거짓 OK를 받는 대신 기다립니다.`,
    }),
  },
  experiment: (names) => ({
    label: '고립시킬 노드',
    formatValue: (target) => (target === 'all' ? '셋 모두' : (names[target] ?? '')),
    describe: ({ committed: [first, second] }) => {
      if (first === undefined)
        return {
          summary: '둘 다 대기',
          headline: '어느 쪽도 과반수가 아니어서 두 클라이언트 모두 기다립니다.',
        };
      return second === undefined
        ? { summary: `${first}만 커밋`, headline: `과반수 쪽 클라이언트가 쓴 ${first}만 커밋됩니다.` }
        : { summary: '둘 다 커밋', headline: '두 클라이언트 모두 과반수 쪽에 있어서 OK를 받습니다.' };
    },
  }),
  figure: {
    client: (letter) => `클라이언트 ${letter}`,
    unanswered: (command) => `${command}, OK 없음`,
  },
};
