import type { Unit } from '../unit.js';
import { agreeWithPaxos } from './agree-with-paxos/lab.js';
import { leases } from './leases/lesson.js';
import { stableLeader } from './stable-leader/lesson.js';

export const multiPaxosUnit: Unit = {
  lessons: { 'stable-leader': stableLeader, leases },
  labs: { 'agree-with-paxos': agreeWithPaxos },
};
