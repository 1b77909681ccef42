import type { ProtocolView } from '../protocol-view.js';

export const multiPaxosView: ProtocolView = {
  trace: {
    leaderRole: 'leading',
    mergeRules: {
      'note:promised': { kind: 'reports', keys: ['to', 'ballot'] },
      'note:ballot-refused': { kind: 'reports', keys: ['to', 'ballot'] },
    },
  },
};
