import type { Figure, Panel } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { cluster } from '../../../figure/parts/cluster.js';
import { type LogCell, logs } from '../../../figure/parts/logs.js';
import { network } from '../../../figure/parts/network.js';
import { truncate } from '../../../figure/shapes.js';
import { findValueTone } from '../../../figure/value-tone.js';

/** What a node knows about itself. */
export type NodeState = Pick<Actor, 'value' | 'isTentative' | 'isLeader' | 'isCrashed'> & {
  /** Such as "follower, term 2". */
  readonly role?: string | undefined;
  /** Such as "has not voted". */
  readonly status?: string | undefined;
  /** Include the empty positions that the round will fill. */
  readonly log?: readonly LogCell[];
};

export type NamedNode = NodeState & Pick<Actor, 'id' | 'name'>;

/** Draws one node with its messages. Of the other nodes, it shows only the names. */
export function drawOwnNode(
  own: NamedNode,
  all: readonly NamedNode[],
  arrows: readonly Arrow[] = [],
): Figure {
  const others = all.filter(({ id }) => id !== own.id);
  const actors = [
    ...others.map(({ id, name }, i) => ({
      id,
      name,
      x: 0.12 + (0.76 * i) / Math.max(1, others.length - 1),
      y: 0,
    })),
    {
      ...own,
      tone: findValueTone(own.value),
      isSelf: true,
      details: [own.role, own.status],
      x: 0.5,
      y: 1,
      card: { width: 180, rowCount: 3 },
    },
  ];
  return addLogs(
    network({ actors, arrows, card: { width: 84, rowCount: 0 }, minSize: { width: 340, height: 250 } }),
    [own],
  );
}

export function drawAllNodes(nodes: readonly NamedNode[], arrows: readonly Arrow[] = []): Figure {
  const actors = nodes.map(({ role = '', status = '', ...node }) => ({
    ...node,
    tone: findValueTone(node.value),
    role: { text: role },
    // Above logs, the second row is the value's.
    status: { text: node.log === undefined ? status : '' },
  }));
  return addLogs(
    cluster({ actors, arrows, hasValueRow: nodes.every(({ log }) => log === undefined) }),
    nodes,
  );
}

function addLogs(panel: Panel, nodes: readonly NamedNode[]): Figure {
  const rows = nodes.map(({ name, log = [] }) => ({ name: truncate(name, 54), cells: log }));
  const columns = Math.max(0, ...rows.map(({ cells }) => cells.length));
  return columns === 0 ? [panel] : [panel, logs({ rows, columns })];
}
