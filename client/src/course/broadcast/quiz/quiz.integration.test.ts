// @module-tag seeded

import { expect } from 'vitest';
import { testQuizCases } from '../../../../testing/lessons/test-quiz.js';
import { broadcastQuiz } from './quiz.js';

testQuizCases(broadcastQuiz.play, {
  answers: {
    duplicate: 'drop',
    sameValue: 'deliver',
    gap: 'hold',
    gapRemains: 'hold',
    fillsGap: 'deliver',
    answerFirst: 'deliver',
    originTrusted: 'no',
    originSuspected: 'yes',
    uncommitted: 'none',
    committed: 'otherown',
    senderCrashed: 'otherown',
    firstCopy: 'some',
    secondCopy: 'none',
  },
  // Algorithms 3.2 and 3.12 of Cachin, Guerraoui and Rodrigues, and the gossip of Kermarrec et al.
  deriveAnswer: (situation) => {
    if ('log' in situation) {
      const committed = situation.log.slice(0, situation.commitIndex);
      return committed.map((value) => (value === situation.own ? 'own' : 'other')).join('') || 'none';
    }
    if ('fanOut' in situation) return situation.earlierCopies === 0 ? 'some' : 'none';
    const { origin, sequence } = situation.message;
    if ('suspects' in situation) return situation.suspects.includes(origin) ? 'yes' : 'no';
    const next = situation.delivered.filter((each) => each.origin === origin).length + 1;
    return sequence < next ? 'drop' : sequence === next ? 'deliver' : 'hold';
  },
  check: (name, situation) => {
    if ('fanOut' in situation) return;
    if ('log' in situation)
      return expect(situation).toMatchObject({
        log: [situation.other, situation.own],
        isSenderUp: name !== 'senderCrashed',
      });
    if ('suspects' in situation) return expect(situation.suspects).toHaveLength(1);
    const { message, heldBack, missingCauses } = situation;
    expect(missingCauses).toHaveLength(name === 'answerFirst' ? 1 : 0);
    const held = heldBack.map(({ sequence }) => sequence);
    expect(held).toEqual(name === 'gapRemains' ? [2] : name === 'fillsGap' ? [3] : []);
    if (name === 'gap' || name === 'gapRemains') expect(message.sequence).toBe(3);
  },
});
