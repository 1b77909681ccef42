import type { NodeId } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import { type BarRow, bars, type Span } from '../../../figure/parts/bars.js';
import { network } from '../../../figure/parts/network.js';
import { keepLatest, type TracedMessage } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { text } from './text.js';

/** Length of the time axis. */
const windowMs = 750;
/** Maximum number of heartbeats and of suspicions in a row. A hostile node could report any number. */
const maxMarks = 64;

/** Draws three nodes, and on a time axis what the last voter's failure detector receives from them. */
export function drawDetector(run: TracedRun, timeoutMs: number): Figure {
  const labels = text.value.figure;
  const [watched, observer = ''] = [run.voters.slice(0, 3), run.voters[3]];
  // The detector counts both kinds as a sign of life.
  const heartbeats = run
    .messages('Ping', 'Ack')
    .filter(({ from, to }) => to === observer && watched.includes(from));
  const listArrivalsFrom = (node?: NodeId) => listArrivals(heartbeats.filter(({ from }) => from === node));
  const actors = [
    ...watched.map((node, i) => ({
      ...run.node(node),
      ...({ x: 0.16 + 0.34 * i, y: 0.1 } as const),
      details: [run.isUp(node) && labels.running],
    })),
    {
      ...run.node(observer),
      x: 0.5,
      y: 0.9,
      card: { width: 132, rowCount: 1 },
      details: [labels.detector],
    } as const,
  ];
  const arrows = keepLatest(heartbeats.filter(({ kind, from }) => kind === 'Ping' && run.isUp(from))).map(
    (heartbeat) => {
      const delay = run.faults
        .filter((fault) => fault.kind === 'delay')
        .find(({ from }) => from === heartbeat.from);
      return {
        ...heartbeat,
        label: delay === undefined ? labels.heartbeat : labels.delay(delay.ms),
      };
    },
  );
  const startMs = Math.max((listArrivals(heartbeats)[0] ?? run.nowMs) - 10, run.nowMs - windowMs);
  const lastMs = listArrivalsFrom(watched[0]).at(-1) ?? run.nowMs;
  const timeline = bars({
    range: [startMs, startMs + windowMs],
    rows: watched.map((node) => describeRow(run, observer, node, listArrivalsFrom(node))),
    marks: [{ from: lastMs, to: lastMs + timeoutMs, tone: 'muted', label: labels.timeout(timeoutMs) }],
  });
  return [
    network({ actors, arrows, card: { width: 84, rowCount: 1 }, minSize: { width: 270, height: 200 } }),
    { ...timeline, minSize: { width: 290, height: 160 } },
  ];
}

function listArrivals(heartbeats: readonly TracedMessage[]): readonly number[] {
  return heartbeats
    .flatMap(({ fate, tracked }) => (fate === 'delivered' ? (tracked?.endMs ?? []) : []))
    .sort((a, b) => a - b);
}

/**
 * Returns a node's heartbeats and the periods in which it was suspected. A false suspicion is red. As in a textbook
 * detector, a period ends at the next heartbeat. The real detector also waits for SWIM's refutation.
 */
function describeRow(run: TracedRun, observer: NodeId, node: NodeId, ticks: readonly number[]): BarRow {
  const labels = text.value.figure;
  const suspected = run
    .notes('node-suspected', observer)
    .flatMap((note) => (note.data['node'] === node ? run.getTimeMs(note) : []));
  const findEnd = (from: number) => ticks.find((ms) => ms > from);
  const spans = suspected.slice(-maxMarks).map(
    (from): Span => ({
      from,
      to: findEnd(from) ?? run.nowMs,
      tone: run.isUp(node) ? 'fault' : 'muted',
    }),
  );
  const suspicion = run.isUp(node) ? labels.falselySuspected : labels.suspected;
  const trust = suspected.length > 0 ? labels.trustedAgain : labels.trusted;
  return {
    label: labels.heartbeatsOf(run.nameOf(node)),
    value: spans.some(({ from }) => findEnd(from) === undefined) ? suspicion : trust,
    spans,
    ticks: ticks.slice(-maxMarks),
  };
}
