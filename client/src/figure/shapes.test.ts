import { afterEach, expect, it } from 'vitest';
import { enableRedaction } from '../ui/redaction/redact.js';
import { minCanvases } from './figure.js';
import { network } from './parts/network.js';
import { estimateWidth, fitName, truncate } from './shapes.js';

afterEach(() => enableRedaction(() => undefined));

it('redacts hidden words in values, cards and message labels', () => {
  enableRedaction(() => ['pineapple']);
  const shapes = network({
    actors: [
      { id: 'a', name: 'Ada', x: 0.2, y: 0.2, details: ['prefers pineapple'] },
      { id: 'b', name: 'Jun', x: 0.8, y: 0.8, value: 'pineapple' },
    ],
    arrows: [{ id: 'accept', from: 'a', to: 'b', fate: 'delivered', label: 'Accept 1, pineapple' }],
  }).draw({ x: 0, y: 0, ...minCanvases.tall });
  const texts = shapes.flatMap((shape) => (shape.type === 'text' ? shape.text : []));
  expect(texts).toEqual(['prefers ***', 'Ada', '***', 'Jun', 'Accept 1, ***']);
});

it('truncates a huge text to the longest prefix that fits, and keeps at least one letter', () => {
  expect(truncate('a'.repeat(100_000), estimateWidth('aaa…'))).toBe('aaa…');
  expect(truncate('pizza', 0)).toBe('p…');
});

it.each([
  ['Li Wei', ['Li Na'], 'Li Wei'],
  ['Amira Haddad', ['Amira Khan'], 'Amira H.'],
  ['Amira Haddad', ['Amira'], 'Amira H.'],
  ['Amira Haddad', ['Amira Hassan'], 'Amira…'],
  ['M. Alexandrov', [], 'M. Ale…'],
])('fits the name %s beside %j as %s', (name, others, fitted) => {
  expect(fitName(name, others, 56)).toBe(fitted);
});
