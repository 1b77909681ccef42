// @module-tag seeded

import { corpus } from '../../../corpus/bracha/corpus.js';
import { testAssignment } from '../test/assignment-suite.js';

testAssignment('bracha', corpus);
