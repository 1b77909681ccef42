import { ln, type NodeId, type StepContext } from '../core/index.js';
import type { DetectorMessage, MemberUpdate } from './messages.js';
import { type DetectorState, getMemberStatusReport, type MemberState } from './state.js';

/**
 * The context in which the detector handles one event. Its `now` excludes the time for which the node was
 * paused.
 */
export type DetectorStepContext = StepContext<DetectorState, DetectorMessage>;

export const heartbeatTimerName = 'heartbeat';
/** Name of the timer that fires when a silence or suspicion must next be evaluated. */
export const suspicionCheckTimerName = 'evaluate';

type PiggybackedKey = 'incarnation' | 'suspectedIncarnation' | 'updates';
type Body = DetectorMessage extends infer Message
  ? Message extends DetectorMessage
    ? Omit<Message, PiggybackedKey>
    : never
  : never;

/**
 * Sends a message, adding this node's incarnation number, any suspicion of the receiver, and piggybacked
 * updates.
 */
export function send(step: DetectorStepContext, to: NodeId, body: Body): void {
  const { state } = step;
  const message = {
    ...body,
    incarnation: state.incarnation.current,
    suspectedIncarnation: suspectedIncarnation(state.members[to]),
    updates: takeUpdates(state, to),
  } as DetectorMessage;
  step.effects.push({ type: 'send', to, message });
}

function suspectedIncarnation(member: MemberState | undefined): number | null {
  return member === undefined || member.status === 'alive' ? null : member.incarnation;
}

/**
 * Picks the status updates to piggyback on a message, starting with those sent least often (SWIM section
 * 4.1). It skips updates about the receiver, which have their own field in the message.
 */
function takeUpdates(state: DetectorState, to: NodeId): MemberUpdate[] {
  const { members, options } = state;
  const left = (node: NodeId): number => members[node]?.toSend ?? 0;
  // The sort is stable, so ties go to the older update.
  const chosen = state.pendingUpdates.filter((node) => node !== to).sort((a, b) => left(b) - left(a));
  const updates = chosen.slice(0, options.updatesMax).flatMap((node) => {
    const member = members[node];
    if (member === undefined) return [];
    member.toSend -= 1;
    return [{ node, ...getMemberStatusReport(state, node) }];
  });
  state.pendingUpdates = state.pendingUpdates.filter((node) => left(node) > 0);
  return updates;
}

/**
 * Returns the number of messages on which an update is piggybacked: λ ln(n + 1), where n includes this node.
 */
export function getPiggybackLimit({ members, options }: DetectorState): number {
  return Math.ceil(options.lambda * ln(Object.keys(members).length + 2));
}
