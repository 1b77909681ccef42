import * as v from 'valibot';

/** Wildcard that matches every node in a fault's `from` or `to`. */
export const anyNodeWildcard = '*';
/**
 * Maximum number of active faults in a run: enough for both directions between every pair of nine voters,
 * with some to spare.
 */
export const maxFaults = 128;

export const node = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
export const rate = v.pipe(v.number(), v.minValue(0), v.maxValue(1));
/** Maximum delay: one minute of cluster time. A longer delay would look like a cut link. */
export const maxDelayMs = 60_000;

const linkFaults = [
  v.strictObject({ kind: v.literal('cut'), from: node, to: node }),
  v.strictObject({ kind: v.literal('drop'), from: node, to: node, rate: v.optional(rate, 1) }),
  v.strictObject({ kind: v.literal('duplicate'), from: node, to: node, rate: v.optional(rate, 1) }),
  v.strictObject({
    kind: v.literal('delay'),
    from: node,
    to: node,
    ms: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(maxDelayMs)), 100),
    rate: v.optional(rate, 1),
  }),
] as const;

/**
 * Range of a clock's rate, for one fault and for all faults on a node combined. A slower clock would appear
 * stopped.
 */
export const clockRateRange = { min: 0.001, max: 10 } as const;
const clockRate = v.pipe(v.number(), v.minValue(clockRateRange.min), v.maxValue(clockRateRange.max));

/**
 * Schema of an injected link fault or clock fault.
 *
 * A link fault affects messages from one node to another, and either end may be `'*'`. Its `rate` is a
 * probability (default 1), and `ms` is a delay in cluster time (default 100).
 *
 * A clock fault moves a node's clock forward once by `clockOffsetMs`, or pauses it for that long if the
 * value is negative, and makes it run at `rate` times the normal speed.
 */
export const faultSchema = v.variant('kind', [
  ...linkFaults,
  v.strictObject({
    kind: v.literal('clock'),
    node,
    clockOffsetMs: v.optional(v.pipe(v.number(), v.minValue(-maxDelayMs), v.maxValue(maxDelayMs)), 0),
    rate: v.optional(clockRate, 1),
  }),
]);

export type Fault = v.InferOutput<typeof faultSchema>;
export type ClockFault = Extract<Fault, { readonly kind: 'clock' }>;
export type LinkFault = Exclude<Fault, ClockFault>;
/** A link fault or clock fault whose optional fields may be omitted. See "Faults" in the API guide. */
export type FaultInput = v.InferInput<typeof faultSchema>;
/** A fault together with the id that is used to remove it. */
export type FaultWithId<Of = Fault> = { readonly id: string; readonly fault: Of };
