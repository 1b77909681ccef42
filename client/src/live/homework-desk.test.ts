import { expect, test } from 'vitest';
import { writeCourse } from '../course/course.js';
import { Play } from '../course/play.js';
import { takeHome } from '../solo/take-home.js';
import type { TakenHome } from '../solo/taken-home.js';
import { leaderOf } from '../solo/testing/lesson.js';
import { virtualClass } from '../solo/virtual-class.js';
import type { VirtualTab } from '../solo/virtual-tab.js';
import { cutsBetween, type Goal, goalsFrom, hear, noStory } from '../story/index.js';
import { Desk } from './homework-desk.js';
import { classOfPlayer } from './player.js';

/** A class whose leader has just written `pizza`, taken home by the host. `isCrashed`: it was cut off then, and has crashed. `isOwn`: it has said it itself. */
async function taken(isCrashed = false, isOwn = true) {
  const lesson = virtualClass(5, 3);
  const { quorate } = lesson.host;
  lesson.host.room.trace.look('run');
  await lesson.answer(quorate.start({ protocol: 'raft' }));
  const leader = leaderOf(lesson, lesson.tabs);
  const author = isOwn ? leader : (lesson.tabs.find((tab) => tab !== leader) ?? expect.fail());
  await lesson.answer(author.quorate.broadcast('hello'));
  await lesson.answer(quorate.pace.set(1 / 20));
  const others = lesson.tabs.map(({ id }) => id).filter((id) => id !== leader.id);
  if (isCrashed) await lesson.answer(quorate.faults.set(cutsBetween([leader.id], others)));
  // Its status is a moment behind.
  lesson.advance(500);
  const { lastIndex } = leader.quorate.status();
  author.quorate.broadcast('pizza').catch(() => undefined);
  lesson.until(() => (leader.quorate.status().lastIndex ?? 0) > (lastIndex ?? 0));
  if (isCrashed) {
    lesson.advance(1_000);
    await lesson.answer(quorate.crash(leader.id));
  }
  await lesson.answer(quorate.pause());
  let home: TakenHome | null = null;
  lesson.until(() => {
    home = takeHome(lesson.host.room, (node) => node.slice(0, 4))?.home ?? null;
    return home !== null;
  });
  const taken: TakenHome = home ?? expect.fail();
  const found: TakenHome = { ...taken, homework: { goal: { kind: 'struck', word: 'pizza' }, note: '' } };
  const begin = (name: string) => classOfPlayer(found, name);
  const deskOf = (name: string, goal: Goal = { kind: 'struck', word: 'pizza' }, failures = 0) =>
    new Desk(name, { goal, note: '' }, found, begin, failures);
  const playOf = (name: string): Play => {
    const play = new Play(begin(name));
    play.listen();
    return play;
  };
  return { leader: leader.id, author: author.id, others, playOf, deskOf, told: quorate.trace() };
}

/** Lets time pass until the desk finds it done. */
async function done(desk: Desk, play: Play): Promise<void> {
  while (desk.standing.value !== 'reached') {
    await play.pass(500);
    desk.look(play);
  }
}

test('homework is done once the class comes to it, and what is handed in is played once more', async () => {
  const { leader, others, playOf, deskOf } = await taken();
  const desk = deskOf('Zoe');
  const play = playOf('Zoe');
  await play.pass(1_000);
  desk.look(play);
  expect([desk.standing.value, desk.handIn('no')]).toEqual(['open', '']);
  // The leader is cut off and crashes, before anybody has its word.
  play.quorate.faults.set(cutsBetween([leader], others)).catch(() => undefined);
  play.quorate.resume().catch(() => undefined);
  await play.pass(2_000);
  play.quorate.crash(leader).catch(() => undefined);
  play.quorate.faults.clear().catch(() => undefined);
  await play.pass(10_000);
  desk.look(play);
  expect(desk.standing.value).toBe('open');
  play.quorate.restart(leader).catch(() => undefined);
  await done(desk, play);
  const solved = desk.handIn('nobody else had it');

  // Whoever does nothing can't come to it any more.
  const idle = deskOf('Tom');
  const decided = playOf('Tom');
  decided.quorate.resume().catch(() => undefined);
  await decided.pass(10_000);
  idle.look(decided);
  expect([idle.standing.value, idle.handIn('no')]).toEqual(['lost', '']);
  expect(idle.setback.value).toMatchObject({ kind: 'decided', word: { text: 'pizza' } });

  // What can't be done ends nothing.
  const teacher = deskOf('');
  const cantBeDone = writeCourse({
    nowMs: 9_000,
    deeds: [{ atMs: 5_000, action: 'groups.show', given: ['no run'] }],
  });
  const impossible = solved.replace(/\S+ \| Zoe \|.*/, `${cantBeDone} | Zoe | why not |`);
  teacher.readAnswers(`${impossible}\n> ${solved.replace(/(.{60})/g, '$1\n')}`);
  const judged = () => teacher.answers.value?.map(({ name, isSolved }) => [name, isSolved]);
  await expect.poll(judged, { timeout: 60_000 }).not.toContainEqual([expect.any(String), null]);
  expect(judged()).toEqual([
    ['Zoe', false],
    ['Zoe', true],
  ]);

  // It is still there another day.
  expect(deskOf('Zoe').handIn('nobody else had it')).toBe(solved);

  // A line that was copied is shown as such, and so is a copied address. One for other homework is not judged.
  const copier = deskOf('Lea');
  copier.look(play);
  teacher.readAnswers(
    `${solved} ${solved.replace('| Zoe |', '| Tom |')} ${copier.handIn('so')} ${impossible}`,
  );
  expect(teacher.answers.value?.map(({ sameAs }) => sameAs)).toEqual([['Lea'], ['Zoe'], []]);
  expect(teacher.unread.value).toMatchObject([{ name: 'Tom', because: 'otherName' }]);
  teacher.readAnswers('');
  const other = deskOf('', { kind: 'leads', node: leader });
  other.readAnswers(solved);
  expect([other.answers.value, other.unread.value]).toMatchObject([
    [],
    [{ name: 'Zoe', because: 'otherTask' }],
  ]);
});

