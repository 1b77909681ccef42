import { appendKoreanParticle } from '../../../ui/text/josa.js';
import type { text } from './by-hand.text.js';

export const raftByHand: typeof text.value = {
  round: {
    title: 'Raft 직접 해 보기',
    goal: '리더가 없어졌습니다. 새 리더가 명령을 커밋할 때까지 내 노드의 결정을 직접 내려 보세요.',
    question: '투표할 때는 후보의 로그를 내 로그와 비교합니다. 무엇을 먼저 볼까요?',
    choices: {
      length: { label: '엔트리 개수', reply: '길이는 마지막 엔트리의 임기가 같을 때만 봅니다.' },
      term: { label: '마지막 엔트리의 임기', reply: '마지막 임기가 높으면 로그가 짧아도 더 최신입니다.' },
      committed: {
        label: '커밋된 엔트리 개수',
        reply: '노드는 어느 엔트리가 커밋되었는지 모를 수 있습니다.',
      },
    },
    goals: {},
    verdicts: {
      committed: {
        summary: '직접 선출하고 커밋함',
        explain: () =>
          '표를 주는 조건은 셋입니다. (1) 후보의 [임기](term)가 내 임기보다 낮지 않다. (2) 그 임기에 다른 후보에게 투표하지 않았다. (3) 후보의 로그가 뒤처지지 않았다. 즉 마지막 엔트리의 임기가 더 높거나, 임기가 같고 인덱스가 내 것 이상이다.',
      },
    },
  },
  roles: {
    follower: (term) => `팔로워, 임기 ${term}`,
    candidate: (term) => `후보, 임기 ${term}`,
    leader: (term) => `리더, 임기 ${term}`,
  },
  votedFor: (name, term) => `임기 ${term}의 표: ${name}`,
  notVoted: '투표 안 함',
  messages: {
    requestVote: (term, index, lastTerm) =>
      `RequestVote, 임기 ${term}\n마지막: 인덱스 ${index}, 임기 ${lastTerm}`,
    vote: { yes: '찬성', no: '거절' },
    append: (commands, index, term) => `AppendEntries: ${commands}\n직전: 인덱스 ${index}, 임기 ${term}`,
    appended: { yes: '수락', no: '거절' },
  },
  stories: {
    rivals: (first, second) => `${first}, ${second} 둘 다 타임아웃이 나서 임기 3의 후보가 되었습니다.`,
    request: (name, term) => `${appendKoreanParticle(name, '이/가')} [임기](term) ${term}의 표를 기다립니다.`,
    count: (name) => `${appendKoreanParticle(name, '이/가')} 임기 4의 표를 셉니다.`,
    append: '새 명령이 들어왔습니다. 리더가 로그에 추가하고 [팔로워](follower)에게 보냅니다.',
    repair: '팔로워 둘이 거절해서 리더가 그 앞 엔트리부터 다시 보냅니다.',
  },
  vote: {
    sentence: (name, term) =>
      `${appendKoreanParticle(name, '이/가')} [임기](term) ${term}의 표를 요청합니다.`,
    question: '임기, 내 투표, 마지막 엔트리(t1은 임기 1)를 확인하세요. 정상 노드는 어떻게 답할까요?',
    choices: { grant: '찬성', refuse: '거절' },
    rule: '지난 임기, 한 임기의 두 번째 후보, 나보다 뒤처진 로그만 거절합니다. 로그는 마지막 엔트리의 임기, 인덱스 순으로 비교합니다.',
    reasons: {
      stale: '늦게 도착한 요청이라 임기가 내 임기보다 낮습니다. 지난 임기의 요청은 모두 거절합니다.',
      voted: '이 임기에는 이미 투표했습니다. 임기마다 한 표씩이므로 당선자는 많아야 하나입니다.',
      behind: '내 마지막 엔트리의 임기가 더 높습니다. 후보의 로그는 더 길어도 뒤처진 것입니다.',
      sameTerm: (term) =>
        `임기 ${term}의 첫 투표입니다. 마지막 엔트리의 임기가 같고, 후보의 로그가 내 것보다 짧지 않습니다.`,
      laterTerm: (term) =>
        `임기 ${term}의 첫 투표입니다. 후보의 마지막 엔트리가 임기가 더 높으므로 길이는 상관없습니다.`,
    },
  },
  count: {
    sentence: '나는 [후보](candidate)이고, 응답이 이렇게 왔습니다.',
    question: '당선되었나요?',
    choices: { lead: '리더 되기', wait: '후보로 남기' },
    rule: '당선되려면 과반수, 곧 내 표를 포함해 4표 중 3표가 필요합니다.',
    reasons: {
      lead: '과반수를 얻었으므로 이 임기에 다른 당선자는 나올 수 없습니다.',
      wait: '내 표를 더해도 4표 중 3표가 안 됩니다.',
    },
  },
  timeout: {
    story: (name) => `하트비트를 보내는 리더가 없어 ${name}에게 타임아웃이 납니다.`,
    sentence: '하트비트가 오지 않아 선거 타임아웃이 났습니다.',
    question: '어느 임기로 표를 요청할까요?',
    choices: { same: '임기 3', next: '임기 4' },
    rule: '지금 임기의 표는 이미 다 쓰였을 수 있으므로 선거마다 새 임기를 시작합니다.',
    reason: '새 임기를 시작하고 나에게 투표합니다. 모든 노드에 다시 한 표가 생깁니다.',
  },
  append: {
    sentence: (leader, index, term) =>
      `[리더](leader) ${appendKoreanParticle(leader, '이/가')} 인덱스 ${index}, 임기 ${term}인 엔트리의 다음 내용을 보냅니다.`,
    question: '정상 팔로워는 어떻게 답할까요?',
    choices: { accept: '수락', reject: '거절' },
    rule: '직전 엔트리가 내 로그의 같은 인덱스에 같은 임기로 있으면 수락하고, 없으면 거절합니다.',
    reasons: {
      matching: '직전 엔트리가 있으므로 거기까지는 리더의 로그와 같습니다.',
      overwritten:
        '직전 엔트리가 있습니다. 충돌하는 내 엔트리는 커밋된 적이 없으며 리더의 것으로 덮어씁니다.',
      missing: '그 인덱스에 엔트리가 없습니다. 로그에는 빈칸이 생기면 안 됩니다.',
      conflicting: '그 인덱스의 내 엔트리는 임기가 다르므로 리더의 로그와 어긋납니다.',
    },
  },
  commit: {
    story: (leader) => `${appendKoreanParticle(leader, '이/가')} 새 엔트리를 저장한 노드를 셉니다.`,
    first: '인덱스 3의 새 엔트리를 보냈고 팔로워들이 응답했습니다.',
    second: (name) =>
      `${appendKoreanParticle(name, '은/는')} 새 엔트리를 이미 저장했고, 응답이 2개 더 왔습니다.`,
    question: '정상 리더는 어떻게 할까요?',
    choices: { commit: '커밋', retry: '앞 엔트리부터 전송' },
    rule: '리더는 자기 임기의 엔트리를 과반수, 곧 자신을 포함해 넷 중 셋이 저장하면 커밋합니다.',
    reasons: {
      retry: '둘은 과반수가 아닙니다. 팔로워의 로그와 일치하는 곳까지 거슬러 올라갑니다.',
      commit: '과반수가 저장했으므로 앞 엔트리까지 함께 커밋됩니다. 팔로워에게는 다음 하트비트로 알립니다.',
    },
  },
};
