import { defineText } from '../../../ui/text/language.js';

export const text = defineText('staleReadScenario', {
  label: 'Slow the leader’s clock',
  title: 'Slows the leader’s clock, partitions the leader, then changes a value on the majority side',
  /** The key in the store whose value changes from `before` to `after`. */
  key: 'lunch',
  before: 'pizza',
  after: 'bulgogi',
});
