import { CounterSchema, maxVoters } from '@quorate/protocols/core';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import type { LabProgress } from '../../../api/labs.js';
import { FactsSchema, NameSchema, NodesSchema, OptionalNodesSchema } from './lesson.js';

const maxRounds = 8;
const RoundSchema = v.pipe(CounterSchema, v.minValue(1), v.maxValue(maxRounds));

/**
 * Validates the shape and size of a `LabProgress`. It does not check that the round, the goal, the verdicts or
 * the facts exist in the lab, so the UI must handle their absence.
 */
export const LabProgressSchema = v.object({
  revision: CounterSchema,
  round: RoundSchema,
  phase: v.picklist(['predict', 'setUp', 'play', 'result', 'finished']),
  attempt: CounterSchema,
  attemptId: CounterSchema,
  move: CounterSchema,
  players: NodesSchema,
  absent: OptionalNodesSchema,
  setback: v.exactOptional(
    v.object({
      cause: v.picklist(['absent', 'timeout', 'moved']),
    }),
  ),
  intervention: v.exactOptional(
    v.object({ kind: v.picklist(['restart', 'skip', 'reopen']), by: NodeIdSchema, revision: CounterSchema }),
  ),
  spares: v.optional(NodesSchema, []),
  run: v.nullable(NameSchema),
  goal: v.nullable(NameSchema),
  facts: FactsSchema,
  reached: v.exactOptional(v.object({ verdict: v.exactOptional(NameSchema) })),
  incarnations: v.exactOptional(v.pipe(v.array(CounterSchema), v.maxLength(maxVoters), v.readonly())),
  confirmedCrashes: NodesSchema,
  verdict: v.nullable(NameSchema),
  verdicts: v.pipe(v.array(v.nullable(NameSchema)), v.maxLength(maxRounds), v.readonly()),
  solved: v.exactOptional(v.pipe(v.array(RoundSchema), v.maxLength(maxRounds), v.readonly())),
});

/** The outcome of an attempt at a round. `revision` is that of the `LabProgress` which first had it. */
export const RoundResultSchema = v.object({
  round: RoundSchema,
  verdict: NameSchema,
  isSolved: v.boolean(),
  revision: CounterSchema,
});
export const RoundResultsSchema = v.pipe(v.array(RoundResultSchema), v.maxLength(maxRounds));
export type RoundResult = v.InferOutput<typeof RoundResultSchema>;

type Outcomes = Pick<LabProgress, 'verdicts' | 'solved'>;

/** Returns the results that `lab` has and `before` lacks. */
export function listNewResults(
  { verdicts, solved = [], revision }: Outcomes & Pick<LabProgress, 'revision'>,
  before: Outcomes | null = null,
): RoundResult[] {
  return verdicts.flatMap((verdict, i) =>
    verdict === null || verdict === before?.verdicts[i]
      ? []
      : { round: i + 1, verdict, isSolved: solved.includes(i + 1), revision },
  );
}

export function toOutcomes(results: readonly RoundResult[]): Outcomes {
  const length = Math.max(0, ...results.map(({ round }) => round));
  const rounds = Array.from({ length }, (_, i) => results.find(({ round }) => round === i + 1));
  return {
    verdicts: rounds.map((result) => result?.verdict ?? null),
    solved: rounds.flatMap((result) => (result?.isSolved ? result.round : [])),
  };
}
