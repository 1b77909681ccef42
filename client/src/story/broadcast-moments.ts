import { broadcastName, forgetOldest, type NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { Moment, When } from './moments.js';
import type { Story } from './story.js';

/** A broadcast message, with its sender, the sender's incarnation and the nodes that have delivered it. */
export type Broadcast = {
  readonly origin: NodeId;
  readonly life: number;
  readonly text: string;
  readonly at: ReadonlySet<NodeId>;
};

/** Maximum number of broadcasts to track. The oldest are evicted first. */
const broadcastsMax = 64;

/**
 * Applies a `delivery` trace event. Returns the updated narration and the resulting timeline event, if any.
 */
export function hearDelivery(
  story: Story,
  event: Extract<TraceEvent, { readonly type: 'delivery' }>,
  when: When,
): readonly [Story, Moment | null] {
  const { node, life, origin, preview: text } = event;
  const { members, broadcasts } = story;
  const name = broadcastName(event);
  const known = broadcasts.get(name);
  // Ignore deliveries from consensus protocols, which also deliver committed commands, and messages that the
  // node already delivered in an earlier incarnation.
  const isOther = ![...members.values()].some(({ role }) => role === 'member');
  if (isOther || known?.at.has(node) === true || (known === undefined && event.isRecovered))
    return [story, null];
  const lifeThen = node === origin ? life : (members.get(origin)?.life ?? 0);
  const now: Broadcast = { origin, life: lifeThen, text, ...known, at: new Set(known?.at).add(node) };
  const next = new Map(broadcasts).set(name, now);
  forgetOldest(next, broadcastsMax);
  const isAtAll = [...members].every(([id, { isUp }]) => !isUp || now.at.has(id));
  const moment: Moment | null = isAtAll
    ? { ...when, kind: 'all-have', node: origin, text }
    : known === undefined
      ? { ...when, kind: 'said', node: origin, text, count: 1 }
      : null;
  return [{ ...story, broadcasts: next }, moment];
}
