import { getEpochAtIndex, type NodeId, type Observation, serverInstanceName } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import { markIfNotSentYet } from '../../../figure/parts/arrow.js';
import { logs } from '../../../figure/parts/logs.js';
import { type Row, type Sequence, sequence } from '../../../figure/parts/sequence.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import { raftFigureText } from '../../text.js';
import {
  describeClient,
  describeCommand,
  describeNode,
  flagConflicts,
  markEntries,
} from '../figure-parts.js';
import { labels } from './text.js';

type Rows = readonly Row[];
/** A node's last state as a candidate or leader in one incarnation. */
type Candidacy = { readonly node: NodeId; readonly state: Observation; readonly hasCrashed: boolean };

const indexes = [1, 2];

/** Draws the latest events. It shades the decisive fourth election, and marks the entries that a voter compares. */
export function drawTerms(run: TracedRun): Figure {
  return drawEnding(run);
}

export function drawOtherEnding(run: TracedRun): Figure {
  return drawEnding(run, labels.value.newRun);
}

function drawEnding(run: TracedRun, title?: string): Figure {
  const [, voter = ''] = run.voters;
  const nodes = run.voters.map((node) => ({
    ...describeNode(run, node),
    details: [labels.value.term(run.observe(node)?.epoch ?? 0)],
  }));
  const candidacies = listCandidacies(run);
  const rows = candidacies.flatMap((candidacy): Sequence['rows'] => {
    const crash = {
      at: candidacy.node,
      text: labels.value.crashed(candidacy.state.epoch),
      tone: 'fault',
    } as const;
    const vote = describeVote(run, candidacy, voter);
    return [
      ...(candidacy === candidacies[3] ? [{ rows: vote }] : vote),
      ...indexes.flatMap((index) => describeReplication(run, candidacy, voter, index)),
      describeCount(run, candidacy),
      candidacy.hasCrashed ? [crash] : [],
    ];
  });
  const latest = candidacies.at(-1);
  const compared = latest?.state.role === 'candidate' ? [voter, latest.node] : [];
  const marked = markEntries(
    run,
    (node, index) => compared.includes(node) && index === run.observe(node)?.lastIndex,
  );
  return [
    sequence({ actors: [describeClient(), ...nodes], rows, rowCount: 6, title }),
    logs({ rows: flagConflicts(marked), columns: indexes.length, hasHistory: true }),
  ];
}

function listCandidacies(run: TracedRun): readonly Candidacy[] {
  const latest = new Map<string, Candidacy>();
  for (const { node, incarnation, instance, observation: state } of run.eventsOf('state')) {
    if (instance !== serverInstanceName || state.role === 'follower') continue;
    const hasCrashed = !run.isUp(node) || incarnation < (run.view.nodes.get(node)?.incarnation ?? 0);
    latest.set(`${node} ${incarnation}`, { node, state, hasCrashed });
  }
  return [...latest.values()].sort((a, b) => a.state.epoch - b.state.epoch);
}

function describeVote(run: TracedRun, { node, state }: Candidacy, voter: NodeId): Rows {
  const find = (kind: string, sender: NodeId, receiver: NodeId) =>
    run
      .messages(kind)
      .filter(({ from, to, epoch }) => from === sender && to === receiver && epoch === state.epoch)
      .slice(-1);
  const { granted, refused } = raftFigureText.value;
  const requests = find('RequestVote', node, voter);
  const lastTerm = Number(requests[0]?.summary['lastLogTerm'] ?? 0);
  // The voter's first traced state in this term may already include the winner's entries.
  const ownTerm =
    run
      .history(voter)
      .findLast(({ epoch }) => epoch < state.epoch)
      ?.logEpochs.at(-1)?.[1] ?? 0;
  const reason = ownTerm === 0 ? '' : `: t${lastTerm} ${lastTerm < ownTerm ? '<' : '≥'} t${ownTerm}`;
  return [
    requests.map((request) => ({
      ...request,
      label: lastTerm === 0 ? request.kind : labels.value.requestVote(lastTerm),
    })),
    find('RequestVoteResponse', voter, node).map((response) => ({
      ...response,
      tone: 'plain',
      label: (response.answer === 'yes' ? granted : refused) + reason,
    })),
  ];
}

/** Returns the client's request for an entry, if the entry is new, and the first AppendEntries that carried it. */
function describeReplication(run: TracedRun, { node, state }: Candidacy, voter: NodeId, index: number): Rows {
  if (state.role !== 'leader' || index > state.lastIndex) return [];
  const term = getEpochAtIndex(state, index);
  const append = run
    .messages('AppendEntries')
    .find(
      ({ to, epoch, entries, summary }) =>
        to === voter && epoch === state.epoch && entries > 0 && summary['prevLogIndex'] === index - 1,
    );
  const label = `Append ${formatEntry(run, index, term)}`;
  return [
    describeCommand(run, node, index, state.epoch),
    append ? [markIfNotSentYet({ ...append, tone: findValueTone(run.getCommand(index, term)), label })] : [],
  ];
}

/** Returns how many nodes store the first leader's last entry, once that is a majority, and whether it has committed it. */
function describeCount(run: TracedRun, { node, state, hasCrashed }: Candidacy): Row {
  const followers = Object.values(state.progress ?? {}).filter(
    ({ match }) => match > 0 && match === state.lastIndex,
  );
  if (node !== run.voters[0] || followers.length === 0) return [];
  const { stored, committed, committedInOwnTerm, uncommitted } = labels.value;
  // Before the crash, the reason would answer the lesson's question.
  const pending = hasCrashed ? uncommitted : stored;
  const term = getEpochAtIndex(state, state.lastIndex);
  const done = term === state.epoch ? committedInOwnTerm : committed;
  const format = state.commitIndex === state.lastIndex ? done : pending;
  const text = `${labels.value.term(state.epoch)}: ${formatEntry(run, state.lastIndex, term)} ${format(followers.length + 1, run.voters.length)}`;
  return [{ at: node, text, tone: findValueTone(run.getCommand(state.lastIndex, term)), isBold: true }];
}

function formatEntry(run: TracedRun, index: number, term: number | undefined): string {
  return `t${term} ${run.getCommand(index, term) ?? '…'}`;
}
