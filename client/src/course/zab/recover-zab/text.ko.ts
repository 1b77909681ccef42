import type { text } from './text.js';

export const recoverZabLab: typeof text.value = {
  receive: '제안 받기',
  promised: (epoch) => `약속한 에포크: ${epoch}`,
  lastZxid: (zxid) => `마지막 zxid ${zxid}`,
  sentIn: (epoch) => `에포크 ${epoch}에 보냄`,
};
