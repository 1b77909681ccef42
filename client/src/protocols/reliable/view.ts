import { createBroadcastView } from '../common/broadcast/view.js';
import { reliableText } from './text.js';

export const reliableView = createBroadcastView({
  text: reliableText,
  trace: {
    mergeRules: {
      'note:node-suspected': { kind: 'reports', keys: ['node', 'isReported'] },
      'note:node-trusted': { kind: 'reports', keys: ['node'] },
      'note:node-confirmed': { kind: 'reports', keys: ['node'] },
      'note:relays-for-suspected': { kind: 'reports', keys: ['origin'] },
    },
  },
});
