import { expect, it } from 'vitest';
import { minCanvases } from '../figure.js';
import { lineHeight } from '../shapes.js';
import { crownHeight, nodeRadius } from './actor.js';
import { network } from './network.js';

it('starts an arrow beyond a caption that it would cross after leaving its node', () => {
  const shapes = network({
    actors: [
      { id: 'a', name: 'Ada', x: 0.2, y: 0.1, details: ['candidate, term 3'] },
      { id: 'b', name: 'Jun', x: 0.8, y: 0.8 },
    ],
    arrows: [{ id: 'request', from: 'a', to: 'b', fate: 'inFlight' }],
  }).draw({ x: 0, y: 0, ...minCanvases.tall });
  const role = shapes.filter((shape) => shape.type === 'text').find(({ text }) => text.includes('term'));
  const start = shapes.find((shape) => shape.type === 'marker')?.from;
  expect(start?.y).toBeGreaterThan((role?.y ?? Number.NaN) + lineHeight / 2);
});

it('ends an arrow above a leader’s crown', () => {
  const shapes = network({
    actors: [
      { id: 'a', name: 'Ada', x: 0.5, y: 0.1, side: 'left' },
      { id: 'b', name: 'Jun', x: 0.5, y: 0.5, isLeader: true },
    ],
    arrows: [{ id: 'request', from: 'a', to: 'b', fate: 'inFlight' }],
  }).draw({ x: 0, y: 0, ...minCanvases.tall });
  const end = shapes.find((shape) => shape.type === 'marker')?.to;
  expect(end?.y).toBeLessThan(minCanvases.tall.height / 2 - nodeRadius - crownHeight);
});
