import type { NamedFacts } from '../../../activities/lesson/lesson.js';

export type ZabFacts = NamedFacts<
  'pizza' | 'path' | 'first' | 'firstValue' | 'node' | 'value' | 'leader' | 'oldLeader',
  'index' | 'epoch' | 'oldEpoch'
>;
