import { encodeEnvelope, noOperation } from '@quorate/protocols/commands';
import { maxCounter, maxCounterJump } from '@quorate/protocols/core';
import { expect, test } from 'vitest';
import {
  getTabByIndex,
  sendForgedMessage,
  tabsExcept,
  waitForAgreement,
  waitForLeader,
} from '../../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';

const put = { op: 'put', path: '/a', value: 1 } as const;
const epochOf = ({ quorate }: VirtualTab): number => quorate.status().epoch ?? 0;

/** Starts three voters, and returns them by role. */
async function start(protocol: string) {
  const sim = createSimulatedRoom(3, 1);
  const { tabs } = sim;
  const run = await sim.waitFor(sim.host.quorate.start({ protocol, voters: tabs.map(({ id }) => id) }));
  const leader = waitForLeader(sim, tabs);
  const followers = tabsExcept(tabs, leader);
  return {
    sim,
    tabs,
    run,
    leader,
    faulty: getTabByIndex(followers, 0),
    follower: getTabByIndex(followers, 1),
  };
}

/**
 * For each protocol, builds a message that makes the receiver jump to the term, epoch or ballot `to`. Paxos
 * rounds `to` down to a ballot owned by the sender, whose index among the voters is `place`.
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
  '%s: a malicious server cannot use up all term, ballot or epoch numbers with one message',
  async (protocol, raise) => {
    const { sim, tabs, run, leader, faulty } = await start(protocol);
    const before = epochOf(leader);
    sendForgedMessage(faulty, leader, run, raise(maxCounter, tabs.indexOf(faulty)));
    sim.advance(1_000);
    expect(tabs.map(epochOf)).toEqual([before, before, before]);
  },
);

test.each(Object.entries(raising))(
  '%s: a node catches up after missing several large increases of the term, ballot or epoch',
  async (protocol, raise) => {
    const { sim, tabs, run, faulty, follower, leader } = await start(protocol);
    await sim.waitFor(follower.quorate.crash());
    const running = [leader, faulty];
    for (let jump = 0; jump < 3; jump++) {
      const target = waitForLeader(sim, running);
      const [sender, before] = [getTabByIndex(tabsExcept(running, target), 0), epochOf(target)];
      sendForgedMessage(sender, target, run, raise(before + maxCounterJump, tabs.indexOf(sender)));
      sim.advanceUntil(() => running.every((tab) => epochOf(tab) > before));
    }
    await sim.waitFor(leader.quorate.submit(put));
    await sim.waitFor(sim.host.quorate.clearFaults());
    sim.advanceUntil(() => (follower.quorate.status().appliedIndex ?? 0) > 0);
    waitForAgreement(sim, tabs);
    expect(epochOf(follower)).toBeGreaterThan(2 * maxCounterJump);
  },
);

test('a client opens a new session after a malicious server has used up the session’s sequence numbers', async () => {
  const { sim, run, leader, faulty, follower } = await start('raft');
  const { quorate, id: client } = follower;
  // The first call starts the tracing that reveals the session.
  quorate.trace();
  sim.advance(500);
  await sim.waitFor(quorate.submit(put));
  sim.advance(1_000);
  const [entry] = quorate.trace().flatMap((event) => (event.type === 'entryText' ? event.entries : []));
  const session = Number(entry?.[4]?.split('/')[0]);
  const last = Number.MAX_SAFE_INTEGER;
  const body = encodeEnvelope({
    client,
    session,
    sequence: last,
    firstUnanswered: last,
    operation: noOperation,
  });
  const forwarded = { client, hops: 1, configuration: { term: 0, index: 0 } };
  sendForgedMessage(faulty, leader, run, {
    type: 'clientRequests',
    ...forwarded,
    requests: [{ request: 1, mode: 'write', body }],
  });
  sim.advance(500);
  await expect(sim.waitFor(quorate.submit(put))).rejects.toMatchObject({ code: 'session-expired' });
  expect(await sim.waitFor(quorate.submit(put))).toMatchObject({ ok: true });
});

test('a Raft client ignores a configuration with an impossibly high term', async () => {
  const { sim, run, faulty, follower } = await start('raft');
  const configuration = { term: Number.MAX_SAFE_INTEGER, index: 1 };
  sendForgedMessage(
    faulty,
    follower,
    run,
    { type: 'clusterServers', configuration, servers: ['nobody'] },
    'client',
  );
  sim.advance(100);
  expect(await sim.waitFor(follower.quorate.submit(put))).toMatchObject({ ok: true });
});
