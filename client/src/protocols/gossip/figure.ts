import { broadcastFigure } from '../common/broadcast/figure.js';
import type { ProtocolFigure } from '../protocol-figure.js';

/** The messages with which Plumtree repairs and trims its tree. */
const treeKinds = ['Graft', 'Prune'];

export const gossipFigure: ProtocolFigure = {
  ...broadcastFigure,
  describeMessage: (message, run) =>
    treeKinds.includes(message.info.kind)
      ? { label: message.info.kind }
      : broadcastFigure.describeMessage(message, run),
  listNeighbours: ({
    observation: {
      detail: { eager },
    },
  }) => (typeof eager === 'string' ? eager.split(' ') : []),
};
