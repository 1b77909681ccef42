import { expect, it } from 'vitest';
import { traceRun } from '../../testing/lessons/check-figure.js';
import { teachLesson } from '../../testing/lessons/teach-lesson.js';
import { createSimulatedRoom } from '../../testing/simulated-room/simulated-room.js';
import { findPendingNodes } from '../classroom/lesson/class-lesson.js';
import { applyEventsToViewState } from '../cluster/state/view-state/reduce.js';
import { findLesson } from '../course/curriculum.js';
import { getProtocolView } from '../protocols/registry.js';
import { TracedRun } from './traced-run.js';

const entry = findLesson('leader-election') ?? expect.fail('no lesson');

/** Teaches the lesson up to the step after the leader's crash. */
async function crashLeader() {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  const { cluster, next } = await teachLesson(sim, entry, sim.host, { step: 5 });
  const id = sim.host.quorate.room().lesson?.scenes.at(-1)?.facts['leader'];
  return { sim, cluster, next, leader: sim.tabs.find((tab) => tab.id === id) ?? expect.fail('no leader') };
}

it('shows a reopened tab’s node as crashed until the script restarts it', async () => {
  const { sim, cluster, next, leader } = await crashLeader();
  const getScene = () => leader.quorate.room().lesson?.scenes.at(-1);
  leader.close();
  leader.open();
  sim.advance(3_000);
  expect(getScene()?.task).toEqual({ action: 'reopenTab', nodes: [leader.id] });
  expect(traceRun(cluster).isUp(leader.id)).toBe(true);
  expect(traceRun(cluster, undefined, getScene()).isUp(leader.id)).toBe(false);
  await next();
  expect(getScene()?.step).toBe('conclusion');
  expect(traceRun(cluster, undefined, getScene()).isUp(leader.id)).toBe(true);
});

it('keeps the state in which a node crashed after its student has reopened the tab', async () => {
  const { sim, cluster, leader } = await crashLeader();
  leader.close();
  leader.open();
  sim.advance(3_000);
  const scene = leader.quorate.room().lesson?.scenes.at(-1);
  expect(traceRun(cluster).observe(leader.id)?.role).toBe('follower');
  expect(traceRun(cluster, undefined, scene).observe(leader.id)?.role).toBe('leader');
  // While the next step is running, the old state lasts only as long as the node is down.
  const running = { ...(scene ?? expect.fail('no scene')), isRunning: true };
  expect(traceRun(cluster, undefined, running).observe(leader.id)?.role).toBe('follower');
  await sim.waitFor(sim.host.quorate.crash(leader.id));
  sim.advance(1_000);
  expect(traceRun(cluster, undefined, running).observe(leader.id)?.role).toBe('leader');
});

it.each([
  { script: 'running', isCrashedAgain: true },
  { script: 'lost', isCrashedAgain: false },
])('counts a reload as closing the tab while the script is $script', async ({ script, isCrashedAgain }) => {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  const { cluster, session } = await teachLesson(sim, entry, sim.host, { step: 4 });
  if (script === 'lost') session.end();
  const scene = sim.host.quorate.room().lesson?.scenes.at(-1);
  const leader = sim.tabs.find(({ id }) => scene?.task?.nodes.includes(id)) ?? expect.fail('no leader');
  const describeLeader = () => {
    const run = traceRun(cluster, undefined, scene);
    const pending = findPendingNodes(cluster, traceRun(cluster).view, scene);
    return [run.observe(leader.id)?.role, run.isUp(leader.id), pending];
  };
  expect(describeLeader()).toEqual(['leader', true, [leader.id]]);
  leader.close();
  leader.open();
  await sim.advanceWithPromises(3_000);
  expect(describeLeader()).toEqual(['leader', false, []]);
  expect(traceRun(cluster).isUp(leader.id)).toBe(!isCrashedAgain);
});

it('does not show the state of a previous incarnation as live', async () => {
  const { cluster, next, leader } = await crashLeader();
  const { id } = leader;
  await next();
  const events = cluster.trace();
  const { incarnation } = traceRun(cluster).view.nodes.get(id) ?? expect.fail('no trace');
  const restart = events.findIndex(
    (event) => event.type === 'started' && event.node === id && event.incarnation === incarnation,
  );
  // The room reports that the tab has closed and is back, before any new event arrives.
  let { view } = traceRun(cluster, events.slice(0, restart));
  for (const down of [[id], []]) {
    const batch = { run: view.run, events: [], nowMs: cluster.nowMs(), hasSharedClock: true, down };
    view = applyEventsToViewState(getProtocolView('raft').trace, view, batch);
  }
  for (const run of [new TracedRun(cluster, view, String), traceRun(cluster, events.slice(0, restart + 1))])
    expect([run.observe(id)?.role, run.isUp(id)]).toEqual(['leader', false]);
  expect(traceRun(cluster).isUp(id)).toBe(true);
});

it('shortens a long name to its first word if no other voter shares it', async () => {
  const names = ['Prof', 'Amira Haddad', 'Ben Okafor', 'Chloe', 'Ben Smith'];
  const { cluster } = await teachLesson(createSimulatedRoom(5, 1, { names, isFast: true }), entry);
  const run = traceRun(cluster);
  expect(run.voters.map((node) => run.nameOf(node))).toEqual(['Amira', 'Ben', 'Chloe']);
});
