import { CounterSchema } from '@quorate/protocols/core';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import type { StoredMembers } from './members/admission/admitted-members.js';
import { maxTabs, type StoredTab } from './members/tabs/roster.js';
import type { ByzantineRecords } from './node/byzantine/byzantine-records.js';
import { maxKeptRuns } from './node/data-plane/run-disks.js';
import { RunIdSchema } from './state/document/run-id.js';
import type { RoomDocumentVersion } from './state/document/signed.js';
import type { StoredGroups } from './state/replication/group-report.js';
import { StoredChangesSchema } from './state/replication/own-changes.js';

/** The room state that a tab persists so that it can rejoin after a reload. */
export type PersistedRoomState = {
  readonly version: RoomDocumentVersion;
  readonly tabs: readonly StoredTab[];
  /** The secret Byzantine nodes that this tab knows about. */
  readonly byzantine: ByzantineRecords;
  /** The poll answers that this tab knows about. */
  readonly answers: StoredPollAnswers;
  readonly groups: StoredGroups;
  readonly recovery: StoredRecovery;
  readonly admitted: StoredMembers;
};

const ChoicesSchema = v.pipe(
  v.array(v.object({ node: NodeIdSchema, choice: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) })),
  v.maxLength(maxTabs),
);

/**
 * The answers to one poll that a tab stores on disk: its own or, if it opened the poll, everyone's. They are
 * never sent to other tabs.
 */
export const StoredPollAnswersSchema = v.object({
  serial: CounterSchema,
  choices: ChoicesSchema,
  /** The answers as they were before the discussion; null if there has been none. */
  beforeDiscussion: v.nullable(ChoicesSchema),
  /**
   * This tab's answer while it waits to be acknowledged by the tab that opened the poll. Null if no answer is
   * waiting.
   */
  pending: v.nullable(CounterSchema),
});
export type StoredPollAnswers = v.InferOutput<typeof StoredPollAnswersSchema>;

export const emptyStoredAnswers: StoredPollAnswers = {
  serial: 0,
  choices: [],
  beforeDiscussion: null,
  pending: null,
};

/** What a tab stores in case its version of a document loses a conflict. */
export const StoredRecoverySchema = v.object({
  /** The tab's latest changes to the room document. */
  changes: StoredChangesSchema,
  /** The runs whose data its node still has. */
  runs: v.pipe(v.array(RunIdSchema), v.maxLength(maxKeptRuns)),
});
export type StoredRecovery = v.InferOutput<typeof StoredRecoverySchema>;

export const emptyStoredRecovery: StoredRecovery = { changes: [], runs: [] };
