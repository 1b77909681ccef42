import { expect, it } from 'vitest';
import { findFigureProblems } from '../../../testing/lessons/check-figure.js';
import { drawFigure, minCanvases } from '../figure.js';
import { drawCross } from '../shapes.js';
import { type Arrow, drawArrow } from './arrow.js';
import { markDepartures, type Sequence, sequence } from './sequence.js';

const actors = ['a', 'b', 'c'].map((id) => ({ id, name: id }));

function send(from: string, to: string, label: string, fate: Arrow['fate'] = 'delivered'): Arrow {
  return { id: from + to, from, to, label, fate };
}

function listLabels(rows: Sequence['rows']): readonly string[] {
  return drawFigure([sequence({ actors, rows, rowCount: 2, cardRows: 0 })], minCanvases.tall).flatMap(
    (shape) => (shape.type === 'text' && !shape.isEnclosed ? shape.text : []),
  );
}

it('labels a broadcast once, and marks the copy that is held', () => {
  expect(listLabels([[send('a', 'b', 'Accept'), send('a', 'c', 'Accept', 'held')]])).toEqual([
    'delayed',
    'Accept',
  ]);
});

it('does not write a delay where a longer arrow would cross it', () => {
  const row = ['b', 'c'].map((to) => send('a', to, 'Accept', 'held'));
  expect(listLabels([row])).toEqual(['delayed', 'Accept']);
});

/** Returns the heights at which each arrow of a colour starts and ends. */
function listHeights(rows: Sequence['rows'], tone: number, rowCount = 4): readonly number[] {
  return drawFigure([sequence({ actors, rows, rowCount })], minCanvases.tall).flatMap((shape) =>
    shape.type === 'path' && shape.paint === 'line' && shape.tone === tone
      ? shape.d.split('L').map((point) => Number(point.split(' ')[1]))
      : [],
  );
}

const accept = { ...send('c', 'b', 'Accept'), tone: 1 };
const prepare = { ...send('a', 'b', 'Prepare'), tone: 2 };

it.each([4, 2])('slants a delayed message across the one that overtakes it, with %i rows', (rowCount) => {
  const rows = [markDepartures([accept]), [send('b', 'a', 'Refused')], [prepare], [accept]];
  const [sent, arrived] = listHeights(rows, 1, rowCount);
  const [overtaking = 0] = listHeights(rows, 2, rowCount);
  expect(sent).toBeLessThan(overtaking);
  expect(arrived).toBeGreaterThan(overtaking);
});

it('keeps a delayed message horizontal until something overtakes it', () => {
  expect(new Set(listHeights([[prepare], markDepartures([accept]), [accept]], 1)).size).toBe(1);
});

it('fits nine long names, all-to-all rounds and a long label by shortening text', () => {
  const nine = [...'abcdefghi'].map((id) => ({ id, name: `Alexandra ${id}` }));
  const round = nine.flatMap((from) => nine.map((to) => send(from.id, to.id, 'PREPARE 1, pizza')));
  const rows = [
    round,
    round,
    round,
    nine.map(({ id }) => ({ at: id, text: 'restarted' })),
    [send('a', 'b', 'x'.repeat(200))],
  ];
  const problems = findFigureProblems([sequence({ actors: nine, rows })]);
  expect(problems.filter((problem) => !problem.endsWith('is truncated'))).toEqual([]);
});

it('moves long labels apart', () => {
  const row = [send('b', 'a', 'PROPOSAL (1, 2) bulgogi'), send('b', 'c', 'PROPOSAL (1, 3) kimbap')];
  expect(findFigureProblems([sequence({ actors, rows: [row], rowCount: 8 })])).toEqual([]);
});

it('omits a band together with its rows, and says so', () => {
  const bands = [1, 2, 3].map((i) => ({
    label: `phase ${i}`,
    rows: [[send('a', 'b', `${i}`)], []],
  }));
  expect(listLabels(bands)).toEqual(['phase 2', 'phase 3', '⋯ earlier events omitted ⋯', '2', '3']);
  expect(listLabels(bands.slice(1))).toEqual(['phase 2', 'phase 3', '2', '3']);
});

it('distinguishes a lost message from one that was never sent without its label', () => {
  const draw = (fate: Arrow['fate']) => drawArrow(send('a', 'b', '', fate), { x: 0, y: 0 }, { x: 100, y: 0 });
  const [atSender, onTheWay] = [drawCross({ x: 9, y: 0 }, 3), drawCross({ x: 75, y: 0 })];
  expect(draw('unsent')).toEqual([expect.anything(), atSender]);
  expect(draw('lost')).toEqual([expect.anything(), onTheWay]);
});

it('gives no space to messages for nodes that it does not show', () => {
  const relays = [...'cwxyz'].map((to) => send('b', to, 'Relay'));
  expect(listLabels([[send('a', 'b', 'tea')], relays])).toEqual(['tea', 'Relay']);
});
