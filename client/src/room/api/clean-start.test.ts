import { expect, test, vi } from 'vitest';
import { waitForAgreement, waitForLeader } from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { NodeWorker } from '../../node/worker/node-worker.js';
import { RoomSaver } from '../room-saver.js';

/** Delays commands from pages to their workers. Returns a function that delivers them. */
function holdWorkerCommands(): () => void {
  const { receive } = NodeWorker.prototype;
  const held: (() => void)[] = [];
  const spy = vi.spyOn(NodeWorker.prototype, 'receive').mockImplementation(function (
    this: NodeWorker,
    message,
  ) {
    if (message.type === 'frame') receive.call(this, message);
    else held.push(() => receive.call(this, message));
  });
  return () => {
    spy.mockRestore();
    for (const deliver of held) deliver();
  };
}

const put = { op: 'put', path: '/a', value: 1 } as const;

/** Starts Raft and checks that every node runs and applies a command. */
async function expectWorkingRun(sim: SimulatedRoom): Promise<void> {
  const { host, tabs } = sim;
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  waitForLeader(sim, tabs);
  expect(await sim.waitFor(host.quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({ value: null });
  for (const { quorate } of tabs) expect(await sim.waitFor(quorate.submit(put))).toMatchObject({ ok: true });
  waitForAgreement(sim, tabs);
}

test('a new run inherits no faults, data or other state from the previous run', async () => {
  const sim = createSimulatedRoom(4, 1);
  const { host, tabs } = sim;
  const { quorate } = host;
  await sim.waitFor(quorate.start({ protocol: 'pbft' }));
  await sim.waitFor(quorate.submit(put));
  await sim.waitFor(quorate.byzantine.add(sim.tab(1).id, 'silent'));
  await sim.waitFor(quorate.crash(sim.tab(2).id));
  await sim.waitFor(quorate.faults.add({ kind: 'cut', from: '*', to: '*' }));
  await sim.waitFor(quorate.faults.add({ kind: 'clock', node: sim.tab(3).id, rate: 0.1 }));
  await sim.waitFor(quorate.step({ until: 'commit' }));
  const pending = quorate.submit(put).catch((error: unknown) => error);
  await sim.waitFor(quorate.polls.open({ topic: 'own', about: ['Lunch?'], choices: ['a', 'b'] }));
  await sim.waitFor(quorate.stop());
  expect(await sim.waitFor(pending)).toMatchObject({ code: 'stopped' });

  await expectWorkingRun(sim);
  for (const tab of tabs) {
    expect(tab.quorate.status()).toMatchObject({ paused: false, until: null, stoppedAt: null });
    expect(tab.quorate.room()).toMatchObject({ poll: null, byzantineNodes: [] });
    expect(tab.room.run?.faults).toEqual([]);
  }
});

test('starting a run first restarts crashed nodes, including non-voters', async () => {
  const sim = createSimulatedRoom(4, 2);
  const { host, tabs } = sim;
  const voters = tabs.slice(0, 3).map(({ id }) => id);
  await sim.waitFor(host.quorate.start({ protocol: 'reliable', voters }));
  for (const { id } of tabs) await sim.waitFor(host.quorate.crash(id));
  await sim.waitFor(host.quorate.stop());
  await sim.waitFor(host.quorate.start({ protocol: 'reliable', voters }));
  expect(tabs.map(({ room }) => room.nodeHandle?.alive)).toEqual([true, true, true, true]);
  expect(host.quorate.room().tabs.filter(({ nodeState: node }) => node === 'crashed')).toEqual([]);
});

test('starting a lab restarts the nodes that crashed before it', async () => {
  const sim = createSimulatedRoom(4, 2);
  const { quorate } = sim.host;
  await sim.waitFor(quorate.start({ protocol: 'raft' }));
  await sim.waitFor(quorate.crash(sim.tab(1).id));
  await sim.waitFor(quorate.groups.split(3));
  await sim.waitFor(quorate.groups.start({ kind: 'lab', id: 'crash-raft' }));
  expect(sim.tab(1).room.nodeHandle?.alive).toBe(true);
});

test('an unresponsive crashed non-voter does not prevent a run from starting', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  const sim = createSimulatedRoom(4, 2);
  const { host, tabs } = sim;
  await sim.waitFor(host.quorate.crash(sim.tab(3).id));
  sim.tab(3).freeze();
  await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: tabs.slice(0, 3).map(({ id }) => id) }));
  expect(host.quorate.status().running).toBe(true);
  warn.mockRestore();
});

test('a breakpoint that is hit just as a run stops does not pause the next run', async () => {
  const sim = createSimulatedRoom(3, 3);
  const { host } = sim;
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  await sim.waitFor(host.quorate.step({ until: 'candidacy' }));
  sim.advance(20);
  // The election timeout fires before the workers process the stop.
  const release = holdWorkerCommands();
  await sim.waitFor(host.quorate.stop());
  sim.advance(1_000);
  release();
  await expectWorkingRun(sim);
});

test('a run pauses at a breakpoint even if the first report of the hit is lost', async () => {
  const sim = createSimulatedRoom(3, 4);
  const { host, tabs } = sim;
  const voter = sim.tab(1);
  await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: [voter.id] }));
  waitForLeader(sim, [voter]);
  await sim.waitFor(host.quorate.step({ until: 'commit' }));
  sim.advanceUntil(() => voter.quorate.status().until === 'commit');
  const send = vi.spyOn(voter.mesh, 'send').mockReturnValue('overflow');
  const pending = voter.quorate.submit(put);
  sim.advance(500);
  send.mockRestore();
  sim.advanceUntil(() => tabs.every(({ quorate }) => quorate.status().stoppedAt === 'commit'));
  await sim.waitFor(host.quorate.resume());
  expect(await sim.waitFor(pending)).toMatchObject({ ok: true });
});

test.each(['request', 'reply'])(
  'a command to another tab completes even if a full send queue drops its %s at first',
  async (lost) => {
    const sim = createSimulatedRoom(3, 5);
    const { host } = sim;
    const other = sim.tab(1);
    await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
    waitForLeader(sim, sim.tabs);
    const { mesh } = lost === 'request' ? host : other;
    const send = mesh.send.bind(mesh);
    const full = vi
      .spyOn(mesh, 'send')
      .mockImplementation((peer, lane, frame) => (lane === 'control' ? 'overflow' : send(peer, lane, frame)));
    const outcome = host.quorate.submitAt(other.id, put).then(
      () => 'ok',
      (error: unknown) => error,
    );
    for (let step = 0; step < 10; step += 1) {
      await Promise.resolve();
      sim.advance(50);
    }
    full.mockRestore();
    expect(await sim.waitFor(outcome)).toEqual(
      lost === 'request' ? expect.objectContaining({ code: 'busy' }) : 'ok',
    );
  },
);

test('a lone tab confirms a new run only once it is on disk', async () => {
  const sim = createSimulatedRoom(1, 1);
  const save = vi.spyOn(RoomSaver.prototype, 'save').mockReturnValue();
  const confirm = vi.fn();
  const starting = sim.host.quorate.start({ protocol: 'raft' }).then(confirm);
  await sim.advanceWithPromises(1_000);
  const writes = [...save.mock.calls];
  save.mockRestore();
  expect(confirm).not.toHaveBeenCalled();
  for (const [, done] of writes) done?.(null);
  await sim.waitFor(starting);
});
