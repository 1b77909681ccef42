import type { NodeId } from '@quorate/shared/core';
import { getPutCommandPath } from '../../../cluster/state/narration/command-entry.js';
import type { Panel } from '../../../figure/figure.js';
import { drawActor } from '../../../figure/parts/actor.js';
import { type Box, drawBox, drawPath, drawText, type Shape, truncate } from '../../../figure/shapes.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import { redact } from '../../../ui/redaction/redact.js';
import { describeNode, listTransactions } from '../figure-parts.js';

const leafHeight = 46;
const maxLeaves = 3;

/** Returns a panel with the tree of znodes that each node's applied transactions have built. */
export function znodeTrees(run: TracedRun, nodes: readonly NodeId[]): Panel {
  const entries = run.eventsOf('entryText').flatMap((event) => event.entries);
  const leaves = listTransactions(run)
    .slice(0, maxLeaves)
    .map((transaction) => {
      const path = getPutCommandPath(entries.find(([index]) => index === transaction.index)?.[3] ?? '');
      const [parent = '', name = ''] = redact(path ?? '').split('/');
      return { ...transaction, parent, name };
    });
  const drawTree = (node: NodeId, x: number, top: number): readonly Shape[] => {
    const applied = leaves.slice(0, run.observe(node)?.appliedIndex ?? 0);
    return [
      ...drawActor(describeNode(run, node), { x, y: top + 25 }, 10),
      drawText(run.nameOf(node), { x, y: top + 45 }, { isBold: true }),
      drawBox({ x: x - 49, y: top + 60, width: 98, height: 40 + maxLeaves * leafHeight }, 'guide'),
      drawText(`/${applied[0]?.parent ?? ''}`, { x: x - 41, y: top + 76 }, { align: 'start' }),
      ...applied.flatMap(({ name, command }, i) => {
        const y = top + 114 + i * leafHeight;
        return [
          drawPath(`M${x - 34} ${top + 87}V${y}h12`, 'line', 'muted'),
          drawBox({ x: x - 22, y: y - 19, width: 64, height: 38 }, 'outline', findValueTone(command)),
          drawText(truncate(name, 60), { x: x + 10, y: y - 8 }),
          drawText(
            truncate(command, 60),
            { x: x + 10, y: y + 8 },
            { tone: findValueTone(command), isBold: true },
          ),
        ];
      }),
    ];
  };
  const draw = ({ x, y, width }: Box) =>
    nodes.flatMap((node, i) => drawTree(node, x + ((i + 0.5) * width) / nodes.length, y));
  return { minSize: { width: 320, height: 269 }, draw };
}
