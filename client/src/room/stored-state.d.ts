import * as v from 'valibot';
import { type StoredTab } from './tabs/roster.js';
import type { StoredMembers } from './admission/admitted-members.js';
import type { ByzantineRecords } from './byzantine/byzantine-records.js';
import type { RoomDocumentVersion } from './document/signed.js';
import type { StoredGroups } from './replication/group-report.js';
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
/**
 * The answers to one poll that a tab stores on disk: its own or, if it opened the poll, everyone's. They are
 * never sent to other tabs.
 */
export declare const StoredPollAnswersSchema: v.ObjectSchema<{
    readonly serial: v.GenericSchema<number>;
    readonly choices: v.SchemaWithPipe<readonly [v.ArraySchema<v.ObjectSchema<{
        readonly node: v.SchemaWithPipe<readonly [v.StringSchema<"must be text">, v.RegexAction<string, "must be 16 to 64 lower-case letters and digits">]>;
        readonly choice: v.SchemaWithPipe<readonly [v.NumberSchema<undefined>, v.SafeIntegerAction<number, undefined>, v.MinValueAction<number, 0, undefined>]>;
    }, undefined>, undefined>, v.MaxLengthAction<{
        node: string;
        choice: number;
    }[], 256, undefined>]>;
    /** The answers as they were before the discussion; null if there has been none. */
    readonly beforeDiscussion: v.OptionalSchema<v.NullableSchema<v.SchemaWithPipe<readonly [v.ArraySchema<v.ObjectSchema<{
        readonly node: v.SchemaWithPipe<readonly [v.StringSchema<"must be text">, v.RegexAction<string, "must be 16 to 64 lower-case letters and digits">]>;
        readonly choice: v.SchemaWithPipe<readonly [v.NumberSchema<undefined>, v.SafeIntegerAction<number, undefined>, v.MinValueAction<number, 0, undefined>]>;
    }, undefined>, undefined>, v.MaxLengthAction<{
        node: string;
        choice: number;
    }[], 256, undefined>]>, undefined>, null>;
    /**
     * This tab's answer while it waits to be acknowledged by the tab that opened the poll. Null if no answer is
     * waiting.
     */
    readonly pending: v.OptionalSchema<v.NullableSchema<v.GenericSchema<number>, undefined>, null>;
}, undefined>;
export type StoredPollAnswers = v.InferOutput<typeof StoredPollAnswersSchema>;
export declare const emptyStoredAnswers: StoredPollAnswers;
/** What a tab stores in case its version of a document loses a conflict. */
export declare const StoredRecoverySchema: v.ObjectSchema<{
    /** The tab's latest changes to the room document. */
    readonly changes: v.GenericSchema<unknown, import("./replication/own-changes.js").StoredChanges>;
    /** The runs whose data its node still has. */
    readonly runs: v.SchemaWithPipe<readonly [v.ArraySchema<v.SchemaWithPipe<readonly [v.StringSchema<undefined>, v.MinLengthAction<string, 1, undefined>, v.MaxLengthAction<string, 64, undefined>]>, undefined>, v.MaxLengthAction<string[], 8, undefined>]>;
}, undefined>;
export type StoredRecovery = v.InferOutput<typeof StoredRecoverySchema>;
export declare const emptyStoredRecovery: StoredRecovery;
//# sourceMappingURL=stored-state.d.ts.map