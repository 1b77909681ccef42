import type { MessageId } from '@quorate/shared/trace';
import type { Broadcast } from './broadcast-moments.js';
import { type Lives, livesIn, newsMs } from './headline.js';
import type { Story } from './story.js';

/**
 * The headline for a broadcast protocol. `of` is the number of running nodes, and `has` is how many of them
 * have delivered the message.
 */
export type BroadcastHeadline =
  | { readonly kind: 'nothing' }
  | (Pick<Broadcast, 'origin' | 'text'> & { readonly has: number; readonly of: number } & (
        | { readonly kind: 'all-have' }
        /**
         * The message is still spreading. If `isSenderDown`, its sender has crashed, but some nodes may yet
         * receive it.
         */
        | { readonly kind: 'spreads'; readonly isGone: boolean }
        /**
         * The sender has crashed and no other node relays the message, so some nodes will never deliver it.
         */
        | { readonly kind: 'half-way' }
      ))
  | (Lives & { readonly up: number });

/** The name of the running protocol and the messages that are still in flight. */
export type Spreading = {
  readonly protocol: string | null;
  readonly underWay: ReadonlyMap<MessageId, unknown>;
};

/**
 * Returns whether only the original sender transmits a message in this protocol, as in best-effort broadcast.
 */
export function tellsAlone(protocol: string | null | undefined): boolean {
  return protocol === 'best-effort';
}

/**
 * How long to wait after a sender crashes for its last messages to appear in the trace, in ms on this tab's
 * clock.
 */
const lastWordsMs = 1_000;

/**
 * Returns the headline for a broadcast run: a recent crash or restart, or else how many nodes have delivered
 * the latest message. `nowMs` is on this tab's clock.
 */
export function broadcastHeadline(story: Story, spreading: Spreading, nowMs: number): BroadcastHeadline {
  const { members, broadcasts, moments } = story;
  const running = [...members].flatMap(([node, { isUp }]) => (isUp ? [node] : []));
  const last = [...broadcasts.values()].at(-1);
  const counted = last && {
    origin: last.origin,
    text: last.text,
    has: running.filter((node) => last.at.has(node)).length,
    of: running.length,
  };
  if (last !== undefined && counted !== undefined && isLeftHalfWay(story, last, spreading, nowMs))
    return { kind: 'half-way', ...counted };
  const isOpen = counted !== undefined && counted.has < counted.of;
  const news = moments.at(-1);
  // With no node running, "all have delivered it" would be true only vacuously.
  const lives = running.length === 0 || nowMs - (news?.seenMs ?? 0) < newsMs ? livesIn(story, news) : null;
  if (lives !== null && !(isOpen && lives.nodes.includes(counted.origin)))
    return { ...lives, up: running.length };
  if (counted === undefined) return { kind: 'nothing' };
  if (!isOpen) return { kind: 'all-have', ...counted };
  return { kind: 'spreads', ...counted, isGone: members.get(counted.origin)?.isUp === false };
}

/**
 * Returns whether some running node will never deliver the broadcast: the protocol does not relay, the sender
 * has crashed, and none of the sender's messages is still in flight.
 */
export function isLeftHalfWay(
  { members, moments }: Story,
  { origin, life, at }: Broadcast,
  { protocol, underWay }: Spreading,
  nowMs: number,
): boolean {
  const sender = members.get(origin);
  const crash = moments.findLast((moment) => moment.kind === 'crashed' && moment.nodes.includes(origin));
  return (
    tellsAlone(protocol) &&
    sender !== undefined &&
    (!sender.isUp || sender.life > life) &&
    nowMs - (crash?.seenMs ?? 0) >= lastWordsMs &&
    [...members].some(([node, { isUp }]) => isUp && !at.has(node)) &&
    ![...underWay.keys()].some((message) => message.startsWith(`${origin}:${life}:`))
  );
}
