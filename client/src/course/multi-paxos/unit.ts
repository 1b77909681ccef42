import type { Unit } from '../unit.js';
import { leases } from './leases/lesson.js';
import { stableLeader } from './stable-leader/lesson.js';

export const multiPaxosUnit: Unit = {
  lessons: { 'stable-leader': stableLeader, leases },
};
