import { CounterSchema, type NodeId } from '@quorate/protocols/core';
import { maxBreakpoints, pauseTriggers } from '@quorate/runtime';
import { byzantineSpecSchema, maxFaults } from '@quorate/runtime/faults';
import { AdmissionRulesSchema, DisplayNameSchema, NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { GroupSettingsSchema } from '../../../api/groups.js';
import { maxGroupMembers, maxGroups } from '../../../api/seating.js';
import {
  BreakpointEntrySchema,
  BreakpointIdSchema,
  FaultEntrySchema,
  HiddenWordSchema,
  PresetValuesSchema,
  RemovalSchema,
  type RoomDocument,
  RoomDocumentSchema,
  RunEntrySchema,
  RunSpeedSchema,
  ServerIdListSchema,
  studentPermissionLevels,
} from '../document/document.js';
import {
  GroupActivitySchema,
  GroupListSchema,
  GroupNumberSchema,
  LabCheckpointSchema,
  RoundSchema,
  SeatClaimSchema,
  SeatingSchema,
} from '../document/group-work.js';
import { LabProgressSchema } from '../document/lab.js';
import { GroupLessonSchema, LessonProgressSchema, LessonViewSchema } from '../document/lesson.js';
import { PollContentSchema, PollOutcomeSchema, pollPhases } from '../document/poll.js';
import { RunIdSchema } from '../document/run-id.js';
import type { RoomDocumentVersion } from '../document/signed.js';
import { SpareSchema } from '../document/spares.js';

/** The fields that identify a node's Byzantine strategies in a run. */
const byzantineFields = {
  run: RunIdSchema,
  node: NodeIdSchema,
  strategies: byzantineSpecSchema.entries.strategies,
};
const MemberIdsSchema = v.pipe(AdmissionRulesSchema.entries.listed, v.readonly());
/** The admitted members that the signer knows. If the change starts an epoch, all other tickets expire. */
const admitted = MemberIdsSchema;
const activityFields = ['witnessed', 'groupWork', 'runs', 'speed', 'poll', 'lesson'] as const;
const ActivitySchema: v.GenericSchema<unknown, Pick<RoomDocument, (typeof activityFields)[number]>> = v.pick(
  RoomDocumentSchema,
  activityFields,
);
const FaultIdSchema = v.pipe(v.string(), v.maxLength(64));

/**
 * The changes that can be made to the shared room document. They are plain data, so that they can be sent to
 * the host for signing and reapplied after a conflict. `changeRules` says how each kind is treated.
 */
export const DocumentChangeSchema = v.variant('kind', [
  /** Starts a run. If `replaces` is set, it stops the active run instead of failing. */
  v.object({ kind: v.literal('start'), run: RunEntrySchema, replaces: v.exactOptional(v.boolean()) }),
  v.object({ kind: v.literal('stop'), run: RunIdSchema }),
  /** Permits servers. `committed` is the leader's epoch and commit index, and matters for those that were retired. */
  v.object({
    kind: v.literal('addServers'),
    run: RunIdSchema,
    servers: ServerIdListSchema,
    committed: v.exactOptional(RemovalSchema),
  }),
  /** Removes non-voting nodes from a run's active servers. */
  v.object({ kind: v.literal('retireServers'), run: RunIdSchema, nodes: ServerIdListSchema }),
  /** Records that a group continues without one of its members, or that the member has returned. */
  v.object({ kind: v.literal('exclude'), run: RunIdSchema, node: NodeIdSchema, isExcluded: v.boolean() }),
  /**
   * Pauses or resumes a run. `until` is the protocol event, such as a commit, at which a resumed run pauses
   * again, or null for none.
   */
  v.object({
    kind: v.literal('pause'),
    run: RunIdSchema,
    paused: v.boolean(),
    until: v.nullable(v.picklist(pauseTriggers)),
    /** The highest index that any node is known to have committed. */
    committed: v.optional(CounterSchema),
  }),
  v.object({
    kind: v.literal('breakpoints'),
    run: RunIdSchema,
    /** The ids of the breakpoints to remove, or `all`. */
    remove: v.union([v.literal('all'), v.pipe(v.array(BreakpointIdSchema), v.maxLength(maxBreakpoints))]),
    add: v.pipe(v.array(BreakpointEntrySchema), v.maxLength(maxBreakpoints)),
  }),
  /** Records that a node has hit a breakpoint, and pauses the run if that is the breakpoint's action. */
  v.object({
    kind: v.literal('breakpointHit'),
    run: RunIdSchema,
    breakpoint: BreakpointIdSchema,
    node: NodeIdSchema,
  }),
  /** Sets the speed of the active run, if there is one, and of future runs. */
  v.object({ kind: v.literal('speed'), speed: RunSpeedSchema }),
  v.object({
    kind: v.literal('faults'),
    run: RunIdSchema,
    /** The ids of the faults to remove, or `all`. */
    end: v.union([v.literal('all'), v.pipe(v.array(FaultIdSchema), v.maxLength(maxFaults))]),
    add: v.pipe(v.array(FaultEntrySchema), v.maxLength(maxFaults)),
  }),
  /** Makes a node's Byzantine strategies public. */
  v.object({ kind: v.literal('reveal'), ...byzantineFields }),
  /** Announces that a node which was publicly shown to be Byzantine no longer uses these strategies. */
  v.object({ kind: v.literal('endByzantine'), ...byzantineFields }),
  /** Announces whether agreement is violated in a run. */
  v.object({ kind: v.literal('setVerdict'), run: RunIdSchema, isAgreementViolated: v.boolean() }),
  /** Sets whether tabs stay connected to the signaling server. */
  v.object({ kind: v.literal('signalingEnabled'), wanted: v.boolean() }),
  /** Opens a poll, replacing the previous one. */
  v.object({ kind: v.literal('openPoll'), content: PollContentSchema }),
  /** Moves the poll to a later phase. `outcome` is set when the result is revealed. */
  v.object({
    kind: v.literal('advancePoll'),
    serial: CounterSchema,
    phase: v.picklist(pollPhases),
    outcome: v.nullable(PollOutcomeSchema),
  }),
  /** Corrects the answer counts of a poll whose result has been published. */
  v.object({
    kind: v.literal('recount'),
    serial: CounterSchema,
    ...v.pick(PollOutcomeSchema, ['first', 'last']).entries,
  }),
  v.object({ kind: v.literal('withdraw'), serial: CounterSchema }),
  v.object({ kind: v.literal('setLesson'), lesson: v.nullable(LessonProgressSchema) }),
  v.object({ kind: v.literal('setLessonView'), view: LessonViewSchema, reached: CounterSchema }),
  v.object({ kind: v.literal('setGroupLesson'), lesson: GroupLessonSchema }),
  /** Forms groups, or dissolves them if `seating` is null. Either ends the current assignment. */
  v.object({ kind: v.literal('setSeating'), seating: v.nullable(SeatingSchema) }),
  /** Moves tabs to groups, as a teacher. */
  v.object({
    kind: v.literal('seat'),
    seats: v.pipe(
      v.array(v.object({ node: NodeIdSchema, group: v.nullable(GroupNumberSchema) })),
      v.maxLength(maxGroups * maxGroupMembers),
    ),
  }),
  /** Records a student's own choice of a group, which is only a claim once the seating is fixed. */
  v.object({ kind: v.literal('join'), node: NodeIdSchema, group: GroupNumberSchema }),
  v.object({ kind: v.literal('claimSeat'), ...SeatClaimSchema.entries }),
  /** Confirms or declines a claim. A student's `checkpoint` is ignored, and their answer never starts an epoch. */
  v.object({
    kind: v.literal('answerClaim'),
    claim: SeatClaimSchema,
    isConfirmed: v.boolean(),
    admitted,
    checkpoint: v.nullable(LabCheckpointSchema),
  }),
  /** Starts an activity in every group, or ends it if `start` is null. */
  v.object({
    kind: v.literal('assign'),
    start: v.nullable(
      v.object({ serial: CounterSchema, activity: GroupActivitySchema, groups: GroupListSchema }),
    ),
  }),
  v.object({ kind: v.literal('pauseGroups'), paused: v.boolean() }),
  v.object({ kind: v.literal('moveGroups'), round: RoundSchema }),
  v.object({ kind: v.literal('setLab'), lab: LabProgressSchema }),
  /** Changes nothing, but gives a group's version a signer whom the other members accept. */
  v.object({ kind: v.literal('countersign') }),
  /** Returns to the activity of a replaced version of the room document. */
  v.object({ kind: v.literal('restoreActivity'), activity: ActivitySchema }),
  /** Changes nothing, but outranks the controls that an absent person has made alone. */
  v.object({ kind: v.literal('reaffirm') }),
  /** Replaces the settings that it names. */
  v.object({ kind: v.literal('setGroupSettings'), settings: GroupSettingsSchema }),
  v.object({ kind: v.literal('setStudentPermissions'), permissions: v.picklist(studentPermissionLevels) }),
  v.object({ kind: v.literal('recordParticipation'), wanted: v.boolean() }),
  v.object({ kind: v.literal('setPresets'), presets: PresetValuesSchema }),
  /** Redacts a word on every screen. */
  v.object({ kind: v.literal('hideWord'), word: HiddenWordSchema }),
  v.object({ kind: v.literal('showWord'), word: HiddenWordSchema }),
  v.object({ kind: v.literal('rename'), node: NodeIdSchema, name: DisplayNameSchema }),
  v.object({ kind: v.literal('lock'), admitted }),
  v.object({ kind: v.literal('unlock') }),
  v.object({ kind: v.literal('remove'), nodes: MemberIdsSchema, admitted }),
  /** Allows a tab to join although it was removed or the room is locked. */
  v.object({ kind: v.literal('admit'), node: NodeIdSchema }),
  /** Records a spare node, and removes any other that has its slot. */
  v.object({ kind: v.literal('addSpare'), spare: SpareSchema, admitted }),
  v.object({ kind: v.literal('appoint'), node: NodeIdSchema }),
  v.object({ kind: v.literal('dismiss'), node: NodeIdSchema, admitted }),
  v.object({ kind: v.literal('end') }),
]);
export type DocumentChange = v.InferOutput<typeof DocumentChangeSchema>;
export type DocumentChangeKind = DocumentChange['kind'];
export type ChangeOf<Kind extends DocumentChangeKind> = Extract<DocumentChange, { kind: Kind }>;

/** The version that a change is applied to, the tab that signs the result, and the tab that asked for it. */
export type ChangeContext = {
  readonly version: RoomDocumentVersion;
  readonly signer: NodeId;
  readonly requester: NodeId;
};

/** For each kind of change, a function that returns the fields of the document that the change replaces. */
export type Reducers = {
  readonly [Kind in DocumentChangeKind]: (
    document: RoomDocument,
    change: ChangeOf<Kind>,
    context: ChangeContext,
  ) => Partial<RoomDocument>;
};
