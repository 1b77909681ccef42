import { describe, expect, it } from 'vitest';
import { reloadCases, reloadTeacher } from '../../../testing/lesson-fuzzer/reload-teacher.js';
import { listMethods, loseMessages, pranks } from '../../../testing/lesson-fuzzer/unruly-room.js';
import { LessonGroup } from '../../../testing/lessons/group-lesson.js';
import { resumeLesson, teachLesson } from '../../../testing/lessons/teach-lesson.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { findLesson } from '../../course/curriculum.js';
import { createConsoleApi } from '../../room/index.js';
import { findWayForward, getCurrentTask, resolveClassLesson } from './class-lesson.js';

const refused = { code: 'not-allowed' };

async function teach(id: string, { tabs = 6, step = 1, latencyMs = 1 } = {}) {
  const entry = findLesson(id) ?? expect.fail(`there is no lesson ${id}`);
  const sim = createSimulatedRoom(tabs, 1, { isFast: true });
  sim.network.latencyMs = () => latencyMs;
  const { quorate } = sim.host;
  const read = () => resolveClassLesson(sim.host.quorate.room()) ?? expect.fail('there is no lesson');
  return { sim, entry, quorate, read, ...(await teachLesson(sim, entry, sim.host, { step })) };
}

describe('during a lesson', () => {
  it('a student with full permissions can only do the task of the step', async () => {
    const { sim, quorate } = await teach('byzantine-primary');
    await sim.waitFor(quorate.setStudentPermissions('everything'));
    sim.advance(100);
    const [primary, backup] = [sim.tab(1), sim.tab(2)];
    for (const tab of [primary, backup]) {
      await expect(sim.waitFor(tab.quorate.byzantine.add(tab.id, 'silent'))).rejects.toMatchObject(refused);
      await expect(sim.waitFor(tab.quorate.crash())).rejects.toMatchObject(refused);
      await expect(sim.waitFor(tab.quorate.speed.set(1))).rejects.toMatchObject({ code: 'not-host' });
    }
    await sim.waitFor(primary.quorate.byzantine.add(primary.id, 'equivocating'));
    await sim.waitFor(primary.quorate.reveal(primary.id));
  });

  it('the voters ignore a command from a spectator’s modified tab', async () => {
    const { sim, quorate, read, next } = await teach('leader-election', { tabs: 7 });
    const readLog = () => quorate.status().nodes[sim.tab(1).id]?.observation.lastIndex;
    pranks.submit(sim.tab(6));
    while (read().scene?.step !== 'predict') await next();
    sim.advance(1_000);
    expect(readLog()).toBe(0);
  });

  it('the console of a group’s member changes nothing', async () => {
    const group = await LessonGroup.start('three-phases', 4);
    const tab = group.sim.tab(1);
    const before = tab.room.document;
    const api = createConsoleApi(tab.quorate);
    await group.sim.waitFor(Promise.allSettled(listMethods(api).map(async ({ call }) => call())));
    await expect(api.speed.set(1)).rejects.toMatchObject(refused);
    expect(tab.room.document).toEqual(before);
    expect(api.room().group?.lesson?.step).toBe(1);
  });
});

