import type { NodeId } from '@quorate/protocols/core';
import type { Figure, Panel } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { bars } from '../../../figure/parts/bars.js';
import { clock, type Detail } from '../../../figure/parts/details.js';
import { network } from '../../../figure/parts/network.js';
import { figureText } from '../../../figure/text.js';
import { keepLatest } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import { text } from './text.js';

/** How long an acceptor's grant lasts. It is also the election timeout. */
export const grantMs = 440;
/** The clock drift that the protocol is configured to tolerate. */
export const driftPercent = 10;
/** How long the lease lasts on the leader's clock. */
export const leaseMs = Math.round(grantMs / (1 + driftPercent / 100));

/** Draws the old leader with a reader, the other two nodes with a writer, and the lease on a time axis. */
export function drawLease(run: TracedRun): Figure {
  return drawNodes(run, false);
}

/** Adds the read whose reply the learner predicts. */
export function drawQuestion(run: TracedRun): Figure {
  return drawNodes(run, true);
}

function drawNodes(run: TracedRun, isQuestion: boolean): Figure {
  const [leader = '', successor = '', third = ''] = run.voters;
  const labels = text.value.figure;
  const isPartitioned = run.isCut(leader, successor);
  // The learner predicts what the cut-off leader does with a read.
  const isAnswerHidden = isPartitioned && !describeRead(run).some(({ from }) => from === leader);
  const renewal = keepLatest(
    run
      .messages('Heartbeat', 'HeartbeatAck')
      .filter(({ from, to, fate }) => fate === 'delivered' && [from, to].every((end) => end !== third)),
  );
  const actors = [
    {
      ...describeNode(run, leader, describeLeaseClock(run).slice(0, isAnswerHidden ? 1 : 2)),
      x: 0.22,
      y: 0.1,
    },
    { ...describeNode(run, successor, describeGrantClock(run)), x: 0.78, y: 0.9 },
    { ...describeNode(run, third), x: 1, y: 0.1, card: { width: 64, rowCount: 1 } },
    { ...run.client(leader, labels.reader), x: 0.22, y: 0.92 },
    { ...run.client(successor, labels.writer), x: 0.66, y: 0.1 },
  ];
  const isAsking = isQuestion && describeWrite(run).some(({ from }) => from === successor);
  const question: Arrow = {
    id: 'read',
    from: run.client(leader).id,
    to: leader,
    fate: 'ready',
    label: labels.read,
  };
  const arrows = isPartitioned
    ? [...describeWrite(run), ...describeRead(run), ...(isAsking ? [question] : [])]
    : renewal.map((message) => ({
        ...message,
        label: message.kind === 'Heartbeat' ? 'Heartbeat' : labels.grant,
      }));
  return [
    network({
      actors,
      arrows,
      card: { width: 174, rowCount: 3 },
      isNumbered: true,
      partitionAt: isPartitioned ? 0.5 : undefined,
      minSize: { width: 360, height: 260 },
    }),
    drawTimeAxis(run),
  ];
}

function describeNode(run: TracedRun, id: NodeId, details: readonly Detail[] = []): Actor {
  const state = run.observe(id);
  return {
    ...run.node(id),
    value: run.getAppliedCommand(id),
    tone: findValueTone(run.getAppliedCommand(id)),
    isLeader: state?.leader === id,
    details,
  };
}

/** Returns the old leader's last heartbeat that its successor received. */
function findRenewal(run: TracedRun) {
  const [leader, successor] = run.voters;
  return run
    .messages('Heartbeat')
    .findLast(({ from, to, fate }) => from === leader && to === successor && fate === 'delivered')?.tracked;
}

function getLeaseEndMs(run: TracedRun): number {
  return run.view.nodes.get(run.voters[0] ?? '')?.leases.heldUntilMs ?? 0;
}

function getClockRate({ faults }: TracedRun): number {
  return faults.find((fault) => fault.kind === 'clock')?.rate ?? 1;
}

