// @module-tag seeded

import { isFull } from '@quorate/protocols/testing/suite.js';
import { expect, it } from 'vitest';
import type { Edits } from '../../../corpus/corpus.js';
import { corpus } from '../../../corpus/raft/corpus.js';
import { findAssignment } from '../index.js';
import { createTester, editReference, testAssignment } from '../test/assignment-suite.js';

testAssignment('raft', corpus);

if (isFull)
  it.each<[string, Edits]>([
    ['replication', [['  onRequest,\n', '']]],
    ['safety', [[/if \(request.lastLogTerm[^;]*;/g, '']]],
  ])('does not test the %s stage in an earlier one', async (stage, edits) => {
    const { findFailure } = await createTester('raft', editReference('raft', edits));
    const failure = await findFailure(undefined, [1]);
    const test = findAssignment('raft', 'en')?.tests.find(({ id }) => id === failure?.spec.test);
    expect(test).toMatchObject({ stage });
  });
