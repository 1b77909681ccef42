import * as v from 'valibot';
import { manualPlaySchema } from './manual-play.js';
import { byzantineBehaviourNames, byzantineStrategies } from './strategies.js';

/** Maximum number of colluding nodes. It exceeds the number of voters in any run. */
const maxColluders = 64;
const node = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
export const strategy = v.picklist(byzantineStrategies);
export const plan = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(0xffff_ffff));

/** Schema for validating a `ByzantineSpec` from an untrusted source. */
export const byzantineSpecSchema = v.strictObject({
  strategies: v.pipe(
    v.array(v.picklist(byzantineBehaviourNames)),
    v.minLength(1),
    v.check((given) => new Set(given).size === given.length, 'each strategy may be listed only once'),
    v.readonly(),
  ),
  plan,
  colluders: v.pipe(v.array(node), v.maxLength(maxColluders), v.readonly()),
  play: v.exactOptional(manualPlaySchema),
});

/**
 * Schema of a fault that adds one Byzantine strategy to a node. `plan` is a number (default 1) that colluding
 * nodes share, so that they make the same random choices.
 */
export const byzantineFaultSchema = v.strictObject({
  kind: v.literal('byzantine'),
  node,
  strategy,
  plan: v.optional(plan, 1),
});
export type ByzantineFault = v.InferOutput<typeof byzantineFaultSchema>;
/** A fault of the form `{kind: 'byzantine', node, strategy, plan?}`. */
export type ByzantineFaultInput = v.InferInput<typeof byzantineFaultSchema>;
