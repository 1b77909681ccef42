import { createCustomProtocol } from '@quorate/grader/programs';
import { expect, it } from 'vitest';
import { correctElectionPrograms, doubleVoter } from '../../../../shared/grader/corpus/election/programs.js';
import { loadEngine, readExample } from '../../../../shared/grader/testing/programs.js';
import { startGroups } from '../../../testing/simulated-room/groups.js';
import { SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { loadAssignments } from '../../room/observation/monitor/assignment-check.js';

/** Opens a simulated room with one tab per draft program. Each tab has sandbox instances for two loads. */
async function openRoom(drafts: readonly (string | null)[]) {
  const [engine] = await Promise.all([loadEngine(), loadAssignments()]);
  const sim = new SimulatedRoom(drafts.length, 1);
  const loadedAt = new Set<number>();
  for (const [i, tab] of sim.tabs.entries()) {
    const instances = [await engine.instantiate(), await engine.instantiate()];
    tab.loadProgram = ({ assignment, source }) => {
      loadedAt.add(i);
      return createCustomProtocol(assignment, source ?? drafts[i] ?? null, instances);
    };
    tab.open();
    sim.advance(500);
  }
  return { sim, host: sim.host.quorate, ids: sim.tabs.map(({ id }) => id), loadedAt };
}

const ping = { assignment: 'ping', source: readExample('ping.ts') };

it('runs offered code only once the host starts it, and only on the voters', async () => {
  const { sim, host, ids, loadedAt } = await openRoom([null, null, null]);
  const student = sim.tab(1).quorate;
  await sim.waitFor(student.offerCode({ ...ping, source: 'an earlier version' }));
  await sim.waitFor(student.offerCode(ping));
  expect(sim.tabs.map(({ quorate }) => quorate.room().offers)).toEqual([[{ ...ping, node: ids[1] }], [], []]);
  await sim.waitFor(host.setStudentPermissions('everything'));
  sim.advanceUntil(() => student.room().canControl);
  const run = { protocol: 'custom', options: ping, voters: ids.slice(0, 2) };
  await expect(sim.waitFor(student.start(run))).rejects.toMatchObject({ code: 'not-host' });
  await startGroups(sim, 2, { kind: 'lab', id: 'crash-raft' });
  await expect(sim.waitFor(student.start({ ...run, voters: ids.slice(1) }))).rejects.toMatchObject({
    code: 'not-host',
  });
  await sim.waitFor(host.groups.merge());
  expect(loadedAt.size).toBe(0);

  await sim.waitFor(host.start(run));
  sim.advance(500);
  expect(await sim.waitFor(student.propose({ type: 'ping', to: 'n1' }))).toEqual({
    value: 'pong',
    by: ids[1],
  });
  expect([...loadedAt].sort()).toEqual([0, 1]);
  await sim.waitFor(host.stop());
  await sim.waitFor(host.start({ protocol: 'raft' }));
  expect(JSON.stringify(sim.host.room.document)).not.toContain('defineProtocol');
});

it('reports no violation when three different correct election programs run together and their tabs restart', async () => {
  const { sim, host, ids } = await openRoom([null, ...correctElectionPrograms]);
  await sim.waitFor(
    host.start({ protocol: 'custom', options: { assignment: 'election' }, voters: ids.slice(1) }),
  );
  for (const tab of sim.tabs.slice(1)) {
    sim.advance(1_500);
    tab.close();
    sim.advanceUntil(() => ![null, tab.id].includes(host.status().leader));
    tab.open();
  }
  sim.advance(1_500);
  expect(host.safety()?.invariants.map(({ verdict }) => verdict)).toEqual(['holds', 'holds']);
});

it('when a node votes twice, reports the two resulting leaders as a conflict but only that node as faulty', async () => {
  const { sim, host, ids } = await openRoom([
    ...correctElectionPrograms,
    correctElectionPrograms[0],
    doubleVoter,
  ]);
  const [left, right] = [ids.slice(0, 2), ids.slice(2, 4)];
  await sim.waitFor(host.start({ protocol: 'custom', options: { assignment: 'election' } }));
  await sim.waitFor(
    host.faults.set(
      left.flatMap((a) =>
        right.flatMap(
          (b) =>
            [
              { kind: 'cut', from: a, to: b },
              { kind: 'cut', from: b, to: a },
            ] as const,
        ),
      ),
    ),
  );
  sim.advanceUntil(() => sim.tab(1).quorate.room().violatedRuns.length > 0, 5_000);
  sim.advance(1_500);
  const involved = host
    .safety()
    ?.invariants.map(({ violations }) =>
      violations.flatMap(({ sides }) => sides.flatMap(({ nodes }) => nodes)),
    );
  const [leaders, faulty] = involved ?? [];
  expect([left, right].map((pair) => pair.some((id) => leaders?.includes(id)))).toEqual([true, true]);
  expect(faulty).toEqual([ids[4]]);
});

it('reports that a node stopped because of its program', async () => {
  const { sim, host } = await openRoom(['throw new Error("pizza")']);
  await sim.waitFor(host.start({ protocol: 'custom', options: { assignment: 'ping' } }));
  sim.advanceUntil(() => sim.host.room.nodeHandle?.alive === false);
  expect(sim.host.room.nodeHandle?.failure).toMatchObject({ kind: 'program' });
});

it('fails a request with a timeout if the program neither replies nor takes another step', async () => {
  const { sim, host } = await openRoom([null, null]);
  await sim.waitFor(host.start({ protocol: 'custom', options: { ...ping, source: 'export default {};' } }));
  sim.advance(500);
  const answer = sim.waitFor(host.propose({ type: 'ping', to: 'n2' }), 10_500);
  await expect(answer).rejects.toMatchObject({ code: 'timeout' });
});
