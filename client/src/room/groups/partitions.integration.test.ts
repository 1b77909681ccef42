import { describe, expect, test } from 'vitest';
import { startGroups } from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { initialProgress } from '../../activities/lab/progress.js';

/** Assigns a lab to two groups, and waits until the links between them have closed. Returns the first group. */
async function startLab() {
  const sim = createSimulatedRoom(7, 1, { isFast: true });
  await startGroups(sim, [sim.tabs.slice(1, 4), sim.tabs.slice(4)], { kind: 'lab', id: 'crash-raft' });
  sim.advance(30_000);
  /** Blocks the links between a tab and others, but not its connection to the signaling server. */
  const cut = (tab: VirtualTab, others: readonly VirtualTab[]): void => {
    sim.network.isCut = (...ends) => ends.includes(tab.id) && others.some(({ id }) => ends.includes(id));
    for (const connection of sim.network.live)
      if (sim.network.isCut(connection.owner, connection.remote?.owner ?? '')) connection.fail('ice-failed');
    sim.advance(20_000);
  };
  return { sim, cut, teacher: sim.host.quorate, ada: sim.tab(1), jun: sim.tab(2), kim: sim.tab(3) };
}

const fourthRound = { ...initialProgress, revision: 1, round: 4 };

describe('a group with failed links', () => {
  test('does not count an unreachable member as up, and that member signs nothing', async () => {
    const { sim, cut, ada, jun, kim } = await startLab();
    cut(kim, [sim.host, ada, jun]);
    expect.soft(ada.room.getAvailability(kim.id)).toBe('silent');
    await expect(sim.waitFor(kim.quorate.groups.setLab(fourthRound))).rejects.toMatchObject({
      code: 'unreachable',
    });
    cut(kim, []);
    sim.advanceUntil(() => ada.room.isUp(kim.id) && !kim.room.groupSync.isCutOff);
  });

  test('has one acting member if two members are linked only through a third', async () => {
    const { cut, ada, jun, kim } = await startLab();
    cut(ada, [jun]);
    for (const { room } of [ada, jun, kim]) expect(room.groupSync.actingMember).toBe(ada.id);
  });

  test('reaches the teacher through its second member while the first cannot', async () => {
    const { sim, cut, teacher, ada, jun, kim } = await startLab();
    cut(ada, [sim.host]);
    expect(teacher.groups.list()[0]?.isReporting).toBe(true);
    await sim.waitFor(teacher.groups.setPaused(true));
    sim.advanceUntil(() => kim.quorate.room().groupWork?.assignment?.paused === true, 1_000);
    cut(ada, []);
    sim.advanceUntil(() => !sim.host.room.reachability.peers.has(jun.id));
  });

  test('replaces its reporting member although the teacher has turned signaling off', async () => {
    const { sim, teacher, ada } = await startLab();
    await sim.waitFor(teacher.stopSignaling());
    sim.advance(5_000);
    ada.close();
    sim.advance(20_000);
    expect(teacher.groups.list()[0]?.isReporting).toBe(true);
  });
});

describe('a member who returns alone with outdated progress', () => {
  async function returnAlone() {
    const lab = await startLab();
    const { sim, ada, jun, kim } = lab;
    ada.close();
    await sim.waitFor(jun.quorate.groups.setLab(fourthRound));
    await sim.waitFor(jun.quorate.groups.answer('lunch', 'pizza'));
    sim.advance(5_000);
    for (const tab of [jun, kim]) tab.close();
    ada.open();
    sim.advance(10_000);
    return lab;
  }

  test('does not erase the teacher’s results', async () => {
    const { teacher } = await returnAlone();
    expect(teacher.groups.list()[0]?.report).toMatchObject({
      lab: fourthRound,
      answers: [{ choices: ['pizza'] }],
      members: [{ availability: 'up' }, { availability: 'closed' }, { availability: 'closed' }],
    });
  });

  test('does not undo the group’s progress by signing more versions', async () => {
    const { sim, ada, jun } = await returnAlone();
    for (const choice of ['rice', 'soup', 'tea']) {
      await sim.waitFor(ada.quorate.groups.answer('lunch', choice));
      await sim.waitFor(ada.quorate.groups.callTeacher(choice === 'soup'));
    }
    jun.open();
    sim.advance(10_000);
    for (const { quorate } of [ada, jun])
      expect(quorate.room().group).toMatchObject({
        lab: fourthRound,
        answers: [{ node: ada.id, choice: 'tea' }, { choice: 'pizza' }],
      });
  });
});
