// @module-tag seeded

import { expect } from 'vitest';
import { testQuizCases } from '../../../../testing/lessons/test-quiz.js';
import { paxosQuiz } from './quiz.js';

testQuizCases(paxosQuiz.play, {
  answers: {
    higherBallot: 'yes',
    reportsAcceptedValue: 'yes',
    missedPrepare: 'yes',
    otherValue: 'yes',
    lowerBallot: 'no',
    supersededPromise: 'no',
    newerAccepted: 'no',
    sameValue: 'no',
    // The names decide in which order the two reports are shown.
    highestValue: expect.stringMatching(/^(first|second)$/),
  },
  deriveAnswer: (situation) => {
    if ('promised' in situation) return situation.ballot < situation.promised ? 'no' : 'yes';
    const [first = 0, second = 0] = situation.reports.map(({ ballot }) => ballot);
    return first > second ? 'first' : 'second';
  },
  check: (name, situation) => {
    if ('values' in situation) return expect(new Set(Object.values(situation.values)).size).toBe(3);
    const { accepted, value } = situation;
    if (name === 'reportsAcceptedValue' || name === 'otherValue')
      expect(accepted?.value ?? value).not.toBe(value);
    if (name === 'sameValue') expect(accepted?.value).toBe(value);
  },
});
