import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { labels, text } from './text.js';

export const recoveryAndDuplicatesLabels: typeof labels.value = {
  log: '로그',
  vote: (term, name) => `임기 ${term}, 투표 ${name}`,
  memory: (contents) => `메모리: ${contents}`,
  lost: '사라짐',
  pizzas: (count) => `피자 ${count}판`,
  reads: (vote) => `재시작: 로그, ${vote} 읽음`,
  copy: (message) => `${message} (중복)`,
  stores: (index) => `엔트리 ${index} 저장`,
  alreadyStored: '이미 저장됨',
  executed: (serial) => `${serial} 실행`,
  skipped: (serial) => `${serial} 이미 실행됨`,
  repeated: (serial) => `${serial} 또 실행`,
};

export const recoveryAndDuplicatesLesson: typeof text.value = {
  title: '복구와 중복',
  summary: '재시작 후의 영속 상태, 중복 메시지, 클라이언트의 재시도, 중복 제거를 다룹니다.',
  source: 'Raft 논문 확장판 그림 2, 5.5절, 8절',
  keyTerms: {
    disk: ['영속 상태'],
    recovered: ['중복 메시지'],
    skipped: ['중복 제거'],
  },
  steps: {
    disk: ({ follower }) => ({
      headline: '임기, 투표, 로그는 디스크에 있고 피자 수는 메모리에 있습니다.',
      body: `명령 하나가 피자 한 판을 주문합니다. 노드는 응답하기 전에 [영속 상태(persistent state)](persistentState)를 디스크에 씁니다. [상태 머신](stateMachine)과 [커밋 인덱스](commitIndex)는 메모리에만 있습니다. 다음에는 ${josa(follower, '이/가')} 다운됩니다.`,
    }),
    missed: ({ follower }) => ({
      headline: `${josa(follower, '은/는')} 메모리를 잃고 주문도 놓치지만 디스크는 남습니다.`,
      body: `나머지 둘이 주문 #2를 [커밋](commit)합니다. 투표 기록이 남아 있어 ${josa(follower, '은/는')} 이 [임기(term)](term)에 다른 후보를 뽑지 않습니다. 다음에는 ${josa(follower, '이/가')} 재시작하는데, 링크 장애로 메시지가 두 번씩 도착합니다.`,
    }),
    recovered: ({ leader, follower }) => ({
      headline: `${josa(follower, '이/가')} 디스크에서 복구합니다. 중복 메시지는 영향이 없습니다.`,
      body: `${josa(follower, '은/는')} 리더가 커밋을 알린 엔트리를 다시 적용해 상태를 복구합니다. 중복으로 온 엔트리는 같은 인덱스와 임기로 이미 저장되어 있습니다. Raft의 메시지는 [멱등(idempotent)](idempotent)이어서 RequestVote가 또 와도 표가 늘지 않습니다. 다음에는 ${josa(leader, '이/가')} 다운됩니다.`,
    }),
    predict: ({ leader, follower }) => ({
      headline: `${josa(leader, '이/가')} 주문 #2에 응답하지 못해 클라이언트가 곧 재시도합니다.`,
      body: `클라이언트는 주문이 커밋되었는지 알 수 없습니다. ${josa(follower, '이/가')} 당선되면 명령, [세션](clientSession), 일련번호가 모두 같은 요청을 다시 보냅니다.`,
      question: `${josa(follower, '이/가')} #2의 재시도를 커밋하면 피자는 총 몇 판이고 응답은?`,
      choices: {
        sameCommand: {
          label: '피자 1판, OK',
          reply: '주문 #1과 #2는 일련번호가 다르고 둘 다 커밋되었으므로 모두 반영됩니다.',
        },
        ignored: {
          label: '피자 2판, 오류',
          reply: '피자 수는 맞습니다. 하지만 주문 #2는 성공했으므로 그 결과를 알려 줘야 합니다.',
        },
        twice: { label: '피자 3판, OK', reply: '새 일련번호로 재시도했다면 그렇게 됩니다.' },
        skipped: {
          label: '피자 2판, OK',
          reply: '재시도는 실행하지 않고, 처음 실행한 결과를 돌려줍니다.',
        },
      },
    }),
    skipped: ({ follower }) => ({
      headline: '재시도는 로그에 들어가지만 상태 머신이 건너뜁니다.',
      body: `상태 머신은 실행한 일련번호와 결과를 클라이언트별로 기록합니다. ${josa(follower, '은/는')} 거기서 #2를 찾아 저장해 둔 결과를 돌려줍니다. 이것이 중복 제거(deduplication)입니다.`,
    }),
    explore: () => ({
      headline: '상태 머신이 일련번호를 무시하면 어떻게 될까요?',
      body: '중복 제거를 끄고 재시도를 지켜보세요. 두 판을 주문한 클라이언트는 몇 판을 받게 될까요?',
    }),
    conclusion: ({ leader }) => ({
      headline: `재시작한 ${leader}도 로그를 다시 적용하며 같은 엔트리를 건너뜁니다.`,
      body: '일련번호가 로그에 있으므로 노드가 다운되거나 리더가 바뀌어도 중복을 알아냅니다. 명령은 재시도 덕분에 최소 한 번, 중복 제거 덕분에 최대 한 번, 곧 정확히 한 번 반영됩니다.',
    }),
  },
  experiment: () => ({
    label: '중복 제거',
    describe: ({ isViolation }) =>
      isViolation
        ? { summary: '두 번 실행', headline: '주문 #2가 두 번 실행되어 피자가 세 판이 됩니다.' }
        : { summary: '한 번 실행', headline: '재시도를 건너뛰어 피자는 주문대로 두 판입니다.' },
  }),
};
