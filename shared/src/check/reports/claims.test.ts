import { expect, test } from 'vitest';
import { Claims, claimsMax, contestedMax, subjectClaimsMax } from './claims.js';

const claim = (...nodes: string[]) => ({
  nodes,
  event: { node: nodes[0] ?? '', life: 1, seq: 1, wallMs: 1 },
});
/** Counts the stored claims about contested subjects. */
const disputed = (claims: Claims): number =>
  claims.contested().reduce((sum, { sides }) => sum + sides.flatMap((side) => side.claims).length, 0);

test('contested subjects share the total capacity but never take more than half of it', () => {
  const claims = new Claims();
  for (let subject = 0; subject < contestedMax; subject++)
    for (let i = 0; i < 2 * subjectClaimsMax; i++)
      claims.add(`old ${subject}`, `${i % 3}`, claim(`node${i}`));
  expect(disputed(claims)).toBe(claimsMax / 2);
  for (let i = 0; i < claimsMax; i++) claims.add(`new ${i}`, 'x', claim('a'));
  const others = claimsMax - claims.forgotten;
  expect(disputed(claims) + others).toBe(claimsMax);
});

test('a contested subject survives eviction and keeps accepting claims', () => {
  const claims = new Claims();
  claims.add('index 1', 'x', claim('a'));
  claims.add('index 1', 'y', claim('b'));
  for (let i = 0; i < 2 * claimsMax; i++) claims.add(`new ${i}`, 'x', claim('a'));
  claims.add('index 1', 'x', claim('c'));
  expect(claims.contested()).toMatchObject([
    {
      sides: [
        { value: 'x', claims: [{ nodes: ['a'] }, { nodes: ['c'] }] },
        { value: 'y', claims: [{ nodes: ['b'] }] },
      ],
    },
  ]);
});

test('stores at most two values per node for a subject, leaving capacity for other nodes', () => {
  const claims = new Claims();
  for (let i = 0; i < 2 * subjectClaimsMax; i++) claims.add('index 1', `${i}`, claim('a'));
  claims.add('index 1', 'x', claim('b'));
  expect(claims.contested()[0]?.sides.map(({ value }) => value)).toEqual(['0', '1', 'x']);
});
