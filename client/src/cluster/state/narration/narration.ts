import { isLeader, type NodeId, serverInstanceName } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { isDown, type NodeInput, type NodeKnowledge, reduceNodes } from '../../../room/observation/index.js';
import {
  type EventTime,
  markLeadershipEnded,
  type TimelineEvent,
  withTimelineEvent,
} from '../timeline/timeline-events.js';
import type { TraceRules } from '../trace-rules.js';
import { findCutLinksReportedByMajority } from './cuts.js';
import { applyWrittenEntries, detectCommits, detectOverwrites } from './log-entries.js';
import type { Narration } from './narration-state.js';
import { addProposal, hasEquivocated } from './proposals.js';

const maxNotes = 256;

/** Returns the summary of the run (the narration) updated with one trace event. This function is pure. */
export function applyTraceEvent(
  rules: TraceRules,
  narration: Narration,
  event: TraceEvent,
  when: EventTime,
): Narration {
  const updated = applyNodeInput(rules, narration, { type: 'trace', event }, when);
  if (event.instance !== serverInstanceName && event.type !== 'crashed') return updated;
  const next = applyCommonEvent(rules, updated, event, when);
  return rules.narrate?.(next, event, when) ?? next;
}

function applyCommonEvent(
  rules: TraceRules,
  narration: Narration,
  event: TraceEvent,
  when: EventTime,
): Narration {
  switch (event.type) {
    case 'started':
      return event.isDiskLost ? markDiskLost(narration, event.node, when) : narration;
    case 'entryText':
      return applyWrittenEntries(rules, narration, event, when);
    case 'proposed':
      return applyProposal(narration, event, when);
    case 'note':
      return event.code === 'submitted' || rules.keptNotes?.includes(event.code)
        ? withNote(narration, event, when)
        : narration;
    case 'cuts': {
      const cuts = new Map(narration.cuts).set(event.node, event);
      const cut = findCutLinksReportedByMajority({ ...narration, cuts }) ?? narration.cut;
      const hasChanged = cut.join() !== narration.cut.join();
      return withTimelineEvent(
        { ...narration, cuts, cut },
        hasChanged ? { ...when, kind: 'cut', links: cut } : null,
      );
    }
    default:
      return narration;
  }
}

/** Marks a node's restart as one with an empty disk. An earlier event of the new incarnation may have added the restart. */
function markDiskLost(narration: Narration, node: NodeId, when: EventTime): Narration {
  const { events } = narration;
  const last = events.findLast((event) =>
    event.kind === 'crashed' ? event.nodes.includes(node) : event.kind === 'restarted' && event.node === node,
  );
  const loss = { ...when, kind: 'restarted', node, isDiskLost: true } as const;
  return last?.kind === 'restarted' && !last.isReconnection
    ? { ...narration, events: events.with(events.indexOf(last), { ...last, isDiskLost: true }) }
    : withTimelineEvent(narration, loss);
}

/** Returns the narration with one input applied to its table of nodes, and the timeline events that this causes. */
export function applyNodeInput(
  rules: TraceRules,
  narration: Narration,
  input: NodeInput,
  when: EventTime,
): Narration {
  const node = 'event' in input ? input.event.node : input.node;
  const nodeTable = reduceNodes(narration.nodeTable, input, when.seenMs);
  const [before, after] = [narration.nodeTable.get(node), nodeTable.get(node)];
  if (after === undefined || after === before) return narration;
  let next = withTimelineEvent(
    { ...narration, nodeTable },
    before ? findOutageEvent(node, before, after, when) : null,
  );
  const [ended, begun] = [before, after].map((known) =>
    rules.hasLeader && known?.kind === 'up' && isLeader(node, known.observation)
      ? known.observation.epoch
      : undefined,
  );
  if (ended !== begun && ended !== undefined)
    next = { ...next, events: markLeadershipEnded(next.events, node, when.atMs) };
  if (ended !== begun && begun !== undefined)
    next = withTimelineEvent(next, { ...when, kind: 'elected', node, epoch: begun, untilMs: null });
  if (after.observation === before?.observation) return next;
  next = detectJoins(next, node, before?.observation?.voters, when);
  // An entry that a node has lost in a crash was not overwritten.
  const earlier = before?.traced?.incarnation === after.incarnation ? before.observation : null;
  return detectCommits(detectOverwrites(next, node, earlier, when), when);
}

/** Records the voters that a node's latest report has added to its `earlier` ones. */
function detectJoins(
  narration: Narration,
  node: NodeId,
  earlier: readonly NodeId[] | undefined,
  when: EventTime,
): Narration {
  const { nodeTable, joins } = narration;
  const voters = nodeTable.get(node)?.observation?.voters;
  if (earlier === undefined || voters === undefined) return narration;
  // To a newcomer, the founding voters are new as well.
  const added = voters
    .filter((voter) => !earlier.includes(voter) && !joins.has(voter) && nodeTable.has(voter))
    .filter((voter) => voter === node || earlier.includes(node));
  if (added.length === 0) return narration;
  return { ...narration, joins: new Map([...joins, ...added.map((voter) => [voter, when] as const)]) };
}

/** Returns the crash or the return of a server that a change of its entry shows, if any. */
function findOutageEvent(
  node: NodeId,
  before: NodeKnowledge,
  after: NodeKnowledge,
  when: EventTime,
): TimelineEvent | null {
  if (before.firstIncarnation === 0) return null;
  if (after.incarnation > before.incarnation) return { ...when, kind: 'restarted', node };
  if (after.change !== before.change && after.change?.kind === 'back')
    return { ...when, kind: 'restarted', node, isReconnection: true };
  const hasCrashed = isDown(after) && !isDown(before) && after.ending?.kind !== 'stopped';
  return hasCrashed ? { ...when, kind: 'crashed', nodes: [node] } : null;
}

function applyProposal(
  narration: Narration,
  event: Extract<TraceEvent, { readonly type: 'proposed' }>,
  when: EventTime,
): Narration {
  const { node, epoch } = event;
  const proposals = addProposal(narration.proposals, node, event, when.seenMs);
  const next = { ...narration, proposals };
  const led = narration.events.findLast(
    (timelineEvent) => timelineEvent.kind === 'elected' && timelineEvent.epoch === epoch,
  );
  return led?.kind === 'elected' && hasEquivocated(proposals, epoch, led.node)
    ? withTimelineEvent(next, { ...when, kind: 'equivocation', node: led.node, epoch })
    : next;
}

/** Returns the narration with a note added to `notes`, from which a protocol can explain later states. */
export function withNote(
  narration: Narration,
  { node, code, data }: Extract<TraceEvent, { readonly type: 'note' }>,
  { seenMs }: EventTime,
): Narration {
  return { ...narration, notes: [...narration.notes, { node, code, data, seenMs }].slice(-maxNotes) };
}
