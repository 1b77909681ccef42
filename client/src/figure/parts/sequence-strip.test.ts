import { expect, test } from 'vitest';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import type { Tone } from '../shapes.js';
import type { TimedArrow } from './sequence-columns.js';
import { arrangeColumns } from './sequence-columns.js';
import { sequenceStrip } from './sequence-strip.js';

/** Returns a message on each link, such as "ab", that takes one message delay. */
function send(label: string, links: string, sentMs: number, tone: Tone = 1): readonly TimedArrow[] {
  const info = { kind: label, epoch: 0, entries: Number(label.startsWith('PRE-')), summary: {} };
  return links.split(' ').map(([from = '', to = '']) => {
    const message = { id: `${from}${to}${sentMs}`, from, to, sentMs, endMs: sentMs + 25 };
    const tracked: TrackedMessage = {
      ...message,
      ...{ info, instance: 'server', end: 'delivered', reason: null, appliedFaults: [], seenMs: 0 },
    };
    return { ...message, label, tone, tracked, fate: 'delivered' };
  });
}

function listTexts(arrows: readonly TimedArrow[], byzantine = ''): readonly string[] {
  const lanes = ['a', 'b', 'c'].map((id) => ({ id, name: '', isByzantine: id === byzantine }));
  return sequenceStrip({ lanes, arrows, events: [] })
    .draw({ x: 0, y: 0, width: 400, height: 140 })
    .flatMap((shape) => (shape.type === 'text' && shape.text !== '' ? shape.text : []));
}

test('puts a reply after its request, and an empty column after an idle period', () => {
  const arrows = [
    ...send('Append', 'ab ac', 0),
    ...send('stored', 'ba ca', 25),
    ...send('Append', 'ab', 900),
  ];
  expect(arrangeColumns(arrows, [], []).map((column) => column.arrows.length)).toEqual([2, 2, 0, 1, 0]);
});

test('draws a slow message across the columns of those that overtake it', () => {
  const slow = send('Append', 'ac', 0).map((arrow) => ({ ...arrow, endMs: 60 }));
  const [first] = arrangeColumns([...send('Append', 'ab', 0), ...slow, ...send('stored', 'ba', 25)], [], []);
  expect(first?.arrows.map(({ span }) => span)).toEqual([1, 2]);
});

const lie = [
  ...send('PRE-PREPARE 1, pizza', 'ab', 0),
  ...send('PRE-PREPARE 1, soup', 'ac', 0, 2),
  ...send('COMMIT 1, pizza', 'ab', 25),
  ...send('COMMIT 1, soup', 'ac', 25, 2),
  ...Array.from({ length: 20 }, (_, i) => send(`step${i}`, 'bc', 50 + 25 * i)).flat(),
];

test('keeps conflicting proposals in view, with the value that each receiver got', () => {
  const texts = listTexts(lie, 'a');
  expect(texts.slice(0, 4)).toEqual(['pizza', 'soup', 'PRE-PREPARE', '⋯']);
  expect(texts.at(-1)).toBe('step19');
});

test('does not point out a node that is secretly Byzantine', () => {
  expect(listTexts(lie).filter((text) => !text.startsWith('step'))).toEqual([]);
});

test('does not take two proposals that every replica receives for a lie', () => {
  const arrows = [...send('PRE-PREPARE 1, pizza', 'ab ac', 0), ...send('PRE-PREPARE 2, soup', 'ab ac', 0, 2)];
  expect(listTexts(arrows, 'a')).toEqual(['PRE-PREPARE']);
});

test('shows the first of two lies that were sent together', () => {
  const second = [
    ...send('PRE-PREPARE 2, soup', 'ab', 0, 2),
    ...send('PRE-PREPARE 2, no-op', 'ac', 0, 'muted'),
  ];
  expect(listTexts([...lie, ...second], 'a').slice(0, 2)).toEqual(['pizza', 'soup']);
});
