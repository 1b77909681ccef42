import type { Unit } from '../unit.js';
import { whyConsensus } from './why-consensus/lesson.js';

export const introductionUnit: Unit = {
  lessons: { 'why-consensus': whyConsensus },
};
