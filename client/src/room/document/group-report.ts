import { CounterSchema } from '@quorate/shared/core';
import { NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { maxGroupMembers, maxGroups } from '../../api/seating.js';
import type { GroupReport } from '../../api/types.js';
import { RunEntrySchema } from './document.js';
import { GroupKeySchema, SignedGroupDocumentSchema } from './group-document.js';
import { GroupAnswersSchema } from './group-work.js';
import { LabProgressSchema } from './lab.js';
import { LessonProgressSchema } from './lesson.js';

export const GroupReportSchema: v.GenericSchema<unknown, GroupReport> = v.object({
  members: v.pipe(
    v.array(v.object({ id: NodeIdSchema, availability: v.picklist(['up', 'crashed', 'closed', 'silent']) })),
    v.maxLength(maxGroupMembers),
  ),
  run: v.nullable(
    v.object({
      ...v.pick(RunEntrySchema, ['id', 'protocol', 'voters', 'paused', 'isAgreementViolated']).entries,
      leader: v.nullable(NodeIdSchema),
      epoch: CounterSchema,
    }),
  ),
  lab: v.nullable(LabProgressSchema),
  lesson: v.nullable(v.object({ step: CounterSchema, status: LessonProgressSchema.entries.status })),
  answers: GroupAnswersSchema,
});

/** What a tab stores about groups: its own group's document and, for a teacher, each group's latest report. */
export const StoredGroupsSchema = v.object({
  document: v.nullable(SignedGroupDocumentSchema),
  reports: v.pipe(
    v.array(v.object({ key: GroupKeySchema, report: GroupReportSchema })),
    v.maxLength(maxGroups),
  ),
});
export type StoredGroups = v.InferOutput<typeof StoredGroupsSchema>;

export const emptyStoredGroups: StoredGroups = { document: null, reports: [] };
