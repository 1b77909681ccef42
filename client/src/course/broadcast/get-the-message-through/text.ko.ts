import type { text } from './text.js';

export const broadcastLab: typeof text.value = {
  sendTo: (name) => `${name}에게 보내기`,
  receive: '내 사본 받기',
};
