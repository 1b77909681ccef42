import type { Unit } from '../unit.js';
import { acceptedValueSurvives } from './accepted-value-survives/lesson.js';
import { choosingOneValue } from './choosing-one-value/lesson.js';
import { competingProposers } from './competing-proposers/lesson.js';
import { paxosQuiz } from './quiz/quiz.js';

export const paxosUnit: Unit = {
  lessons: {
    'choosing-one-value': choosingOneValue,
    'competing-proposers': competingProposers,
    'accepted-value-survives': acceptedValueSurvives,
  },
  assignments: {
    'choosing-one-value': 'paxos',
    'competing-proposers': 'paxos',
    'accepted-value-survives': 'paxos',
  },
  quiz: paxosQuiz,
};
