import type { Feature } from '../../screens/feature.js';
import { ChallengePage } from './views/ChallengePage.js';

/** Challenges, in which the learner reaches a goal by choosing moves. */
export const challenges: Feature = {
  slots: { challengePage: () => <ChallengePage /> },
};
