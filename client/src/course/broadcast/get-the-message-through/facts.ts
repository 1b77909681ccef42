import type { NamedFacts } from '../../../activities/lesson/lesson.js';

export type BroadcastFacts = NamedFacts<
  'id' | 'message' | 'otherMessage' | 'sender' | 'node' | 'other',
  'index' | 'incarnation'
> & {
  /** The receivers that delivered the message before the sender crashed. */
  readonly reached: readonly string[];
  readonly missed: readonly string[];
};
