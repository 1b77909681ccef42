// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Scheduler } from '../../util/index.js';
import { ClusterClock } from './cluster-clock.js';

function setUp(startMs = 0): { clock: ClusterClock; scheduler: Scheduler; run: (untilMs: number) => void } {
  const scheduler = new Scheduler();
  const clock = new ClusterClock(
    scheduler.clock(() => true),
    startMs,
  );
  return { clock, scheduler, run: (untilMs) => advance(scheduler, untilMs) };
}

/** Runs all due callbacks and advances time to `untilMs`. */
function advance(scheduler: Scheduler, untilMs: number): void {
  scheduler.schedule(untilMs - scheduler.nowMs, () => undefined);
  while (scheduler.runNext(untilMs));
}

describe('ClusterClock', () => {
  it("follows the machine's clock at normal speed", () => {
    const { clock, run } = setUp(100);
    run(40);
    expect(clock.nowMs()).toBe(140);
  });

  it('slows down in slow motion, including timers that were set earlier', () => {
    const { clock, run, scheduler } = setUp();
    const firedMs: number[] = [];
    clock.schedule(20, () => firedMs.push(scheduler.nowMs));
    run(10);
    clock.setSpeed(1 / 40);
    run(409);
    expect(firedMs).toEqual([]);
    run(411);
    expect(firedMs).toEqual([410]);
    expect(clock.nowMs()).toBeCloseTo(10 + 401 / 40);
  });

  it('stops while paused and resumes timers with their remaining time', () => {
    const { clock, run, scheduler } = setUp();
    const firedMs: number[] = [];
    clock.schedule(20, () => firedMs.push(scheduler.nowMs));
    run(15);
    clock.setPaused(true);
    run(5_000);
    expect(clock.nowMs()).toBe(15);
    expect(firedMs).toEqual([]);
    clock.setPaused(false);
    run(5_004);
    expect(firedMs).toEqual([]);
    run(5_005);
    expect(firedMs).toEqual([5_005]);
  });

  it('sets only one system timer, however often a callback is postponed', () => {
    const scheduler = new Scheduler();
    const machine = scheduler.clock(() => true);
    let scheduled = 0;
    const schedule: typeof machine.schedule = (afterMs, callback) => {
      scheduled += 1;
      return machine.schedule(afterMs, callback);
    };
    const clock = new ClusterClock({ ...machine, schedule });
    const firedMs: number[] = [];
    let cancel = clock.schedule(100, () => undefined);
    for (let i = 0; i < 10; i += 1) {
      advance(scheduler, 5 * i);
      cancel();
      cancel = clock.schedule(100, () => firedMs.push(scheduler.nowMs));
    }
    expect(scheduled).toBe(1);
    advance(scheduler, 200);
    expect([firedMs, scheduled]).toEqual([[145], 2]);
  });

  it('fires the timers that become due when the clock jumps forwards', () => {
    const { clock, run, scheduler } = setUp();
    const fired: string[] = [];
    clock.schedule(50, () => fired.push('near'));
    clock.schedule(500, () => fired.push('far'));
    clock.move(100);
    run(1);
    expect(fired).toEqual(['near']);
    expect(clock.nowMs()).toBe(101);
    run(399);
    expect(fired).toEqual(['near']);
    run(400);
    expect([fired, scheduler.nowMs]).toEqual([['near', 'far'], 400]);
  });

  it('stops instead of going backwards when it is set back, and delays its timers accordingly', () => {
    const { clock, run, scheduler } = setUp();
    const firedMs: number[] = [];
    run(100);
    clock.schedule(20, () => firedMs.push(scheduler.nowMs));
    clock.schedule(0, () => firedMs.push(scheduler.nowMs));
    clock.move(-500);
    clock.setSpeed(1 / 2);
    run(1_000);
    expect([clock.nowMs(), firedMs]).toEqual([100, [100]]);
    run(1_140);
    expect([clock.nowMs(), firedMs]).toEqual([120, [100, 1_140]]);
  });

  it("converts its own time to the parent clock's time", () => {
    const { clock, run } = setUp();
    run(100);
    clock.setSpeed(1 / 4);
    clock.move(-10);
    expect([clock.toParentMs(100), clock.toParentMs(125)]).toEqual([140, 240]);
  });

  it('fires timers by due time, then in scheduling order, and skips cancelled ones', () => {
    const { clock, run } = setUp();
    const fired: string[] = [];
    clock.schedule(10, () => fired.push('b'));
    clock.schedule(10, () => fired.push('c'));
    clock.schedule(5, () => fired.push('a'));
    const cancel = clock.schedule(7, () => fired.push('never'));
    cancel();
    run(10);
    expect(fired).toEqual(['a', 'b', 'c']);
  });

  it('holds back other due timers when a timer pauses the clock', () => {
    const { clock, run } = setUp();
    const fired: string[] = [];
    clock.schedule(10, () => {
      fired.push('pauses');
      clock.setPaused(true);
    });
    clock.schedule(10, () => fired.push('waits'));
    run(1_000);
    expect(fired).toEqual(['pauses']);
    clock.setPaused(false);
    run(1_001);
    expect(fired).toEqual(['pauses', 'waits']);
  });

  it('runs no callbacks after close, including those scheduled later', () => {
    const { clock, run, scheduler } = setUp();
    const fired: string[] = [];
    clock.schedule(10, () => fired.push('before'));
    clock.close();
    clock.schedule(10, () => fired.push('after'));
    run(100);
    expect(fired).toEqual([]);
    expect(scheduler.runNext(Number.POSITIVE_INFINITY)).toBe(false);
  });

  it.each([0, -1, Number.NaN, Number.POSITIVE_INFINITY])('rejects a speed of %s', (value) => {
    const { clock } = setUp();
    expect(() => clock.setSpeed(value)).toThrow(RangeError);
  });

  it('never fires a timer early or goes backwards, under any sequence of speed changes and jumps', () => {
    const change = fc.record({
      afterMs: fc.double({ min: 0.01, max: 700, noNaN: true }),
      speed: fc.constantFrom(1, 1 / 3, 1 / 7, 1 / 40, 1 / 41),
      moveMs: fc.constantFrom(0, 0, 90, -90),
      paused: fc.boolean(),
    });
    const delays = fc.array(fc.double({ min: 0, max: 300, noNaN: true }), { minLength: 1, maxLength: 12 });
    fc.assert(
      fc.property(fc.array(change, { maxLength: 12 }), delays, (changes, afterMs) => {
        const { clock, scheduler } = setUp();
        let lastMs = 0;
        let fired = 0;
        for (const after of afterMs) {
          const dueMs = clock.nowMs() + after;
          clock.schedule(after, () => {
            expect(clock.nowMs()).toBeGreaterThanOrEqual(dueMs);
            expect(clock.nowMs()).toBeGreaterThanOrEqual(lastMs);
            lastMs = clock.nowMs();
            fired += 1;
          });
        }
        for (const { afterMs: waitMs, speed, moveMs, paused } of changes) {
          advance(scheduler, scheduler.nowMs + waitMs);
          clock.setSpeed(speed);
          clock.move(moveMs);
          clock.setPaused(paused);
        }
        clock.setPaused(false);
        advance(scheduler, scheduler.nowMs + 1e6);
        expect(fired).toBe(afterMs.length);
      }),
    );
  });

  it('never reports a time earlier than a callback’s due time while that callback runs', () => {
    const { clock, run } = setUp();
    clock.setSpeed(1 / 3);
    let waits = 0;
    const dueMs = 0.7 + 0.1;
    const wait = (): void => {
      waits += 1;
      if (clock.nowMs() < dueMs && waits < 100) clock.schedule(dueMs - clock.nowMs(), wait);
    };
    for (const startMs of [0.1, 0.2, 0.3]) clock.schedule(startMs, wait);
    run(100);
    // Each callback runs at its start, at the due time, and once more if the sum was rounded down.
    expect(waits).toBeLessThanOrEqual(9);
  });
});
