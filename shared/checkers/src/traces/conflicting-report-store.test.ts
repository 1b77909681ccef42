import { expect, test } from 'vitest';
import {
  ConflictingReportStore,
  maxReportsPerSubject,
  maxRetainedConflicts,
  maxStoredReports,
} from './conflicting-report-store.js';

const claim = (...nodes: string[]) => ({
  nodes,
  event: { node: nodes[0] ?? '', incarnation: 1, seq: 1, wallMs: 1 },
});
/**
 * Counts the stored reports that are part of a conflict, such as two nodes reporting different entries for
 * one log index.
 */
const disputed = (claims: ConflictingReportStore): number =>
  claims.contested().reduce((sum, { sides }) => sum + sides.flatMap((side) => side.claims).length, 0);

test("conflicting reports never take more than half of the store's capacity", () => {
  const claims = new ConflictingReportStore();
  for (let subject = 0; subject < maxRetainedConflicts; subject++)
    for (let i = 0; i < 2 * maxReportsPerSubject; i++)
      claims.add(`old ${subject}`, `${i % 3}`, claim(`node${i}`));
  expect(disputed(claims)).toBe(maxStoredReports / 2);
  for (let i = 0; i < maxStoredReports; i++) claims.add(`new ${i}`, 'x', claim('a'));
  const others = maxStoredReports - claims.forgotten;
  expect(disputed(claims) + others).toBe(maxStoredReports);
});

test('a log index for which nodes reported conflicting values is never evicted', () => {
  const claims = new ConflictingReportStore();
  claims.add('index 1', 'x', claim('a'));
  claims.add('index 1', 'y', claim('b'));
  for (let i = 0; i < 2 * maxStoredReports; i++) claims.add(`new ${i}`, 'x', claim('a'));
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

test('the store keeps at most two different values from one node for one log index', () => {
  const claims = new ConflictingReportStore();
  for (let i = 0; i < 2 * maxReportsPerSubject; i++) claims.add('index 1', `${i}`, claim('a'));
  claims.add('index 1', 'x', claim('b'));
  expect(claims.contested()[0]?.sides.map(({ value }) => value)).toEqual(['0', '1', 'x']);
});
