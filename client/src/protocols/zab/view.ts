import type { ProtocolView } from '../protocol-view.js';

export const zabView: ProtocolView = {
  trace: {
    leaderRole: 'leading',
    mergeRules: {
      'note:looking': { kind: 'reports', keys: ['reason'] },
      'note:votes-for': { kind: 'reports', keys: ['to', 'zxid'] },
      'note:epoch-promised': { kind: 'reports', keys: ['to', 'term'] },
      'note:epoch-adopted': { kind: 'reports', keys: ['leader', 'epoch'] },
    },
  },
};
