import { expect, test } from 'vitest';
import { measureGroups } from '../../../testing/labs/group-traffic.js';

// `npm run bench -- groups` goes up to 30 groups.
test('a member’s traffic does not grow with the number of groups', { timeout: 600_000 }, async () => {
  const [few, many] = [await measureGroups(2, 'crash-raft', 1), await measureGroups(8, 'crash-raft', 1)];
  expect(many.member.links).toBe(4);
  for (const cost of ['messages', 'bytes'] as const)
    expect(many.member[cost] / few.member[cost]).toBeLessThan(1.2);
  expect(many.host.links).toBeLessThanOrEqual(2 * many.groups + 2);
});
