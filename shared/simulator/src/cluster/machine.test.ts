import { Scheduler } from '@quorate/runtime/util';
import { describe, expect, test } from 'vitest';
import { SimulatedMachine } from './machine.js';

/** Creates a simulated machine, with helpers to queue event-loop tasks and record when they ran. */
function cluster() {
  const scheduler = new Scheduler();
  const machine = new SimulatedMachine(scheduler);
  const done: string[] = [];
  const note = (what: string): void => void done.push(`${what} at ${scheduler.nowMs}`);
  const at = (atMs: number, act: () => void): void => void scheduler.schedule(atMs, act);
  const turnAt = (atMs: number, what: string): void =>
    at(atMs, () =>
      machine.turn(
        () => note(what),
        () => note(`${what} dropped`),
      ),
    );
  const run = (): string[] => {
    while (scheduler.runNext(1_000));
    return done;
  };
  return { scheduler, machine, at, turnAt, note, run };
}

describe('SimulatedMachine', () => {
  test('runs an event-loop task immediately when it is neither frozen nor throttled', () => {
    const { turnAt, run } = cluster();
    turnAt(3, 'frame');
    expect(run()).toEqual(['frame at 3']);
  });

  test('delays timers but not network frames when it simulates a hidden tab', () => {
    const { machine, turnAt, note, run } = cluster();
    machine.clampTimers(10);
    const clock = machine.clock(() => true);
    clock.schedule(3, () => note('a'));
    clock.schedule(10, () => note('b'));
    clock.schedule(11, () => note('c'));
    turnAt(4, 'frame');
    expect(run()).toEqual(['frame at 4', 'a at 10', 'b at 10', 'c at 20']);
  });

  test('runs no tasks while frozen, and runs the queued ones in order when the freeze ends', () => {
    const { machine, at, turnAt, run } = cluster();
    turnAt(1, 'a');
    at(2, () => machine.freeze(10));
    for (const what of ['b', 'c', 'd']) turnAt(4, what);
    turnAt(11, 'e');
    expect(run()).toEqual(['a at 1', 'b at 10', 'c at 10', 'd at 10', 'e at 11']);
  });

  test('stays frozen until the latest of overlapping freezes ends', () => {
    const { machine, at, turnAt, run } = cluster();
    at(1, () => machine.freeze(10));
    at(2, () => machine.freeze(20));
    at(3, () => machine.freeze(5));
    turnAt(4, 'a');
    expect(run()).toEqual(['a at 20']);
  });

  test('runs tasks in periodic bursts while throttled', () => {
    const { machine, at, turnAt, run } = cluster();
    at(1, () => machine.throttle(10, 35));
    for (const [atMs, what] of [
      [2, 'a'],
      [9, 'b'],
      [11, 'c'],
      [34, 'd'],
      [36, 'e'],
    ] as const)
      turnAt(atMs, what);
    expect(run()).toEqual(['a at 10', 'b at 10', 'c at 20', 'd at 35', 'e at 36']);
  });

  test('runs a task at once if it is queued while a throttled machine is already running tasks', () => {
    const { machine, at, note, run } = cluster();
    at(1, () => machine.throttle(10, 100));
    at(2, () =>
      machine.turn(() => {
        note('a');
        machine.clock(() => true).schedule(0, () => note('timer'));
        machine.turn(() => note('b'));
      }),
    );
    expect(run()).toEqual(['a at 10', 'b at 10', 'timer at 10']);
  });

  test('runs no tasks during a freeze, even at the intervals at which throttling would allow them', () => {
    const { machine, at, turnAt, run } = cluster();
    at(1, () => machine.throttle(10, 100));
    at(2, () => machine.freeze(33));
    turnAt(3, 'a');
    turnAt(34, 'b');
    expect(run()).toEqual(['a at 33', 'b at 40']);
  });

  test('stops its monotonic clock but not its wall clock during sleep, and delays timers accordingly', () => {
    const { scheduler, machine, at, note, run } = cluster();
    const clock = machine.clock(() => true);
    const noteTimes = (what: string): void => note(`${what}, clock ${clock.nowMs()}, date ${clock.dateMs()}`);
    clock.schedule(5, () => noteTimes('a'));
    clock.schedule(30, () => noteTimes('b'));
    const cancel = clock.schedule(6, () => noteTimes('c'));
    at(2, () => machine.sleep(12));
    at(7, () => machine.turn(() => noteTimes('request')));
    at(13, cancel);
    expect(run()).toEqual([
      'request, clock 2, date 12 at 12',
      'a, clock 5, date 15 at 15',
      'b, clock 30, date 40 at 40',
    ]);
    expect(scheduler.nowMs).toBe(40);
  });

  test('does not fire a timer that was cancelled while frozen', () => {
    const { machine, at, note, run } = cluster();
    const clock = machine.clock(() => true);
    const cancel = clock.schedule(5, () => note('timer'));
    at(1, () => machine.freeze(10));
    at(7, cancel);
    expect(run()).toEqual([]);
  });

  test('drops queued tasks and ends a freeze on `reset()`', () => {
    const { machine, at, turnAt, run } = cluster();
    at(1, () => machine.freeze(50));
    turnAt(2, 'a');
    at(3, () => machine.reset());
    turnAt(4, 'b');
    expect(run()).toEqual(['a dropped at 3', 'b at 4']);
  });

  test('runs queued tasks when `release()` ends a freeze', () => {
    const { machine, at, turnAt, run } = cluster();
    at(1, () => machine.freeze(50));
    at(1, () => machine.throttle(10, 90));
    turnAt(2, 'a');
    at(3, () => machine.release());
    turnAt(4, 'b');
    expect(run()).toEqual(['a at 3', 'b at 4']);
  });
});
