// @module-tag seeded

import { expect, it } from 'vitest';
import { readStyle } from '../../../corpus/corpus.js';
import { corpus, partialSolutions } from '../../../corpus/pbft/corpus.js';
import { assignmentsText, listTests } from '../index.js';
import { createTester, testAssignment } from '../test/assignment-suite.js';
import { createPbftAssignment } from './assignment.js';

testAssignment('pbft', corpus);

it.each(Object.entries(partialSolutions))(
  'passes the stage %s without the later ones',
  async (stage, style) => {
    const assignment = createPbftAssignment(assignmentsText.en);
    const { findFailure } = await createTester('pbft', readStyle('pbft', style));
    const failure = await findFailure(undefined, [1]);
    expect(failure?.spec.test).toBe(assignment.tests[listTests(assignment, stage).length]?.id);
  },
);
