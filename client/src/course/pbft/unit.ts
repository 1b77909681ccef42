import type { Unit } from '../unit.js';
import { breakPbft } from './break-pbft/lab.js';
import { byzantinePrimary } from './byzantine-primary/lesson.js';
import { costOfByzantineTolerance } from './cost-of-byzantine-tolerance/lesson.js';
import { pbftQuiz } from './quiz/quiz.js';
import { threePhases } from './three-phases/lesson.js';
import { whyThreeFPlusOne } from './why-3f-plus-1/lesson.js';

export const pbftUnit: Unit = {
  lessons: {
    'three-phases': threePhases,
    'byzantine-primary': byzantinePrimary,
    'why-3f-plus-1': whyThreeFPlusOne,
    'cost-of-byzantine-tolerance': costOfByzantineTolerance,
  },
  assignments: {
    'three-phases': 'pbft',
    'byzantine-primary': 'pbft',
    'why-3f-plus-1': 'pbft',
    'cost-of-byzantine-tolerance': 'pbft',
  },
  labs: { 'break-pbft': breakPbft },
  quiz: pbftQuiz,
};
