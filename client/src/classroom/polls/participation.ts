import { computed, effect, signal, untracked } from '@preact/signals';
import { quoteCsvField } from '@quorate/shared/core';
import * as v from 'valibot';
import type { GroupInfo, RoomInfo } from '../../api/types.js';
import { followPreference, loadPreference, savePreference } from '../../preferences.js';
import type { RoomSignals } from '../../room/index.js';
import type { Action } from '../../workbench/actions/action.js';
import { getRoomInfo } from '../../workbench/stores/room.js';
import { formatLocalDate, saveCsv } from './poll-results.js';
import { pollsText } from './text.js';

/** A guided lesson that the groups take counts as a lab. */
const totals = { polls: v.number(), labs: v.number() };

/**
 * The participation in one room on one day. It has only totals, because a list for each poll could be matched
 * against that poll's counts.
 */
const RecordSchema = v.object({
  roomCode: v.string(),
  date: v.string(),
  ...totals,
  /** The serial number of the latest poll or lab. A student's `isCounted` refers to it. */
  serial: v.nullable(v.number()),
  students: v.array(
    v.object({
      id: v.string(),
      name: v.string(),
      ...totals,
      isCounted: v.boolean(),
      isRemoved: v.optional(v.boolean(), false),
    }),
  ),
  isSaved: v.boolean(),
});
const StoredRecordsSchema = v.pipe(v.string(), v.parseJson(), v.array(RecordSchema));
type ParticipationRecord = v.InferOutput<typeof RecordSchema>;

/** The part of a room's state that is recorded. It contains no choices. */
export type Attendance = {
  readonly roomCode: string;
  readonly members: readonly { readonly id: string; readonly name: string }[];
  readonly removed: readonly string[];
  readonly activity: {
    readonly kind: keyof typeof totals;
    readonly serial: number;
    readonly respondents: readonly string[];
  } | null;
};

const storageKey = 'quorate.participation';
export const maxRecords = 30;
/** Maximum number of students in a record: twice the size of a full room, because students come and go. */
export const maxStudents = 256;

const records = signal(loadRecords());
followPreference(storageKey, () => {
  records.value = loadRecords();
});

/** False if the browser refused to store the records, so that only this page has them. */
export const isParticipationStored = signal(true);

function loadRecords(): ParticipationRecord[] {
  const stored = v.safeParse(StoredRecordsSchema, loadPreference(storageKey));
  return stored.success ? stored.output : [];
}

function storeRecords(all: ParticipationRecord[]): void {
  isParticipationStored.value = savePreference(storageKey, JSON.stringify(all));
  records.value = all;
}

/** Keeps the room's record up to date. Returns a function that stops doing so. */
export function followParticipation({ info, groups }: Pick<RoomSignals, 'info' | 'groups'>): () => void {
  const attendance = computed(() => info.value && getAttendance(info.value, groups.value));
  // The room's state changes several times a second, and storage is slow.
  const key = computed(() => JSON.stringify(attendance.value));
  return effect(() => {
    void key.value;
    untracked(() => attendance.value && recordAttendance(attendance.value));
  });
}

function getAttendance(room: RoomInfo, groups: readonly GroupInfo[]): Attendance {
  const activity = room.participation && getActivity(room, groups);
  const isRecorded = activity?.respondents.length && activity.serial !== room.participation?.exempt;
  return {
    roomCode: room.code,
    members: room.tabs.map(({ id, name }) => ({ id, name })),
    removed: room.removed.map(({ id }) => id),
    activity: isRecorded ? activity : null,
  };
}

function getActivity({ groupWork, poll }: RoomInfo, groups: readonly GroupInfo[]): Attendance['activity'] {
  if (!groupWork?.assignment)
    return poll && { kind: 'polls', serial: poll.serial, respondents: poll.respondents };
  // A forged report can name anyone, so only the group's own members count.
  const respondents = groups.flatMap(({ members, report }) =>
    members.filter((id) => report?.answers.some((tally) => tally.respondents.includes(id))),
  );
  return { kind: 'labs', serial: groupWork.assignment.serial, respondents };
}

