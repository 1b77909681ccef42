import { leaderOf } from '../solo/testing/lesson.js';
import type { VirtualClass } from '../solo/virtual-class.js';
import type { VirtualTab } from '../solo/virtual-tab.js';
import { cutsBetween, partition } from '../story/index.js';

/*
 * Named cluster states for developing and testing the UI. Each runs in a simulated room of nine tabs, with
 * five voters by default.
 */

/** A speed slow enough to hold a transient state for inspection. */
const slow = 1 / 20;
const voting = 5;

export const cases: { readonly [name: string]: (lesson: VirtualClass) => Promise<void> } = {
  nothing: async () => {
    // The lobby, with the invitation in the projector view.
  },
  leads: async (lesson) => {
    await begin(lesson, 'raft');
    await say(lesson, 1, 'kimbap');
  },
  'leader-crashed': async (lesson) => {
    const leader = await begin(lesson, 'raft');
    await say(lesson, 1, 'kimbap');
    await lesson.answer(lesson.host.quorate.pace.set(slow));
    await lesson.answer(lesson.host.quorate.crash(leader.id));
    lesson.advance(2_000);
  },
  'all-crashed': async (lesson) => {
    await begin(lesson, 'raft');
    for (const word of ['kimbap', 'tea', 'pizza']) await say(lesson, 2, word);
    for (const { id } of lesson.tabs.slice(0, voting)) await lesson.answer(lesson.host.quorate.crash(id));
    lesson.advance(1_000);
  },
  'two-lead': async (lesson) => {
    await leaveInMinority(lesson);
  },
  'met-again': async (lesson) => {
    const stale = await leaveInMinority(lesson);
    lesson.until(() => stale.quorate.status().role !== 'leader');
    await lesson.answer(lesson.host.quorate.calm());
    lesson.advance(3_000);
  },
  'three-islands': async (lesson) => {
    await begin(lesson, 'raft');
    await say(lesson, 1, 'kimbap');
    const [a = '', b = '', c = '', d = '', e = ''] = lesson.tabs.map(({ id }) => id);
    const cuts = [...cutsBetween([a, b], [c, d, e]), ...cutsBetween([c, d], [e])];
    await lesson.answer(lesson.host.quorate.faults.set(cuts));
    lesson.advance(8_000);
  },
  'one-way': async (lesson) => {
    const leader = await begin(lesson, 'raft');
    const to = others(lesson, leader)[0]?.id ?? '';
    await lesson.answer(lesson.host.quorate.faults.set([{ kind: 'cut', from: leader.id, to }]));
    await say(lesson, 8, 'kimbap');
  },
  'seven-voters': async (lesson) => {
    const leader = await begin(lesson, 'raft', 7);
    await say(lesson, 1, 'kimbap');
    const away = others(lesson, leader)[0]?.id ?? '';
    const rest = lesson.tabs.map(({ id }) => id).filter((id) => id !== away);
    await lesson.answer(lesson.host.quorate.faults.set(cutsBetween([away], rest)));
    for (const word of ['tea', 'pizza', 'bulgogi']) await say(lesson, 8, word);
  },
  'many-moments': async (lesson) => {
    const { host } = lesson;
    await begin(lesson, 'raft');
    for (const word of ['kimbap', 'tea', 'pizza', 'bulgogi', 'soup', 'rice']) {
      await say(lesson, 1, word);
      const leader = leaderOf(lesson, running(lesson));
      await lesson.answer(host.quorate.crash(leader.id));
      leaderOf(lesson, running(lesson));
      await lesson.answer(host.quorate.restart(leader.id));
    }
  },
  'long-names': async (lesson) => {
    const { members } = lesson.host.quorate;
    const names = [
      'Ms Kim-Hernández (room 204)',
      'Maximilian Alexander',
      'Maximilian Alexandrov',
      '김하늘빛나는별이름',
    ];
    for (const [i, name] of names.entries()) await lesson.answer(members.rename(lesson.tab(i).id, name));
    await begin(lesson, 'raft');
    for (const word of ['spaghetti with tomatoes and basil', 'spaghetti with tomatoes and onion'])
      await say(lesson, 1, word);
  },
  pbft: async (lesson) => {
    const leader = await begin(lesson, 'pbft', 4);
    // The first command opens the client's session.
    await say(lesson, 3, 'kimbap');
    await lesson.answer(lesson.host.quorate.pace.set(slow));
    const [one, two] = others(lesson, leader).map(({ id }) => id);
    if (one === undefined || two === undefined) throw new RangeError('expected four voters');
    const rest = lesson.tabs.map(({ id }) => id).filter((id) => id !== one && id !== two);
    await lesson.answer(lesson.host.quorate.faults.set(cutsBetween([one, two], rest)));
    begun(lesson.tab(3).quorate.broadcast('tea'));
    lesson.advance(7_000);
  },
  zab: async (lesson) => {
    await begin(lesson, 'zab');
    await say(lesson, 1, 'kimbap');
  },
  'multi-paxos': async (lesson) => {
    await begin(lesson, 'multi-paxos');
    await say(lesson, 1, 'kimbap');
  },
  paxos: async (lesson) => {
    await begin(lesson, 'paxos');
    await lesson.answer(lesson.tab(1).quorate.propose('red'));
    lesson.advance(1_000);
  },
  /**
   * The proposer and one acceptor that promised have crashed, so the next proposer learns of the value that
   * another acceptor accepted.
   */
  'paxos-half-way': async (lesson) => {
    await begin(lesson, 'paxos');
    const { quorate } = lesson.host;
    const [, proposer, acceptor, promising, ...rest] = lesson.tabs;
    if (proposer === undefined || acceptor === undefined || promising === undefined)
      throw new RangeError('expected five voters');
    const apart = [lesson.host, ...rest].map(({ id }) => id);
    await lesson.answer(quorate.pace.set(slow));
    await lesson.answer(quorate.faults.set(apart.map((to) => ({ kind: 'cut', from: proposer.id, to }))));
    begun(proposer.quorate.propose('red'));
    lesson.until(() => proposer.quorate.status().role === 'proposing');
    lesson.advance(300);
    await lesson.answer(quorate.crash(promising.id));
    lesson.advance(1_500);
    await lesson.answer(quorate.crash(proposer.id));
    await lesson.answer(quorate.faults.clear());
    lesson.advance(1_500);
  },
  'half-way': async (lesson) => {
    await begin(lesson, 'best-effort');
    const { quorate } = lesson.host;
    const [, sender, , ...rest] = lesson.tabs;
    if (sender === undefined) throw new RangeError('expected five voters');
    await lesson.answer(quorate.faults.set(rest.map(({ id }) => ({ kind: 'cut', from: sender.id, to: id }))));
    await say(lesson, 1, 'hello');
    await lesson.answer(quorate.crash(sender.id));
    await lesson.answer(quorate.faults.clear());
    lesson.advance(5_000);
  },
  'best-effort': async (lesson) => {
    await begin(lesson, 'best-effort');
    await say(lesson, 1, 'hello');
    await say(lesson, 2, 'good morning');
  },
  /** A partitioned leader with a slow clock is about to read a value that the other nodes have changed. */
  'slow-clock': async (lesson) => {
    const { quorate } = lesson.host;
    const stale = await begin(lesson, 'multi-paxos');
    const rest = others(lesson, stale);
    const [writer = ''] = rest.map(({ id }) => id);
    const write = (value: string) =>
      lesson.answer(quorate.submitAt(writer, { op: 'put', path: '/lunch', value }));
    await write('pizza');
    const cuts = partition(
      [stale.id],
      rest.map(({ id }) => id),
      lesson.tabs.slice(voting).map(({ id }) => id),
    );
    await lesson.answer(quorate.faults.set([{ kind: 'clock', node: stale.id, rate: 0.001 }, ...cuts]));
    leaderOf(lesson, rest);
    await write('bulgogi');
    await lesson.answer(
      quorate.questions.ask({
        topic: 'what-is-read',
        about: [stale.id, 'lunch', 'bulgogi', '5'],
        choices: ['pizza', 'bulgogi', 'no-answer'],
        facts: [stale, ...rest].map(({ id }) => ({
          node: id,
          isUp: true,
          patience: null,
          lacks: id === stale.id ? 'bulgogi' : null,
        })),
      }),
    );
    lesson.advance(1_000);
  },
  question: async (lesson) => {
    const { host, tabs } = lesson;
    const leader = await begin(lesson, 'raft');
    await say(lesson, 1, 'kimbap');
    await lesson.answer(host.quorate.crash(leader.id));
    const rest = others(lesson, leader).map(({ id }) => id);
    await lesson.answer(
      host.quorate.questions.ask({
        topic: 'who-leads',
        about: [leader.id, '1'],
        choices: [...rest, 'nobody'],
        facts: [leader.id, ...rest].map((node, i) => ({
          node,
          isUp: i > 0,
          patience: [null, 0.62, 0.2, 0.4, 0.85][i] ?? null,
          lacks: i === 2 ? 'tea' : null,
        })),
      }),
    );
    lesson.advance(1_000);
    for (const { quorate } of tabs.slice(6)) await lesson.answer(quorate.questions.answer(1));
    lesson.advance(1_000);
  },
};

