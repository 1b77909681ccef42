import type { ProtocolView } from '../protocol-view.js';
import { logPhaseChange } from './slot-progress.js';

export const pbftView: ProtocolView = {
  trace: {
    leaderRole: 'primary',
    loggedRoles: ['primary', 'backup'],
    mergeRules: {
      'role:backup': { kind: 'followers', keys: ['leader'] },
      'note:view-change': { kind: 'reports', keys: ['view', 'reason'] },
      'note:view-entered': { kind: 'reports', keys: ['view'] },
      'note:checkpoint-stable': { kind: 'reports', keys: ['sequence'] },
      'slot:pre-prepared': { kind: 'reports', keys: ['sequence', 'digest'] },
      'slot:prepared': { kind: 'reports', keys: ['sequence', 'digest'] },
      'slot:executed': { kind: 'reports', keys: ['sequence', 'digest'] },
    },
    logStateChange: logPhaseChange,
  },
};
