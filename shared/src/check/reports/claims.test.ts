import { expect, test } from 'vitest';
import { ClaimStore, maxClaims, maxClaimsPerSubject, maxContestedSubjects } from './claims.js';

const claim = (...nodes: string[]) => ({
  nodes,
  event: { node: nodes[0] ?? '', incarnation: 1, seq: 1, wallMs: 1 },
});
/** Counts the stored claims about contested subjects. */
const disputed = (claims: ClaimStore): number =>
  claims.contested().reduce((sum, { sides }) => sum + sides.flatMap((side) => side.claims).length, 0);

test('contested subjects share the total capacity but never take more than half of it', () => {
  const claims = new ClaimStore();
  for (let subject = 0; subject < maxContestedSubjects; subject++)
    for (let i = 0; i < 2 * maxClaimsPerSubject; i++)
      claims.add(`old ${subject}`, `${i % 3}`, claim(`node${i}`));
  expect(disputed(claims)).toBe(maxClaims / 2);
  for (let i = 0; i < maxClaims; i++) claims.add(`new ${i}`, 'x', claim('a'));
  const others = maxClaims - claims.forgotten;
  expect(disputed(claims) + others).toBe(maxClaims);
});

test('a contested subject survives eviction and keeps accepting claims', () => {
  const claims = new ClaimStore();
  claims.add('index 1', 'x', claim('a'));
  claims.add('index 1', 'y', claim('b'));
  for (let i = 0; i < 2 * maxClaims; i++) claims.add(`new ${i}`, 'x', claim('a'));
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
  const claims = new ClaimStore();
  for (let i = 0; i < 2 * maxClaimsPerSubject; i++) claims.add('index 1', `${i}`, claim('a'));
  claims.add('index 1', 'x', claim('b'));
  expect(claims.contested()[0]?.sides.map(({ value }) => value)).toEqual(['0', '1', 'x']);
});
