import type { NodeId, SequenceNumberPhase, SequenceWindowProgress } from '@quorate/protocols/core';
import { findDivergentNodes } from '../../cluster/state/view-state/digests.js';
import type { TrackedMessage, ViewState } from '../../cluster/state/view-state/state.js';
import { countMissingEvents } from '../../cluster/state/view-state/trace-counts.js';
import type { Detail } from '../../figure/parts/details.js';
import { countTowardsQuorum } from '../../figure/parts/details.js';
import type { LogCell } from '../../figure/parts/logs.js';
import { figureText } from '../../figure/text.js';
import {
  countVotes,
  createValueCell,
  describeBackground,
  describeRole,
  findLatestValue,
  unknownValue,
} from '../common/figure.js';
import { labelsText } from '../common/text.js';
import type { DrawnRun, MessageDescription, ProtocolFigure, ReportedNode } from '../protocol-figure.js';

export const pbftFigure: ProtocolFigure = {
  describeNode(node, run) {
    const log = pbftFigure.getLog(node, run);
    const latest = findLatestValue({
      ...log,
      length: Math.min(log.length, run.contestedSequence ?? log.length),
    });
    // The primary runs this timer too, but it never starts a view change on its own.
    const timer = node.observation.role === 'primary' ? undefined : 'view';
    return { ...describeRole(node, run), ...latest, status: describeProgress(node, run), timer };
  },
  describeMessage(message, run) {
    const { kind, epoch } = message.info;
    const name = kind.replace(/\B[A-Z]/g, '-$&').toUpperCase();
    switch (kind) {
      case 'PrePrepare': {
        // A backup passes the primary's signed message on to a replica that reports a gap.
        const { voters } = run.quorum;
        const isExtra = message.from !== voters[epoch % voters.length];
        return { ...describeVote(name, message, run), isIdempotent: true, isExtra };
      }
      case 'Prepare':
      case 'Commit':
        return { ...describeVote(name, message, run), isIdempotent: true };
      case 'CommitReport':
        return { label: name, isIdempotent: true };
      case 'ViewChange':
      case 'NewView':
        return { label: `${name} ${epoch}` };
      case 'Request':
        return { label: labelsText.value.request, isRequest: true };
      case 'Reply':
        return { label: labelsText.value.reply };
      case 'Status':
        return describeBackground(message);
      default:
        return { label: name };
    }
  },
  getLog: (node, run) => ({
    length: node.observation.slots?.last ?? 0,
    getCell: (sequence) => getCell(node, run, sequence),
  }),
  phaseKinds: ['PrePrepare', 'Prepare', 'Commit', 'Checkpoint', 'ViewChange', 'NewView'],
  getLogHeading: () => labelsText.value.headings.sequence,
};

/** Returns the commands of the batch with this digest, which are empty for the null request, or undefined if unknown. */
function findBatch({ state }: DrawnRun, digest: unknown): string | undefined {
  for (const proposal of state.narration.proposals.values())
    if (proposal.digest === digest) return proposal.commands.map(({ text }) => text).join(', ');
  return undefined;
}

function findSlotDigest(
  { id, observation: { slots } }: ReportedNode,
  { state }: DrawnRun,
  sequence: number,
): string | undefined {
  if (sequence > (slots?.executed ?? 0))
    return slots?.shown.find((slot) => slot.sequence === sequence)?.digest;
  const own = state.batches.get(id)?.get(sequence);
  if (own !== undefined) return own;
  // A state transfer has covered this number, or the page has opened since.
  const proposals = [...state.narration.proposals.values()].filter((each) => each.sequence === sequence);
  return proposals.every(({ digest }) => digest === proposals[0]?.digest) ? proposals[0]?.digest : undefined;
}

