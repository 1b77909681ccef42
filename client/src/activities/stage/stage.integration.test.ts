import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { labTimeoutMs, startRoomLab } from '../../../testing/labs/room-lab.js';
import { followRoom } from '../../../testing/lessons/teach-lesson.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { ClassStage } from '../../classroom/lesson/class-stage.js';
import { LiveCluster } from '../../cluster/live-cluster.js';
import { getTerm, startElection } from '../../course/raft/elections.js';
import { startRaft } from '../../course/raft/set-up.js';
import { Stage } from './stage.js';

const findTab = (sim: SimulatedRoom, node: string): VirtualTab =>
  sim.tabs.find(({ id }) => id === node) ?? expect.fail(`there is no tab ${node}`);

/** Starts Raft on three students' tabs, and leaves it paused. */
async function setUp(StageClass = Stage) {
  const disk = { flushMs: 1 };
  const sim = createSimulatedRoom(4, 1, { isFast: true, flushMs: () => disk.flushMs });
  const { room, clock } = followRoom(sim.host);
  const stage = new StageClass(new LiveCluster(room), clock);
  const [leader, follower] = await sim.waitFor(startRaft(stage, 3));
  const recover = async (node: string) => {
    await stage.restart(node);
    await stage.untilEach([node], () => stage.hasRestarted(node));
    return stage.until(() => stage.observe(node));
  };
  return { sim, disk, stage, leader, follower, recover };
}

describe('a crash of a paused node with a slow disk', () => {
  it('keeps an entry that was appended before the pause', async () => {
    const { sim, disk, stage, leader, recover } = await setUp();
    disk.flushMs = 800;
    const submit = () => stage.beginSubmit(leader, 'pizza');
    await sim.waitFor(stage.runTo({ event: 'send', minEntries: 1 }, [leader], submit));
    expect(stage.observe(leader)?.lastIndex).toBe(1);
    await sim.waitFor(stage.crash(leader));
    expect((await sim.waitFor(recover(leader))).lastIndex).toBe(1);
  });

  it('keeps a term that a single step has begun', async () => {
    const { sim, disk, stage, follower, recover } = await setUp();
    disk.flushMs = 800;
    const term = await sim.waitFor(startElection(stage, follower));
    await sim.waitFor(stage.crash(follower));
    await sim.waitFor(recover(follower));
    expect(getTerm(stage, follower)).toBe(term);
  });
});

describe.each([
  ['just before the crash', 0],
  ['long enough to be silent', 8_000],
  ['long enough to count as closed', 90_000],
])('a leader whose phone was locked %s', (_, lockedMs) => {
  async function lockLeader(StageClass = Stage) {
    const scene = await setUp(StageClass);
    const tab = findTab(scene.sim, scene.leader);
    tab.freeze();
    await scene.sim.advanceWithPromises(lockedMs);
    return { ...scene, tab };
  }

  it('is crashed before the script continues', async () => {
    const { sim, stage, leader, tab } = await lockLeader();
    sim.clock.after(20_000, () => tab.thaw());
    await sim.waitFor(stage.crash(leader));
    expect(tab.room.nodeHandle?.alive).toBe(false);
  });

  it('does not delay a class, and has lost its memory after its restart', async () => {
    const { sim, stage, leader, tab } = await lockLeader(ClassStage);
    const incarnation = tab.room.nodeHandle?.incarnation;
    await sim.waitFor(stage.crash(leader));
    sim.clock.after(1_000, () => tab.thaw());
    await sim.waitFor(stage.restart(leader));
    expect(tab.room.nodeHandle?.incarnation).not.toBe(incarnation);
  });
});

it('counts a closed tab as crashed', async () => {
  const { sim, stage, leader } = await setUp();
  findTab(sim, leader).close();
  await sim.advanceWithPromises(1_000);
  await sim.waitFor(stage.crash(leader), 100);
  expect(stage.isUp(leader)).toBe(false);
});

it('does not restart a student’s node again after its tab has died and been reopened', async () => {
  const { sim, stage, leader } = await setUp(ClassStage);
  const tab = findTab(sim, leader);
  tab.kill();
  await sim.waitFor(stage.crash(leader));
  tab.open();
  await sim.waitFor(stage.until(() => stage.hasRestarted(leader)));
  const incarnation = tab.room.nodeHandle?.incarnation;
  await sim.waitFor(stage.restart(leader));
  expect(tab.room.nodeHandle?.incarnation).toBe(incarnation);
});

it('sets up the lab’s Figure 8 in one run if the rival’s phone is locked just before its crash', async () => {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  await sim.waitFor(sim.host.quorate.groups.split(3));
  const [group = expect.fail('there is no group')] = await startRoomLab(sim, 'crash-raft');
  await sim.waitFor(group.driverOf().open(6));
  await sim.waitFor(group.driverOf().start());
  const rival = group.progress.players[2] ?? '';
  const { crash } = Stage.prototype;
  let lockedRun: string | null = null;
  const spy = vi.spyOn(Stage.prototype, 'crash').mockImplementation(function (
    this: Stage,
    ...nodes: readonly string[]
  ) {
    if (nodes.includes(rival) && lockedRun === null) {
      lockedRun = this.status.run;
      void group.lockFor(9_000, rival);
    }
    return crash.call(this, ...nodes);
  });
  onTestFinished(() => spy.mockRestore());
  const { run } = await sim.waitFor(group.untilGoal('replicate'), labTimeoutMs);
  expect(run).toBe(lockedRun);
  expect(group.driverOf().context.stage.hasRestarted(rival)).toBe(true);
});
