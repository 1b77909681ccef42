import { counterMax, jumpMax } from '@quorate/shared/core';
import { encodeEnvelope, renewal } from '@quorate/shared/store';
import { expect, test } from 'vitest';
import { agreed, leaderOf, nth, without } from './testing/lesson.js';
import { sendMessage } from './testing/send-message.js';
import { virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

const put = { op: 'put', path: '/a', value: 1 } as const;
const epochOf = ({ quorate }: VirtualTab): number => quorate.status().reign ?? 0;

/** Starts three voters, and returns them by role. */
async function start(protocol: string) {
  const lesson = virtualClass(3, 1);
  const { tabs } = lesson;
  const run = await lesson.answer(lesson.host.quorate.start({ protocol, voters: tabs.map(({ id }) => id) }));
  const leader = leaderOf(lesson, tabs);
  const followers = without(tabs, leader);
  return { lesson, tabs, run, leader, faulty: nth(followers, 0), follower: nth(followers, 1) };
}

/**
 * For each protocol, builds a message that raises the receiver's term, epoch or ballot to at most `to`.
 * `place` is the sender's index among the voters.
 */
const raising: { readonly [protocol: string]: (to: number, place: number) => unknown } = {
  raft: (term) => ({ type: 'requestVoteResponse', term, voteGranted: false }),
  zab: (acceptedEpoch) => ({ type: 'followerInfo', acceptedEpoch }),
  'multi-paxos': (to, place) => ({
    type: 'heartbeat',
    ballot: to - ((to - 1 - place) % 3),
    chosenIndex: 0,
    round: 0,
  }),
};

test.each(Object.entries(raising))(
  '%s: one message from a server cannot exhaust the epochs',
  async (protocol, raise) => {
    const { lesson, tabs, run, leader, faulty } = await start(protocol);
    const before = epochOf(leader);
    sendMessage(faulty, leader, run, raise(counterMax, tabs.indexOf(faulty)));
    lesson.advance(1_000);
    expect(tabs.map(epochOf)).toEqual([before, before, before]);
  },
);

test.each(Object.entries(raising))(
  '%s: a node that has missed several large jumps catches up',
  async (protocol, raise) => {
    const { lesson, tabs, run, faulty, follower, leader } = await start(protocol);
    await lesson.answer(follower.quorate.crash());
    const running = [leader, faulty];
    for (let jump = 0; jump < 3; jump++) {
      const target = leaderOf(lesson, running);
      const [sender, before] = [nth(without(running, target), 0), epochOf(target)];
      sendMessage(sender, target, run, raise(before + jumpMax, tabs.indexOf(sender)));
      lesson.until(() => running.every((tab) => epochOf(tab) > before));
    }
    await lesson.answer(leader.quorate.submit(put));
    await lesson.answer(lesson.host.quorate.calm());
    lesson.until(() => (follower.quorate.status().appliedIndex ?? 0) > 0);
    agreed(lesson, tabs);
    expect(epochOf(follower)).toBeGreaterThan(2 * jumpMax);
  },
);

test('a client opens a new session after a server has used up its sequence numbers', async () => {
  const { lesson, run, leader, faulty, follower } = await start('raft');
  const { quorate, id: client } = follower;
  const created = { op: 'create', path: '/mine', value: 1, ephemeral: true, sessionMs: 600_000 } as const;
  await lesson.answer(quorate.submit(created));
  const found = await lesson.answer(quorate.submit({ op: 'get', path: created.path }));
  const session = ('owner' in found ? found.owner?.session : undefined) ?? 0;
  const last = Number.MAX_SAFE_INTEGER;
  const body = encodeEnvelope({ client, session, sequence: last, firstUnanswered: last, operation: renewal });
  const forwarded = { client, hops: 1, configuration: { term: 0, index: 0 } };
  sendMessage(faulty, leader, run, {
    type: 'clientRequests',
    ...forwarded,
    requests: [{ request: 1, mode: 'write', body }],
  });
  lesson.advance(500);
  await expect(lesson.answer(quorate.submit(put))).rejects.toMatchObject({ code: 'session-expired' });
  expect(await lesson.answer(quorate.submit(put))).toMatchObject({ ok: true });
});

test('a Raft client ignores a configuration with an impossibly high term', async () => {
  const { lesson, run, faulty, follower } = await start('raft');
  const configuration = { term: Number.MAX_SAFE_INTEGER, index: 1 };
  sendMessage(
    faulty,
    follower,
    run,
    { type: 'clusterServers', configuration, servers: ['nobody'] },
    'client',
  );
  lesson.advance(100);
  expect(await lesson.answer(follower.quorate.submit(put))).toMatchObject({ ok: true });
});