function getCell(node: ReportedNode, run: DrawnRun, sequence: number): LogCell {
  const { executed = 0, shown = [] } = node.observation.slots ?? {};
  const slot = shown.find((each) => each.sequence === sequence);
  if (slot === undefined && sequence > executed) return {};
  const isCommitted = sequence <= executed || slot?.phase === 'committed';
  const digest = findSlotDigest(node, run, sequence);
  const value = findBatch(run, digest);
  const replaced = [...run.state.narration.proposals.values()].findLast(
    (each) => each.sequence === sequence && each.digest !== digest && each.acceptedBy.has(node.id),
  );
  const noOp = figureText.value.internalEntries['no-op'];
  const overwritten = digest === undefined ? undefined : replaced && (replaced.commands[0]?.text ?? noOp);
  if (value) return { ...createValueCell(value, isCommitted), overwritten };
  const kind = value === '' || slot?.isNull === true ? noOp : undefined;
  return { text: kind ?? unknownValue, kind, tone: 'muted', isCommitted, overwritten };
}

/** Returns the count that a replica is waiting for: of a view change, or of its first unexecuted number. */
function describeProgress(
  node: ReportedNode,
  { state, quorum, contestedSequence }: DrawnRun,
): Detail | undefined {
  const votes = countVotes(node);
  if (votes !== undefined) return countTowardsQuorum('votes', votes, quorum.needed);
  const { executed = 0, shown = [] } = node.observation.slots ?? {};
  if (contestedSequence !== undefined && executed >= contestedSequence) return undefined;
  const next = shown.find(({ sequence }) => sequence === executed + 1);
  // The reported count includes the PRE-PREPARE, besides which the paper requires 2f PREPAREs (section 4.2).
  if (next?.phase === 'pre-prepared')
    return countTowardsQuorum('prepares', Math.max(0, next.prepares - 1), quorum.needed - 1);
  if (next?.phase === 'prepared') return countTowardsQuorum('commits', next.commits, quorum.needed);
  const missing = findBlockingSequenceNumber(state, quorum.voters, node.id);
  return missing === null ? undefined : { text: labelsText.value.lacks(missing) };
}

function describeVote(name: string, { info }: TrackedMessage, run: DrawnRun): MessageDescription {
  const { sequence, digest, isNull } = info.summary;
  const label = `${name} #${sequence}`;
  const value = findBatch(run, digest);
  if (value) return { label, value };
  // A correct replica traces a proposal before it votes for it, but this page may have missed that event.
  const { narration, tallies } = run.state;
  const proposed = [...narration.proposals.values()].filter(
    (each) => each.sequence === sequence && each.epoch === info.epoch,
  );
  const isMadeUp =
    info.kind !== 'PrePrepare' &&
    countMissingEvents(tallies).reports === 0 &&
    proposed.length > 0 &&
    proposed.every((each) => each.digest !== digest);
  return {
    label: isNull === true || value === '' ? `${label}, ${figureText.value.internalEntries['no-op']}` : label,
    ...(isMadeUp && { fault: labelsText.value.bogus }),
  };
}

/**
 * Returns the sequence number n at which a PBFT replica is stuck, or null. Either the replica has committed a
 * later number but not n, or it holds a different batch for n than the one that other replicas executed.
 */
export function findBlockingSequenceNumber(
  view: ViewState,
  nodes: readonly NodeId[],
  id: NodeId,
): number | null {
  const node = view.nodes.get(id);
  const slots = node?.nodeState === 'running' ? node.observation?.slots : undefined;
  if (slots === undefined) return null;
  const next = slots.executed + 1;
  const isDone = nodes.some((other) => (view.nodes.get(other)?.observation?.slots?.executed ?? 0) >= next);
  return (
    findSkippedSequenceNumber(slots) ??
    (isDone && findDivergentNodes(view.batches, nodes, next).has(id) ? next : null)
  );
}

const committedPhases: ReadonlySet<SequenceNumberPhase> = new Set(['committed', 'executed']);

/**
 * Returns the uncommitted sequence number that stops a PBFT replica from executing later, committed ones.
 * Returns null if there is no such gap.
 */
function findSkippedSequenceNumber({ executed, shown }: SequenceWindowProgress): number | null {
  const next = executed + 1;
  const isReady = (sequence: number): boolean =>
    shown.some((slot) => slot.sequence === sequence && committedPhases.has(slot.phase));
  return !isReady(next) && shown.some(({ sequence }) => sequence > next && isReady(sequence)) ? next : null;
}
