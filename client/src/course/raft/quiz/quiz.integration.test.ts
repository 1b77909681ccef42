// @module-tag seeded

import { expect } from 'vitest';
import { testQuizCases } from '../../../../testing/lessons/test-quiz.js';
import { raftQuiz } from './quiz.js';

testQuizCases(raftQuiz.play, {
  answers: {
    newTerm: 'yes',
    duplicateRequest: 'yes',
    longerLog: 'yes',
    newerLog: 'yes',
    leaderStepsDown: 'yes',
    nextEntry: 'yes',
    otherValue: 'yes',
    otherWon: 'yes',
    lateRequest: 'no',
    votedAlready: 'no',
    shorterLog: 'no',
    olderLog: 'no',
    oldLeader: 'no',
    missingEntry: 'no',
    previousEntryMismatch: 'no',
  },
  // The receiver rules in figure 2 of the Raft paper.
  deriveAnswer: ({ from, request: { kind, term, last }, currentTerm, votedFor, log }) => {
    if (term < currentTerm) return 'no';
    if (kind === 'AppendEntries')
      return log.find(({ index }) => index === last.index)?.term === last.term ? 'yes' : 'no';
    if (term === currentTerm && votedFor !== null && votedFor !== from) return 'no';
    const own = log.at(-1) ?? { term: 0, index: 0 };
    return last.term > own.term || (last.term === own.term && last.index >= own.index) ? 'yes' : 'no';
  },
  // Only the first entry of a term may lack a value, because the table labels it as a no-op.
  check: (_, { log }) => {
    for (const [i, entry] of log.entries())
      if (entry.value === null && i >= log.length - 5) expect(log[i - 1]?.term).toBeLessThan(entry.term);
  },
});
