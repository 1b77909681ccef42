import type { text } from './text.js';

export const costOfByzantineToleranceLesson: typeof text.value = {
  experiment: () => ({
    label: '클러스터 크기',
    formatValue: (size) => `노드 ${size}개`,
    describe: ({ size, raft, pbft }) => ({
      summary: `Raft ${raft}개, PBFT ${pbft}개`,
      headline: `노드가 ${size}개이면 메시지는 Raft ${raft}개, PBFT ${pbft}개입니다.`,
    }),
  }),
  figure: {
    leader: '리더',
    follower: '팔로워',
    acknowledge: '확인 응답',
    index: (index) => `인덱스 ${index}`,
    applied: '적용',
    contents: (victim, lie, entry) => `${victim}에게는 ${lie}, 나머지에게는 ${entry} 전송`,
    unchecked: '팔로워끼리는 메시지를 주고받지 않습니다.',
    raftTotal: (count) => `Raft: 리더와 팔로워 사이의 메시지 ${count}개`,
    pbftTotal: (count) => `PBFT: 모든 레플리카가 서로 주고받는 메시지 ${count}개`,
    messages: (size) => `노드 ${size}개일 때 메시지 수`,
  },
};