/** Returns the old leader's dial. It stops at a read under the lease, which may expire before the reply arrives. */
function describeLeaseClock(run: TracedRun): readonly Detail[] {
  const read = run.notes('read-by-lease', run.voters[0]).at(-1);
  const atMs = read === undefined ? run.nowMs : run.getTimeMs(read);
  return describeDial(
    text.value.figure.ownLease,
    text.value.figure.readsAlone,
    leaseMs - (getLeaseEndMs(run) - atMs) * getClockRate(run),
    leaseMs,
  );
}

/** Returns the dial of the successor's grant to the old leader, until the successor leads. */
function describeGrantClock(run: TracedRun): readonly Detail[] {
  const [, successor = ''] = run.voters;
  if (run.observe(successor)?.leader === successor) return [{ text: text.value.figure.newLeader }];
  return describeDial(
    text.value.figure.grant,
    text.value.figure.refusesOthers,
    run.nowMs - (findRenewal(run)?.endMs ?? 0),
    grantMs,
  );
}

/** Returns a timer's dial and, until it expires, its `effect` on the node. */
function describeDial(name: string, effect: string, elapsedMs: number, totalMs: number): readonly Detail[] {
  const { expired, elapsed } = text.value.figure;
  if (elapsedMs >= totalMs) return [clock(1, expired(name))];
  return [
    clock(elapsedMs / totalMs, elapsed(name, Math.max(0, Math.round(elapsedMs)), totalMs)),
    { text: effect, tone: 'plain', isBold: true },
  ];
}

function describeRead(run: TracedRun): readonly Arrow[] {
  const [leader = ''] = run.voters;
  const labels = text.value.figure;
  const sinceClock = run.eventsOf('cuts', leader).at(-1)?.clock ?? Number.POSITIVE_INFINITY;
  const value = run.getCommand(Number(run.notes('read-by-lease', leader).at(-1)?.data['index']));
  return run
    .getClientExchange(leader)
    .filter((message) => message.clock >= sinceClock)
    .map((message) =>
      message.to === leader
        ? { ...message, label: labels.read }
        : { ...message, label: value && labels.stale(value), tone: 'fault' },
    );
}

function describeWrite(run: TracedRun): readonly Arrow[] {
  const [, successor = ''] = run.voters;
  const label = text.value.figure.write(run.getCommand(2) ?? '');
  return run.getClientExchange(successor).map((message) => ({
    ...message,
    tone: findValueTone(run.getCommand(2)),
    label: message.to === successor ? label : 'OK',
  }));
}

function drawTimeAxis(run: TracedRun): Panel {
  const [leader = '', successor = ''] = run.voters;
  const labels = text.value.figure;
  const renewal = findRenewal(run);
  const from = renewal?.sentMs ?? run.nowMs;
  const grants =
    renewal?.endMs == null
      ? []
      : [{ from: renewal.endMs, to: renewal.endMs + grantMs, tone: 'muted' as const }];
  const elected = run.eventsOf('role', successor).find((event) => event.role === 'leading');
  const leading = { from: elected === undefined ? run.nowMs : run.getTimeMs(elected), to: run.nowMs };
  const overlap = { from: leading.from, to: Math.min(run.nowMs, getLeaseEndMs(run)) };
  return bars({
    range: [from, Math.max(from + 1.7 * grantMs, run.nowMs)],
    rows: [
      {
        label: labels.lease(run.nameOf(leader), Math.round(100 - 100 * getClockRate(run))),
        spans: [{ from, to: getLeaseEndMs(run), tone: 'muted' }],
      },
      {
        label: (elected === undefined ? labels.grantOf : labels.leads)(run.nameOf(successor)),
        spans: [...grants, { ...leading, tone: 'plain' }],
      },
    ],
    marks: [
      overlap.to > overlap.from && describeRead(run).length > 0
        ? { ...overlap, tone: 'fault', label: labels.overlap }
        : { from: run.nowMs, to: run.nowMs, tone: 'plain', label: figureText.value.now },
    ],
  });
}
