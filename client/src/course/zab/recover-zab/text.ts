import { defineText } from '../../../ui/text/language.js';

export const text = defineText('recoverZabLab', {
  receive: 'Receive the proposal',
  roles: { prospective: 'prospective leader', old: 'old leader', follower: 'follower' },
  promised: (epoch: number) => `promised epoch ${epoch}`,
  messages: {
    report: (zxid: string) => `ACK-E\nlast ${zxid}`,
    proposal: (epoch: number) => `PROPOSAL tea\nsent in epoch ${epoch}`,
  },
});
