import type { MessageId } from '@quorate/shared/trace';
import type { Broadcast } from './broadcast-moments.js';
import { type Lives, livesIn, newsMs } from './headline.js';
import type { Story } from './story.js';

/** What to say of a broadcast. `has` and `of` count those that run: who have it, and all. */
export type BroadcastHeadline =
  | { readonly kind: 'nothing' }
  | (Pick<Broadcast, 'origin' | 'text'> & { readonly has: number; readonly of: number } & (
        | { readonly kind: 'all-have' }
        /** `isGone`: its sender has crashed, and some may still get it. */
        | { readonly kind: 'spreads'; readonly isGone: boolean }
        /** Its sender is gone, and nobody else passes it on. */
        | { readonly kind: 'half-way' }
      ))
  | (Lives & { readonly up: number });

/** What runs, and messages that have not landed yet. */
export type Spreading = {
  readonly protocol: string | null;
  readonly underWay: ReadonlyMap<MessageId, unknown>;
};

/** Whether nobody but its sender passes a message on. */
export function tellsAlone(protocol: string | null | undefined): boolean {
  return protocol === 'best-effort';
}

/** After a sender has crashed, its last messages take so long to be heard of: ms of this tab's clock. */
const lastWordsMs = 1_000;

/** How many have the last thing that was said; who has crashed or is back, while that is news. `nowMs`: this tab's clock. */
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

/** Whether somebody who runs will never have it, as far as anybody can know: its sender has crashed since, and all that it had sent has landed. */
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
