// @module-tag seeded

import { expect } from 'vitest';
import { testQuizCases } from '../../../../testing/lessons/test-quiz.js';
import { zabQuiz } from './quiz.js';

/** Converts a zxid to a number, so that consecutive zxids of an epoch differ by one. */
function rank(zxid = ''): number {
  const [epoch = Number.NaN, counter = Number.NaN] = zxid.slice(1, -1).split(',').map(Number);
  return epoch * 1_000 + counter;
}

testQuizCases(zabQuiz.play, {
  answers: {
    higherEpoch: 'yes',
    lowerEpoch: 'no',
    pipelined: 'yes',
    oldEpoch: 'no',
    behind: 'diff',
    diverged: 'trunc',
    farBehind: 'snap',
    minority: 'no',
    quorum: 'yes',
  },
  deriveAnswer: (situation) => {
    if ('ackedBy' in situation) return situation.ackedBy.length + 2 >= 3 ? 'yes' : 'no';
    if ('log' in situation) {
      const { log, lastZxid } = situation;
      if (log.includes(lastZxid)) return 'diff';
      if (rank(lastZxid) > rank(log[0])) return 'trunc';
      return rank(lastZxid) + 1 < rank(log[0]) ? 'snap' : 'ambiguous';
    }
    const { epoch, acceptedEpoch } = situation;
    return ('zxid' in situation ? epoch === acceptedEpoch : epoch > acceptedEpoch) ? 'yes' : 'no';
  },
  check: (name, situation) => {
    if (!('isLastCommitted' in situation)) return;
    expect(rank(situation.zxid)).toBe(rank(situation.lastZxid) + 1);
    expect(situation.isLastCommitted).toBe(name === 'oldEpoch');
  },
});
