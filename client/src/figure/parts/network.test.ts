import { expect, it } from 'vitest';
import { minCanvases } from '../figure.js';
import { type Network, network } from './network.js';

const ada = { id: 'a', name: 'Ada', x: 0.2, y: 0.3 };

function draw(spec: Network) {
  const shapes = network(spec).draw({ x: 0, y: 0, ...minCanvases.tall });
  return {
    cards: shapes.flatMap((shape) => (shape.type === 'target' ? shape.box : [])),
    texts: shapes.flatMap((shape) => (shape.type === 'text' ? shape.text : [])),
    marker: shapes.find((shape) => shape.type === 'marker'),
  };
}

it('draws an arrow only between two cards', () => {
  const { cards, marker } = draw({
    actors: [ada, { id: 'b', name: 'Jun', x: 0.8, y: 0.9 }],
    arrows: [{ id: 'request', from: 'a', to: 'b', fate: 'inFlight' }],
  });
  const [from, to] = cards;
  expect(marker?.from.y).toBeGreaterThan(from ? from.y + from.height : Number.NaN);
  expect(marker?.to.y).toBeLessThan(to?.y ?? Number.NaN);
});

it('wraps a long line after its comma, and lets the card grow without moving its name', () => {
  const [short] = draw({ actors: [ada] }).cards;
  const { cards, texts } = draw({ actors: [{ ...ada, value: 'tea', details: ['candidate, term 1234'] }] });
  expect(texts).toEqual(['candidate,', 'term 1234', 'tea', 'Ada']);
  expect(cards[0]?.y).toBe(short?.y);
  expect(cards[0]?.height).toBeGreaterThan(short?.height ?? Number.NaN);
});
