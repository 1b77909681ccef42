import { expect, test } from 'vitest';
import { leaderOf, nth, without } from './testing/lesson.js';
import { virtualClass } from './virtual-class.js';

const path = '/x';

/**
 * Starts a slowed-down cluster whose leader holds a read lease while the value is "old". The leader's page
 * keeps running, but its links deliver nothing.
 */
async function withSilentLeader(protocol: 'raft' | 'multi-paxos') {
  const lesson = virtualClass(4, 1);
  const { quorate } = lesson.host;
  const voters = lesson.tabs.slice(1);
  const options = { leaseReads: true };
  await lesson.answer(quorate.start({ protocol, options, voters: voters.map(({ id }) => id) }));
  const leader = leaderOf(lesson, voters);
  const writer = nth(without(voters, leader), 0);
  await lesson.answer(writer.quorate.submit({ op: 'put', path, value: 'old' }));
  await lesson.answer(leader.quorate.submit({ op: 'get', path }));
  await lesson.answer(quorate.pace.set(1 / 20));
  lesson.advance(10_000);
  const { network } = lesson;
  network.isCut = (one, other) => one === leader.id || other === leader.id;
  for (const link of network.live)
    if (link.owner === leader.id || link.far?.owner === leader.id) link.receive = () => undefined;
  const readAfterWrite = async (): Promise<unknown> => {
    await lesson.answer(writer.quorate.submit({ op: 'put', path, value: 'new' }));
    let outcome: unknown = 'pending';
    const settle = (value: unknown): void => {
      outcome = value;
    };
    leader.quorate.submit({ op: 'get', path }).then(settle, settle);
    lesson.advance(1_000);
    await lesson.answer(writer.quorate.submit({ op: 'get', path }));
    return outcome;
  };
  return { lesson, quorate, readAfterWrite };
}

test.each(['multi-paxos', 'raft'] as const)(
  '%s: a partitioned leader that misses a speed change does not serve a stale read',
  async (protocol) => {
    const { lesson, quorate, readAfterWrite } = await withSilentLeader(protocol);
    await lesson.answer(quorate.pace.set(1));
    expect(await readAfterWrite()).toBe('pending');
  },
);
