import { getOwn } from '@quorate/protocols/core';
import type { TrackedMessage, ViewState } from '../../cluster/state/view-state/state.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import {
  getKind,
  type Standing,
  type TimedArrow,
  type TimedEvent,
} from '../../figure/parts/sequence-columns.js';
import { figureText } from '../../figure/text.js';
import { replyKinds } from '../../figure/traced-messages.js';
import type { ProtocolFigure } from '../../protocols/protocol-figure.js';
import type { ProtocolText } from '../../protocols/protocol-text.js';
import { messagesText } from '../text.js';

/** The part of a run that the diagram shows: these nodes, up to this cluster time. */
type Scope = { readonly nodes: readonly string[]; readonly untilMs: number };

/** Whether each message is routine, as most are. Classifying one can search the whole history. */
const routine = new WeakMap<TrackedMessage, boolean>();
/** The most messages that belong to no phase. They are counted apart, so that they cannot push a phase out. */
const maxOtherMessages = 60;

/** Returns enough messages for two commands under PBFT, each of which has two rounds from all to all. */
function getMaxPhaseMessages(nodeCount: number): number {
  return Math.max(200, 4 * nodeCount ** 2);
}

type Messages = Pick<ViewState, 'completed' | 'flights' | 'held' | 'eventLog'>;

/** How the run's protocol describes its messages. */
type Describer = {
  readonly phaseKinds?: ProtocolFigure['phaseKinds'];
  toArrow(message: TrackedMessage): Arrow & {
    readonly heading: string;
    readonly isIdempotent?: boolean;
    readonly isRequest?: boolean;
    readonly isExtra?: boolean;
  };
};

/** Returns the latest messages other than routine traffic, newest first. Only a new message takes time to examine. */
export function listNotableMessages(
  { completed, flights, held }: Messages,
  { nodes, untilMs }: Scope,
  { toArrow, phaseKinds }: Describer,
): readonly TrackedMessage[] {
  const notable: TrackedMessage[] = [];
  const room = { phase: getMaxPhaseMessages(nodes.length), other: maxOtherMessages };
  for (const message of [...completed, ...flights.values(), ...held.values()].reverse()) {
    const { from, to, sentMs, info } = message;
    if (room.phase === 0) break;
    if (routine.get(message) || sentMs > untilMs) continue;
    if (from === to || !nodes.includes(from) || !nodes.includes(to)) continue;
    const share = phaseKinds?.includes(info.kind) === false ? 'other' : 'phase';
    if (room[share] === 0) continue;
    if (!routine.has(message)) routine.set(message, toArrow(message).isFaint === true);
    if (routine.get(message)) continue;
    notable.push(message);
    room[share] -= 1;
  }
  return notable;
}

function findStanding(kind: string, isRequest: boolean, { phaseKinds }: Describer): Standing | undefined {
  if (phaseKinds === undefined) return undefined;
  if (phaseKinds.includes(kind)) return 'phase';
  return isRequest || replyKinds.includes(kind) ? 'client' : 'extra';
}

/** Returns the latest messages, without heartbeats and without the retransmissions that fail again or change nothing. */
export function listRecentArrows(view: Messages, scope: Scope, describer: Describer): readonly TimedArrow[] {
  const [{ held, eventLog }, { untilMs }] = [view, scope];
  const arrows: (TimedArrow & { readonly content: string | null })[] = [];
  const restarts = eventLog.filter(({ code }) => code === 'restarted' || code === 'disk-lost');
  for (const message of listNotableMessages(view, scope, describer)) {
    const { id, from, to, sentMs } = message;
    const { isIdempotent, isRequest = false, isExtra, heading, ...described } = describer.toArrow(message);
    // A copy matters if a fault has touched it, or if its receiver may have forgotten the original.
    const isUntouched = !held.has(id) && message.reason !== 'forged' && message.appliedFaults.length === 0;
    const incarnation = restarts.filter(({ node, atMs }) => node === to && atMs <= sentMs).length;
    const content =
      isIdempotent && isUntouched ? JSON.stringify([from, to, incarnation, message.info]) : null;
    const arrow = {
      ...described,
      heading: getKind(heading),
      standing: isExtra ? 'extra' : findStanding(message.info.kind, isRequest, describer),
      content,
      sentMs,
      sentLocalMs: message.sentLocalMs,
      endLocalMs: message.endLocalMs,
      endMs: Math.min(message.endMs ?? untilMs, untilMs),
    };
    if (arrow.isFaint) routine.set(message, true);
    else if (held.has(id)) arrows.push({ ...arrow, fate: 'held', tracked: undefined });
    // Unlike one in flight, a ready message has no moving marker.
    else
      arrows.push(
        arrow.fate === 'inFlight' || arrow.endMs !== message.endMs ? { ...arrow, fate: 'ready' } : arrow,
      );
  }
  const lost = new Set<string>();
  // A copy adds nothing once its original has arrived, or while that is on its way.
  const originals = new Set<string | null>();
  return arrows.reverse().filter(({ from, to, label, fate, content }) => {
    if (originals.has(content)) return false;
    if (fate !== 'lost' && content !== null) originals.add(content);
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
  return eventLog.flatMap(({ node: at, atMs, localMs, code, data }): readonly TimedEvent[] => {
    if (atMs > untilMs || !nodes.includes(at)) return [];
    const place = { at, atMs, localMs };
    if (code === 'crashed') return [{ ...place, text: figureText.value.crashed, tone: 'fault' }];
    if (code === 'restarted') return [{ ...place, text: messagesText.value.restarted }];
    if (code === 'disk-lost') return [{ ...place, text: messagesText.value.diskLost, tone: 'fault' }];
    const [kind, role = ''] = code.split(':');
    if (kind !== 'role' || (data['leader'] ?? at) !== at) return [];
    return [{ ...place, text: getOwn(roles, role) ?? role }];
  });
}
