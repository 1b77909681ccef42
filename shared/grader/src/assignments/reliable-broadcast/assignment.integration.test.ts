// @module-tag seeded

import { corpus } from '../../../corpus/reliable-broadcast/corpus.js';
import { testAssignment } from '../test/assignment-suite.js';

testAssignment('reliable-broadcast', corpus);
