import { beforeEach, describe, expect, test, vi } from 'vitest';
import { PhoneRoom } from '../../../../testing/lab-fuzzer/phone-room.js';
import { returnWithoutStorage, startGroups } from '../../../../testing/simulated-room/groups.js';
import { findSpare, listDistrusted } from '../../state/index.js';

beforeEach(() => {
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
});

describe('the removal and lock of a co-host who has left', () => {
  async function openClass(seed = 1) {
    const sim = new PhoneRoom(5, seed, 30, {});
    const [ada, eve, jun, minji] = [sim.tab(1), sim.tab(2), sim.tab(3), sim.tab(4)];
    const { members } = sim.host.quorate;
    await sim.waitFor(members.appoint(ada.id));
    await sim.waitFor(members.remove(minji.id));
    await startGroups(sim, [[eve, jun, sim.tab(5)]]);
    const restrict = async (): Promise<void> => {
      await sim.waitFor(ada.quorate.members.remove(eve.id));
      await sim.waitFor(ada.quorate.members.lock());
      await sim.advanceWithPromises(1_000);
      ada.close();
    };
    return { sim, eve, jun, minji, restrict };
  }

  // With most seeds, the host's old link still delivers its version, and then fails.
  test.each([
    ['remove', 1],
    ['remove', 2],
    ['remove', 3],
    ['readmit', 1],
  ] as const)('outlast the offline host’s request to %s (seed %i)', async (request, seed) => {
    const { sim, eve, jun, minji, restrict } = await openClass(seed);
    sim.disconnect(sim.host, 40_000);
    await sim.advanceWithPromises(25_000);
    await restrict();
    await sim.waitFor(sim.host.quorate.members[request](request === 'remove' ? jun.id : minji.id));
    await sim.advanceWithPromises(40_000);
    for (const policy of [sim.server.policy, sim.tab(5).version?.policy]) {
      expect(policy?.admission.locked).toBe(true);
      const people = sim.tabs.map(({ id }) => id).filter((id) => policy?.removed.includes(id));
      expect(new Set(people)).toEqual(new Set(request === 'remove' ? [eve.id, minji.id, jun.id] : [eve.id]));
    }
  });

  test('outlast a change by a host who has only learned of them from the server', async () => {
    const { sim, eve, jun, minji, restrict } = await openClass();
    sim.host.close();
    for (const tab of [jun, sim.tab(5)]) tab.freeze();
    await restrict();
    sim.host.open();
    await sim.advanceWithPromises(3_000);
    expect(sim.host.room.document?.removed).toEqual([minji.id]);
    await sim.waitFor(sim.host.quorate.members.remove(jun.id));
    await sim.advanceWithPromises(1_000);
    expect(sim.server.policy).toMatchObject({
      admission: { locked: true },
      removed: [minji.id, eve.id, jun.id],
    });
    expect(sim.host.room.document?.groupWork?.groups).toEqual([{ number: 1, members: [sim.tab(5).id] }]);
  });
});

test('a key that a co-host has replaced is not distrusted when the offline host’s removal wins', async () => {
  const sim = new PhoneRoom(5, 1, 30, {});
  const [ada, jun, minji] = [sim.tab(1), sim.tab(2), sim.tab(5)];
  await sim.waitFor(sim.host.quorate.members.appoint(ada.id));
  await startGroups(sim, [[jun, sim.tab(3), sim.tab(4)], [minji]]);
  sim.disconnect(sim.host, 90_000);
  await sim.advanceWithPromises(25_000);
  await returnWithoutStorage(sim, jun, ada);
  ada.close();
  await sim.waitFor(sim.host.quorate.members.remove(minji.id));
  await sim.advanceWithPromises(100_000);
  const people = listDistrusted(sim.host.room.document).filter(
    (node) => !findSpare(sim.host.room.document, node),
  );
  expect(people).toEqual([minji.id]);
});
