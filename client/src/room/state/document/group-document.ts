import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { CounterSchema, compareIds, type NodeId } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { defaultGroupSettings, GroupSettingsSchema } from '../../../api/groups.js';
import { initialProgress } from '../../../api/labs.js';
import { maxGroupMembers } from '../../../api/seating.js';
import type { GroupAssignment, GroupLessonProgress, LabProgress } from '../../../api/types.js';
import type { SignatureVerifier } from '../../../net/index.js';
import { deriveNodeId } from '../../../node/index.js';
import { listOf } from './bounded.js';
import { type RoomDocument, RoomDocumentSchema, type RunEntry } from './document.js';
import { GroupAnswerSchema, GroupNumberSchema } from './group-work.js';
import { LabProgressSchema, mergeResults, RoundResultsSchema, toOutcomes } from './lab.js';
import { GroupLessonSchema, maxScenes } from './lesson.js';
import { breaksRuleLock } from './locked-rules.js';
import {
  type AuthoredRecord,
  listFinishedExperiments,
  listRecordedAnswers,
  listSolvedRounds,
  selectAnswers,
} from './member-record.js';
import { getPollQuestion, isPollAcceptingAnswers } from './poll.js';
import { getRunIdPrefix } from './run-id.js';
import { parsePart, type SignedBody, type Signer } from './signed.js';

/** Identifies a group's document: the serial number of the assignment, and the group's number and generation. */
export const GroupKeySchema = v.object({
  assignment: CounterSchema,
  number: GroupNumberSchema,
  generation: v.optional(CounterSchema, 0),
});
export type GroupKey = v.InferOutput<typeof GroupKeySchema>;

/** Number of recent authors that a document lists. It exceeds a full group and its host, so those displace no author. */
export const maxAuthors = maxGroupMembers + 2;
const AuthorsSchema = v.optional(listOf(NodeIdSchema, maxAuthors), []);
const ClosedQuestionSchema = v.object({
  question: GroupAnswerSchema.entries.question,
  answers: listOf(v.omit(GroupAnswerSchema, ['question']), maxGroupMembers),
});

/**
 * A group document has the fields of the room document that describe an activity, and takes their place for the
 * group's members. Any member can sign it, so the group needs neither the host nor a particular member. It has the
 * controls. The answers and the solved rounds are in the members' records.
 */
export const GroupDocumentSchema = v.object({
  ...v.pick(RoomDocumentSchema, ['host', 'version', 'witnessed', 'changes', 'speed', 'runs', 'poll']).entries,
  ...GroupKeySchema.entries,
  progress: CounterSchema,
  steps: CounterSchema,
  reaffirmed: CounterSchema,
  /** The tabs that signed earlier versions or requested changes. A signer that omits itself is added by the next one. */
  authors: AuthorsSchema,
  settings: GroupSettingsSchema,
  lab: v.nullable(v.omit(LabProgressSchema, ['verdicts', 'solved'])),
  lesson: v.nullable(GroupLessonSchema),
  /** The results that were reached in this document. Each member adds the solved ones to their record. */
  results: RoundResultsSchema,
  /** For each closed question, the answers that the member who closed it had received. Later ones do not count. */
  closed: listOf(ClosedQuestionSchema, maxScenes),
});
export type GroupDocument = Omit<v.InferOutput<typeof GroupDocumentSchema>, 'lab'> & {
  readonly lab: Omit<LabProgress, 'verdicts' | 'solved'> | null;
};

/**
 * The counters that order a group's versions. The version whose loss would cost people more wins, so they count, from
 * the most significant one:
 *
 * - `progress`: moves to another round or scene;
 * - `steps`: witnessed new runs, and witnessed steps within a round or a lesson;
 * - `witnessed`: all witnessed controls, such as a pause;
 * - `reaffirmed`: the times that two members have continued after a break.
 *
 * The version number breaks ties, so whatever a tab has changed alone ranks last.
 */
export const rankFields = ['progress', 'steps', 'witnessed', 'reaffirmed'] as const;
export type GroupRank = Pick<GroupDocument, (typeof rankFields)[number]>;
export const lowestRank: GroupRank = { progress: 0, steps: 0, witnessed: 0, reaffirmed: 0 };

export type GroupDocumentVersion = {
  /** Null for a generation's first version, which every member derives for itself. */
  readonly signed: SignedBody | null;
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
  const activity = { speed, runs: [], poll: null, lesson: null, lab: null, settings: {} };
  const history = { ...lowestRank, version: 0, changes: [], authors: [], results: [], closed: [] };
  return {
    signed: null,
    signer: host,
    digest: '',
    document: { ...key, ...activity, ...history, host, ...inherited },
  };
}

