import type { Unit } from '../unit.js';
import { zabBroadcast } from './broadcast/lesson.js';
import { zabDiscovery } from './discovery/lesson.js';
import { zabQuiz } from './quiz/quiz.js';
import { recoverZab } from './recover-zab/lab.js';
import { zabSynchronization } from './synchronization/lesson.js';

export const zabUnit: Unit = {
  lessons: {
    'zab-broadcast': zabBroadcast,
    'zab-discovery': zabDiscovery,
    'zab-synchronization': zabSynchronization,
  },
  labs: { 'recover-zab': recoverZab },
  quiz: zabQuiz,
};
