import type { TraceInvariant } from '../core/index.js';

/**
 * Returns the invariants that can be checked from the deliveries in a trace. `fifo` is the name of the
 * ordering invariant, or null if the options guarantee no order.
 */
export function createDeliveryInvariants(fifo: string | null): readonly TraceInvariant[] {
  const order: readonly TraceInvariant[] =
    fifo === null
      ? []
      : [
          {
            name: fifo,
            description:
              'Broadcasts from one incarnation of an origin are delivered in the order in which they were sent.',
            kind: 'fifo',
          },
        ];
  return [
    {
      name: 'no-duplication',
      description: 'No node delivers a broadcast twice in one incarnation.',
      kind: 'delivered-once',
    },
    {
      name: 'integrity',
      description:
        'A node delivers only messages that their origin broadcast, with the original payload and id.',
      kind: 'same-content',
    },
    ...order,
  ];
}
