import { seedRandom } from '@quorate/protocols/core';
import { Scheduler } from '@quorate/runtime/util';
import { describe, expect, test } from 'vitest';
import { VirtualLinks } from './links.js';

/**
 * Creates three simulated nodes and records the link up and down notifications that they receive. A cut link
 * is written `from>to`.
 */
function cluster() {
  const scheduler = new Scheduler();
  const cuts = new Set<string>();
  const notices: string[] = [];
  const ends = ['a', 'b', 'c'].map((id) => ({
    id,
    up: true,
    link: (peer: string, up: boolean): void => void notices.push(`${id}: ${peer} ${up ? 'up' : 'down'}`),
  }));
  const isCut = (from: string, to: string): boolean => cuts.has(`${from}>${to}`);
  const links = new VirtualLinks(scheduler, seedRandom(1, 'links'), () => ends, isCut);
  const crash = (id: string, up: boolean): void => {
    for (const end of ends) if (end.id === id) end.up = up;
    links.update();
  };
  /** Runs until all notifications have arrived and returns those since the last call. */
  const settle = (): string[] => {
    while (scheduler.runNext(Number.POSITIVE_INFINITY));
    return notices.splice(0);
  };
  const sortedNotices = (): string[] => settle().toSorted();
  links.update();
  return { links, cuts, crash, settle, sortedNotices, notices };
}

describe('VirtualLinks', () => {
  test('notifies both ends, after a delay, when a link comes up', () => {
    const { notices, sortedNotices } = cluster();
    expect(notices).toEqual([]);
    expect(sortedNotices()).toEqual(['a: b up', 'a: c up', 'b: a up', 'b: c up', 'c: a up', 'c: b up']);
  });

  test("takes a node's links down when it crashes and up when it restarts", () => {
    const { crash, sortedNotices } = cluster();
    sortedNotices();
    crash('a', false);
    expect(sortedNotices()).toEqual(['a: b down', 'a: c down', 'b: a down', 'c: a down']);
    crash('a', true);
    expect(sortedNotices()).toEqual(['a: b up', 'a: c up', 'b: a up', 'c: a up']);
  });

  test('takes a link down only when both directions are cut', () => {
    const { links, cuts, sortedNotices } = cluster();
    sortedNotices();
    cuts.add('a>b');
    links.update();
    expect(sortedNotices()).toEqual([]);
    cuts.add('b>a');
    links.update();
    expect(sortedNotices()).toEqual(['a: b down', 'b: a down']);
    cuts.delete('a>b');
    links.update();
    expect(sortedNotices()).toEqual(['a: b up', 'b: a up']);
  });

  test('delivers notifications in order even for rapid changes', () => {
    const { crash, sortedNotices, settle } = cluster();
    sortedNotices();
    for (const up of [false, true, false, true, false]) crash('a', up);
    expect(settle().filter((line) => line.startsWith('b:'))).toEqual([
      'b: a down',
      'b: a up',
      'b: a down',
      'b: a up',
      'b: a down',
    ]);
  });
});
