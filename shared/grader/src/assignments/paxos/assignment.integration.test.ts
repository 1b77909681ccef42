// @module-tag seeded

import { corpus } from '../../../corpus/paxos/corpus.js';
import { testAssignment } from '../test/assignment-suite.js';

testAssignment('paxos', corpus);
