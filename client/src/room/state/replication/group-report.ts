import { CounterSchema, maxVoters } from '@quorate/protocols/core';
import { maxCommandTextLength, maxRecentCommands } from '@quorate/runtime/trace';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { ChangedRulesSchema, LostDisksSchema } from '../../../api/changed-rules.js';
import { maxPictureLength } from '../../../api/limits.js';
import { ReportedVoterSchema } from '../../../api/reported-nodes.js';
import { maxGroupMembers, maxGroups } from '../../../api/seating.js';
import type { GroupReport } from '../../../api/types.js';
import { listOf, NodesSchema, textUpTo } from '../document/bounded.js';
import { RunEntrySchema } from '../document/document.js';
import { GroupKeySchema } from '../document/group-document.js';
import { AnswerTalliesSchema, FirstAnswersSchema } from '../document/group-work.js';
import { LabProgressSchema } from '../document/lab.js';
import { GroupLessonSchema } from '../document/lesson.js';
import { maxGroupRecords } from '../document/member-record.js';
import { SignedBodySchema } from '../document/signed.js';
import { spareNames } from '../document/spares.js';
import { StoredChangesSchema } from './own-changes.js';

const availabilities = ['up', 'crashed', 'closed', 'silent'] as const;

export const GroupReportSchema: v.GenericSchema<unknown, GroupReport> = v.object({
  members: listOf(
    v.object({ id: NodeIdSchema, availability: v.picklist([...availabilities, 'left']) }),
    maxGroupMembers,
  ),
  spares: v.optional(
    listOf(
      v.object({ id: NodeIdSchema, name: v.picklist(spareNames), availability: v.picklist(availabilities) }),
      maxGroupMembers,
    ),
    [],
  ),
  run: v.nullable(
    v.object({
      ...v.pick(RunEntrySchema, ['id', 'protocol', 'voters', 'speed', 'paused', 'isAgreementViolated'])
        .entries,
      quorum: v.optional(CounterSchema, 0),
      rules: v.exactOptional(ChangedRulesSchema),
      lostDisks: v.exactOptional(LostDisksSchema),
      leader: v.nullable(NodeIdSchema),
      epoch: CounterSchema,
      isElecting: v.boolean(),
      hasFaults: v.boolean(),
      hasEquivocation: v.boolean(),
      byzantineNodes: NodesSchema,
      decided: listOf(textUpTo(maxCommandTextLength), maxRecentCommands),
      logs: v.exactOptional(listOf(ReportedVoterSchema, maxVoters)),
    }),
  ),
  lab: v.nullable(LabProgressSchema),
  lesson: v.nullable(GroupLessonSchema),
  picture: v.nullable(textUpTo(maxPictureLength)),
  answers: AnswerTalliesSchema,
  firstAnswers: v.exactOptional(FirstAnswersSchema),
  isStarting: v.exactOptional(v.literal(true)),
  durationsMs: v.object({
    noQuorum: v.nullable(CounterSchema),
    noLeader: v.nullable(CounterSchema),
    pendingRequest: v.nullable(CounterSchema),
    noRun: v.nullable(CounterSchema),
    call: v.nullable(CounterSchema),
  }),
});

/** Maximum number of group documents that a tab keeps. */
export const maxStoredGroupDocuments = 7;

const StoredGroupDocumentSchema = v.object({ document: SignedBodySchema, changes: StoredChangesSchema });
export type StoredGroupDocument = v.InferOutput<typeof StoredGroupDocumentSchema>;

/** What a tab stores about groups: its own group's documents and records and, for a teacher, each group's latest report. */
export const StoredGroupsSchema = v.object({
  /** Oldest first. Those of earlier assignments are kept, because an assignment can return. */
  documents: listOf(StoredGroupDocumentSchema, maxStoredGroupDocuments),
  records: listOf(SignedBodySchema, maxGroupRecords + 1),
  reports: listOf(
    v.object({
      key: GroupKeySchema,
      report: GroupReportSchema,
      witnessed: CounterSchema,
      /** When the group stopped reporting, in ms since the Unix epoch. Null if it was still reporting. */
      lostAtMs: v.nullable(v.number()),
      /** See `GroupInfo.roundStartedAtMs`. */
      roundStartedAtMs: v.optional(v.number()),
    }),
    maxGroups,
  ),
});
export type StoredGroups = v.InferOutput<typeof StoredGroupsSchema>;

export const emptyStoredGroups: StoredGroups = { documents: [], records: [], reports: [] };
