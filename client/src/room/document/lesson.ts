import { CounterSchema } from '@quorate/shared/core';
import { byzantineStrategies } from '@quorate/shared/faults';
import { NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { maxVoters } from '../../api/limits.js';

const maxScenes = 7;
/**
 * Maximum JSON length of the values (`facts`) that a lesson step displays. A list of all nodes in a full room
 * fits.
 */
const maxFactsLength = 8_192;

export const NameSchema = v.pipe(v.string(), v.maxLength(64));
export const NodesSchema = v.pipe(v.array(NodeIdSchema), v.maxLength(maxVoters));
export const FactsSchema = v.pipe(
  v.record(NameSchema, v.union([v.string(), v.pipe(v.number(), v.finite()), v.array(v.string())])),
  v.check((facts) => JSON.stringify(facts).length <= maxFactsLength, 'are too large'),
);
const TaskSchema = v.variant('action', [
  v.object({ action: v.picklist(['closeTab', 'reopenTab']), nodes: NodesSchema }),
  v.object({
    action: v.literal('becomeByzantine'),
    nodes: NodesSchema,
    strategy: v.picklist(byzantineStrategies),
  }),
]);
const SceneSchema = v.object({
  step: NameSchema,
  facts: FactsSchema,
  entry: v.exactOptional(CounterSchema),
  task: v.exactOptional(TaskSchema),
});

/**
 * Validates the shape and size of a `LessonProgress`. It does not check that the lesson, the step or the
 * step's `facts` exist, so the UI must handle their absence.
 */
export const LessonProgressSchema = v.object({
  id: NameSchema,
  status: v.picklist(['running', 'waiting', 'interrupted']),
  scenes: v.pipe(v.array(SceneSchema), v.maxLength(maxScenes)),
  isSimulated: v.exactOptional(v.boolean()),
});

export const LessonSchema = v.object({ ...LessonProgressSchema.entries, by: NodeIdSchema });
