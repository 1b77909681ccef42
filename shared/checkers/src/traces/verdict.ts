import type { NodeId } from '@quorate/protocols/core';
import type { TraceInvariant } from '../core/index.js';
import type { TraceEventRef } from './conflicting-report-store.js';

/**
 * An invariant violation: trace events from one or more nodes that contradict each other. `subject` is the
 * epoch, log index, incarnation or broadcast that they concern.
 */
export type TraceViolation = {
  readonly subject: string;
  /**
   * The conflicting values and the nodes that reported each. Depending on the invariant, a value is a node, a
   * digest or a number.
   */
  readonly sides: readonly {
    readonly value: string;
    readonly nodes: readonly NodeId[];
    readonly event: TraceEventRef;
  }[];
  /**
   * The nodes that could each have caused this violation alone: ignoring the trace of any one of them removes
   * the conflict.
   */
  readonly unless: readonly NodeId[];
  /**
   * Describes a violation caused by users' programs. Its fields are `line`, and a title and an explanation in
   * each language (`title.en`, `explanation.en` and so on).
   */
  readonly problem?: { readonly [field: string]: string | number | boolean | null };
};

export type InvariantVerdict = {
  readonly invariant: string;
  readonly description: string;
  readonly kind: TraceInvariant['kind'] | 'output-safety' | 'node-rules';
  /**
   * The result for this invariant. `holds`: no received trace events contradict each other. `violated`: some
   * do. `unchecked`: no relevant event has arrived, or too few non-Byzantine nodes remain to compare.
   */
  readonly verdict: 'holds' | 'violated' | 'unchecked';
  /** Number of trace events that were checked against this invariant. */
  readonly checked: number;
  readonly forgotten: number;
  /**
   * Total number of violations, counting one for each log index, epoch or broadcast with conflicting values.
   * `violations` lists only the first few.
   */
  readonly count: number;
  readonly violations: readonly TraceViolation[];
  /**
   * The nodes that could each have caused all violations alone: ignoring the trace of any one of them makes
   * the invariant hold.
   */
  readonly unless: readonly NodeId[];
};

export type InvariantReport = {
  readonly invariants: readonly InvariantVerdict[];
  /**
   * Number of trace events that are needed for the check but have not arrived. If it is above 0, a `holds`
   * verdict is incomplete.
   */
  readonly missing: number;
  /** Number of nodes whose trace events are taken into account. */
  readonly reporters: number;
};
