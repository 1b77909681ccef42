import { describe, expect, it } from 'vitest';
import { Scheduler } from '../../util/index.js';
import { ClusterClock } from '../time/cluster-clock.js';
import { Inbox, type InboxLimits } from './inbox.js';

type Done = (valid: boolean) => void;

/** Creates an inbox whose clock advances only through `run`, and a list of its outputs. */
function setUp(limits: InboxLimits): {
  inbox: Inbox<string>;
  out: string[];
  add: (from: string, item: string, check?: (done: Done) => void, delayMs?: number) => boolean;
  run: (untilMs?: number) => void;
} {
  const scheduler = new Scheduler();
  const out: string[] = [];
  const inbox = new Inbox<string>(new ClusterClock(scheduler.clock(() => true)), limits, {
    deliver: (from, item) => out.push(`${from} ${item}`),
    refuse: (from, item) => out.push(`${from} ${item} refused`),
  });
  return {
    inbox,
    out,
    add: (from, item, check, delayMs = 1) => inbox.add(from, item, 10, delayMs, check),
    run: (untilMs = 1_000) => {
      while (scheduler.runNext(untilMs));
    },
  };
}

describe('Inbox', () => {
  it('keeps capacity for other peers however many messages one sends', () => {
    const { inbox, add, out, run } = setUp({ messages: 100, bytes: 1_000_000 });
    const taken = (from: string): number =>
      Array.from({ length: 200 }, (_, i) => add(from, `${i}`)).filter((isTaken) => isTaken).length;
    expect([taken('loud'), taken('louder'), taken('late')]).toEqual([50, 25, 12]);
    expect(add('honest', 'hello')).toBe(true);
    run();
    expect(out).toHaveLength(50 + 25 + 12 + 1);
    expect(inbox.senders()).toEqual([]);
  });

  it('keeps part of the byte limit free for other peers however many bytes one sends', () => {
    const { add } = setUp({ messages: 1_000, bytes: 1_000 });
    expect(Array.from({ length: 100 }, () => add('loud', '')).filter((isTaken) => isTaken)).toHaveLength(50);
    expect(add('honest', 'hello')).toBe(true);
  });

  it('frees the capacity of a delivered message even while other messages are still queued', () => {
    const { add, out, run } = setUp({ messages: 4, bytes: 40 });
    expect([add('a', '0', undefined, 1), add('a', '1', undefined, 2), add('a', 'lost')]).toEqual([
      true,
      true,
      false,
    ]);
    for (let at = 1; at <= 5; at++) {
      run(at);
      expect(add('a', `${at + 1}`, undefined, 2)).toBe(true);
    }
    run();
    expect(out).toEqual([0, 1, 2, 3, 4, 5, 6].map((item) => `a ${item}`));
  });

  it('limits concurrent signature checks per peer, so that other peers are not delayed', () => {
    const { add, out, run } = setUp({ messages: 1_000, bytes: 1_000_000 });
    const begun: Done[] = [];
    const check = (done: Done): void => {
      begun.push(done);
    };
    for (let i = 0; i < 100; i++) add('loud', `${i}`, check);
    const before = begun.length;
    expect(before).toBeLessThan(20);
    add('honest', 'hello', check);
    begun[before]?.(true);
    run();
    expect(out).toEqual(['honest hello']);
    // Each completed check starts another, and the messages come out in order.
    for (let at = 0; at < begun.length; at++) if (at !== before) begun[at]?.(at % 2 === 0);
    run();
    expect(begun).toHaveLength(101);
    expect(out.slice(1).map((line) => Number(line.split(' ')[1]))).toEqual(
      Array.from({ length: 100 }, (_, i) => i),
    );
  });

  it('handles many signature checks that complete synchronously without overflowing the stack', () => {
    const { add, out, run } = setUp({ messages: 100_000, bytes: 10_000_000 });
    const waiting: Done[] = [];
    for (let i = 0; i < 15_000; i++) {
      add('loud', `${i}`, (done) => {
        if (i < 16) waiting.push(done);
        else done(true);
      });
    }
    for (const done of waiting) done(true);
    run();
    expect(out).toHaveLength(15_000);
  });

  it('postpones a message from its due time, together with the later ones that would overtake it', () => {
    const { inbox, add, out, run } = setUp({ messages: 100, bytes: 10_000 });
    add('other', 'x', undefined, 10);
    for (const [item, delayMs] of [
      ['first', 5],
      ['second', 10],
      ['third', 20],
      ['last', 110],
    ] as const)
      add('a', item, undefined, delayMs);
    expect(inbox.postpone((item) => item === 'second', 100)).toEqual({
      from: 'a',
      items: ['second', 'third'],
      dueMs: 110,
    });
    run(109);
    expect(out).toEqual(['a first', 'other x']);
    expect(inbox.postpone((item) => item === 'first', 100)).toBeNull();
    inbox.postpone((item) => item === 'last', 100);
    expect(inbox.getDueMs('a', 0)).toBe(210);
  });

  it('starts no signature check for a message that it has dropped', () => {
    const { inbox, add } = setUp({ messages: 1_000, bytes: 1_000_000 });
    const begun: Done[] = [];
    for (let i = 0; i < 100; i++) add('a', `${i}`, (done) => begun.push(done));
    const count = begun.length;
    inbox.drop('a');
    begun[0]?.(true);
    expect(begun).toHaveLength(count);
  });
});

