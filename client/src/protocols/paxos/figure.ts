import { findSentContent } from '../../cluster/state/view-state/log-entries.js';
import type { Detail } from '../../figure/parts/details.js';
import { countTowardsQuorum } from '../../figure/parts/details.js';
import type { LogCell } from '../../figure/parts/logs.js';
import { countVotes, createValueCell, describeBackground, describeRole } from '../common/figure.js';
import { labelsText } from '../common/text.js';
import type { DrawnRun, ProtocolFigure, ReportedNode } from '../protocol-figure.js';
import { getPaxosNodeState } from './ballots.js';
import { paxosText } from './text.js';

export const paxosFigure: ProtocolFigure = {
  describeNode(node, run) {
    const { accepted, chosen } = getPaxosNodeState(node.observation);
    return {
      role: describePaxosRole(node, run),
      value: (chosen ?? accepted?.value)?.text,
      isTentative: chosen === null,
      status: chosen === null ? describeProgress(node) : undefined,
      timer: 'ballot',
    };
  },
  describeMessage(message, run) {
    const text = labelsText.value;
    const { kind, epoch, summary } = message.info;
    switch (kind) {
      case 'Ask':
        return describeBackground(message);
      case 'Propose':
        return { label: text.request, isRequest: true };
      case 'Refused':
        return { label: `${text.rejected} ${epoch}` };
      case 'Prepare':
        return { label: `${kind} ${epoch}` };
      default:
        return {
          label: `${kind} ${epoch}`,
          value:
            findSentContent(message)?.text ?? findProposedValue(run, Number(summary['accepted'] ?? epoch)),
        };
    }
  },
  getLog({ observation }) {
    const { promised, accepted, chosen } = getPaxosNodeState(observation);
    const cells: readonly LogCell[] = [
      promised > 0 ? { text: `${promised}`, tone: 'muted' } : {},
      accepted ? createValueCell(accepted.value.text, false, `${accepted.ballot},`) : {},
      chosen ? createValueCell(chosen.text, true) : {},
    ];
    return { length: cells.length, getCell: (index) => cells[index - 1] ?? {} };
  },
  phaseKinds: ['Prepare', 'Promise', 'Accept', 'Accepted', 'Refused', 'Chosen'],
  getLogHeading: () => '',
  getLogColumns: () => labelsText.value.paxosColumns,
  isLeaderless: true,
};

/** Until phase 2, no message carries a proposer's value, so its role names it. */
function describePaxosRole(node: ReportedNode, run: DrawnRun): string {
  const {
    role,
    commitIndex,
    detail: { wanted },
  } = node.observation;
  if (role === 'proposing') return paxosText.value.roles.proposer;
  return typeof wanted === 'string' && commitIndex === 0
    ? labelsText.value.wants(wanted)
    : describeRole(node, run).role;
}

function describeProgress(node: ReportedNode): Detail | undefined {
  const { role, votesNeeded } = node.observation;
  const votes = countVotes(node);
  if (votes === undefined) return undefined;
  // The node knows which voters are acceptors, and the quorum of its phase.
  const needed = votesNeeded ?? getPaxosNodeState(node.observation).quorum;
  return countTowardsQuorum(role === 'preparing' ? 'promises' : 'accepts', votes, needed);
}

function findProposedValue({ state }: DrawnRun, ballot: number): string | undefined {
  const proposal = state.narration.events.findLast(
    (event) => event.kind === 'proposes' && event.epoch === ballot,
  );
  return proposal?.kind === 'proposes' ? proposal.value : undefined;
}