/** Counts the new respondents, and applies renamings and removals. Repeating a call has no effect. */
export function recordAttendance(attendance: Attendance, date = formatLocalDate(new Date())): void {
  const { roomCode, activity } = attendance;
  // Another tab may have stored records since this page was loaded.
  const all = loadRecords();
  const latest = all.findLast((record) => record.roomCode === roomCode);
  // A room that is reopened on a later day still has its last poll.
  const previous =
    activity === null || latest?.date === date || latest?.serial === activity.serial ? latest : undefined;
  if (previous === undefined && activity === null) return;
  const empty = { roomCode, date, polls: 0, labs: 0, serial: null, students: [], isSaved: false };
  const next = updateRecord(previous ?? empty, attendance);
  if (JSON.stringify(next) === JSON.stringify(previous)) return;
  const others = all.filter((record) => record !== previous);
  const evicted =
    others.length < maxRecords ? undefined : (others.find(({ isSaved }) => isSaved) ?? others[0]);
  storeRecords([...others.filter((record) => record !== evicted), { ...next, isSaved: false }]);
}

function updateRecord(
  previous: ParticipationRecord,
  { members, removed, activity }: Attendance,
): ParticipationRecord {
  const record = structuredClone(previous);
  if (activity !== null && activity.serial !== record.serial) {
    record.serial = activity.serial;
    record[activity.kind] += 1;
    for (const student of record.students) student.isCounted = false;
  }
  const students = new Map(record.students.map((student) => [student.id, student]));
  for (const { id, name } of members) {
    const student = students.get(id) ?? { id, name, polls: 0, labs: 0, isCounted: false, isRemoved: false };
    student.name = name;
    student.isRemoved = false;
    if (student.isCounted || !activity?.respondents.includes(id)) continue;
    student[activity.kind] += 1;
    students.set(id, { ...student, isCounted: true });
  }
  // A removed tab keeps its row, because it may be the earlier tab of a student who has joined again.
  for (const student of students.values()) student.isRemoved ||= removed.includes(student.id);
  const kept = [...students.values()]
    .sort((a, b) => Number(a.isRemoved) - Number(b.isRemoved))
    .slice(0, maxStudents);
  // Sorting hides the order in which the answers arrived.
  return { ...record, students: kept.sort((a, b) => a.name.localeCompare(b.name)) };
}

/** Returns the records of one room, or of all rooms if `roomCode` is undefined. */
function getRoomRecords(roomCode: string | undefined): readonly ParticipationRecord[] {
  return records.value.filter((record) => roomCode === undefined || record.roomCode === roomCode);
}

export function hasUnsavedParticipation(roomCode: string | undefined): boolean {
  return getRoomRecords(roomCode).some(({ isSaved }) => !isSaved);
}

/** Returns the lines of a CSV file with one row for each student and day. */
export function formatParticipation(roomCode: string | undefined): readonly string[] {
  const rows = getRoomRecords(roomCode).flatMap((record) =>
    record.students.map(({ name, polls, labs, isRemoved }) =>
      [
        record.date,
        record.roomCode,
        quoteCsvField(name),
        polls,
        record.polls,
        labs,
        record.labs,
        isRemoved,
      ].join(','),
    ),
  );
  return ['date,room,name,polls,total_polls,labs,total_labs,removed', ...rows];
}

/** Downloads the records of the current room or, outside a room, all records that this browser has. */
export const saveParticipation: Action = {
  label: () => pollsText.value.saveParticipation,
  title: () => pollsText.value.saveParticipationTitle,
  isAvailable: ({ room }) => getRoomRecords(getRoomInfo(room)?.code).length > 0,
  perform: ({ room }) => {
    const roomCode = getRoomInfo(room)?.code;
    records.value = loadRecords();
    saveCsv(`quorate-participation-${formatLocalDate(new Date())}.csv`, formatParticipation(roomCode));
    const saved = getRoomRecords(roomCode);
    storeRecords(
      records.value.map((record) => (saved.includes(record) ? { ...record, isSaved: true } : record)),
    );
  },
};
