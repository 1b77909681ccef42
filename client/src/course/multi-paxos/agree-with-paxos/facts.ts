import type { NamedFacts } from '../../../activities/lesson/lesson.js';

/** `leaseSeq` and `earlierRead` locate, in the leader's trace, its lease and its last read before the write. */
export type PaxosFacts = NamedFacts<
  'pizza' | 'tea' | 'value' | 'stale' | 'first' | 'rival' | 'leader' | 'node',
  'ballot' | 'firstBallot' | 'rivalBallot' | 'incarnation' | 'index' | 'leaseSeq' | 'earlierRead'
>;
