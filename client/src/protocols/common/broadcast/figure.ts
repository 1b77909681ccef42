import type { TrackedBroadcast } from '../../../cluster/state/narration/narration-state.js';
import { findSentContent } from '../../../cluster/state/view-state/log-entries.js';
import type { TrackedMessage } from '../../../cluster/state/view-state/state.js';
import type { Detail } from '../../../figure/parts/details.js';
import type { DrawnRun, ProtocolFigure, ReportedNode } from '../../protocol-figure.js';
import { createValueCell, describeBackground, unknownValue } from '../figure.js';
import { labelsText } from '../text.js';

export const broadcastFigure: ProtocolFigure = {
  describeNode(node, run) {
    return {
      role: describeProgress(node, run),
      value: run.state.deliveries.get(node.id)?.shown.at(-1)?.preview,
      status: describeSuspects(node, run),
    };
  },
  describeMessage(message, run) {
    const { kind, entries } = message.info;
    return entries === 0
      ? describeBackground(message)
      : { label: kind, value: findSentContent(message)?.text ?? findCarried(message, run)?.text };
  },
  getLog({ id }, { state }) {
    const { before = 0, shown = [] } = state.deliveries.get(id) ?? {};
    return {
      length: before + shown.length,
      getCell(index) {
        if (index <= before) return { text: unknownValue, tone: 'muted', isCommitted: true };
        const delivery = shown[index - before - 1];
        return delivery === undefined ? {} : { ...createValueCell(delivery.preview, true), id: delivery.id };
      },
    };
  },
  getLogHeading: () => labelsText.value.headings.delivered,
  /** Returns the copy of the latest broadcast that reached each node first, or else its latest repair. */
  listTrail(run) {
    const latest = findLatest(run);
    if (latest === undefined) return [];
    const [first, repairs] = [new Map<string, TrackedMessage>(), new Map<string, TrackedMessage>()];
    for (const message of run.state.completed) {
      const { to, end, info } = message;
      const isNew = info.entries > 0 && end === 'delivered' && to !== latest.origin && !first.has(to);
      const sender = latest.deliveredBy.get(to)?.relayedBy ?? latest.origin;
      if (!isNew || (latest.deliveredBy.has(to) && message.from !== sender)) continue;
      const carried = findCarried(message, run);
      if (carried === latest) first.set(to, message);
      else if (carried === undefined && latest.deliveredBy.has(to)) repairs.set(to, message);
    }
    return [...new Map([...repairs, ...first]).values()];
  },
};

function findLatest({ state }: DrawnRun): TrackedBroadcast | undefined {
  return [...state.narration.broadcasts.values()].at(-1);
}

/** Returns the broadcast that a message carries. A message names it by its id, or by its origin and number. */
function findCarried({ from, info }: TrackedMessage, { state }: DrawnRun): TrackedBroadcast | undefined {
  const { broadcasts } = state.narration;
  const { message, origin = from, sequence } = info.summary;
  if (typeof message === 'string') return broadcasts.get(message);
  let carried: TrackedBroadcast | undefined;
  for (const [id, each] of broadcasts)
    if (each.origin === origin && id.endsWith(`/${sequence}`)) carried = each;
  return carried;
}

/** Says whether a node has the latest broadcast, and who relayed it. */
function describeProgress({ id }: ReportedNode, run: DrawnRun): string {
  const text = labelsText.value;
  const latest = findLatest(run);
  if (latest === undefined) return '';
  if (latest.origin === id) return text.sender(latest.text);
  const delivery = latest.deliveredBy.get(id);
  if (delivery === undefined) return text.notDelivered(latest.text);
  const { relayedBy = '' } = delivery;
  return run.state.nodes.has(relayedBy)
    ? text.relayed(latest.text, run.nameOf(relayedBy))
    : text.delivered(latest.text);
}

function describeSuspects({ observation }: ReportedNode, { state, nameOf }: DrawnRun): Detail | undefined {
  const text = labelsText.value;
  const names = String(observation.detail['suspects'])
    .split(' ')
    .filter((id) => state.nodes.has(id))
    .map(nameOf)
    .sort();
  if (names.length === 0) return undefined;
  return { text: names.length > 2 ? text.suspectsMany(names.length) : text.suspects(names) };
}
