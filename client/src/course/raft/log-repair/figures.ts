import type { NodeId } from '@quorate/protocols/core';
import type { Figure, Panel } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { logs } from '../../../figure/parts/logs.js';
import { type Network, network, triangle } from '../../../figure/parts/network.js';
import { sequence } from '../../../figure/parts/sequence.js';
import type { TracedMessage } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import {
  describeClient,
  describeLastCommand,
  describeNode,
  flagConflicts,
  markEntries,
  showAsReady,
} from '../figure-parts.js';
import { labels } from './text.js';

const places = [triangle.top, triangle.left, triangle.right];
const clientPlace = { x: 0.08, y: 0.18 } as const;
/** The index at which the first two leaders append different entries. */
const conflictIndex = 2;

export function drawIsolatedLeader(run: TracedRun): Figure {
  const [first = '', ...others] = run.voters;
  const cuts = others.filter((node) => run.isCut(first, node)).map((node) => [first, node] as const);
  return drawCluster(run, { cuts, arrows: describeLastCommand(run, first) });
}

/** Draws the second leader's commands, combined into one arrow for each link. */
export function drawDivergence(run: TracedRun): Figure {
  const [, second = '', third] = run.voters;
  const label = listCommands(run, second)
    .slice(conflictIndex - 1)
    .join(', ');
  const appends = run
    .messages('AppendEntries')
    .filter(({ from, to, entries }) => from === second && to === third && entries > 0);
  const arrows = [
    ...describeLastCommand(run, second).map((request) => ({ ...request, label })),
    ...appends.slice(-1).map((append) => ({
      ...append,
      tone: run.log(second).cells.at(-1)?.tone,
      label: `AppendEntries\n${label}`,
    })),
  ];
  return drawCluster(run, { arrows });
}

/** Draws each AppendEntries with its response, and marks the entries that the latest check has compared. */
export function drawChecks(run: TracedRun): Figure {
  const [follower = '', , leader = ''] = run.voters;
  const appends = run.messages('AppendEntries').filter(({ from, to }) => from === leader && to === follower);
  const responses = run
    .messages('AppendEntriesResponse')
    .filter(({ from, to }) => from === follower && to === leader);
  const rows = appends.flatMap((append, i) => {
    const [index, term] = [Number(append.summary['prevLogIndex']), Number(append.summary['prevLogTerm'])];
    const commands = listCommands(run, leader).slice(index, index + append.entries);
    return [
      [
        {
          ...showAsReady(append),
          tone: findValueTone(commands.at(-1)),
          label: labels.value.append(commands.join(', '), index, term),
        },
      ],
      responses.slice(i, i + 1).map((response) => describeResponse(response, index)),
    ];
  });
  const checked = appends.at(-1)?.summary['prevLogIndex'];
  return [
    sequence({ actors: [follower, leader].map((node) => describeState(run, node)), rows, rowCount: 6 }),
    drawLogs(run, (node, index) => [follower, leader].includes(node) && index === checked),
  ];
}

function drawCluster(run: TracedRun, links: Pick<Network, 'arrows' | 'cuts'>): Figure {
  const nodes = places.map((place, i) => ({ ...describeNode(run, run.voters[i] ?? ''), ...place }));
  return [
    network({ ...links, actors: [...nodes, { ...describeClient(), ...clientPlace }], isNumbered: true }),
    drawLogs(run, (_, index) => index === conflictIndex),
  ];
}

function drawLogs(run: TracedRun, isMarked: (node: NodeId, index: number) => boolean): Panel {
  const rows = flagConflicts(markEntries(run, isMarked));
  return logs({ rows, columns: 3, hasHistory: true });
}

function describeResponse(response: TracedMessage, index: number): Arrow {
  const { accepted, missing, otherTerm } = labels.value;
  if (response.answer === 'yes') return { ...response, tone: 'plain', label: accepted };
  const term = response.summary['conflictTerm'];
  return {
    ...response,
    tone: 'plain',
    label: typeof term === 'number' ? otherTerm(index, term) : missing(index),
  };
}

/** Returns a node with the commands that it has executed, in red if another node has executed different ones. */
function describeState(run: TracedRun, node: NodeId): Actor {
  const executed = run.getExecutedCommands(node);
  const hasDiverged = run.voters.some((other) =>
    [...run.getExecutedCommands(other)].some(
      ([index, command]) => (executed.get(index) ?? command) !== command,
    ),
  );
  const text = labels.value.state([...executed.values()].join(', '));
  return {
    ...describeNode(run, node),
    value: undefined,
    details: [{ text, tone: hasDiverged ? 'fault' : 'plain' }],
  };
}

function listCommands(run: TracedRun, node: NodeId): readonly string[] {
  return run.log(node).cells.flatMap(({ text }) => text ?? []);
}
