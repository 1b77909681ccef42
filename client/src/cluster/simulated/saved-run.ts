import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { SituationSchema, situationLimits } from '@quorate/runtime/situation';
import { deflate, inflate } from '@quorate/runtime/wire';
import { type Branch, simulationActionSchema } from '@quorate/simulator';
import { base64urlnopad } from '@scure/base';
import * as v from 'valibot';
import type { RunSetup } from './simulated-run.js';

/** One branch of a simulated run, as plain data. Replaying it on the same nodes reproduces the same state. */
export type SavedRun = { readonly setup: RunSetup; readonly branch: Branch };

/** Maximum virtual duration of a run in a URL. Longer runs would take too long to replay. */
export const maxSavedDurationMs = 3_600_000;
/** Maximum size of a saved run after decompression, which is enough for about 10,000 actions. */
const maxDecodedBytes = 1024 * 1024;
/**
 * Version of the encoding. Increase it when `RunSetup`, `SimulationAction` or a protocol's options change
 * incompatibly.
 */
const formatVersion = 5;
/** The format of a run on the example nodes, which version 2.2 also opens. It would ignore `names` and `situation`. */
const plainFormatVersion = 4;
const FormatSchema = v.picklist([plainFormatVersion, formatVersion]);

/** Schema for reading the format version of any version's link. A link without one is version 1. */
const AnyFormatSchema = v.object({ format: v.optional(v.number(), 1), nowMs: v.number() });

const timeMs = v.pipe(v.number(), v.minValue(0), v.maxValue(maxSavedDurationMs));
export const TimedActionSchema = v.object({ atMs: timeMs, action: simulationActionSchema });
export const BranchSchema = v.object({ nowMs: timeMs, actions: v.array(TimedActionSchema) });
const NamesSchema = v.pipe(
  v.array(v.pipe(v.string(), v.maxLength(situationLimits.nameLength))),
  v.maxLength(situationLimits.nodes),
  v.check((names) => names.length > 0 && new Set(names).size === names.length),
);
const SavedRunSchema = v.object({
  ...BranchSchema.entries,
  format: FormatSchema,
  /** Absent from the links of versions in which a step could not make a message overtake another. */
  mayOvertake: v.optional(v.boolean(), false),
  setup: v.object({
    run: v.pipe(v.string(), v.maxLength(64)),
    protocol: v.string(),
    options: v.unknown(),
    voters: v.array(v.string()),
    speed: v.number(),
    names: v.optional(NamesSchema),
    situation: v.optional(SituationSchema),
  }),
});

/** Returns the part of a branch that can be saved. */
export function truncateBranch({ actions, nowMs }: Branch): Branch {
  return {
    actions: actions.filter(({ atMs }) => atMs <= maxSavedDurationMs),
    nowMs: Math.min(nowMs, maxSavedDurationMs),
  };
}

/** Encodes a run, up to `maxSavedDurationMs`, as compressed, URL-safe Base64. */
export function encodeSavedRun({ setup, branch }: SavedRun): string {
  const format = (setup.names ?? setup.situation) === undefined ? plainFormatVersion : formatVersion;
  const mayOvertake = branch.actions.some(({ action }) => action.type === 'step' && !action.keepsOrder);
  const value = { format, setup, ...truncateBranch(branch), ...(mayOvertake && { mayOvertake }) };
  return base64urlnopad.encode(deflate(encodeValue(value)));
}

/** Decodes the output of `encodeSavedRun`. Returns null if the text is not a valid run. */
export function decodeSavedRun(encoded: string): SavedRun | null {
  const read = v.safeParse(SavedRunSchema, decodePayload(encoded), { abortEarly: true });
  if (!read.success) return null;
  const { setup, nowMs, mayOvertake } = read.output;
  // In a branch that omits one step, a later step on the same link had no effect.
  const actions = read.output.actions.map(({ atMs, action }) => ({
    atMs,
    action: action.type === 'step' && !mayOvertake ? { ...action, keepsOrder: true } : action,
  }));
  return { setup, branch: { actions, nowMs } };
}

/** Whether the text is an intact run in a format that this version cannot replay. */
export function isUnsupportedFormat(encoded: string): boolean {
  const read = v.safeParse(AnyFormatSchema, decodePayload(encoded));
  return read.success && !v.is(FormatSchema, read.output.format);
}

/** Reverses the Base64 encoding and the compression. Returns null if the text is corrupt. */
function decodePayload(encoded: string): unknown {
  try {
    return decodeValue(inflate(base64urlnopad.decode(encoded), maxDecodedBytes));
  } catch {
    // The Base64 decoder has no error class of its own.
    return null;
  }
}
