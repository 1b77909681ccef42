// @module-tag seeded

import { corpus } from '../../../corpus/election/corpus.js';
import { testAssignment } from '../test/assignment-suite.js';

testAssignment('election', corpus);
