import { defineText } from '../../../ui/text/language.js';

/** The order that the broadcast guarantees, and the sender whose link to the third replica is slow. */
type Choice = `${'fifo' | 'total'}-${'first' | 'second'}`;
type FinalValues = { readonly isViolation: boolean; readonly values: readonly string[] };

export const text = defineText('atomicBroadcastLesson', {
  experiment: ([top, first, second]: readonly string[]) => ({
    label: 'Order and slow sender',
    formatValue: (choice: Choice) =>
      `${choice.startsWith('total') ? 'Total' : 'FIFO'}, ${choice.endsWith('first') ? first : second} slow`,
    describe: ({ isViolation, values }: FinalValues) => ({
      summary: values.join(', '),
      headline: isViolation
        ? `The replicas diverge: ${top} has ${values[0]}, ${first} ${values[1]} and ${second} ${values[2]}.`
        : `${values[0]} reaches the leader last, so every replica ends with it.`,
    }),
  }),
  figure: {
    heldBack: 'held back #2',
    slower: '(slower)',
    diverged: 'differs',
  },
});
