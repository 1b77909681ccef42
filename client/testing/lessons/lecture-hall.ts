import { assert } from '@quorate/protocols/core';
import { isLastStep, isPollOpen, resolveClassLesson } from '../../src/classroom/lesson/class-lesson.js';
import { leaveLesson } from '../../src/classroom/lesson/teaching-session.js';
import { findLesson } from '../../src/course/curriculum.js';
import { SimulatedRoom } from '../simulated-room/simulated-room.js';
import { measureTraffic, type TabTraffic } from '../simulated-room/traffic-meter.js';
import { teachLesson } from './teach-lesson.js';

/* The workload of `npm run bench -- hall`. Times are in virtual ms. */

/** The time within which the whole class joins. */
const joinMs = 20_000;
/** The time between the last tab's arrival and the lesson. */
const settleMs = 40_000;
const pollMs = 10_000;
const timeoutMs = 300_000;

/** Opens the tabs one by one, and waits until each has the records of all others. */
function join(sim: SimulatedRoom): void {
  for (const tab of sim.tabs) {
    tab.open();
    sim.advance(joinMs / sim.tabs.length);
  }
  sim.advance(settleMs);
  for (const { room } of sim.tabs) sim.advanceUntil(() => sim.tabs.every(({ id }) => room.isUp(id)));
}

/** Teaches a lesson that every tab displays. All students answer each poll at once. Throws if anything is lost. */
export async function teachWithPolls(sim: SimulatedRoom, id: string): Promise<void> {
  const entry = findLesson(id);
  assert(entry !== undefined, `there is no lesson ${id}`);
  const students = sim.tabs.slice(1);
  for (const { room } of students) room.trace.setScope('run');
  const { session, next } = await teachLesson(sim, entry);
  for (;;) {
    const lesson = resolveClassLesson(sim.host.quorate.room());
    assert(lesson?.status === 'waiting', 'the lesson was interrupted');
    for (const { room } of students)
      sim.advanceUntil(() => room.document?.version === sim.host.room.document?.version);
    if (isLastStep(lesson)) break;
    if (isPollOpen(lesson)) {
      const answers = Promise.all(students.map(({ quorate }, i) => quorate.polls.answer(i % 2)));
      sim.advance(pollMs);
      await sim.waitFor(answers);
      assert(sim.host.quorate.room().poll?.answered === students.length, 'an answer was not counted');
    }
    await next();
  }
  session.end();
  await sim.waitFor(leaveLesson(sim.host.quorate));
  for (const { room } of students) room.trace.setScope('own');
}

/** Starts a run at 1/20 speed on the first students' tabs, and waits until every tab knows its leader. */
export async function startSlowRun(sim: SimulatedRoom, protocol: string, voterCount: number): Promise<void> {
  const host = sim.host.quorate;
  if (host.status().run !== null) await sim.waitFor(host.stop());
  await sim.waitFor(host.speed.set(1 / 20));
  await sim.waitFor(host.start({ protocol, voters: sim.tabs.slice(1, voterCount + 1).map(({ id }) => id) }));
  const { run } = host.status();
  for (const { quorate } of sim.tabs)
    sim.advanceUntil(() => quorate.status().run === run && quorate.status().leader !== null);
}

/** Makes every tab submit a command at the same instant, and waits for all results. */
export async function submitFromAllTabs(sim: SimulatedRoom): Promise<void> {
  await sim.waitFor(Promise.all(sim.tabs.map(({ quorate, name }) => quorate.broadcast(name))), timeoutMs);
}

/**
 * Returns a quantile of the tabs' traffic, computed separately for links, messages and bytes. `share` is from
 * 0 to 1.
 */
function quantile(tabs: readonly TabTraffic[], share: number): TabTraffic {
  const of = (measure: keyof TabTraffic): number =>
    tabs.map((tab) => tab[measure]).sort((a, b) => a - b)[Math.ceil(share * tabs.length) - 1] ?? 0;
  return { links: of('links'), messages: of('messages'), bytes: of('bytes') };
}

async function measurePhase(sim: SimulatedRoom, phase: string, play: () => Promise<void> | void) {
  const trafficOf = measureTraffic(sim);
  const startMs = sim.clock.now();
  await play();
  const seconds = Math.round((sim.clock.now() - startMs) / 100) / 10;
  const { voters } = sim.host.quorate.status();
  const clients = sim.tabs.slice(1).flatMap(({ id }) => (voters.includes(id) ? [] : trafficOf(id)));
  const roles = {
    host: trafficOf(sim.host.id),
    ...(voters.length > 0 ? { 'busiest voter': quantile(voters.map(trafficOf), 1) } : {}),
    'median client': quantile(clients, 0.5),
    'busiest client': quantile(clients, 1),
  };
  const tabs = sim.tabs.length;
  return Object.entries(roles).map(([role, traffic]) => ({ phase, role, tabs, seconds, ...traffic }));
}

/** Simulates a class, and yields the traffic of each role in each phase. */
export async function* measureClass(tabs: number, lesson: string, seed: number) {
  const sim = new SimulatedRoom(tabs, seed);
  yield* await measurePhase(sim, 'Joining', () => join(sim));
  yield* await measurePhase(sim, 'Lesson with a poll', () => teachWithPolls(sim, lesson));
  await startSlowRun(sim, 'raft', 5);
  yield* await measurePhase(sim, 'All submit to Raft', () => submitFromAllTabs(sim));
  await startSlowRun(sim, 'pbft', 4);
  yield* await measurePhase(sim, 'All submit to PBFT', () => submitFromAllTabs(sim));
}
