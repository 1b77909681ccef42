import { expect, test } from 'vitest';
import {
  BranchingSimulation,
  createFirstBranch,
  type ReplayProgressListener,
} from './branching-simulation.js';
import { decodeSavedRun, encodeSavedRun, maxSavedDurationMs } from './saved-run.js';

const put = { op: 'put', path: '/lunch', value: 'pizza' } as const;

function create(onProgress?: ReplayProgressListener): BranchingSimulation {
  return new BranchingSimulation({ names: ['Ada', 'Minji', 'Jun'], onShow: () => undefined, onProgress });
}

/** Runs Raft on three nodes, crashes the third at 3 s, commits a command at 6 s, and runs until 9 s. */
async function createHistory() {
  const simulation = create();
  const { control, nodes } = simulation.cluster;
  const [ada = '', minji = '', jun = ''] = nodes.value.map(({ id }) => id);
  const pass = async (call: Promise<unknown>): Promise<void> => {
    simulation.advance(3_000);
    await call;
  };
  await pass(control.start({ protocol: 'raft' }));
  const beforeCrashMs = simulation.cluster.nowMs() - 1;
  await pass(control.crash(jun));
  await pass(control.submit(ada, put));
  return { simulation, beforeCrashMs, pass, ada, minji, jun };
}

const thirdNodeState = ({ cluster }: BranchingSimulation) => cluster.nodes.value[2]?.nodeState;
const commitIndex = ({ cluster }: BranchingSimulation) => cluster.readStatus().commitIndex;
const save = (simulation: BranchingSimulation) => simulation.save() ?? expect.fail('there is no run');
const traceOf = ({ cluster }: BranchingSimulation) => JSON.stringify(cluster.run?.history.trace.all);

test('a branch starts paused at the earlier time, and is named after its first action', async () => {
  const { simulation, beforeCrashMs, pass } = await createHistory();
  await simulation.branchAt(beforeCrashMs);
  expect(simulation.cluster.nowMs()).toBeCloseTo(beforeCrashMs, 1);
  expect([simulation.cluster.status.value.paused, thirdNodeState(simulation)]).toEqual([true, 'running']);
  expect(simulation.branches.value).toMatchObject([{ from: null }, { from: 1, change: null }]);
  await pass(simulation.cluster.control.crash());
  expect(simulation.branches.value[1]?.change).toMatchObject({ action: { type: 'crash' } });
  await simulation.show(1);
  expect(simulation.cluster.nodes.value.map(({ nodeState }) => nodeState)).toEqual([
    'running',
    'running',
    'crashed',
  ]);
  expect(simulation.branches.value).toHaveLength(2);
});

test('undoes the latest action, and omits an earlier one while keeping the later ones', async () => {
  const { simulation } = await createHistory();
  const [before, crash = expect.fail('no action')] = [commitIndex(simulation), simulation.actions.value[0]];
  await simulation.undo();
  expect(commitIndex(simulation)).toBeLessThan(before);
  expect(thirdNodeState(simulation)).toBe('crashed');
  await simulation.undo();
  expect(thirdNodeState(simulation)).toBe('running');
  // Branches without changes of their own are not kept.
  expect(simulation.branches.value).toMatchObject([{ id: 1 }, { from: 1 }]);
  await simulation.show(1);
  expect(simulation.branches.value).toHaveLength(1);
  await simulation.branchWithout(crash);
  expect([thirdNodeState(simulation), commitIndex(simulation)]).toEqual(['running', before]);
});

test('undoes or omits both directions of a link cut that the user made with one gesture', async () => {
  const { simulation, pass, ada: from, minji: to } = await createHistory();
  const { faults } = simulation.cluster.control;
  await pass(
    Promise.all([faults.add({ kind: 'cut', from, to }), faults.add({ kind: 'cut', from: to, to: from })]),
  );
  await simulation.undo();
  expect(simulation.cluster.faults.value).toEqual([]);
  await simulation.show(1);
  expect(simulation.cluster.faults.value).toHaveLength(2);
  await simulation.branchWithout(simulation.actions.value.at(-1) ?? expect.fail('no action'));
  expect(simulation.cluster.faults.value).toEqual([]);
});

