// @module-tag seeded

import { describe, expect, it } from 'vitest';
import { readExample } from '../../testing/programs.js';
import { listAssignments } from './index.js';
import { createTester } from './test/assignment-suite.js';

describe.each(listAssignments('en'))('$id', ({ id, tests }) => {
  it.each([
    ['an empty program', 'export default {};'],
    ['the starter code', readExample(`starters/${id}.js`)],
  ])('fails %s in every test', async (_, source) => {
    const { tester } = await createTester(id, source);
    const notFailed: string[] = [];
    for (const test of tests) if ((await tester.runTest(test)).verdict !== 'failed') notFailed.push(test.id);
    expect(notFailed).toEqual([]);
  });
});
