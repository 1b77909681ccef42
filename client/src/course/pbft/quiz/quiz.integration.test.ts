// @module-tag seeded

import { expect } from 'vitest';
import { testQuizCases } from '../../../../testing/lessons/test-quiz.js';
import { pbftQuiz } from './quiz.js';
import type { Message, PbftSituation } from './situation.js';

const f = 1;

/** Returns whether the message lets the backup take its next step (PBFT paper, sections 4.2 and 4.5.2). */
function mayAdvance({ message, view, primary, executed, log }: PbftSituation): boolean {
  const accepted = log.find((each) => each.type === 'PRE-PREPARE' && each.view === view);
  const count = (type: Message['type'], isValid: (each: Message) => boolean): number =>
    new Set([...log, message].filter((each) => each.type === type && isValid(each)).map(({ from }) => from))
      .size;
  const matches = (each: Message) => each.view === view && each.request?.digest === accepted?.request?.digest;
  const isPrepared = count('PREPARE', (each) => matches(each) && each.from !== primary) >= 2 * f;
  switch (message.type) {
    case 'PRE-PREPARE':
      return (
        message.view === view && message.from === primary && (accepted === undefined || matches(message))
      );
    case 'PREPARE':
      return isPrepared;
    case 'COMMIT':
      return (
        isPrepared && count('COMMIT', matches) >= 2 * f + 1 && message.request?.sequence === executed + 1
      );
    case 'VIEW-CHANGE':
      return count('VIEW-CHANGE', (each) => each.view > view) >= f + 1;
  }
}

testQuizCases(pbftQuiz.play, {
  answers: {
    afterGap: 'yes',
    conflicting: 'no',
    oldView: 'no',
    secondPrepare: 'yes',
    primaryPrepare: 'no',
    otherDigest: 'no',
    secondCommit: 'no',
    thirdCommit: 'yes',
    firstViewChange: 'no',
    secondViewChange: 'yes',
  },
  deriveAnswer: (situation) => (mayAdvance(situation) ? 'yes' : 'no'),
  check: (name, { message, executed, log }) => {
    expect(new Set(log.map(({ type, from }) => `${type} ${from}`)).size).toBe(log.length);
    if (name === 'afterGap') expect(message.request?.sequence).toBe(executed + 2);
  },
});
