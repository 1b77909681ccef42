import { describe, expect, it } from 'vitest';
import { labTimeoutMs, playRoomLab, startRoomLab } from '../../testing/labs/room-lab.js';
import { createSimulatedRoom } from '../../testing/simulated-room/simulated-room.js';
import { labs } from './curriculum.js';

/** Break PBFT has its own tests. */
const entries = Object.entries(labs).filter(([id]) => id !== 'break-pbft');

describe.each(entries)('%s in a simulated room', (id, { rounds }) => {
  // A solution reaches its round's first solved verdict.
  const verdicts = rounds.map(({ verdicts: all }) => Object.keys(all).find((name) => all[name] === 'solved'));

  it.each([1, 2, 3, 4, 5, 6])('is finished by a group of %i that closes its tabs', async (size) => {
    const sim = createSimulatedRoom(size + 1, size, { hasSpares: true });
    await sim.waitFor(sim.host.quorate.groups.split(size));
    expect(await playRoomLab(sim, id)).toEqual([verdicts]);
  });

  it('is finished by a group that discusses every step for 90 seconds', async () => {
    const sim = createSimulatedRoom(4, 2, { hasSpares: true });
    await sim.waitFor(sim.host.quorate.groups.split(3));
    const finishing = (await startRoomLab(sim, id)).map((group) => {
      group.discussionMs = 90_000;
      return group.finish();
    });
    expect(await sim.waitFor(Promise.all(finishing), 4 * labTimeoutMs)).toEqual([verdicts]);
  });

  it('is finished by one person who sees one tab at a time', async () => {
    const sim = createSimulatedRoom(5, 3);
    await sim.waitFor(sim.host.quorate.groups.split(4));
    const groups = await startRoomLab(sim, id);
    const showTab = (turn: number): void => {
      const tabs = sim.openTabs.slice(1);
      for (const [i, tab] of tabs.entries()) tab.setHidden(i !== turn % tabs.length);
      sim.clock.after(10_000, () => showTab(turn + 1));
    };
    showTab(0);
    const finishing = groups.map((group) => group.finish());
    expect(await sim.waitFor(Promise.all(finishing), labTimeoutMs)).toEqual([verdicts]);
  });

  it('is finished by a study group whose host closes their tab too', async () => {
    const sim = createSimulatedRoom(4, 1);
    await sim.waitFor(sim.host.quorate.groups.split(4, { includesHost: true }));
    expect(await playRoomLab(sim, id)).toEqual([verdicts]);
  });
});

it.each([2, 3])('Break PBFT is finished by a group of %i with spare nodes', async (size) => {
  const sim = createSimulatedRoom(size + 1, size, { hasSpares: true });
  await sim.waitFor(sim.host.quorate.groups.split(size));
  expect(await playRoomLab(sim, 'break-pbft')).toEqual([
    ['replaced', 'committed', 'held', 'violated', 'explained'],
  ]);
});
