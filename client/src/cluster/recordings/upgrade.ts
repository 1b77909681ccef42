import * as v from 'valibot';

/*
 * Converts the recordings of Quorate 1.0 (format 2) and 2.0 (format 3) to the current format. Anything that these
 * functions do not recognise is returned unchanged, and the parser validates the result.
 */

const FieldsSchema = v.record(v.string(), v.unknown());

/** Removes the options that are not among the protocol's current `defaults`, and converts Raft's `leaderNoOp`. */
export function upgradeOptions(options: unknown, defaults: unknown): unknown {
  if (!v.is(FieldsSchema, options) || !v.is(FieldsSchema, defaults)) return options;
  const kept = Object.fromEntries(Object.entries(options).filter(([name]) => Object.hasOwn(defaults, name)));
  const { leaderNoOp, noOpIfUncommitted } = options;
  if (typeof leaderNoOp !== 'boolean') return kept;
  if (leaderNoOp) return { ...kept, leaderNoOp: 'always' };
  return { ...kept, leaderNoOp: noOpIfUncommitted === true ? 'if-uncommitted' : 'on-demand' };
}

const TimeScaleSchema = v.looseObject({ type: v.picklist(['pace', 'keyframe']), timeScale: v.number() });
const InternalEntriesSchema = v.looseObject({
  type: v.literal('entryText'),
  internal: v.array(v.array(v.unknown())),
});
const SlotsSchema = v.looseObject({
  observation: v.looseObject({
    slots: v.looseObject({ shown: v.array(v.looseObject({ phase: v.string() })) }),
  }),
});

/** Converts the JSON value of one event line. */
export function upgradeEntry(value: unknown): unknown {
  return [renameTimeScale, omitSessionEntries, replaceTentativePhase].reduce(
    (entry, step) => step(entry),
    value,
  );
}

/** In format 2, the type `speed` is named `pace` and the field `speed` is named `timeScale`. */
function renameTimeScale(value: unknown): unknown {
  if (!v.is(TimeScaleSchema, value)) return value;
  const { type, timeScale, ...rest } = value;
  return { ...rest, type: type === 'pace' ? 'speed' : type, speed: timeScale };
}

/** A log entry that opened a session keeps its place in the log, but has no label. */
function omitSessionEntries(value: unknown): unknown {
  if (!v.is(InternalEntriesSchema, value)) return value;
  return { ...value, internal: value.internal.filter(([, , kind]) => kind !== 'session') };
}

/** A batch that PBFT had executed tentatively was prepared, but not yet committed. */
function replaceTentativePhase(value: unknown): unknown {
  if (!v.is(SlotsSchema, value)) return value;
  const { observation } = value;
  const shown = observation.slots.shown.map((slot) =>
    slot.phase === 'tentative' ? { ...slot, phase: 'prepared' } : slot,
  );
  return { ...value, observation: { ...observation, slots: { ...observation.slots, shown } } };
}
