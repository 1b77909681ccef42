// @module-tag seeded

import { corpus } from '../../../corpus/gossip/corpus.js';
import { testAssignment } from '../test/assignment-suite.js';

testAssignment('gossip', corpus);
