import { CounterSchema, maxVoters } from '@quorate/protocols/core';
import { computeEncodedLength } from '@quorate/protocols/encoding';
import { byzantineStrategies } from '@quorate/runtime/faults';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { listOf, NameSchema, NodesSchema, oneUpTo, ReadonlyNodesSchema, readonlyListOf } from './bounded.js';

export const maxScenes = 10;
/**
 * Maximum JSON length of the values (`facts`) that a lesson step displays. A list of all nodes in a full room
 * fits.
 */
const maxFactsLength = 8_192;
/** Maximum size of a `LessonWording`. Every version of the room document carries it to every tab. */
const maxWordingBytes = 8_192;

const StepNumberSchema = oneUpTo(maxScenes);
export const FactsSchema = v.pipe(
  v.record(NameSchema, v.union([v.string(), v.pipe(v.number(), v.finite()), v.array(v.string())])),
  v.check((facts) => JSON.stringify(facts).length <= maxFactsLength, 'are too large'),
);
export const WordingSchema = v.pipe(
  v.record(NameSchema, v.string()),
  v.check((wording) => computeEncodedLength(wording) <= maxWordingBytes, 'is too large'),
);
const TaskSchema = v.variant('action', [
  v.object({ action: v.picklist(['closeTab', 'reopenTab']), nodes: NodesSchema }),
  v.object({
    action: v.literal('becomeByzantine'),
    nodes: NodesSchema,
    strategy: v.picklist(byzantineStrategies),
  }),
]);
const CrashedNodeSchema = v.object({ node: NodeIdSchema, incarnation: CounterSchema });
const SceneSchema = v.object({
  step: NameSchema,
  facts: FactsSchema,
  task: v.exactOptional(TaskSchema),
  crashed: v.exactOptional(readonlyListOf(CrashedNodeSchema, maxVoters)),
});

/**
 * Validates the shape and size of a `LessonProgress`. It does not check that the lesson, the step or the
 * step's `facts` exist, so the UI must handle their absence.
 */
export const LessonProgressSchema = v.object({
  id: NameSchema,
  status: v.picklist(['running', 'waiting', 'interrupted']),
  scenes: listOf(SceneSchema, maxScenes),
  wording: v.exactOptional(WordingSchema),
  language: v.exactOptional(NameSchema),
  isSimulated: v.exactOptional(v.boolean()),
  replayTo: v.exactOptional(StepNumberSchema),
  awaited: v.exactOptional(ReadonlyNodesSchema),
  formerVoters: v.exactOptional(ReadonlyNodesSchema),
  excluded: v.exactOptional(ReadonlyNodesSchema),
  changed: v.exactOptional(v.picklist(['roles', 'question'])),
});

export const LessonViewSchema = v.object({
  step: StepNumberSchema,
  trial: v.exactOptional(v.object({ index: CounterSchema, serial: CounterSchema, isSkipped: v.boolean() })),
});

export const LessonSchema = v.object({
  ...LessonProgressSchema.entries,
  by: NodeIdSchema,
  view: v.exactOptional(LessonViewSchema),
});

/** Validates a `GroupLessonProgress`. The step may lie beyond the lesson's last one. */
export const GroupLessonSchema = v.object({
  revision: CounterSchema,
  move: CounterSchema,
  step: StepNumberSchema,
  furthestStep: StepNumberSchema,
  view: v.nullable(LessonViewSchema),
  formerVoters: v.exactOptional(ReadonlyNodesSchema),
});
