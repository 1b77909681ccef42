import { expect, it } from 'vitest';
import { arrangeRows, type TimedArrow, type TimedEvent } from './sequence-order.js';

/** `link` is the sender's letter and the receiver's. */
function send(link: string, label: string, sentMs: number, endMs = sentMs + 25): TimedArrow {
  return { id: link, from: link.charAt(0), to: link.charAt(1), fate: 'delivered', label, sentMs, endMs };
}

/** Describes each row. A departure is in brackets. */
function arrange(arrows: readonly TimedArrow[], events: readonly TimedEvent[] = []): readonly string[] {
  return arrangeRows(arrows, events).map((row) =>
    row
      .map((item) => ('id' in item ? item.id : 'at' in item ? item.text : `(${item.departureOf})`))
      .join(' '),
  );
}

it('gives each round one row despite jitter, and puts an event between its cause and its effect', () => {
  const requests = [send('ab', 'RequestVote', 0), send('ac', 'RequestVote', 0, 27)];
  const votes = [send('ba', 'vote', 25), send('ca', 'vote', 27)];
  const rows = arrange(
    [...requests, ...votes, send('ab', 'Append', 50)],
    [{ at: 'a', text: 'leader', atMs: 50 }],
  );
  expect(rows).toEqual(['ab ac', 'ba ca', 'leader', 'ab']);
});

it('lets a message arrive below the one that has overtaken it', () => {
  expect(arrange([send('cb', 'Accept', 0, 45), send('ab', 'Prepare', 5)])).toEqual(['(cb)', 'ab', 'cb']);
});

it('does not draw one of two crossing messages as the reply to the other', () => {
  expect(arrange([send('ab', 'tea', 0), send('ba', 'soup', 5)])).toEqual(['(ab)', 'ba', 'ab']);
});

it('does not slant a request past the reply to an earlier one', () => {
  const rows = arrange([
    send('ab', 'Prepare 1', 0),
    send('cb', 'Prepare 2', 15),
    send('ba', 'Promise 1', 25),
  ]);
  expect(rows).toEqual(['ab', 'cb', 'ba']);
});

it('slants only the slow copy of a broadcast', () => {
  const rows = arrange([send('ab', 'Append', 0), send('ac', 'Append', 0, 300), send('ba', 'stored', 25)]);
  expect(rows).toEqual(['ab (ac)', 'ba', 'ac']);
});

it('draws a forwarded copy below its cause at full speed', () => {
  expect(arrange([send('ab', 'tea', 0, 1), send('bc', 'tea', 1, 2)])).toEqual(['ab', 'bc']);
});