test('rewinding to the middle of a scenario removes the script’s breakpoints but keeps the user’s', async () => {
  const { simulation, pass, minji } = await createHistory();
  const { control } = simulation.cluster;
  const own = await control.breakpoints.add({ action: 'hold', on: { event: 'send', kind: 'RequestVote' } });
  const hold = await control.breakpoints.add({ action: 'hold', on: { event: 'send' }, scripted: true });
  await control.breakpoints.add({ action: 'pause', on: { event: 'lead' }, scripted: true });
  await pass(control.crash(minji));
  await pass(control.breakpoints.remove(hold));
  await simulation.undo();
  expect(simulation.cluster.control.breakpoints.list()).toMatchObject([{ id: own }]);
  expect(simulation.cluster.nodes.value[1]?.nodeState).toBe('running');
});

test('fails the pending requests of a branch that the user leaves, and keeps the user’s own node', async () => {
  const { simulation, beforeCrashMs, minji } = await createHistory();
  const { control } = simulation.cluster;
  control.setOwnNode?.(minji);
  const rejection = expect(control.submit(minji, put)).rejects.toMatchObject({ code: 'stopped' });
  await simulation.branchAt(beforeCrashMs);
  await rejection;
  await expect(control.resume()).rejects.toMatchObject({ code: 'not-running' });
  expect(simulation.cluster.nodes.value.find(({ self }) => self)?.id).toBe(minji);
});

test('an encoded run replays to the same trace, and keeps running', async () => {
  const { simulation, pass, minji, jun } = await createHistory();
  const { control } = simulation.cluster;
  await control.speed.set(1 / 10);
  await control.restart(jun);
  await control.breakpoints.add({ action: 'hold', on: { event: 'send' }, nodes: [jun] });
  await control.byzantine.add(jun, 'silent');
  await expect(control.crash('nobody')).rejects.toThrow();
  for (let i = 0; i < 100; i++) simulation.advance(7.3);
  await pass(control.faults.add({ kind: 'drop', from: minji, to: '*', rate: 0.5 }));
  const { setup, tree } = save(simulation);
  const saved =
    decodeSavedRun(encodeSavedRun({ setup, branch: tree.shown.branch })) ?? expect.fail('invalid');
  const copy = create();
  await copy.restore(saved.setup, { shown: createFirstBranch(saved.branch), others: [] });
  expect(traceOf(copy) === traceOf(simulation)).toBe(true);
  expect(copy.cluster.safety()).toEqual(simulation.cluster.safety());
  expect(copy.cluster.readStatus()).toEqual({
    ...simulation.cluster.readStatus(),
    traceCursor: expect.any(Number),
  });
});

test('a replay reports its progress, and ends early if the listener returns "stop"', async () => {
  const { setup, tree } = save((await createHistory()).simulation);
  const fractions: number[] = [];
  const copy = create(async (fraction) => {
    fractions.push(fraction);
    return fraction > 0.3 ? 'stop' : undefined;
  });
  await copy.restore(setup, tree);
  expect(fractions).toEqual([2 / 9, 4 / 9, 1]);
  expect(save(copy).tree.shown.branch).toEqual({
    actions: tree.shown.branch.actions.slice(0, 1),
    nowMs: 4_000,
  });
});

test('encoding truncates a run that is too long, and decoding rejects invalid text', async () => {
  const { setup } = save((await createHistory()).simulation);
  const action = { type: 'clearFaults' } as const;
  const actions = [1_000, maxSavedDurationMs + 1].map((atMs) => ({ atMs, action }));
  const encoded = encodeSavedRun({ setup, branch: { actions, nowMs: maxSavedDurationMs + 2 } });
  expect(decodeSavedRun(encoded)).toEqual({
    setup,
    branch: { actions: actions.slice(0, 1), nowMs: maxSavedDurationMs },
  });
  const tooFast = { actions: [{ atMs: 1, action: { type: 'setSpeed', speed: 2 } }], nowMs: 1 } as const;
  const invalid = [tooFast, { actions: [], nowMs: -1 }].map((branch) => encodeSavedRun({ setup, branch }));
  for (const text of ['', '%', 'AAAA', 'abc', encoded.slice(2), ...invalid])
    expect(decodeSavedRun(text)).toBeNull();
});
