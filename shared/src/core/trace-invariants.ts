import type { Invariant } from './invariants.js';

/**
 * Specifies how an invariant is checked against nodes' traces.
 *
 * - `leads`: at most one node has `role` in each epoch. `rivalNote` is the note (with `from` and `term`) that
 *   a leader emits when it learns of a second leader.
 * - `votes`: within an incarnation, a node votes once per term. `note` has the fields `to` and `term`.
 * - `applied`: all stores have the same digest after the same index.
 * - `in-order`: within an incarnation, entries are applied consecutively.
 * - `epoch-monotonic`: within an incarnation, the epoch never decreases.
 * - `delivered-once`: within an incarnation, a broadcast is delivered at most once.
 * - `same-content`: all deliveries of a broadcast have the same payload.
 * - `fifo`: within an incarnation, broadcasts from one incarnation of an origin are delivered in order.
 * - `prepared`: at most one batch is prepared per slot and epoch. Only observed slots are checked.
 * - `fresh-reads`: when a leader serves a local read (`note`, with `index` and `client`), no node has applied
 *   a later index.
 * - `one-value`: all nodes that emit `note` give the same `by` and `digest` for each value of the field
 *   `subject`, or for the whole run if `subject` is null.
 */
export type TraceInvariantCheck =
  | { readonly kind: 'leads'; readonly role: string; readonly rivalNote?: string }
  | { readonly kind: 'votes' | 'fresh-reads'; readonly note: string }
  | { readonly kind: 'one-value'; readonly note: string; readonly subject: string | null }
  | {
      readonly kind:
        | 'applied'
        | 'in-order'
        | 'epoch-monotonic'
        | 'delivered-once'
        | 'same-content'
        | 'fifo'
        | 'prepared';
    };

/**
 * An invariant that is checked from nodes' traces. Traces can show that it is violated, but cannot prove that
 * it holds.
 */
export type TraceInvariant = Invariant & TraceInvariantCheck;
