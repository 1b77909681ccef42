import type { Unit } from '../unit.js';
import { atomicBroadcast } from './atomic-broadcast/lesson.js';
import { bestEffort } from './best-effort/lesson.js';
import { failureDetection } from './failure-detection/lesson.js';
import { getTheMessageThrough } from './get-the-message-through/lab.js';
import { gossip } from './gossip/lesson.js';
import { broadcastQuiz } from './quiz/quiz.js';
import { reliableBroadcast } from './reliable-broadcast/lesson.js';

export const broadcastUnit: Unit = {
  lessons: {
    'best-effort': bestEffort,
    'failure-detection': failureDetection,
    'reliable-broadcast': reliableBroadcast,
    gossip,
    'atomic-broadcast': atomicBroadcast,
  },
  assignments: {
    'failure-detection': 'ping',
    'best-effort': 'reliable-broadcast',
    'reliable-broadcast': 'reliable-broadcast',
    gossip: 'gossip',
  },
  labs: { 'get-the-message-through': getTheMessageThrough },
  quiz: broadcastQuiz,
};
