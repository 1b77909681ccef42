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
    unchecked: '교차 확인 없음',
    raftTotal: (count) => `Raft: 리더와만 주고받아 메시지 ${count}개`,
    pbftTotal: (count) => `PBFT: 모두 교차 확인하여 메시지 ${count}개`,
    messages: (size) => `노드 ${size}개의 메시지 수`,
    nodes: (faults) => ({
      raft: `크래시 ${faults}개를 견디는 노드 수(2f + 1)`,
      pbft: `비잔틴 ${faults}개를 견디는 노드 수(3f + 1)`,
    }),
  },
};
