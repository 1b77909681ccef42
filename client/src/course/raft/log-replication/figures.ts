import { majority, type NodeId } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import { type Arrow, markIfNotSentYet } from '../../../figure/parts/arrow.js';
import { countInWords, disk } from '../../../figure/parts/details.js';
import { logs } from '../../../figure/parts/logs.js';
import { network } from '../../../figure/parts/network.js';
import { keepFirst, keepLatest } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import { describeElection, describeLogs, describeNode } from '../figure-parts.js';
import { text } from './text.js';

/** The index of the entry that the lesson follows. */
export const entryIndex = 2;

/** The stages of a write, which its figure numbers in this order. */
const stages = ['request', 'append', 'send', 'acknowledge', 'reply'] as const;
type WriteStage = (typeof stages)[number];

/** Draws the latest write. Once the leader has the lesson's entry, it numbers the stages that have begun. */
export function drawWrite(run: TracedRun): Figure {
  const [leader = ''] = run.voters;
  const exchange = describeExchange(run, leader);
  if (run.log(leader).cells.length < entryIndex) return drawCluster(run, exchange);
  const number = (stage: WriteStage, label: string) => `${stages.indexOf(stage) + 1}. ${label}`;
  const numberArrow = (stage: WriteStage, arrow: Arrow): Arrow => ({
    ...arrow,
    label: arrow.label && number(stage, arrow.label),
  });
  const arrows = [
    ...exchange.map((arrow, i) => numberArrow(i === 0 ? 'request' : 'reply', arrow)),
    ...describeReplication(run).map((arrow) =>
      numberArrow(arrow.from === leader ? 'send' : 'acknowledge', arrow),
    ),
  ];
  return drawCluster(run, arrows, { leaderLine: number('append', text.value.figure.appended) });
}

/** Draws the message from which a follower learns that the entry is committed, and the copy for the one that missed it. */
export function drawCommitNotice(run: TracedRun): Figure {
  const notices = run
    .messages('AppendEntries')
    .filter(({ to, summary }) => to === run.voters[1] && summary['leaderCommit'] === entryIndex);
  const label = `AppendEntries\n${text.value.figure.commitIndex(entryIndex)}`;
  return drawCluster(run, [
    ...keepFirst(notices).map((notice) => ({ ...notice, label })),
    ...describeReplication(run).filter(({ to }) => to === run.voters[2]),
  ]);
}

/** Draws the write until the leader crashes, and then the successor's election and first write. */
export function drawTrial(run: TracedRun): Figure {
  const [leader = '', successor = ''] = run.voters;
  if (run.isUp(leader)) return drawWrite(run);
  const request = describeExchange(run, successor).slice(0, 1);
  return drawCluster(run, request.length > 0 ? request : describeElection(run, successor), {
    clientNode: successor,
  });
}

function describeExchange(run: TracedRun, leader: NodeId): readonly Arrow[] {
  const entry = run.log(leader).cells.at(-1);
  const request = text.value.figure.write(entry?.text ?? '');
  return run
    .getClientExchange(leader)
    .map((message, i) => ({ ...message, label: i === 0 ? request : 'OK', tone: entry?.tone }));
}

/** Returns the messages that carry the entry to running followers, and their acknowledgements. */
function describeReplication(run: TracedRun): readonly Arrow[] {
  const messages = run
    .messages('AppendEntries', 'AppendEntriesResponse')
    .filter(({ to, fate }) => run.isUp(to) && fate !== 'lost');
  const appends = messages.filter(
    ({ entries, summary }) => entries > 0 && summary['prevLogIndex'] === entryIndex - 1,
  );
  const acknowledgements = messages.filter(({ summary }) => summary['matchIndex'] === entryIndex);
  const label = `AppendEntries\n${run.getCommand(entryIndex) ?? ''}`;
  return [
    ...keepLatest(appends).map((message) => {
      const arrow = { ...message, tone: findValueTone(run.getCommand(entryIndex)) };
      const isLabelled = message.fate !== 'held' || message.to === run.voters[1];
      return isLabelled ? markIfNotSentYet({ ...arrow, label }) : arrow;
    }),
    ...keepFirst(acknowledgements).map((message) => ({ ...message, label: text.value.figure.stored })),
  ];
}

/** Returns a node with the last entry on its disk. With `leaderLine`, it shows that line and how many copies it knows of. */
function describeStorage(run: TracedRun, id: NodeId, leaderLine?: string): Actor {
  const [node, state] = [describeNode(run, id), run.observe(id)];
  const durableIndex = Number(state?.detail['durableIndex']);
  const command = run.log(id).cells[durableIndex - 1]?.text;
  if (command === undefined || durableIndex < entryIndex || state?.role === 'candidate') return node;
  const copies =
    1 + run.voters.filter((other) => (state?.progress?.[other]?.match ?? 0) >= entryIndex).length;
  const lines =
    leaderLine === undefined
      ? [disk(text.value.figure.onDisk(command))]
      : [
          { ...disk(leaderLine), tone: findValueTone(command) ?? 'plain', isBold: true },
          countInWords('copies', copies, majority(run.voters.length)),
        ];
  return { ...node, details: [...(node.details ?? []), ...lines] };
}

function drawCluster(
  run: TracedRun,
  arrows: readonly Arrow[],
  {
    clientNode = run.voters[0] ?? '',
    leaderLine,
  }: { readonly clientNode?: NodeId; readonly leaderLine?: string } = {},
): Figure {
  const [leader = '', follower = '', lagging = ''] = run.voters;
  const actors = [
    { ...run.client(clientNode), x: 0.07, y: 0.16 },
    { ...describeStorage(run, leader, leaderLine), x: 0.7, y: 0.16, card: { width: 148, rowCount: 4 } },
    { ...describeStorage(run, follower), x: 0.16, y: 0.9 },
    { ...describeStorage(run, lagging), x: 0.85, y: 0.9 },
  ];
  const lastReceiver = arrows.findLast(({ to, fate }) => fate === 'delivered' && run.voters.includes(to))?.to;
  const rows = describeLogs(run).map((row, i) => ({
    ...row,
    cells: row.cells.map((cell, at) => ({
      ...cell,
      isMarked: run.voters[i] === lastReceiver && at + 1 === entryIndex,
    })),
  }));
  return [
    network({
      actors,
      arrows,
      card: { width: 124, rowCount: 3 },
      minSize: { width: 324, height: 265 },
    }),
    logs({ rows, columns: 3 }),
  ];
}
