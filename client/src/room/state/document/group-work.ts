import { CounterSchema, maxVoters } from '@quorate/protocols/core';
import { SituationSchema } from '@quorate/runtime/situation';
import { NodeIdSchema, signalingLimits } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { maxGroupMembers, maxGroups } from '../../../api/seating.js';
import { ChangeCountsSchema, oneUpTo, readonlyListOf, textUpTo } from './bounded.js';
import { LabProgressSchema } from './lab.js';
import { WordingSchema } from './lesson.js';

/** Maximum number of a member's answers that count. The oldest is dropped first. */
export const maxAnswersPerSeat = 16;
export const maxGroupAnswers = maxAnswersPerSeat * maxGroupMembers;
/** Maximum number of claims, and of former seats. A key has one entry in each list, so it cannot displace another's. */
export const maxSeatEntries = signalingLimits.maxMembers;

const NameSchema = textUpTo(80);

export const GroupNumberSchema = oneUpTo(maxGroups);
export const RoundSchema = oneUpTo(16);

export const GroupListSchema = v.pipe(
  v.array(
    v.object({
      number: GroupNumberSchema,
      members: v.pipe(v.array(NodeIdSchema), v.minLength(1), v.maxLength(maxGroupMembers), v.readonly()),
    }),
  ),
  v.maxLength(maxGroups),
  v.check((groups) => {
    const all = groups.flatMap(({ number, members }) => [number, ...members]);
    return new Set(all).size === all.length;
  }, 'a tab or a group is listed twice'),
  v.readonly(),
);

export const SeatingSchema = v.object({
  size: oneUpTo(maxGroupMembers),
  seating: v.picklist(['dealt', 'choice']),
  includesHost: v.boolean(),
  groups: GroupListSchema,
});

export const GroupActivitySchema = v.variant('kind', [
  v.object({
    kind: v.picklist(['lab', 'lesson']),
    id: NameSchema,
    edition: v.exactOptional(CounterSchema),
    wording: v.exactOptional(WordingSchema),
    language: v.exactOptional(NameSchema),
  }),
  v.object({
    kind: v.literal('protocol'),
    protocol: NameSchema,
    options: v.optional(v.unknown()),
    situation: v.exactOptional(SituationSchema),
    voterCount: v.exactOptional(oneUpTo(maxVoters)),
    locksRules: v.exactOptional(v.boolean()),
  }),
]);

export const SeatClaimSchema = v.object({
  node: NodeIdSchema,
  seat: v.nullable(NodeIdSchema),
  group: v.exactOptional(GroupNumberSchema),
});
const FormerSeatsSchema = v.object({
  node: NodeIdSchema,
  numbers: readonlyListOf(GroupNumberSchema, maxGroups),
});
export const LabCheckpointSchema = v.pick(LabProgressSchema, [
  'revision',
  'round',
  'move',
  'verdicts',
  'solved',
]);

const GenerationSchema = v.object({ number: GroupNumberSchema, generation: CounterSchema });
const GroupCheckpointSchema = v.object({ ...LabCheckpointSchema.entries, number: GroupNumberSchema });
export const ReplacedClusterSchema = v.object({
  serial: CounterSchema,
  group: GroupNumberSchema,
  changes: v.pipe(ChangeCountsSchema, v.readonly()),
});
const AssignmentSchema = v.object({
  serial: CounterSchema,
  activity: GroupActivitySchema,
  paused: v.boolean(),
  move: v.nullable(v.object({ serial: CounterSchema, round: RoundSchema })),
  replaces: v.exactOptional(ReplacedClusterSchema),
  generations: v.exactOptional(readonlyListOf(GenerationSchema, maxGroups)),
  checkpoints: v.exactOptional(readonlyListOf(GroupCheckpointSchema, maxGroups)),
});

/** Validates a `GroupWork`. */
export const GroupWorkSchema = v.object({
  ...SeatingSchema.entries,
  claims: v.exactOptional(readonlyListOf(SeatClaimSchema, maxSeatEntries)),
  hasStarted: v.exactOptional(v.boolean()),
  formerSeats: v.exactOptional(readonlyListOf(FormerSeatsSchema, maxSeatEntries)),
  assignment: v.nullable(AssignmentSchema),
});

export const GroupAnswerSchema = v.object({ question: NameSchema, node: NodeIdSchema, choice: NameSchema });

const AnswerTallySchema = v.object({
  question: NameSchema,
  respondents: v.array(NodeIdSchema),
  choices: v.array(NameSchema),
});

export const FirstAnswersSchema = v.pipe(
  v.array(AnswerTallySchema),
  v.maxLength(maxGroupAnswers),
  v.everyItem(({ respondents, choices }) => choices.length === respondents.length),
  v.check((tallies) => tallies.flatMap(({ choices }) => choices).length <= maxGroupAnswers),
);

export const AnswerTalliesSchema = v.pipe(
  FirstAnswersSchema,
  v.everyItem(({ choices }) => choices.length > 0),
);
