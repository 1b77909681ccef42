import { CounterSchema } from '@quorate/shared/core';
import { byzantineStrategies } from '@quorate/shared/faults';
import { computeEncodedLength, NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { QuorateError } from '../../api/error.js';
import type { LessonRequest } from '../../api/lessons.js';
import { maxVoters } from '../../api/limits.js';

const maxScenes = 7;
/**
 * Maximum JSON length of the values (`facts`) that a lesson step displays. A list of all nodes in a full room
 * fits.
 */
const maxFactsLength = 8_192;
/** Maximum size of a `LessonWording`. Every version of the room document carries it to every tab. */
const maxWordingBytes = 8_192;

const StepNumberSchema = v.pipe(CounterSchema, v.minValue(1), v.maxValue(maxScenes));
export const NameSchema = v.pipe(v.string(), v.maxLength(64));
export const NodesSchema = v.pipe(v.array(NodeIdSchema), v.maxLength(maxVoters));
export const OptionalNodesSchema = v.exactOptional(v.pipe(NodesSchema, v.readonly()));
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
  crashed: v.exactOptional(v.pipe(v.array(CrashedNodeSchema), v.maxLength(maxVoters), v.readonly())),
});

/**
 * Validates the shape and size of a `LessonProgress`. It does not check that the lesson, the step or the
 * step's `facts` exist, so the UI must handle their absence.
 */
export const LessonProgressSchema = v.object({
  id: NameSchema,
  status: v.picklist(['running', 'waiting', 'interrupted']),
  scenes: v.pipe(v.array(SceneSchema), v.maxLength(maxScenes)),
  wording: v.exactOptional(WordingSchema),
  language: v.exactOptional(NameSchema),
  isSimulated: v.exactOptional(v.boolean()),
  replayTo: v.exactOptional(StepNumberSchema),
  awaited: OptionalNodesSchema,
  formerVoters: OptionalNodesSchema,
  excluded: OptionalNodesSchema,
  group: v.exactOptional(v.object({ revision: CounterSchema, step: StepNumberSchema, move: CounterSchema })),
});

export const LessonRequestSchema = v.union([
  v.literal('next'),
  v.object({
    step: StepNumberSchema,
    without: OptionalNodesSchema,
    isSimulated: v.exactOptional(v.boolean()),
  }),
]);

export const LessonViewSchema = v.object({
  step: StepNumberSchema,
  trial: v.exactOptional(v.object({ index: CounterSchema, serial: CounterSchema, isSkipped: v.boolean() })),
});

export const LessonSchema = v.object({
  ...LessonProgressSchema.entries,
  by: NodeIdSchema,
  request: v.exactOptional(LessonRequestSchema),
  view: v.exactOptional(LessonViewSchema),
});
type StoredLesson = v.InferOutput<typeof LessonSchema>;

/** Returns the lesson that replaces `current`. Throws `conflict` if a group's lesson already has that revision. */
export function replaceLesson(current: StoredLesson | null, next: StoredLesson): StoredLesson {
  if (next.group === undefined || next.group.revision > (current?.group?.revision ?? 0)) return next;
  throw new QuorateError('conflict', 'Another member has taken over the lesson.');
}

/** Returns the lesson with a member's request. See `GroupsApi.requestLesson`. */
export function addLessonRequest(
  lesson: StoredLesson | null,
  request: LessonRequest,
  revision: number,
): StoredLesson {
  if (lesson?.group === undefined) throw new QuorateError('not-running', 'The group is not taking a lesson.');
  const awaitsNext =
    lesson.status === 'waiting' && lesson.group.revision === revision && lesson.request === undefined;
  return request !== 'next' || awaitsNext ? { ...lesson, request } : lesson;
}
