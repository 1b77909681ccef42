import * as v from 'valibot';
import { decodeActionLog, encodeActionLog } from './action-log.js';
import type { SavedBranches, SimulationBranch } from './branches.js';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const ActionLogSchema = v.pipe(
  v.string(),
  v.rawTransform(({ dataset, addIssue, NEVER }) => {
    const log = decodeActionLog(dataset.value);
    if (log === null) addIssue();
    return log ?? NEVER;
  }),
);
const origin = {
  id: count,
  from: v.nullable(count),
  common: count,
  leftOut: v.pipe(
    ActionLogSchema,
    v.transform(({ actions }) => actions[0] ?? null),
  ),
};
const SavedBranchesSchema = v.object({
  shown: v.object(origin),
  // An unreadable branch is skipped without discarding the others.
  others: v.array(v.fallback(v.nullable(v.object({ ...origin, log: ActionLogSchema })), null)),
});

/**
 * Serialises the alternative histories (branches) of a simulation to plain data. The current branch's action
 * log is omitted, because it is stored in the URL.
 */
export function serialiseBranches(all: readonly SimulationBranch[], current: number | null): unknown {
  const originOf = ({ id, from, common, leftOut }: SimulationBranch) => ({
    id,
    from,
    common,
    leftOut: encodeActionLog({ actions: leftOut === null ? [] : [leftOut], nowMs: 0 }),
  });
  const [shown] = all.filter(({ id }) => id === current).map(originOf);
  const others = all
    .filter(({ id }) => id !== current)
    .map((branch) => ({ ...originOf(branch), log: encodeActionLog(branch.simulation ?? branch.log) }));
  return { shown, others };
}

/** Parses the output of `serialiseBranches`. Returns null if the value is invalid. */
export function parseSavedBranches(written: unknown): SavedBranches | null {
  const read = v.safeParse(SavedBranchesSchema, written);
  return read.success ? { ...read.output, others: read.output.others.filter((each) => each !== null) } : null;
}
