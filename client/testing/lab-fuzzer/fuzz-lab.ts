import { assert, nextInt, seedRandom } from '@quorate/protocols/core';
import { onTestFinished, vi } from 'vitest';
import { findGoal, findOutcome } from '../../src/activities/lab/progress.js';
import { yieldToEventLoop } from '../../src/browser/event-loop.js';
import { findLab } from '../../src/course/curriculum.js';
import { startGroups, startStudyGroup } from '../simulated-room/groups.js';
import { arriveLate, haveAccident, idle, makeWrongMove, resumeClass } from './accidents.js';
import { Checker } from './checker.js';
import { getModel } from './models.js';
import type { Attendance } from './phone-room.js';
import { Students } from './students.js';
import { Table, turnMs } from './table.js';

/** Each round has at most this many accidents and wrong moves, so that a lab that never ends is a failure. */
const maxDisturbances = 8;
const discussionMs = 16_000;
const roundLimitMs = 1_500_000;

/** Assigns a lab to a table, and taps its workers until the test ends. */
export async function seatTable(
  id: string,
  size: number,
  seed: number,
  attendance: Attendance = {},
): Promise<Table> {
  const lab = findLab(id);
  assert(lab !== undefined, `there is no lab ${id}`);
  const table = new Table(lab, size, seed, attendance);
  onTestFinished(table.oracle.tap());
  seedSecretRoles(seed);
  const { room } = table;
  const activity = { kind: 'lab', id } as const;
  await (room.teacher ? startGroups(room, [room.students], activity) : startStudyGroup(room, activity));
  return table;
}

/** Plays a whole lab with accidents and wrong moves. Throws at a false statement, a lost round or a dead end. */
export async function fuzzLab(id: string, seed: number): Promise<void> {
  const table = await seatTable(id, 2 + (seed % 5), seed, {
    isStudyGroup: seed % 2 === 0,
    hasLatecomer: seed % 3 === 0,
  });
  const { lab } = table;
  for (const round of lab.rounds) getModel(round);
  const [checker, students] = [new Checker(table), new Students(table)];
  scheduleDiscussions(table);
  const disturb = scheduleDisturbances(table);
  const isFinished = (): boolean => {
    const progress = table.pages[0]?.driver.progress;
    if (progress?.phase !== 'finished') return false;
    assert(
      lab.rounds.every((_, i) => findOutcome(lab, progress, i + 1)?.isSolved),
      'the summary lacks a solved round',
    );
    return true;
  };
  while (!isFinished()) {
    checker.checkPages();
    resumeClass(table);
    students.play();

    disturb();
    await table.turn();
    await yieldToEventLoop();
  }
}

/** Returns a function that disturbs the table at random. Call it in every turn. */
function scheduleDisturbances(table: Table): () => void {
  let idleRound = table.pick(table.lab.rounds.map((_, i) => i + 1));
  let current = { round: 0, sinceMs: 0, left: 0, accidentMs: 0, wrongMoveMs: 0 };
  // An accident does the most harm to the page that is moving the group on.
  table.recordListeners.push(({ tab }) => {
    if (current.left === 0 || !table.chance(0.15)) return;
    current.left -= 1;
    table.room.clock.after(table.pick([0, 5, 100, 400]), () => haveAccident(table, tab));
  });
  return () => {
    if (table.nowMs - current.sinceMs > roundLimitMs) table.fail(`round ${current.round} does not end`);
    if (table.pages.length === 0) return;
    const page = table.pick(table.pages);
    const { progress, goal } = page.driver;
    if (progress.round > current.round) {
      const [accidentMs, wrongMoveMs] = [
        table.pick([4_000, 12_000, 40_000]),
        table.pick([1_500, 6_000, 40_000]),
      ];
      current = {
        round: progress.round,
        sinceMs: table.nowMs,
        left: maxDisturbances,
        accidentMs,
        wrongMoveMs,
      };
    }
    if (current.round >= idleRound && table.away.size === 0 && table.chance(turnMs / 10_000)) {
      idleRound = Number.POSITIVE_INFINITY;
      return idle(table);
    }
    if (table.chance(turnMs / 60_000)) arriveLate(table);
    if (current.left === 0) return;
    const showsCluster = goal !== undefined && goal.View === undefined && goal.byHand === undefined;
    if (table.chance(turnMs / current.accidentMs)) haveAccident(table);
    else if (showsCluster && table.chance(turnMs / current.wrongMoveMs)) makeWrongMove(table, page);
    else return;
    current.left -= 1;
  };
}

/** Makes the group discuss some goals of a first attempt, while a node that the facts name has an accident. */
function scheduleDiscussions(table: Table): void {
  const { room, lab } = table;
  table.recordListeners.push((_, next) => {
    if (next.attempt > 1 || findGoal(lab, next)?.check === undefined || !table.chance(0.4)) return;
    const named = Object.values(next.facts).flatMap((fact) => room.findOwner(String(fact)) ?? []);
    table.talksUntilMs = table.nowMs + discussionMs;
    room.clock.after(turnMs, () => haveAccident(table, table.pick(named.length > 0 ? named : room.students)));
  });
}

function seedSecretRoles(seed: number): void {
  const random = seedRandom(seed, 'roles');
  const spy = vi.spyOn(crypto, 'getRandomValues').mockImplementation((array) => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    bytes.set(bytes.map(() => nextInt(random, 0, 255)));
    return array;
  });
  onTestFinished(() => spy.mockRestore());
}
