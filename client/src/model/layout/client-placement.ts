import type { NodeId } from '@quorate/shared/core';
import type { Narration } from '../narration/narration-state.js';
import type { Box } from './geometry.js';
import { isBoxClearOfNodes, type RingLayout } from './node-labels.js';

/** Returns the node that submitted the newest command, whether or not that has been committed. */
export function findLatestAuthor({ committed, uncommitted, proposals }: Narration): NodeId | undefined {
  const proposed = [...proposals.values()].flatMap(({ commands, seenMs }) =>
    commands.map(({ author }) => ({ author, seenMs })),
  );
  const commands = [...committed.values(), ...uncommitted.values(), ...proposed];
  return commands.sort((a, b) => a.seenMs - b.seenMs).at(-1)?.author;
}

/** Returns a box of this size in a corner of the diagram, or undefined if nodes or labels occupy all four. */
export function findFreeCorner(ring: RingLayout, width: number, height: number): Box | undefined {
  const corners = [0, ring.height - height].flatMap((top) =>
    [0, ring.width - width].map((left) => ({ left, top, right: left + width, bottom: top + height })),
  );
  return corners.find((box) => isBoxClearOfNodes(ring, box));
}