describe('messages from one peer', () => {
  const roomy = { messages: 100, bytes: 100_000 };
  /** Creates fake signature checks that the test completes by hand, keyed by message text. */
  function checks() {
    const begun = new Map<string, Done>();
    const of = (item: string) => (done: Done) => void begun.set(item, done);
    return { of, end: (item: string, valid = true) => begun.get(item)?.(valid) };
  }

  it('stay in order under any delay and do not wait for other peers', () => {
    const { add, out, run } = setUp(roomy);
    add('a', '1', undefined, 50);
    add('a', '2', undefined, 0);
    add('b', '1', undefined, 0);
    expect(out).toEqual(['b 1']);
    run(49);
    expect(out).toEqual(['b 1']);
    run(50);
    expect(out).toEqual(['b 1', 'a 1', 'a 2']);
  });

  it('wait for the signature checks of earlier messages only if they are also signed', () => {
    const { add, out, run } = setUp(roomy);
    const { of, end } = checks();
    add('a', 'signed', of('signed'));
    add('a', 'plain');
    add('a', 'signed too', of('signed too'));
    end('signed too');
    run(10);
    expect(out).toEqual(['a plain']);
    add('a', 'plain again', undefined, 0);
    end('signed');
    run(10);
    expect(out).toEqual(['a plain', 'a plain again', 'a signed', 'a signed too']);
  });

  it('are rejected without waiting for their delivery time if a signature is invalid', () => {
    const { add, out, run } = setUp(roomy);
    const { of, end } = checks();
    add('a', 'first', undefined, 5);
    add('a', 'forged', of('forged'), 50);
    end('forged', false);
    expect(out).toEqual([]);
    run(5);
    expect(out).toEqual(['a first', 'a forged refused']);
  });

  it('can be dropped in order, which frees their capacity', () => {
    const { inbox, add, out, run } = setUp({ messages: 6, bytes: 60 });
    const { of, end } = checks();
    add('a', 'plain');
    add('a', 'signed', of('signed'));
    add('a', 'plain again');
    expect([add('a', 'too many'), inbox.senders()]).toEqual([false, ['a']]);
    expect(inbox.drop('a')).toEqual(['plain', 'signed', 'plain again']);
    expect([inbox.drop('a'), inbox.senders()]).toEqual([[], []]);
    end('signed');
    expect(['1', '2', '3'].map((item) => add('b', item))).toEqual([true, true, true]);
    run();
    expect(out).toEqual(['b 1', 'b 2', 'b 3']);
  });

  it('can be delivered early on request, once their signatures are verified', () => {
    const { inbox, add, out, run } = setUp(roomy);
    const { of, end } = checks();
    const deliver = (wanted: string): string =>
      inbox.takeNow(
        (item) => item === wanted,
        (from, item) => out.push(`${from} ${item}`),
      );
    add('b', 'other');
    add('a', 'signed', of('signed'));
    add('a', 'plain');
    expect(deliver('signed')).toBe('not-pending');
    end('signed');
    expect([deliver('plain'), deliver('signed'), deliver('plain')]).toEqual(['not-first', 'taken', 'taken']);
    expect(out).toEqual(['a signed', 'a plain']);
    run();
    expect(out).toEqual(['a signed', 'a plain', 'b other']);
  });

  it('are not delivered after the inbox is closed', () => {
    const { inbox, add, out, run } = setUp(roomy);
    for (const from of ['a', 'b']) add(from, '1');
    inbox.close();
    run();
    expect([out, inbox.senders()]).toEqual([[], []]);
  });
});
