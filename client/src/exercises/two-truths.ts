import type { VirtualClass } from '../solo/virtual-class.js';
import type { VirtualTab } from '../solo/virtual-tab.js';
import type { Exercise } from './exercise.js';
import { begun, decisionOf, isUp, lastDelivery, leads, start } from './in-class.js';

/**
 * PBFT challenge: make two correct replicas diverge. One faulty replica out of four is tolerated, so it takes
 * two.
 */
export const twoTruths: Exercise = {
  tabs: 5,
  shows: 'heard',
  begin: async (lesson) => {
    const { host } = lesson;
    const voters = await start(lesson, 'pbft');
    // Open each client's session first, so that later log entries are the messages themselves.
    for (const { quorate } of voters) await lesson.answer(quorate.broadcast('hello'));
    lesson.advance(1_000);
    const first = voters.findIndex(leads);
    const cast = [...voters.slice(first), ...voters.slice(0, first)];
    await lesson.answer(host.quorate.crash(cast[1]?.id));
    lesson.advance(1_000);
    return cast;
  },
  moves: [
    { name: 'leaderLies', passesMs: 0, play: (lesson, [leader]) => tellsTwoStories(lesson, leader) },
    { name: 'otherLies', passesMs: 0, play: (lesson, [, other]) => tellsTwoStories(lesson, other) },
    {
      name: 'openAgain',
      passesMs: 300,
      play: (lesson, [, other]) => lesson.answer(lesson.host.quorate.restart(other?.id)),
    },
    {
      name: 'twoWords',
      passesMs: 1_000,
      play: async (_lesson, [, , ...honest]) => {
        const words = ['tea', 'pizza'];
        for (const [i, { quorate }] of honest.entries()) await begun(quorate.broadcast(words[i] ?? ''));
      },
    },
  ],
  judge: (lesson, [, other, ...honest]) => {
    const [one = [], two = []] = honest.map((tab) => heardAt(lesson, tab));
    const event = one.find((heard, i) => two[i] !== undefined && wordOf(two[i]) !== wordOf(heard));
    if (event !== undefined) return { is: 'solved', because: 'twoLied', turn: { event, nodes: [] } };
    const { liars } = lesson.host.quorate.room();
    const isSaid = decisionOf(lesson, 'tea') !== undefined;
    // Making a node Byzantine produces no trace event, so there is nothing to point to before the first
    // delivery.
    const turn = isSaid ? lastDelivery(lesson) : undefined;
    if (liars.length === 1) return { is: 'open', because: 'oneLies', turn };
    if (liars.length === 2)
      return one.length === two.length
        ? { is: 'open', because: 'twoLie' }
        : { is: 'open', because: 'isBehind', turn: lastDelivery(lesson) };
    if (isSaid) return { is: 'open', because: 'nobodyLies', turn };
    return { is: 'open', because: other !== undefined && isUp(lesson, other) ? null : 'isDown' };
  },
};

/** Makes a node equivocate. Does nothing if the node has crashed. */
async function tellsTwoStories(lesson: VirtualClass, tab: VirtualTab | undefined): Promise<void> {
  if (tab !== undefined && isUp(lesson, tab))
    await lesson.answer(lesson.host.quorate.lies.add(tab.id, 'equivocating'));
}

/** Returns a node's delivery events, in order. */
function heardAt({ host }: VirtualClass, { id }: VirtualTab) {
  return host.quorate
    .trace()
    .flatMap((event) =>
      event.type === 'delivery' && event.instance === 'server' && event.node === id ? [event] : [],
    );
}

function wordOf({ origin, preview }: { readonly origin: string; readonly preview: string }): string {
  return `${origin} ${preview}`;
}