/** Starts a protocol and returns the leader, or the host's tab if there is no leader. */
async function begin(lesson: VirtualClass, protocol: string, of = voting): Promise<VirtualTab> {
  const voters = lesson.tabs.slice(0, of);
  await lesson.answer(lesson.host.quorate.start({ protocol, voters: voters.map(({ id }) => id) }));
  lesson.advance(2_000);
  return lesson.host.quorate.status().leader === null ? lesson.host : leaderOf(lesson, voters);
}

async function say(lesson: VirtualClass, tab: number, word: string): Promise<void> {
  await lesson.answer(lesson.tab(tab).quorate.broadcast(word));
  lesson.advance(300);
}

/**
 * Partitions the leader and one follower from the majority until there are two leaders, and submits a
 * different command at each. Returns the old leader.
 */
async function leaveInMinority(lesson: VirtualClass): Promise<VirtualTab> {
  const { host } = lesson;
  await begin(lesson, 'raft');
  const voters = lesson.tabs.slice(0, voting);
  // Open every client's session now, because the minority could not commit one.
  for (const { quorate } of voters) await lesson.answer(quorate.broadcast('kimbap'));
  const clients = lesson.tabs.slice(voting).map(({ id }) => id);
  const leads = ({ quorate }: VirtualTab): boolean => quorate.status().role === 'leader';
  for (;;) {
    const stale = leaderOf(lesson, voters);
    const [friend, ...rest] = others(lesson, stale);
    const away = [stale.id, friend?.id ?? ''];
    const cuts = partition(
      away,
      rest.map(({ id }) => id),
      clients,
    );
    await lesson.answer(host.quorate.faults.set(cuts));
    lesson.until(() => rest.some(leads));
    const next = rest.find(leads);
    // The old leader may already have stepped down, in which case the loop retries.
    if (next !== undefined && leads(stale)) {
      begun(stale.quorate.broadcast('pizza'));
      begun(next.quorate.broadcast('bulgogi'));
      return stale;
    }
    await lesson.answer(host.quorate.calm());
  }
}

/** Starts a call without waiting for it, and logs a failure. */
function begun(call: Promise<unknown>): void {
  call.catch((error: unknown) => console.warn(error));
}

function others(lesson: VirtualClass, than: VirtualTab): readonly VirtualTab[] {
  const { voters } = lesson.host.quorate.status();
  return lesson.tabs.filter((tab) => tab !== than && voters.includes(tab.id));
}

function running(lesson: VirtualClass): readonly VirtualTab[] {
  const up = new Set(
    lesson.host.quorate
      .room()
      .tabs.filter(({ lab }) => lab !== 'crashed')
      .map(({ id }) => id),
  );
  return lesson.tabs.slice(0, voting).filter(({ id }) => up.has(id));
}
