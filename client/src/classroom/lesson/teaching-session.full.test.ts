// @module-tag seeded

import { forEachSeed, isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { describe, expect, it } from 'vitest';
import { teachWithPolls } from '../../../testing/lessons/lecture-hall.js';
import { teachLesson } from '../../../testing/lessons/teach-lesson.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { measureTraffic } from '../../../testing/simulated-room/traffic-meter.js';
import type { CourseEntry } from '../../activities/lesson/lesson.js';
import { isNodeUp } from '../../api/availability.js';
import type { Cluster } from '../../cluster/cluster.js';
import { listDeliverers } from '../../course/broadcast/set-up.js';
import { course, findLesson } from '../../course/curriculum.js';
import { type ClassLesson, getCurrentTask, isLastStep, resolveClassLesson } from './class-lesson.js';

/** Virtual time after which a class would consider a step stalled. */
const maxStepMs = 40_000;

const getEntry = (id: string): CourseEntry => findLesson(id) ?? expect.fail(`there is no lesson ${id}`);
const countSteps = ({ lesson }: CourseEntry): number => Object.keys(lesson.steps).length;

/**
 * Teaches a lesson to its end, and returns the values (`facts`) that each step reported, by step name. Calls
 * `beforeNext` before each press of Next.
 */
async function teachToEnd(
  sim: SimulatedRoom,
  entry: CourseEntry,
  beforeNext?: (lesson: ClassLesson, cluster: Cluster) => void | Promise<void>,
) {
  const { session, cluster, next } = await teachLesson(sim, entry);
  const { room } = sim.host;
  const replays = new Set<number | undefined>([undefined]);
  room.onChange(() => replays.add(room.document?.lesson?.replayTo));
  for (;;) {
    expect([...replays], 'the replayed steps').toEqual([undefined]);
    const lesson = resolveClassLesson(sim.host.quorate.room()) ?? expect.fail('there is no lesson');
    expect(lesson.status, `after ${lesson.scene?.step}`).toBe('waiting');
    expect(session.disturbedNodes).toEqual([]);
    if (isLastStep(lesson)) return Object.fromEntries(lesson.scenes.map(({ step, facts }) => [step, facts]));
    await beforeNext?.(lesson, cluster);
    const pressedAtMs = sim.clock.now();
    await next();
    expect(sim.clock.now() - pressedAtMs, `after ${lesson.scene?.step}`).toBeLessThan(maxStepMs);
  }
}

describe.each(course)('$id', (entry) => {
  it('can be fast-forwarded to its conclusion', async () => {
    const sim = createSimulatedRoom(entry.lesson.nodeCount, 1, { isFast: true });
    const { session } = await teachLesson(sim, entry, sim.host, { step: countSteps(entry) });
    expect(sim.host.quorate.room().lesson?.scenes).toHaveLength(countSteps(entry));
    expect(session.disturbedNodes).toEqual([]);
    expect(sim.host.quorate.room().lesson?.isSimulated).toBe(false);
  });
});

// Each of these plays takes seconds, so the full suite has every third lesson and a sweep has all.
const sparseLessons = isSweep ? course : course.filter((_, i) => i % 3 === 0);

describe.each(sparseLessons)('$id', (entry) => {
  it('reaches its conclusion in a room that is not a full mesh, where a new link takes seconds', () =>
    forEachSeed(listSeeds([1], 1), async (seed) => {
      const sim = createSimulatedRoom(14, seed, { isFast: true });
      // Let the links from before the room became large close.
      sim.advance(15_000);
      sim.relay.delayMs = () => 1_000;
      await teachToEnd(sim, entry);
    }));
});

describe.each(['best-effort', 'failure-detection', 'reliable-broadcast', 'gossip'])('%s', (id) => {
  it('is not stalled by a non-voter that sleeps, or by one that joins late', async () => {
    const sim = createSimulatedRoom(8, 1, { isFast: true });
    const [sleeper, latecomer] = [sim.tab(6), sim.tab(7)];
    latecomer.close();
    await teachToEnd(sim, getEntry(id), ({ scenes }) => {
      if (scenes.length > 1) return;
      sleeper.freeze();
      latecomer.open();
    });
  });
});

/** The lessons that ask a student to close their tab. */
const lessonsWithCrashes = [
  'best-effort',
  'failure-detection',
  'reliable-broadcast',
  'gossip',
  'atomic-broadcast',
  'leader-election',
  'log-replication',
  'election-restriction',
  'log-repair',
  'recovery-and-duplicates',
  'figure-8',
  'split-vote',
  'choosing-one-value',
  'accepted-value-survives',
  'zab-synchronization',
];

describe.each(lessonsWithCrashes)('%s', (id) => {
  it.each(isSweep ? [50, 1_000] : [50])(
    'is not stalled by a tab that is reopened %i ms into the next step',
    async (delayMs) => {
      const sim = createSimulatedRoom(6, 1, { isFast: true });
      await teachToEnd(sim, getEntry(id), (lesson) => {
        const task = getCurrentTask(lesson);
        if (task?.action !== 'closeTab') return;
        const tabs = sim.tabs.filter((tab) => task.nodes.includes(tab.id));
        for (const tab of tabs) tab.close();
        sim.advance(1_000);
        for (const tab of tabs) sim.clock.after(delayMs, () => tab.open());
      });
    },
  );

  it('crashes a node again whose tab is closed and reopened before the next step', async () => {
    const sim = createSimulatedRoom(6, 1, { isFast: true });
    await teachToEnd(sim, getEntry(id), async (lesson, cluster) => {
      const task = getCurrentTask(lesson);
      if (task?.action !== 'closeTab') return;
      for (const tab of sim.tabs.filter((each) => task.nodes.includes(each.id))) {
        tab.close();
        tab.open();
      }
      await sim.advanceWithPromises(3_000);
      expect(cluster.nodes.value.filter((tab) => task.nodes.includes(tab.id) && isNodeUp(tab))).toEqual([]);
    });
  });
});

describe('in a room that is not a full mesh', () => {
  it('a sleeping voter is reported within seconds, and left out when the step runs again', async () => {
    const sim = createSimulatedRoom(14, 1, { isFast: true });
    const entry = getEntry('election-restriction');
    const { session } = await teachLesson(sim, entry);
    const sleeper = sim.tabs.find(({ id }) => id === sim.host.quorate.status().voters.at(-1));
    sleeper?.freeze();
    sim.advanceUntil(() => session.disturbedNodes.length > 0, 6_000);
    expect(session.disturbedNodes).toEqual([sleeper?.id]);
    session.end();
    await teachLesson(sim, entry, sim.host, { step: 3 });
    expect(sim.host.quorate.room().lesson?.scenes).toHaveLength(3);
    expect(sim.host.quorate.status().voters).not.toContain(sleeper?.id);
  });

  it('the host takes over a question from a co-host’s phone that has fallen asleep', async () => {
    const sim = createSimulatedRoom(14, 1, { isFast: true });
    const entry = getEntry('election-restriction');
    const { host } = sim;
    const phone = sim.tab(13);
    await sim.waitFor(host.quorate.members.appoint(phone.id));
    sim.advanceUntil(() => phone.quorate.room().coHost);
    await teachLesson(sim, entry, phone, { step: 2 });
    sim.advanceUntil(() => host.quorate.room().lesson?.scenes.length === 2);
    phone.freeze();
    const { next } = await teachLesson(sim, entry, host, { step: 2 });
    await next();
    expect(host.quorate.room().poll).toMatchObject({ by: host.id, phase: 'revealed' });
  });
});

describe('in a class of forty', () => {
  it.each(isSweep ? ['best-effort', 'failure-detection', 'leader-election'] : ['leader-election'])(
    '%s reaches its conclusion with at most 32 links per tab',
    async (id) => {
      const sim = createSimulatedRoom(40, 1, { isFast: true });
      const trafficOf = measureTraffic(sim);
      await teachToEnd(sim, getEntry(id));
      expect(Math.max(...sim.tabs.map((tab) => trafficOf(tab.id).links))).toBeLessThanOrEqual(32);
    },
  );

  it('the trace that every tab receives does not grow while the voters wait for their links', async () => {
    const sim = createSimulatedRoom(40, 1, { isFast: true });
    sim.advance(15_000);
    sim.relay.delayMs = () => 1_000;
    const startMs = sim.clock.now();
    await teachLesson(sim, getEntry('leader-election'));
    const { quorate } = sim.host;
    const { run } = quorate.status();
    const earlier = quorate.trace().filter((event) => event.run !== run);
    expect(earlier).not.toEqual([]);
    expect(earlier.filter(({ type }) => type === 'timerFired')).toEqual([]);
    expect(sim.clock.now() - startMs).toBeLessThan(10_000);
  });

  it('gossip reaches every tab', async () => {
    const sim = createSimulatedRoom(40, 1, { isFast: true });
    const { predict, spread, conclusion } = await teachToEnd(sim, getEntry('gossip'));
    expect(predict).toMatchObject({ fanOut: 2 });
    expect(Number(spread?.['reached']) + Number(spread?.['missed'])).toBe(40);
    const deliverers = listDeliverers(sim.host.quorate.trace(), String(conclusion?.['message']));
    expect(new Set([predict?.['sender'], ...deliverers]).size).toBe(40);
  });
});

it('a class of thirty in which every link is relayed completes a lesson with a poll', async () => {
  const sim = createSimulatedRoom(30, 1, { isFast: true, isRelayed: true });
  await teachWithPolls(sim, 'leader-election');
  const states = new Set(
    sim.tabs.flatMap(({ mesh }) => [...mesh.links().values()].map(({ state }) => state)),
  );
  expect([states.has('relayed'), states.has('direct')]).toEqual([true, false]);
});
