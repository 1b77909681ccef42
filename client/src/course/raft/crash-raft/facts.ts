import type { NamedFacts } from '../../../activities/lesson/lesson.js';

/** `tolerated` is the largest minority of the `count` nodes. `pizza` is committed during the set-up. */
export type RaftFacts = NamedFacts<
  'pizza' | 'command' | 'node' | 'leader' | 'oldLeader',
  'count' | 'majority' | 'tolerated' | 'reached' | 'index' | 'term' | 'oldTerm'
> & { readonly down: readonly string[] };

/** At index 1, `first` has pizza from `oldTerm`, and `rival` has tea from `rivalTerm`. */
export type Figure8Facts = NamedFacts<
  'pizza' | 'tea' | 'first' | 'voter' | 'rival' | 'node',
  'oldTerm' | 'rivalTerm'
>;
