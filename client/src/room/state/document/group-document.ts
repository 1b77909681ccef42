import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { CounterSchema, compareIds, type NodeId } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { defaultGroupSettings, GroupSettingsSchema } from '../../../api/groups.js';
import { maxGroupMembers } from '../../../api/seating.js';
import type { GroupAssignment, GroupLessonProgress, LabProgress } from '../../../api/types.js';
import type { SignatureVerifier } from '../../../net/index.js';
import { deriveNodeId } from '../../../node/index.js';
import { type RoomDocument, RoomDocumentSchema, type RunEntry } from './document.js';
import { GroupAnswersSchema, GroupNumberSchema } from './group-work.js';
import { LabProgressSchema } from './lab.js';
import { GroupLessonSchema, maxScenes } from './lesson.js';
import { reassignAnswers } from './replaced-keys.js';
import { parsePart, SignedDocumentSchema, type Signer } from './signed.js';

/** Identifies a group's document: the serial number of the assignment, and the group's number and generation. */
export const GroupKeySchema = v.object({
  assignment: CounterSchema,
  number: GroupNumberSchema,
  generation: v.optional(CounterSchema, 0),
});
export type GroupKey = v.InferOutput<typeof GroupKeySchema>;

/** It exceeds a full group and its host, so a truncated list of authors always names an outsider. */
export const maxAuthors = maxGroupMembers + 2;
const AuthorsSchema = v.optional(v.pipe(v.array(NodeIdSchema), v.maxLength(maxAuthors)), []);

/**
 * A group document has the fields of the room document that describe an activity, and takes their place for the
 * group's members. Any member can sign it, so the group needs neither the host nor a particular member.
 */
const GroupDocumentSchema = v.object({
  ...v.pick(RoomDocumentSchema, ['host', 'version', 'witnessed', 'changes', 'speed', 'runs', 'poll']).entries,
  ...GroupKeySchema.entries,
  /** The number of moves to another round or scene. A move without a witness counts only after a solved round. */
  progress: CounterSchema,
  /** The number of changes that start a run or change `lab` or `lesson`. */
  steps: CounterSchema,
  /** The number of those changes that a witness has accepted, except the runs that arrivals have started. */
  witnessedSteps: CounterSchema,
  /** The number of times that two members have reaffirmed the document after a break. */
  reaffirmed: CounterSchema,
  /** The tabs that signed earlier versions or requested changes. A signer that omits itself is added by the next one. */
  authors: AuthorsSchema,
  settings: GroupSettingsSchema,
  lab: v.nullable(LabProgressSchema),
  lesson: v.nullable(GroupLessonSchema),
  answers: GroupAnswersSchema,
});
export type GroupDocument = Omit<v.InferOutput<typeof GroupDocumentSchema>, 'lab'> & {
  readonly lab: LabProgress | null;
};

/** The counters that order a group's versions, from the most significant one. The version number follows them. */
export const rankFields = ['progress', 'witnessedSteps', 'witnessed', 'reaffirmed', 'steps'] as const;
export type GroupRank = Pick<GroupDocument, (typeof rankFields)[number]>;
export const lowestRank: GroupRank = {
  progress: 0,
  witnessedSteps: 0,
  witnessed: 0,
  reaffirmed: 0,
  steps: 0,
};

export const SignedGroupDocumentSchema = v.pick(SignedDocumentSchema, ['body', 'key', 'signature']);
export type SignedGroupDocument = v.InferOutput<typeof SignedGroupDocumentSchema>;

export type GroupDocumentVersion = {
  /** Null for a generation's first version, which every member derives for itself. */
  readonly signed: SignedGroupDocument | null;
  readonly document: GroupDocument;
  readonly signer: NodeId;
  /** The digest of the document's bytes, as a string. */
  readonly digest: string;
};

/** Prevents a signature on a group document from being used as any other statement. */
const tag = new TextEncoder().encode('quorate group document 1\n');
/** Number of runs that a group document lists. Every round starts one, and every change sends them all. */
const maxRunsInGroup = 4;

export function isSameGroup(a: GroupKey | null, b: GroupKey | null): boolean {
  return a?.assignment === b?.assignment && a?.number === b?.number && a?.generation === b?.generation;
}

