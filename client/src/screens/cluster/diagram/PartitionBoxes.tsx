import { needsQuorum } from '../../../cluster/cluster.js';
import type { NetworkPartition } from '../../../model/faults/network-partitions.js';
import type { Box } from '../../../model/layout/geometry.js';
import { lineHeightEm } from '../../../model/layout/node-labels.js';
import { boxPaddingEm, hasTwoLineTitle } from '../../../model/layout/partition-layout.js';
import { useStores } from '../../../stores/index.js';
import { getQuorumConfig } from '../../run-protocol.js';
import { partitionsText } from './text.js';
import './cluster.css';

type Props = {
  readonly partitions: readonly NetworkPartition[];
  readonly boxes: readonly Box[];
  readonly fontPx: number;
};

/**
 * Draws a box around each network partition, labelled with its voter count, its quorum status and its number
 * of clients.
 */
export function PartitionBoxes({ partitions, boxes, fontPx }: Props) {
  const stores = useStores();
  const showsQuorum = needsQuorum(stores.cluster);
  const { voters } = getQuorumConfig(stores);
  const text = partitionsText.value;
  return (
    <g class="partitions">
      {partitions.map(({ nodes, clients, up, hasQuorum }, i) => {
        const box = boxes[i];
        if (box === undefined) return null;
        const middle = (box.left + box.right) / 2;
        const status = hasQuorum ? text.hasQuorum : text.noQuorum;
        const isNarrow = hasTwoLineTitle(box, fontPx);
        return (
          <g key={nodes.join()} class={hasQuorum || !showsQuorum ? 'partition' : 'partition no-quorum'}>
            <rect
              x={box.left + 1}
              y={box.top + 1}
              width={box.right - box.left - 2}
              height={box.bottom - box.top - 2}
              rx={fontPx * 0.7}
            />
            <text class="partition-title" x={middle} y={box.top + fontPx * (boxPaddingEm + 1)}>
              <tspan>{text.count(up, voters.length)}</tspan>
              {showsQuorum && !isNarrow && `: ${status}`}
            </text>
            {showsQuorum && isNarrow && (
              <text
                class="partition-title"
                x={middle}
                y={box.top + fontPx * (boxPaddingEm + 1 + lineHeightEm)}
              >
                {status}
              </text>
            )}
            {clients.length > 0 && (
              <text class="partition-clients" x={middle} y={box.bottom - fontPx * (boxPaddingEm + 0.25)}>
                {text.clients(clients.length)}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}
