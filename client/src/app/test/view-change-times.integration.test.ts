import type { ByzantineStrategy } from '@quorate/runtime/faults';
import { expect, test } from 'vitest';
import { PhoneRoom } from '../../../testing/lab-fuzzer/phone-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { getChosenOptions } from '../../workbench/setup/run-choices.js';
import { chosenSpeed } from '../../workbench/setup/speed.js';

/** Starts PBFT at the default speed. `replicas` begins with the primary. All times in this file are virtual. */
async function startCluster(maxDelayMs = 60) {
  const room = new PhoneRoom(4, 1, maxDelayMs, { isStudyGroup: true });
  const { quorate } = room.host;
  await room.waitFor(quorate.speed.set(chosenSpeed.value));
  await room.waitFor(quorate.groups.split(9, { includesHost: true }));
  await room.waitFor(
    quorate.groups.start({ kind: 'protocol', protocol: 'pbft', options: getChosenOptions('pbft') }),
  );
  room.advance(3_000);
  return {
    room,
    replicas: quorate.status().voters.flatMap((id) => room.openTabs.filter((tab) => tab.id === id)),
  };
}

const submit = ({ quorate }: VirtualTab) => quorate.submit({ op: 'put', path: '/menu', value: 'tea' });

test.each<[ByzantineStrategy, number[], number, number]>([
  ['silent', [0], 15, 1],
  ['silent', [2], 5, 0],
  ['equivocating', [0], 9, 0],
  ['equivocating', [2], 5, 0],
  ['forge-votes', [0], 5, 0],
  ['forge-votes', [2], 5, 0],
  ['colluding', [0, 2], 5, 0],
  ['colluding', [1, 3], 15, 1],
  ['colluding', [2, 3], 24, 2],
  ['equivocating', [2, 3], 9, 0],
  ['equivocating', [0, 3], 18, 1],
])(
  'with %s replicas %j, the others execute a command within %i s, in view %i',
  async (strategy, places, seconds, view) => {
    const { room, replicas } = await startCluster();
    const correct = replicas.filter((_, i) => !places.includes(i));
    for (const tab of replicas)
      if (!correct.includes(tab)) await room.waitFor(tab.quorate.byzantine.add(tab.id, strategy));
    room.advance(1_000);
    const startMs = room.clock.now();
    const replies = Promise.all(correct.slice(-1).map(submit));
    room.advanceUntil(() => correct.every(({ quorate }) => quorate.status().appliedIndex > 0));
    expect(room.clock.now() - startMs).toBeLessThan(1_000 * seconds);
    await room.waitFor(replies);
    expect(correct.map(({ quorate }) => quorate.status().epoch)).toEqual(correct.map(() => view));
  },
);

test('keeps its primary and one entry per command on a slow Wi-Fi that stalls for 3 s at a time', async () => {
  const { room, replicas } = await startCluster(300);
  for (let i = 0; i < 20; i++) {
    const reply = submit(room.tab(i % 3));
    room.advance(900 * (i % 5));
    room.stall(room.tab(i % 4), 3_000);
    await room.waitFor(reply);
  }
  room.advance(10_000);
  for (const { quorate } of replicas) expect(quorate.status()).toMatchObject({ epoch: 0, appliedIndex: 20 });
});
