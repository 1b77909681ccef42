import { describe, expect, test } from 'vitest';
import { haveAll } from './testing/lesson.js';
import { virtualClass } from './virtual-class.js';

describe('SimulatedRoom', () => {
  test('connects five tabs, runs Raft and reads a written value at every tab', async () => {
    const lesson = virtualClass(5, 1);
    await lesson.answer(lesson.host.quorate.start({ protocol: 'raft' }));
    await lesson.answer(lesson.tab(3).quorate.submit({ op: 'put', path: '/a', value: 'kimchi' }));
    for (const { quorate } of lesson.tabs)
      expect(await lesson.answer(quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({
        value: 'kimchi',
      });
    lesson.until(() => new Set(lesson.tabs.map(({ quorate }) => quorate.status().digest)).size === 1);
  });

  test('lets a watch-only page observe the run without becoming a node', async () => {
    const lesson = virtualClass(3, 1, { names: ['Ada'] });
    const page = lesson.watch();
    await lesson.answer(lesson.host.quorate.start({ protocol: 'raft' }));
    lesson.until(() => page.quorate.status().leader !== null);
    expect(page.quorate.status().takesPart).toBe(false);
    const tabs = lesson.host.room.info().tabs.map(({ name, watching }) => [name, watching]);
    expect(tabs).toEqual([
      ['Ada', false],
      ['tab 2', false],
      ['tab 3', false],
      ['Watching', true],
    ]);
  });

  test('informs a returning tab that the room has ended, even if signaling was stopped', async () => {
    const lesson = virtualClass(3, 1);
    const [host, late] = [lesson.host, lesson.tab(2)];
    late.close();
    await lesson.answer(host.quorate.stopIntroductions());
    lesson.until(() => host.room.info().server === 'offline');
    await lesson.answer(host.quorate.endRoom());
    late.open();
    lesson.until(() => late.over === 'ended');
  });

  test('rejects pending and later requests when the room ends', async () => {
    const lesson = virtualClass(3, 1);
    const { quorate } = lesson.host;
    await lesson.answer(quorate.start({ protocol: 'raft' }));
    await lesson.answer(quorate.pause());
    const say = () =>
      lesson
        .tab(1)
        .quorate.broadcast('tea')
        .catch((error: unknown) => error);
    const waiting = say();
    await lesson.answer(quorate.endRoom());
    expect(await lesson.answer(waiting)).toMatchObject({ code: 'stopped' });
    expect(await lesson.answer(say())).toMatchObject({ code: 'not-running' });
  });

  test('informs a tab of its removal even if it was reconnecting at the time', async () => {
    for (let waitMs = 1; waitMs <= 20; waitMs += 1) {
      const lesson = virtualClass(5, waitMs, { fullMeshMax: 3 });
      lesson.advance(4_000);
      const late = lesson.tab(4);
      late.close();
      lesson.advance(1_000);
      late.open();
      lesson.advance(waitMs);
      await lesson.answer(lesson.host.quorate.members.remove(late.id));
      lesson.until(() => late.over === 'removed');
    }
  });

  test('runs a broadcast protocol in a room with more tabs than the voter limit', async () => {
    const lesson = virtualClass(10, 1);
    await lesson.answer(lesson.host.quorate.start({ protocol: 'gossip' }));
    expect(lesson.host.quorate.status().voters).toHaveLength(9);
    await lesson.answer(lesson.tab(9).quorate.broadcast('hello'));
    haveAll(lesson, lesson.tabs, ['hello']);
  });

  test('reconnects to a host that reopens while its first page is frozen, even if signaling was stopped', async () => {
    const lesson = virtualClass(2, 1);
    const [host, other] = [lesson.host, lesson.tab(1)];
    await lesson.answer(host.quorate.stopIntroductions());
    lesson.until(() => other.room.info().server === 'offline');
    host.freeze();
    host.succeed();
    lesson.until(() => host.mesh.links().get(other.id)?.state === 'direct', 120_000);
  });

  test('accepts a student’s action as soon as the student’s page shows the new permission', async () => {
    for (let seed = 1; seed <= 12; seed += 1) {
      const lesson = virtualClass(3, seed);
      const [student, third] = [lesson.tab(1), lesson.tab(2)];
      const crashed = new Promise<void>((resolve, reject) => {
        const stopListening = student.room.onChange(() => {
          if (!student.room.mayDrive) return;
          stopListening();
          student.quorate.crash(third.id).then(resolve, reject);
        });
      });
      await lesson.answer(lesson.host.quorate.permit('everything'));
      await lesson.answer(crashed);
    }
  });
});