test('who leads by luck has solved nothing, and each try that fails is named and counted once', async () => {
  const { leader, others, playOf, deskOf } = await taken(true);
  const goOn = async (play: Play): Promise<Play> => {
    await Promise.all([play.quorate.resume(), play.pass(10_000)]);
    return play;
  };
  const idle = await goOn(playOf('Zoe'));
  const winner = others.find((id) => id === idle.quorate.status().leader) ?? expect.fail();
  const lucky = deskOf('Zoe', { kind: 'leads', node: winner });
  lucky.look(idle);
  expect([lucky.standing.value, lucky.setback.value]).toMatchObject(['open', { kind: 'luck', node: winner }]);

  const node = others.find((id) => id !== winner) ?? leader;
  const desk = deskOf('Zoe', { kind: 'leads', node }, 2);
  // Another branch in which the same has happened.
  for (const play of [idle, idle, await goOn(playOf('Zoe'))]) desk.look(play);
  expect([desk.failures.value, desk.setback.value]).toMatchObject([3, { kind: 'leads', node: winner }]);

  const helped = playOf('Zoe');
  // As the hint says.
  const rivals = others.filter((id) => id !== node);
  const cuts = rivals.flatMap((id, i) => cutsBetween([id], rivals.slice(i + 1)));
  await Promise.all([helped.quorate.faults.set(cuts), helped.pass(500)]);
  desk.look(await goOn(helped));
  expect([desk.standing.value, desk.failures.value]).toEqual(['reached', 3]);
});

test('a word is offered to be saved where nobody would by itself, and to say it again does not save it', async () => {
  const { leader, others, playOf, deskOf, told } = await taken(true);
  const play = playOf('Zoe');
  const story = told.reduce((so, event) => hear(so, event, { ...event, seenMs: event.wallMs }), noStory);
  const firstGoal = (voters: readonly string[], isThere: (node: string) => boolean) =>
    goalsFrom(story, { voters, leader: null, isThere })[0]?.kind;
  expect(firstGoal([leader, ...others], (node) => node !== leader)).toBe('decided');
  expect(firstGoal([leader, ...others], () => true)).toBe('struck');
  // What a majority has can't be struck out.
  expect(firstGoal([leader], () => true)).toBe('leads');

  const desk = deskOf('Zoe', { kind: 'decided', word: 'pizza' });
  const { quorate } = play.lesson.tabs.find(({ id }) => id !== leader) ?? expect.fail();
  await Promise.all([play.quorate.resume(), quorate.broadcast('pizza'), play.pass(30_000)]);
  desk.look(play);
  expect(desk.standing.value).toBe('open');
  await Promise.all([play.quorate.calm(), play.pass(15_000)]);
  desk.look(play);
  expect([desk.standing.value, desk.setback.value?.kind]).toEqual(['lost', 'struck']);
});

test.each([true, false])(
  'who follows the hint strikes a word out; the leader has said it: %s',
  async (isOwn) => {
    const { leader, author, others, playOf, deskOf } = await taken(false, isOwn);
    // Who has no name is not remembered.
    const [desk, play] = [deskOf(''), playOf('')];
    const { quorate } = play;
    await Promise.all([
      quorate.crash(author),
      quorate.faults.set(cutsBetween([leader], others)),
      play.pass(500),
    ]);
    await Promise.all([quorate.resume(), play.pass(500)]);
    const leads = (tab: VirtualTab): boolean => tab.id !== leader && tab.quorate.status().role === 'leader';
    play.lesson.until(() => play.lesson.tabs.some(leads));
    await Promise.all([quorate.calm(), play.pass(15_000)]);
    desk.look(play);
    expect(desk.standing.value).toBe('reached');
  },
);

test('each name has its own beginning: who plays whom is drawn from it', async () => {
  const { leader, playOf } = await taken();
  const leads = (name: string) => playOf(name).lesson.tabs.find(({ id }) => id === leader)?.name;
  expect(leads('Zoe')).toBe(leads('Zoe'));
  expect(new Set(['Zoe', 'Tom', 'Lea', 'Jun'].map(leads)).size).toBeGreaterThan(1);
});
