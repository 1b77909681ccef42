import { CounterSchema, maxVoters } from '@quorate/protocols/core';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import type { LabProgress } from '../../../api/labs.js';
import { maxScriptedRequests } from '../../../api/labs.js';
import { listOf, NameSchema, NodesSchema, oneUpTo, ReadonlyNodesSchema, readonlyListOf } from './bounded.js';
import { FactsSchema } from './lesson.js';

const maxRounds = 8;
const RoundSchema = oneUpTo(maxRounds);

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
  absent: v.exactOptional(ReadonlyNodesSchema),
  setback: v.exactOptional(v.object({ cause: v.picklist(['absent', 'timeout', 'moved']) })),
  intervention: v.exactOptional(
    v.object({ kind: v.picklist(['restart', 'skip', 'reopen']), by: NodeIdSchema, revision: CounterSchema }),
  ),
  spares: v.optional(NodesSchema, []),
  run: v.nullable(NameSchema),
  goal: v.nullable(NameSchema),
  facts: FactsSchema,
  reached: v.exactOptional(v.object({ verdict: v.exactOptional(NameSchema) })),
  incarnations: v.exactOptional(readonlyListOf(CounterSchema, maxVoters)),
  scripted: v.exactOptional(readonlyListOf(v.pipe(v.string(), v.maxLength(128)), maxScriptedRequests)),
  confirmedCrashes: NodesSchema,
  verdict: v.nullable(NameSchema),
  verdicts: readonlyListOf(v.nullable(NameSchema), maxRounds),
  solved: v.exactOptional(readonlyListOf(RoundSchema, maxRounds)),
});

/** The outcome of an attempt at a round. */
const RoundResultSchema = v.object({ round: RoundSchema, verdict: NameSchema, isSolved: v.boolean() });
export const RoundResultsSchema = listOf(RoundResultSchema, maxRounds);
export type RoundResult = v.InferOutput<typeof RoundResultSchema>;

type Outcomes = Pick<LabProgress, 'verdicts' | 'solved'>;

/** Returns the results in `lab` that its author has added to `before`, or has reached again in the current attempt. */
export function listNewResults(
  lab: Outcomes & Partial<Pick<LabProgress, 'round' | 'verdict'>>,
  before: Outcomes | null = null,
): RoundResult[] {
  return lab.verdicts.flatMap((verdict, i) => {
    const round = i + 1;
    const isNew = verdict !== before?.verdicts[i] || (round === lab.round && verdict === lab.verdict);
    return verdict !== null && isNew
      ? { round, verdict, isSolved: lab.solved?.includes(round) === true }
      : [];
  });
}

/** Returns the last result of each round. A solved round stays solved. */
export function mergeResults(results: readonly RoundResult[]): RoundResult[] {
  const ascending = [...results].sort((a, b) => Number(a.isSolved) - Number(b.isSolved));
  return [...new Map(ascending.map((result) => [result.round, result])).values()];
}

export function toOutcomes(results: readonly RoundResult[]): Outcomes {
  const length = Math.max(0, ...results.map(({ round }) => round));
  const rounds = Array.from({ length }, (_, i) => results.find(({ round }) => round === i + 1));
  return {
    verdicts: rounds.map((result) => result?.verdict ?? null),
    solved: rounds.flatMap((result) => (result?.isSolved ? result.round : [])),
  };
}
