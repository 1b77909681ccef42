// @module-tag seeded

import { corpus } from '../../../corpus/ping/corpus.js';
import { testAssignment } from '../test/assignment-suite.js';

testAssignment('ping', corpus);
