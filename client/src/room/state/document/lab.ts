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

/** Returns the rounds that are solved in `before` but not in `after`. */
export function listLostRounds(
  before: Pick<LabProgress, 'solved'>,
  after: LabProgress | null,
): readonly number[] {
  return before.solved?.filter((round) => !after?.solved?.includes(round)) ?? [];
}