/** Decodes a version without checking its signer or signature. Throws `InvalidDocumentVersionError`. */
export function decodeGroupVersion(signed: SignedBody): GroupDocumentVersion {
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
  header: GroupKey & GroupRank & Pick<GroupDocument, 'authors'> & Partial<Pick<GroupDocument, 'results'>>,
  document: RoomDocument,
  done: (signed: SignedBody | null) => void,
): void {
  const { host, version, changes, speed, runs, poll, group } = document;
  const { verdicts: _, solved: __, ...lab } = group?.lab ?? initialProgress;
  const listAnswers = (closed: string) =>
    group?.answers.flatMap(({ question, ...answer }) => (question === closed ? answer : [])) ?? [];
  const body = encodeValue({
    results: [],
    ...header,
    host,
    version,
    changes,
    speed,
    poll,
    runs: runs
      .slice(-maxRunsInGroup)
      .map((run) => (run.protocol === 'custom' ? { ...run, options: {} } : run)),
    lab: group?.lab ? lab : null,
    lesson: group?.lesson ?? null,
    closed: listClosedQuestions(document).map((question) => ({ question, answers: listAnswers(question) })),
    settings: v.parse(GroupSettingsSchema, group ?? {}),
  } satisfies GroupDocument);
  signer.sign(concatBytes(tag, body), (signature) =>
    done(signature && { body, key: signer.publicKey, signature: signature.slice() }),
  );
}

/** Returns a positive number if `a` takes precedence over `b`, and 0 only if they are identical. */
export function compareGroupVersions(a: GroupDocumentVersion, b: GroupDocumentVersion): number {
  return (
    compareRanks(a.document, b.document) || compareIds(a.signer, b.signer) || compareIds(a.digest, b.digest)
  );
}

type Ranked = GroupRank & Pick<GroupDocument, 'version'>;

/** Compares two documents by their `rankFields`, and then by their version numbers. */
export function compareRanks(a: Ranked, b: Ranked): number {
  const field = rankFields.find((each) => a[each] !== b[each]) ?? 'version';
  return a[field] - b[field];
}

/** Returns the room document with a group's activity in place of the room's, and with its members' facts. */
export function combineDocuments(
  room: RoomDocument,
  group: GroupDocument,
  records: readonly AuthoredRecord[],
): RoomDocument {
  const { number, version, changes, speed, poll } = group;
  const members = room.groupWork?.groups.find((each) => each.number === number)?.members ?? [];
  const activity = room.groupWork?.assignment?.activity;
  const runs = group.runs
    .filter(({ id }) => id.startsWith(getRunIdPrefix(number)))
    .map((run) => withAssignedProgram(run, activity))
    // A modified tab can sign any run, so each member applies the lock for itself.
    .map((run) => (breaksRuleLock(activity, run) ? { ...run, running: false } : run));
  const lesson = resolveLessonProgress(group.lesson, room.groupWork?.assignment);
  const lab = resolveLabProgress(room, group, records);
  // The teacher's move to an earlier step opens its question again.
  const stillClosed = listClosedQuestions({ poll, group: { lesson } });
  const closed = group.closed.filter(({ question }) => stillClosed.includes(question));
  const answers = selectAnswers(room, members, [
    ...listRecordedAnswers(records, group).filter(
      (answer) => !closed.some(({ question }) => question === answer.question),
    ),
    ...closed.flatMap(({ question, answers }) => answers.map((answer) => ({ question, ...answer }))),
  ]);
  const facts = { answers, finishedExperiments: listFinishedExperiments(records, number) };
  const state = { ...defaultGroupSettings, ...group.settings, number, members, lab, lesson, ...facts };
  return { ...room, version, changes, speed, runs, poll, group: state };
}

/** Returns the questions that accept no answers: that of a closed poll, or those of the lesson steps that a group has passed. */
export function listClosedQuestions({
  poll,
  group,
}: Pick<RoomDocument, 'poll'> & { readonly group?: Pick<GroupDocument, 'lesson'> }): string[] {
  if (group?.lesson)
    return Array.from({ length: group.lesson.furthestStep - 1 }, (_, i) => `lesson/${i + 1}`);
  return poll === null || isPollAcceptingAnswers(poll) ? [] : [getPollQuestion(poll)];
}

/** Identifies the assigned lab and its edition, since a solved round's number means nothing in another edition. */
export function findAssignedLab({ groupWork }: RoomDocument): string | null {
  const activity = groupWork?.assignment?.activity;
  if (activity?.kind !== 'lab') return null;
  return activity.edition ? `${activity.id}@${activity.edition}` : activity.id;
}

function resolveLabProgress(
  room: RoomDocument,
  group: GroupDocument,
  records: readonly AuthoredRecord[],
): LabProgress | null {
  const solved = listSolvedRounds(room, records, { ...group, lab: findAssignedLab(room) ?? '' });
  const results = mergeResults([...solved, ...group.results]);
  if (group.lab === null && results.length === 0) return null;
  return { ...(group.lab ?? initialProgress), ...toOutcomes(results) };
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
