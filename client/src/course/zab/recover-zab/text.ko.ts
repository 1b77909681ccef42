import type { text } from './text.js';

export const recoverZabLab: typeof text.value = {
  receive: '제안 받기',
  promised: (epoch) => `에포크 ${epoch}에 약속`,
  lastZxid: (zxid) => `마지막 zxid ${zxid}`,
  sentIn: (epoch) => `에포크 ${epoch}에 보냄`,
};
