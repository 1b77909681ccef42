import { getOwn } from '@quorate/protocols/core';
import type { TrackedMessage, ViewState } from '../../cluster/state/view-state/state.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import type { TimedArrow, TimedEvent } from '../../figure/parts/sequence-order.js';
import { figureText } from '../../figure/text.js';
import type { ProtocolText } from '../../protocols/protocol-text.js';
import { messagesText } from '../text.js';

/** The part of a run that the diagram shows: these nodes, up to this cluster time. */
type Scope = { readonly nodes: readonly string[]; readonly untilMs: number };

/** Enough messages to fill the diagram with all-to-all rounds of nine nodes. */
const maxMessages = 400;
/** The messages that are known to be routine. Most are, and classifying one can search the whole history. */
const routine = new WeakSet<TrackedMessage>();

/** Returns the latest messages, without heartbeats and without the retransmissions that fail again or change nothing. */
export function listRecentArrows(
  { completed, flights, held, eventLog }: Pick<ViewState, 'completed' | 'flights' | 'held' | 'eventLog'>,
  { nodes, untilMs }: Scope,
  toArrow: (message: TrackedMessage) => Arrow & { readonly isIdempotent?: boolean },
): readonly TimedArrow[] {
  const arrows: (TimedArrow & { readonly content: string | null })[] = [];
  const restarts = eventLog.filter(({ code }) => code === 'restarted');
  for (const message of [...completed, ...flights.values(), ...held.values()].reverse()) {
    const { id, from, to, sentMs } = message;
    if (arrows.length === maxMessages) break;
    if (
      routine.has(message) ||
      sentMs > untilMs ||
      from === to ||
      !nodes.includes(from) ||
      !nodes.includes(to)
    )
      continue;
    const { isIdempotent, ...described } = toArrow(message);
    // A copy matters if a fault has touched it, or if its receiver may have forgotten the original.
    const isUntouched = !held.has(id) && message.reason !== 'forged' && message.appliedFaults.length === 0;
    const incarnation = restarts.filter(({ node, atMs }) => node === to && atMs <= sentMs).length;
    const content =
      isIdempotent && isUntouched ? JSON.stringify([from, to, incarnation, message.info]) : null;
    const arrow = { ...described, content, sentMs, endMs: Math.min(message.endMs ?? untilMs, untilMs) };
    if (arrow.isFaint) routine.add(message);
    else if (held.has(id)) arrows.push({ ...arrow, fate: 'held', tracked: undefined });
    // Unlike one in flight, a ready message has no moving marker.
    else
      arrows.push(
        arrow.fate === 'inFlight' || arrow.endMs !== message.endMs ? { ...arrow, fate: 'ready' } : arrow,
      );
  }
  const lost = new Set<string>();
  const delivered = new Set<string | null>();
  return arrows.reverse().filter(({ from, to, label, fate, content }) => {
    if (delivered.has(content)) return false;
    if (fate === 'delivered' && content !== null) delivered.add(content);
    const key = `${from} ${to} ${label}`;
    if (fate === 'delivered') lost.delete(key);
    if (lost.has(key)) return false;
    if (fate === 'lost') lost.add(key);
    return true;
  });
}

/** Returns the nodes' crashes and restarts, and their changes of role other than following a leader. */
export function listLaneEvents(
  { eventLog }: ViewState,
  { nodes, untilMs }: Scope,
  { roles, wording }: ProtocolText,
): readonly TimedEvent[] {
  return eventLog.flatMap(({ node: at, atMs, code, data, epoch }): readonly TimedEvent[] => {
    if (atMs > untilMs || !nodes.includes(at)) return [];
    if (code === 'crashed') return [{ at, atMs, text: figureText.value.crashed, tone: 'fault' }];
    if (code === 'restarted') return [{ at, atMs, text: messagesText.value.restarted }];
    const [kind, role = ''] = code.split(':');
    if (kind !== 'role' || (data['leader'] ?? at) !== at) return [];
    return [{ at, atMs, text: `${getOwn(roles, role) ?? role}, ${wording.epochLabel(epoch)}` }];
  });
}
