import { parseValueText } from '@quorate/runtime/store';
import { createValueCell, unknownValue } from '../common/figure.js';
import { labelsText } from '../common/text.js';
import type { ProtocolFigure, ReportedNode } from '../protocol-figure.js';
import { getProgramId } from './problem.js';

const maxSearchedLength = 200;

export const customFigure: ProtocolFigure = {
  describeNode(node, run) {
    const { role, epoch } = node.observation;
    const [next] = Object.entries(node.timers).sort(([, a], [, b]) => a.dueMs - b.dueMs);
    return {
      role,
      epoch: epoch > 0 ? run.text.wording.epochLabel(epoch) : undefined,
      value: listOutputs(node).at(-1),
      status: { text: getProgramId(run.quorum.voters, node.id) },
      timer: next?.[0],
    };
  },
  describeMessage: ({ info: { kind, summary } }) => ({
    label: kind,
    value: findLastString(String(summary['value'])),
  }),
  getLog(node) {
    const cells = listOutputs(node).map((output) => createValueCell(output, true));
    const { outputCount } = node.observation.detail;
    const length = Number.isSafeInteger(outputCount) ? Number(outputCount) : cells.length;
    const earlier = { text: unknownValue, tone: 'muted', isCommitted: true } as const;
    return { length, getCell: (index) => (index > length ? {} : (cells.at(index - length - 1) ?? earlier)) };
  },
  getLogHeading: () => labelsText.value.headings.outputs,
};

/** Returns a node's latest outputs. One such as `decide("pizza")` is reduced to its value. */
function listOutputs({ observation }: ReportedNode): readonly string[] {
  const lines = String(observation.detail['outputs'] ?? '').split('\n');
  return lines.filter((line) => line !== '').map((line) => findLastString(line) ?? line);
}

/** Returns the last string literal in a text, which is usually the value of a request, message or output. */
function findLastString(text: string): string | undefined {
  // The search takes quadratic time, and the text is another tab's.
  const literal = text
    .slice(0, maxSearchedLength)
    .match(/"(?:[^"\\]|\\.)*"/g)
    ?.at(-1);
  return literal && String(parseValueText(literal));
}
