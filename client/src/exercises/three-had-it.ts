import type { VirtualClass } from '../solo/virtual-class.js';
import type { VirtualTab } from '../solo/virtual-tab.js';
import type { Exercise } from './exercise.js';
import { apart, begun, decisionOf, leaderFirst, leads, start } from './in-class.js';
import { losesPatience } from './leaderless.js';

const pace = 1 / 20;
/**
 * Election timeouts are too long to fire during the challenge. Entries are replicated one at a time, so that
 * replication can stop after a specific entry.
 */
const options = {
  preVote: false,
  checkQuorum: false,
  electionTimeoutMinMs: 4_000,
  electionTimeoutMaxMs: 6_000,
  entriesPerMessageMax: 1,
  inflightMessagesMax: 1,
};

/**
 * Raft challenge (Figure 8 of the paper): get an entry overwritten although three of five nodes have stored
 * it, without violating an invariant.
 */
export const threeHadIt: Exercise = {
  tabs: 6,
  begin: async (lesson) => {
    const { host } = lesson;
    const cast = leaderFirst(lesson, await start(lesson, 'raft', options));
    const [leader, second, third, fourth, last] = cast;
    if (second === undefined || third === undefined || fourth === undefined || last === undefined)
      throw new RangeError('expected five voters');
    // Open the client's session first, so that the next log entry is the message itself.
    await lesson.answer(leader.quorate.broadcast('hello'));
    lesson.advance(1_000);
    await lesson.answer(host.quorate.pace.set(pace));
    // (a) The entry is replicated to two nodes.
    await lesson.answer(host.quorate.faults.set(apart(lesson, [leader, second])));
    const before = lastIndexOf(second);
    await begun(leader.quorate.broadcast('pizza'));
    lesson.until(() => lastIndexOf(second) > before);
    await lesson.answer(host.quorate.crash(leader.id));
    // (b) Another node becomes leader and appends an entry that it does not replicate.
    await elect(lesson, last);
    await lesson.answer(host.quorate.faults.set(apart(lesson, [last])));
    await lesson.answer(host.quorate.crash(last.id));
    // (c) The first leader is re-elected and replicates its entry to a third node.
    await lesson.answer(host.quorate.faults.set(apart(lesson, [second])));
    await lesson.answer(host.quorate.restart(leader.id));
    await elect(lesson, leader);
    await lesson.answer(host.quorate.faults.set(apart(lesson, [leader, third])));
    lesson.until(() => lastIndexOf(third) > before);
    await lesson.answer(host.quorate.pause());
    await lesson.answer(host.quorate.faults.clear());
    return [leader, last, second, third, fourth];
  },
  moves: [
    {
      name: 'crash',
      passesMs: 100,
      play: (lesson, [leader]) => lesson.answer(lesson.host.quorate.crash(leader?.id)),
    },
    {
      name: 'openAgain',
      passesMs: 100,
      play: (lesson, [, last]) => lesson.answer(lesson.host.quorate.restart(last?.id)),
    },
    { name: 'lastStands', passesMs: 400, play: (lesson, [, last]) => losesPatience(lesson, last) },
    { name: 'otherStands', passesMs: 400, play: (lesson, [, , second]) => losesPatience(lesson, second) },
  ],
  judge: (lesson, [, last]) => {
    const decided = decisionOf(lesson, 'pizza');
    if (decided !== undefined) return { is: 'lost', because: 'decided', turn: { event: decided, nodes: [] } };
    const events = lesson.host.quorate.trace();
    const index = events
      .flatMap((event) => (event.type === 'written' ? event.entries : []))
      .find(([, , , words]) => words === 'pizza')?.[0];
    const over = events.find((event) => event.type === 'applied' && event.last >= (index ?? Infinity));
    if (over !== undefined) return { is: 'solved', because: 'newerTerm', turn: { event: over, nodes: [] } };
    const refused = events.findLast(
      (event) =>
        event.type === 'note' &&
        event.code === 'vote-refused' &&
        event.data['to'] === last?.id &&
        event.data['reason'] === 'already-voted',
    );
    if (refused === undefined) return { is: 'open', because: null };
    return { is: 'open', because: 'hasVoted', turn: { event: refused, nodes: [refused.node] } };
  },
};

/**
 * Forces election timeouts at a node until it wins. It may lose in terms in which the others have already
 * voted.
 */
async function elect(lesson: VirtualClass, tab: VirtualTab): Promise<void> {
  const { quorate } = lesson.host;
  while (!leads(tab)) {
    await lesson.answer(quorate.pause());
    await losesPatience(lesson, tab);
    await lesson.answer(quorate.resume());
    const { reign } = tab.quorate.status();
    const untilMs = lesson.clock.now() + 100 / pace;
    lesson.until(() => leads(tab) || tab.quorate.status().reign > reign + 1 || lesson.clock.now() > untilMs);
  }
}

function lastIndexOf({ quorate }: VirtualTab): number {
  return quorate.status().lastIndex ?? 0;
}
