import * as v from 'valibot';
import type { NodeId } from '../core/index.js';

/** Every node. */
export const anyNode = '*';

const node = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
const rate = v.pipe(v.number(), v.minValue(0), v.maxValue(1));
/** A minute of lab time: more would look like a cut. */
const delayMsMax = 60_000;

const linkFaults = [
  v.strictObject({ kind: v.literal('cut'), from: node, to: node }),
  v.strictObject({ kind: v.literal('drop'), from: node, to: node, rate: v.optional(rate, 1) }),
  v.strictObject({ kind: v.literal('duplicate'), from: node, to: node, rate: v.optional(rate, 1) }),
  v.strictObject({
    kind: v.literal('delay'),
    from: node,
    to: node,
    ms: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(delayMsMax)), 100),
    rate: v.optional(rate, 1),
  }),
] as const;

/** Range of a clock's rate, for one fault and for all faults on a node combined. A slower clock would appear stopped. */
export const clockRateRange = { min: 0.001, max: 10 } as const;
const clockRate = v.pipe(v.number(), v.minValue(clockRateRange.min), v.maxValue(clockRateRange.max));

/**
 * A fault of the lab on messages from one node to another, either of them `'*'`. Rates are chances from 0 to 1, 1 when
 * not given; `ms` is in lab time, 100 when not given. Or a fault of a node's clock: set ahead once by `aheadMs` of lab time, or back
 * (below 0: it stands still for so long), and going `rate` times as fast as it should.
 */
export const faultSchema = v.variant('kind', [
  ...linkFaults,
  v.strictObject({
    kind: v.literal('clock'),
    node,
    aheadMs: v.optional(v.pipe(v.number(), v.minValue(-delayMsMax), v.maxValue(delayMsMax)), 0),
    rate: v.optional(clockRate, 1),
  }),
]);

export type Fault = v.InferOutput<typeof faultSchema>;
export type ClockFault = Extract<Fault, { readonly kind: 'clock' }>;
export type LinkFault = Exclude<Fault, ClockFault>;
export type FaultInput = v.InferInput<typeof faultSchema>;
/** A fault with the id it is removed by. */
export type FaultEntry<Of = Fault> = { readonly id: string; readonly fault: Of };

/** A fault that can't be set; the message says which field is wrong and what to give. */
export class FaultError extends Error {
  override readonly name = 'FaultError';
}

/** Checks one fault and fills in what was left out. Throws `FaultError`. */
export function parseFault(given: unknown): Fault {
  const result = v.safeParse(faultSchema, given);
  if (result.success) return result.output;
  const issue = result.issues[0];
  const path = v.getDotPath(issue) ?? 'fault';
  throw new FaultError(
    `${path}: ${issue.message}. Give {kind: 'cut'|'drop'|'delay'|'duplicate', from, to, rate?: 0..1, ms?: 0..${delayMsMax}}, or {kind: 'clock', node, aheadMs?: -${delayMsMax}..${delayMsMax}, rate?: 0.001..10}.`,
  );
}

/** True when the fault is about messages from `from` to `to`. */
export function concerns(fault: Fault, from: NodeId, to: NodeId): fault is LinkFault {
  if (fault.kind === 'clock') return false;
  return (fault.from === anyNode || fault.from === from) && (fault.to === anyNode || fault.to === to);
}
