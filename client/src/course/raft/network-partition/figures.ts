import type { NodeId } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { logs } from '../../../figure/parts/logs.js';
import { type Network, network } from '../../../figure/parts/network.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { describeAppends, describeElection, describeLogs, describeNode } from '../figure-parts.js';
import { text } from './text.js';

export function drawMinority(run: TracedRun): Figure {
  return drawPartition(run, describeWrites(run));
}

export function drawElection(run: TracedRun): Figure {
  const [oldLeader, newLeader = ''] = run.voters;
  const election = describeElection(run, newLeader).filter(({ to }) => to !== oldLeader);
  return drawPartition(run, [...describeWrites(run), ...election]);
}

export function drawMajority(run: TracedRun): Figure {
  const [oldLeader, newLeader = ''] = run.voters;
  const appends = describeAppends(run, newLeader).filter(({ to }) => to !== oldLeader);
  return drawPartition(run, [...describeWrites(run), ...appends]);
}

/** Draws the repair of the old leader's log. Its client's retry has just left, and belongs to the next figure. */
export function drawRepair(run: TracedRun): Figure {
  const [oldLeader = '', newLeader = ''] = run.voters;
  const appends = describeAppends(run, newLeader)
    .filter(({ to }) => to === oldLeader)
    .map((append) => ({ ...append, label: `${append.label}\n${text.value.figure.newerTerm}` }));
  const request = run.messages('ClientRequests').find(({ to }) => to === oldLeader);
  const label = text.value.figure.unanswered(run.getCommand(1, 1) ?? '');
  return drawPartition(run, [
    ...(request ? [{ ...request, label, tone: findValueTone(run.getCommand(1, 1)) }] : []),
    ...describeWrite(run, newLeader, run.getCommand(1, 2)),
    ...appends,
  ]);
}

export function drawRetry(run: TracedRun): Figure {
  const [request, ...reply] = describeWrite(run, run.voters[0] ?? '', run.getCommand(1, 1));
  const label = text.value.figure.retry(request?.label ?? '');
  return drawPartition(run, request === undefined ? [] : [{ ...request, label }, ...reply]);
}

/** Draws the cut links and each client's request. */
export function drawTrial(run: TracedRun): Figure {
  const { tea, soup } = exampleValues.value;
  const [first = '', second = ''] = run.voters;
  const cuts = run.voters.flatMap((a, i) =>
    run.voters.slice(i + 1).flatMap((b) => (run.isCut(a, b) ? [[a, b] as const] : [])),
  );
  return drawCluster(run, {
    cuts,
    arrows: [...summariseWrite(run, first, tea), ...summariseWrite(run, second, soup)],
  });
}

function describeWrites(run: TracedRun): readonly Arrow[] {
  return run.voters.slice(0, 2).flatMap((node, i) => describeWrite(run, node, run.getCommand(1, i + 1)));
}

function describeWrite(run: TracedRun, node: NodeId, command = ''): readonly Arrow[] {
  const [request, reply] = run
    .getClientExchange(node)
    .map((message) => ({ ...message, tone: findValueTone(command) }));
  if (request === undefined) return [];
  if (reply === undefined)
    return [
      { ...request, label: request.fate === 'delivered' ? text.value.figure.unanswered(command) : command },
    ];
  return [
    { ...request, label: command },
    { ...reply, label: 'OK' },
  ];
}

/** Returns one arrow for a request and its outcome, because two do not fit between the cut links. */
function summariseWrite(run: TracedRun, node: NodeId, command: string): readonly Arrow[] {
  const [request, reply] = describeWrite(run, node, command);
  if (request === undefined) return [];
  return [reply === undefined ? request : { ...request, label: `${command}, OK` }];
}

function drawPartition(run: TracedRun, arrows: readonly Arrow[]): Figure {
  const [oldLeader = '', newLeader = ''] = run.voters;
  return drawCluster(run, { arrows, partitionAt: 0.36, isHealed: !run.isCut(oldLeader, newLeader) });
}

function drawCluster(
  run: TracedRun,
  links: Pick<Network, 'arrows' | 'cuts' | 'partitionAt' | 'isHealed'>,
): Figure {
  const [first = '', second = '', third = ''] = run.voters;
  const { client } = text.value.figure;
  const describe = (id: NodeId) => {
    const node = describeNode(run, id);
    // There is no space for a candidate's vote count.
    const side = run.voters.filter((other) => !run.isCut(id, other)).length;
    const isSplit = node.isLeader && side < run.voters.length;
    const reach = isSplit && text.value.figure[side === 1 ? 'alone' : 'inMajority'];
    // The logs show the values.
    return { ...node, value: undefined, details: [node.details?.[0], reach] };
  };
  const actors = [
    { ...describe(first), x: 0.14, y: 0.1 },
    { ...describe(second), x: 0.86, y: 0.1 },
    { ...describe(third), x: 0.55, y: 0.92, card: { width: 120, rowCount: 1 } },
    { ...run.client(first, client('A')), x: 0.16, y: 0.92 },
    { ...run.client(second, client('B')), x: 0.88, y: 0.92 },
  ];
  return [
    network({ actors, ...links, minSize: { width: 366, height: 224 } }),
    logs({ rows: describeLogs(run), columns: 2, hasHistory: true, legend: null }),
  ];
}
