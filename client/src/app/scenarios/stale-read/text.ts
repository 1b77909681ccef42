import { defineText } from '../../../ui/text/language.js';

export const text = defineText('staleReadScenario', {
  label: 'Slow the leader’s clock',
  title:
    'Slows the leader’s clock and partitions the leader, which then reads a value that the majority has changed',
  /** The key in the store whose value changes from `before` to `after`. */
  key: 'lunch',
  before: 'pizza',
  after: 'bulgogi',
});
