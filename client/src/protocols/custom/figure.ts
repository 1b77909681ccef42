import { parseValueText } from '@quorate/shared/store';
import { createValueCell } from '../common/figure.js';
import { labelsText } from '../common/figure.text.js';
import type { ProtocolFigure, ReportedNode } from '../protocol-figure.js';
import { getProgramId } from './problem.js';

/** The fields in which the assignments' messages and outputs carry a value. */
const valueFields = ['value', 'command', 'payload', 'message'];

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
  describeMessage: ({ info }) => ({ label: info.kind, value: findValue(info.summary) }),
  getLog(node) {
    const cells = listOutputs(node).map((output) => createValueCell(output, true));
    return { length: cells.length, getCell: (index) => cells[index - 1] ?? {} };
  },
  getLogHeading: () => labelsText.value.headings.outputs,
};

function listOutputs({ observation }: ReportedNode): readonly string[] {
  const lines = String(observation.detail['outputs'] ?? '').split('\n');
  return lines.filter((line) => line !== '').map((line) => findValue(Object(parseValueText(line))) ?? line);
}

function findValue(fields: { readonly [name: string]: unknown }): string | undefined {
  return valueFields.map((name) => fields[name]).find((value) => typeof value === 'string');
}
