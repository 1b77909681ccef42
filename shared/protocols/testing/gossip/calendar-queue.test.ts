import { describe, expect, it } from 'vitest';
import { CalendarQueue } from './calendar-queue.js';

describe('CalendarQueue', () => {
  it('runs callbacks in order of due time and then of insertion', () => {
    const calendar = new CalendarQueue();
    const called: string[] = [];
    for (const [afterMs, name] of [
      [20, 'late'],
      [10, 'first'],
      [10, 'second'],
      [10.4, 'rounded'],
    ] as const)
      calendar.add(afterMs, () => called.push(`${name} at ${calendar.nowMs}`));
    calendar.runFor(9);
    expect(called).toEqual([]);
    calendar.runFor(1);
    expect(called).toEqual(['first at 10', 'second at 10', 'rounded at 10']);
    calendar.runFor(100);
    expect(called.at(-1)).toBe('late at 20');
    expect(calendar.nowMs).toBe(110);
  });

  it('runs callbacks that other callbacks schedule, including those for the same time', () => {
    const calendar = new CalendarQueue();
    const called: number[] = [];
    calendar.add(5, () => {
      calendar.add(0, () => called.push(calendar.nowMs));
      calendar.add(3, () => called.push(calendar.nowMs));
    });
    calendar.runFor(8);
    expect(called).toEqual([5, 8]);
  });
});
