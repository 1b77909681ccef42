import { getOwn } from '@quorate/protocols/core';
import type { TrackedMessage, ViewState } from '../../cluster/state/view-state/state.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import type { TimedArrow, TimedEvent } from '../../figure/parts/sequence-columns.js';
import { figureText } from '../../figure/text.js';
import type { ProtocolText } from '../../protocols/protocol-text.js';
import { messagesText } from '../text.js';

/** The part of a run that the diagram shows: these nodes, up to this cluster time. */
type Scope = { readonly nodes: readonly string[]; readonly untilMs: number };

/** Enough messages for one command under PBFT with nine nodes. */
const maxMessages = 200;
/** Whether each message is routine, as most are. Classifying one can search the whole history. */
const routine = new WeakMap<TrackedMessage, boolean>();

type Messages = Pick<ViewState, 'completed' | 'flights' | 'held' | 'eventLog'>;
type ToArrow = (message: TrackedMessage) => Arrow & { readonly isIdempotent?: boolean };

/** Returns the latest messages other than routine traffic, newest first. Only a new message takes time to examine. */
export function listNotableMessages(
  { completed, flights, held }: Messages,
  { nodes, untilMs }: Scope,
  toArrow: ToArrow,
): readonly TrackedMessage[] {
  const notable: TrackedMessage[] = [];
  for (const message of [...completed, ...flights.values(), ...held.values()].reverse()) {
    const { from, to, sentMs } = message;
    if (notable.length === maxMessages) break;
    if (
      routine.get(message) ||
      sentMs > untilMs ||
      from === to ||
      !nodes.includes(from) ||
      !nodes.includes(to)
    )
      continue;
    if (!routine.has(message)) routine.set(message, toArrow(message).isFaint === true);
    if (!routine.get(message)) notable.push(message);
  }
  return notable;
}

/** Returns the latest messages, without heartbeats and without the retransmissions that fail again or change nothing. */
export function listRecentArrows(view: Messages, scope: Scope, toArrow: ToArrow): readonly TimedArrow[] {
  const [{ held, eventLog }, { untilMs }] = [view, scope];
  const arrows: (TimedArrow & { readonly content: string | null })[] = [];
  const restarts = eventLog.filter(({ code }) => code === 'restarted');
  for (const message of listNotableMessages(view, scope, toArrow)) {
    const { id, from, to, sentMs } = message;
    const { isIdempotent, ...described } = toArrow(message);
    // A copy matters if a fault has touched it, or if its receiver may have forgotten the original.
    const isUntouched = !held.has(id) && message.reason !== 'forged' && message.appliedFaults.length === 0;
    const incarnation = restarts.filter(({ node, atMs }) => node === to && atMs <= sentMs).length;
    const content =
      isIdempotent && isUntouched ? JSON.stringify([from, to, incarnation, message.info]) : null;
    const arrow = { ...described, content, sentMs, endMs: Math.min(message.endMs ?? untilMs, untilMs) };
    if (arrow.isFaint) routine.set(message, true);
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
  { roles }: ProtocolText,
): readonly TimedEvent[] {
  return eventLog.flatMap(({ node: at, atMs, code, data }): readonly TimedEvent[] => {
    if (atMs > untilMs || !nodes.includes(at)) return [];
    if (code === 'crashed') return [{ at, atMs, text: figureText.value.crashed, tone: 'fault' }];
    if (code === 'restarted') return [{ at, atMs, text: messagesText.value.restarted }];
    const [kind, role = ''] = code.split(':');
    if (kind !== 'role' || (data['leader'] ?? at) !== at) return [];
    return [{ at, atMs, text: getOwn(roles, role) ?? role }];
  });
}
