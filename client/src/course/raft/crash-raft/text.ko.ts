import type { text } from './text.js';

export const crashRaftLab: typeof text.value = {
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
  timeOut: '지금 타임아웃',
};
