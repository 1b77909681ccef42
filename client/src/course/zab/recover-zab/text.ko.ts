import type { text } from './text.js';

export const recoverZabLab: typeof text.value = {
  receive: '제안 받기',
  roles: { prospective: '예비 리더', old: '이전 리더', follower: '팔로워' },
  promised: (epoch) => `에포크 ${epoch}에 약속`,
  messages: {
    report: (zxid) => `ACK-E\n마지막 ${zxid}`,
    proposal: (epoch) => `PROPOSAL 녹차\n에포크 ${epoch}에 전송`,
  },
};
