import { describe, expect, test } from 'vitest';
import { PhoneRoom } from '../../../testing/lab-fuzzer/phone-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { getChosenOptions } from '../../workbench/setup/run-choices.js';
import { chosenSpeed } from '../../workbench/setup/speed.js';

/** Starts a free cluster at the default speed. All times in this file are virtual. */
async function startCluster(protocol: string, { people = 4, seed = 1, maxDelayMs = 60 } = {}) {
  const room = new PhoneRoom(people, seed, maxDelayMs, { isStudyGroup: true });
  const { groups, speed } = room.host.quorate;
  await room.waitFor(speed.set(chosenSpeed.value));
  await room.waitFor(groups.split(9, { includesHost: true }));
  await room.waitFor(groups.start({ kind: 'protocol', protocol, options: getChosenOptions(protocol) }));
  room.advanceUntil(() => room.openTabs.some((tab) => tab.room.run !== null));
  return room;
}

/** Returns the time until every node knows the leader. */
function measureElection(room: PhoneRoom): number {
  const startMs = room.clock.now();
  room.advanceUntil(() => room.openTabs.every((tab) => tab.quorate.status().leader !== null));
  return room.clock.now() - startMs;
}

function isLeading({ id, quorate }: VirtualTab): boolean {
  return quorate.status().leader === id;
}

function getLeader(room: PhoneRoom): VirtualTab {
  const leader = room.openTabs.find(isLeading);
  if (leader === undefined) throw new Error('There is no leader.');
  return leader;
}

describe.each(['raft', 'zab', 'multi-paxos'])('%s at the default speed', (protocol) => {
  test.each([1, 2, 4, 5])('elects the first leader of %i people within 4 s', async (people) => {
    expect(measureElection(await startCluster(protocol, { people, seed: people }))).toBeLessThan(4_000);
  });

  test.each([0, 3])('elects within 4 s after person %i has changed the protocol', async (person) => {
    const room = await startCluster('pbft');
    room.advance(2_000);
    await room.waitFor(
      room.tab(person).quorate.groups.restart({ protocol, options: getChosenOptions(protocol) }),
    );
    expect(measureElection(room)).toBeLessThan(4_000);
  });

  test('replaces a closed leader within a median of 7 s, and never needs a second election', async () => {
    const times: number[] = [];
    for (let seed = 1; seed <= 5; seed++) {
      const room = await startCluster(protocol, { seed });
      // The seeds cover a whole heartbeat interval.
      room.advance(8_000 + 400 * seed);
      getLeader(room).close();
      const closedMs = room.clock.now();
      room.advanceUntil(() => room.openTabs.some(isLeading));
      times.push(room.clock.now() - closedMs);
    }
    times.sort((a, b) => a - b);
    expect(times[2]).toBeLessThan(7_000);
    expect(times[4]).toBeLessThan(8_000);
  });

  test('keeps its leader on a slow Wi-Fi that stalls for 1.5 s at a time', async () => {
    const room = await startCluster(protocol, { maxDelayMs: 300 });
    room.advance(8_000);
    for (let i = 0; i < 24; i++) {
      room.stall(room.tab(i % 4), 1_500);
      room.advance(3_100);
    }
    expect(getLeader(room).quorate.status().epoch).toBe(1);
  });
});
