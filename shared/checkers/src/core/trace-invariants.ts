import type { Invariant } from '@quorate/protocols/core';

/**
 * Specifies how an invariant is checked against the events that nodes have recorded (their traces). Some
 * checks read notes, which are diagnostic events that a protocol emits.
 *
 * - `leads`: at most one node has `role` in each epoch. A leader that learns of a second leader emits the
 *   note `rivalNote`, with `from` and `term`.
 * - `votes`: a node votes once per term. `note` has the fields `to` and `term`.
 * - `applied`: all stores have the same digest after the same index, and all replicas commit the same batch at
 *   a sequence number. With `isPreparedFinal`, a batch commits without COMMITs.
 * - `append-only`: a leader's log only grows during its epoch.
 * - `log-matching`: entries with the same index and epoch are equal, and follow entries of the same epoch.
 * - `leader-complete`: a leader has every entry that a node of an earlier epoch has reported as committed.
 * - `executed-once`: a client's request is executed at only one index.
 * - `in-order`: a node applies entries consecutively.
 * - `epoch-monotonic`: a node's epoch never decreases, and no `note` has a `ballot` below its `promised`.
 * - `delivered-once`: a node delivers a broadcast at most once.
 * - `same-content`: all deliveries of a broadcast have the same payload.
 * - `fifo`: a node delivers the broadcasts from one incarnation of a sender in order.
 * - `prepared`: at most one batch is prepared per reported sequence number and epoch.
 * - `fresh-reads`: when a leader serves a local read, no node has applied a later command. `note` has the
 *   fields `index` and `client`. Reads between `read-held` and `read-confirmed` are checked too, if those are reports.
 * - `one-value`: all notes of the kind `note` that have the same value in the field `subject` agree on `by`
 *   and `digest`. If `subject` is null, they all must agree.
 *
 * The checks that concern a single node start afresh when it restarts, except with `spansRestarts`, and with
 * `promiseNote`, whose `ballot` is a promise that binds the node's later incarnations.
 */
export type TraceInvariantCheck =
  | { readonly kind: 'leads'; readonly role: string; readonly rivalNote?: string }
  | { readonly kind: 'epoch-monotonic'; readonly note?: string; readonly promiseNote?: string }
  | { readonly kind: 'votes'; readonly note: string; readonly spansRestarts?: true }
  | { readonly kind: 'fresh-reads'; readonly note: string }
  | { readonly kind: 'applied'; readonly isPreparedFinal?: true }
  | { readonly kind: 'one-value'; readonly note: string; readonly subject: string | null }
  | {
      readonly kind:
        | 'append-only'
        | 'log-matching'
        | 'leader-complete'
        | 'executed-once'
        | 'in-order'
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