/** Returns the first version of a generation. See `inheritProgress`. */
export function createGroupVersion(
  { host, speed }: RoomDocument,
  key: GroupKey,
  inherited?: Partial<GroupDocument>,
): GroupDocumentVersion {
  const activity = { speed, runs: [], poll: null, lesson: null, lab: null, answers: [], settings: {} };
  const history = { ...lowestRank, version: 0, changes: [], authors: [] };
  return {
    signed: null,
    signer: host,
    digest: '',
    document: { ...key, ...activity, ...history, host, ...inherited },
  };
}

/** Decodes a version without checking its signer or signature. Throws `InvalidDocumentVersionError`. */
export function decodeGroupVersion(signed: SignedGroupDocument): GroupDocumentVersion {
  const document = parsePart(GroupDocumentSchema, signed.body, 'document');
  return { signed, document, signer: deriveNodeId(signed.key), digest: sha256(signed.body).join() };
}

export function verifyGroupSignature(
  { signed }: GroupDocumentVersion,
  verify: SignatureVerifier,
  done: (isValid: boolean) => void,
): void {
  if (signed === null) done(false);
  else verify(signed.key, concatBytes(tag, signed.body), signed.signature, done);
}

/** Signs the group's part of a combined document. Calls `done` with null if signing fails. */
export function signGroupDocument(
  signer: Signer,
  header: GroupKey & GroupRank & Pick<GroupDocument, 'authors'>,
  { host, version, changes, speed, runs, poll, group }: RoomDocument,
  done: (signed: SignedGroupDocument | null) => void,
): void {
  const body = encodeValue({
    ...header,
    host,
    version,
    changes,
    speed,
    poll,
    runs: runs
      .slice(-maxRunsInGroup)
      .map((run) => (run.protocol === 'custom' ? { ...run, options: {} } : run)),
    lab: group?.lab ?? null,
    lesson: group?.lesson ?? null,
    answers: group?.answers ?? [],
    settings: v.parse(GroupSettingsSchema, group ?? {}),
  } satisfies GroupDocument);
  signer.sign(concatBytes(tag, body), (signature) =>
    done(signature && { body, key: signer.publicKey, signature: signature.slice() }),
  );
}

/** Returns a positive number if `a` takes precedence over `b`, and 0 only if they are identical. */
export function compareGroupVersions(a: GroupDocumentVersion, b: GroupDocumentVersion): number {
  const field = rankFields.find((each) => a.document[each] !== b.document[each]);
  if (field !== undefined) return a.document[field] - b.document[field];
  return (
    a.document.version - b.document.version ||
    compareIds(a.signer, b.signer) ||
    compareIds(a.digest, b.digest)
  );
}

/** Returns the room document with a group's activity in place of the room's. */
export function combineDocuments(room: RoomDocument, group: GroupDocument): RoomDocument {
  const { number, version, changes, speed, poll, lab } = group;
  const settings = { ...defaultGroupSettings, ...group.settings };
  const answers = reassignAnswers(room, group.answers);
  const members = room.groupWork?.groups.find((each) => each.number === number)?.members ?? [];
  const runs = group.runs.map((run) => withAssignedProgram(run, room.groupWork?.assignment?.activity));
  const lesson = resolveLessonProgress(group.lesson, room.groupWork?.assignment);
  return {
    ...room,
    version,
    changes,
    speed,
    runs,
    poll,
    group: { ...settings, number, members, lab, lesson, answers },
  };
}

/** Returns a group's place in its lesson, if it has one. The start and the teacher's moves need no member's change. */
function resolveLessonProgress(
  stored: GroupLessonProgress | null,
  assignment: GroupAssignment | null | undefined,
): GroupLessonProgress | null {
  if (assignment?.activity.kind !== 'lesson') return null;
  const progress = stored ?? { revision: 0, move: 0, step: 1, furthestStep: 1, view: null };
  const { move } = assignment;
  // A member can store any serial number, so a higher one must not override the teacher's move.
  if (move === null || move.serial === progress.move) return progress;
  const step = Math.min(move.round, maxScenes);
  return { ...progress, move: move.serial, step, furthestStep: step, view: null };
}

/** Takes a run's user-written code from the host's assignment, because students may not run code on other tabs. */
function withAssignedProgram(run: RunEntry, activity: GroupAssignment['activity'] | undefined): RunEntry {
  if (run.protocol !== 'custom') return run;
  const isAssigned = activity?.kind === 'protocol' && activity.protocol === 'custom';
  return isAssigned ? { ...run, options: activity.options } : { ...run, options: {}, running: false };
}
