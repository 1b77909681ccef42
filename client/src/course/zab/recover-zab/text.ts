import { defineText } from '../../../ui/text/language.js';

export const text = defineText('recoverZabLab', {
  receive: 'Receive the proposal',
  promised: (epoch: number) => `promised epoch ${epoch}`,
  lastZxid: (zxid: string) => `last zxid ${zxid}`,
  sentIn: (epoch: number) => `sent in epoch ${epoch}`,
});
