import { createBroadcastView } from '../common/broadcast/view.js';
import type { ProtocolView } from '../protocol-view.js';
import { gossipFigure } from './figure.js';
import { gossipText } from './text.js';

export const gossipView: ProtocolView = {
  ...createBroadcastView({
    text: gossipText,
    trace: {
      // The sender's own copies are round 0, and have travelled one hop on arrival.
      identifyCopy: ({ summary: { message, round } }) =>
        typeof message === 'string' && typeof round === 'number' ? { message, hops: round + 1 } : null,
    },
  }),
  figure: gossipFigure,
};