describe('a step', () => {
  it.each([
    ['zab-synchronization', 500],
    ['log-replication', 7_500],
  ])('of %s keeps its run if a phone vanishes instead of closing, %i ms before Next', async (id, delayMs) => {
    const { sim, quorate, read, next } = await teach(id);
    const { run } = quorate.status();
    while (getCurrentTask(read())?.action !== 'closeTab') await next();
    for (const tab of sim.tabs) if (getCurrentTask(read())?.nodes.includes(tab.id)) tab.kill();
    sim.advance(delayMs);
    await next();
    expect([read().status, quorate.status().run]).toEqual(['waiting', run]);
  });

  it.each([
    { id: 'leader-election', step: 3, voter: 3, tabs: 6 },
    { id: 'log-replication', step: 3, voter: 1, tabs: 6 },
    { id: 'three-phases', step: 1, voter: 3, tabs: 6 },
  ])(
    'of $id names a voter that stays silent within 20 s, and continues without it',
    async ({ id, voter, ...options }) => {
      const { sim, entry, quorate, session, read } = await teach(id, options);
      const prankster = sim.tab(voter);
      pranks.silence(prankster);
      prankster.room.onChange(() => pranks.silence(prankster));
      let pressedAtMs = 0;
      while (findWayForward(read()) === null) {
        if (session.state.value === 'ready') pressedAtMs = sim.clock.now();
        expect(sim.clock.now() - pressedAtMs).toBeLessThan(20_000);
        expect(read().scene?.step).not.toBe('conclusion');
        void session.next();
        await sim.advanceWithPromises(250);
      }
      const offer = findWayForward(read()) ?? undefined;
      expect(offer?.without).toEqual([prankster.id]);
      const { poll, scene } = read();
      const isAskedAgain = poll !== null && Object.values(scene?.facts ?? {}).includes(prankster.id);
      session.end();
      await teachLesson(sim, entry, sim.host, offer);
      expect(read()).toMatchObject({
        status: 'waiting',
        isSimulated: false,
        ...(isAskedAgain
          ? { changed: 'question', poll: { phase: 'open' } }
          : { scenes: { length: offer?.step } }),
      });
      expect(quorate.status().voters).not.toContain(prankster.id);
    },
  );

  it.each(['reload', 'lost message'])(
    'survives a %s with its question, its answers and its roles',
    async (accident) => {
      const { sim, quorate, read, next } = await teach('election-restriction', { step: 2 });
      const [{ scene }, { voters, run }] = [read(), quorate.status()];
      const tab = sim.tab(3);
      sim.advance(100);
      await sim.waitFor(tab.quorate.polls.answer(1));
      const shown = new Set<number | undefined>();
      sim.host.room.onChange(() => shown.add(sim.host.room.document?.lesson?.scenes.length));
      if (accident === 'reload') tab.close();
      else loseMessages(tab, 8_000);
      tab.open();
      await next();
      expect([...shown]).toEqual([2, 3]);
      expect(read().result).toMatchObject({ asked: scene, poll: { counts: { last: [0, 1, 0, 0] } } });
      expect(quorate.status().voters).toEqual(voters);
      expect(quorate.status().run).not.toBe(run);
    },
  );

  it.each(['waiting', 'running'])('survives the teacher’s reload while it is %s', async (status) => {
    const { sim, quorate, read, session } = await teach('election-restriction', { step: 2, tabs: 7 });
    const [{ scene }, { voters }] = [read(), quorate.status()];
    sim.advance(100);
    await sim.waitFor(sim.tab(6).quorate.polls.answer(1));
    sim.tab(6).close();
    if (status === 'running') void session.next();
    await sim.advanceWithPromises(500);
    sim.host.close();
    sim.host.open();
    sim.advance(500);
    expect(read().status).toBe(status);
    const reloaded = resumeLesson(sim.host);
    await sim.waitFor(reloaded.resumed, 60_000);
    if (status === 'waiting') {
      expect(read().poll?.phase).toBe('open');
      await sim.waitFor(reloaded.session.next(), 60_000);
    }
    expect(read().result).toMatchObject({
      asked: { facts: scene?.facts },
      poll: { counts: { last: [0, 1, 0, 0] } },
    });
    expect(sim.host.quorate.status().voters).toEqual(voters);
  });

  it.each(['after a student has left', 'after a student has left a small class'] as const)(
    'reveals the answer to the question that was polled if the teacher reloads %s',
    (name) => reloadTeacher(findLesson('leader-election') ?? expect.fail('no lesson'), 1, reloadCases[name]),
  );

  it('keeps the roles that random timers have assigned when it runs again', async () => {
    const { sim, entry, session, read } = await teach('leader-election', { step: 5, tabs: 4 });
    const listFacts = () => read().scenes.map(({ facts }) => facts);
    const before = listFacts();
    session.end();
    for (let i = 0; i < 2; i++) {
      (await teachLesson(sim, entry, sim.host, { step: 5 })).session.end();
      expect([read().isSimulated, listFacts()]).toEqual([false, before]);
    }
  });

  it('withdraws a revealed poll and updates the earlier steps if it runs again with other roles', async () => {
    const { sim, entry, session, read, next } = await teach('election-restriction', { step: 2 });
    while (read().result === null) await next();
    session.end();
    const { id } = sim.tab(2);
    const replayed = await teachLesson(sim, entry, sim.host, { step: 3, without: [id] });
    expect(read()).toMatchObject({ changed: 'roles', result: null, scenes: { length: 3 } });
    expect(JSON.stringify(read().scenes)).not.toContain(id);
    await replayed.next();
    expect(read().changed).toBeUndefined();
  });

  it('has the same terms and indexes on a slow network', async () => {
    const [fast, slow] = [
      await teach('network-partition', { step: 4 }),
      await teach('network-partition', { step: 4, latencyMs: 120 }),
    ];
    expect(slow.read().scenes).toEqual(fast.read().scenes);
  });

  it('has no duplicate log entries on a very slow network', async () => {
    const { sim } = await teach('election-restriction', { step: 1, latencyMs: 300 });
    expect(Math.max(...sim.tabs.map(({ quorate }) => quorate.status().commitIndex))).toBe(2);
  });

  it('is simulated if too few tabs remain without the awaited one', async () => {
    const { sim, session, read } = await teach('three-phases', { tabs: 4 });
    session.end();
    await teachLesson(sim, read().entry, sim.host, { step: 2, without: [sim.tab(3).id] });
    expect(read()).toMatchObject({ status: 'waiting', isSimulated: true });
  });
});
