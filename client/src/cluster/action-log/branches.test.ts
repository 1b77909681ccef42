import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../simulated-room/simulated-room.js';
import { BranchManager } from './branches.js';
import { parseSavedBranches, serialiseBranches } from './saved-branches.js';

const createRoom = () => createSimulatedRoom(3, 1);

/** Runs Raft with three tabs, crashes the third tab and then commits a command. */
async function createHistory(checkpoints = 0) {
  const branches = new BranchManager(createRoom, { maxCount: checkpoints, minGapMs: 0 });
  await branches.restore({ actions: [], nowMs: 0 });
  const { simulation } = branches;
  if (simulation === null) throw new Error('expected a simulation');
  const { quorate } = simulation;
  const pass = async (call: Promise<unknown>): Promise<void> => {
    await Promise.all([call, simulation.advance(3_000)]);
  };
  await pass(quorate.start({ protocol: 'raft' }));
  const beforeMs = simulation.nowMs;
  await pass(quorate.crash(simulation.sim.tab(2).id));
  await pass(quorate.submit({ op: 'put', path: '/lunch', value: 'pizza' }));
  return { branches, simulation, beforeMs };
}

const third = ({ simulation }: BranchManager) =>
  simulation?.quorate.room().tabs.find(({ name }) => name === 'tab 3')?.nodeState;
const length = ({ simulation }: BranchManager) => simulation?.quorate.status().commitIndex ?? 0;

test('a branch created at an earlier time of a simulation starts paused at that time', async () => {
  const { branches, simulation, beforeMs } = await createHistory(2);
  while (await branches.advanceCheckpoints());
  await branches.branchAt(beforeMs);
  expect(branches.simulation).not.toBe(simulation);
  expect(branches.simulation?.quorate.status().paused).toBe(true);
  expect(third(branches)).toBe('running');
  const [first, second] = branches.all;
  expect(branches.all).toMatchObject([{ from: null }, { from: first?.id }]);
  expect(second && branches.divergingAction(second)).toBeNull();
  const crashed = branches.simulation?.quorate.crash();
  await Promise.all([crashed, branches.simulation?.advance(1_000)]);
  expect(second && branches.divergingAction(second)).toMatchObject({ action: 'crash' });
  // The parent branch is unchanged.
  await branches.show(first?.id ?? 0);
  expect(branches.simulation).toBe(simulation);
  expect(third(branches)).toBe('crashed');
  expect(branches.all).toHaveLength(2);
});

test('`undo` reverts the latest action, and `leaveOut` omits an earlier action while keeping the later ones', async () => {
  const { branches, simulation } = await createHistory();
  const before = length(branches);
  await branches.undo();
  expect(length(branches)).toBeLessThan(before);
  expect(third(branches)).toBe('crashed');
  await branches.undo();
  expect(third(branches)).toBe('running');
  // Branches without changes of their own are not kept.
  expect(branches.all).toMatchObject([{ id: 1 }, { from: 1 }]);
  await branches.show(1);
  expect(branches.all).toHaveLength(1);
  const crash = simulation.actions.find(({ action }) => action === 'crash');
  if (crash === undefined) throw new Error('expected a crash action');
  await branches.leaveOut(crash);
  expect(third(branches)).toBe('running');
  expect(length(branches)).toBe(before);
  const [, without] = branches.all;
  expect(without && branches.divergingAction(without)).toBe(crash);
});

test('frees the memory of old simulation branches, and rebuilds them by replay when they are shown again', async () => {
  const { branches, beforeMs } = await createHistory();
  for (let i = 0; i < 5; i += 1) {
    await branches.branchAt(beforeMs);
    const submitted = branches.simulation?.quorate.submit({ op: 'put', path: '/lunch', value: i });
    await Promise.all([
      branches.simulation?.quorate.resume(),
      submitted,
      branches.simulation?.advance(2_000),
    ]);
    await branches.show(1);
  }
  const [, old, ...others] = branches.all;
  expect(others).toHaveLength(4);
  expect(old).toMatchObject({ simulation: null });
  const change = old && branches.divergingAction(old);
  expect(change).toMatchObject({ action: 'submit', args: [{ value: 0 }] });
  await branches.show(old?.id ?? 0);
  expect(branches.simulation?.actions).toContain(change);
  expect(branches.simulation?.quorate.status().paused).toBe(true);
});

test('replaying a branch reports its progress, and stops when the progress listener returns "stop"', async () => {
  const { simulation, beforeMs } = await createHistory();
  const shares: number[] = [];
  const branches = new BranchManager(createRoom, { maxCount: 0, minGapMs: 0 }, async (share) => {
    shares.push(share);
    return share > 0.2 ? 'stop' : undefined;
  });
  await branches.restore(simulation);
  expect(shares).toEqual([0, expect.closeTo(1 / 9), expect.closeTo(2 / 9), 1]);
  expect(branches.simulation?.nowMs).toBeLessThan(beforeMs);
  expect(branches.simulation?.actions).toEqual(simulation.actions.slice(0, 1));
});

test('a simulation branch that was not paused continues to run after a page reload', async () => {
  const { branches, beforeMs } = await createHistory();
  await branches.branchAt(beforeMs);
  const simulation = branches.simulation ?? expect.fail();
  await Promise.all([simulation.quorate.resume(), simulation.quorate.crash(), simulation.advance(1_000)]);
  const loaded = new BranchManager(createRoom, { maxCount: 0, minGapMs: 0 });
  await loaded.restore(simulation, parseSavedBranches(serialiseBranches(branches.all, branches.current)));
  expect([loaded.simulation?.quorate.status().paused, loaded.simulation?.nowMs]).toEqual([
    false,
    simulation.nowMs,
  ]);
});

test('`undo` and `leaveOut` remove both directions of a link cut that the user made with one gesture', async () => {
  const { branches, simulation } = await createHistory();
  const [from = '', to = ''] = simulation.sim.tabs.map(({ id }) => id);
  const { faults } = simulation.quorate;
  const cuts = [faults.add({ kind: 'cut', from, to }), faults.add({ kind: 'cut', from: to, to: from })];
  await Promise.all([...cuts, simulation.advance(1_000)]);
  const faultsNow = () => branches.simulation?.sim.host.room.run?.faults;
  await branches.undo();
  expect(faultsNow()).toEqual([]);
  await branches.show(1);
  await branches.leaveOut(simulation.actions.find(({ action }) => action === 'faults.add') ?? expect.fail());
  expect(faultsNow()).toEqual([]);
});
