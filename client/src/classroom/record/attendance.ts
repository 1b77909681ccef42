import type { GroupInfo, RoomInfo } from '../../api/types.js';
import type { RoomSignals } from '../../room/index.js';
import { type ClassInfo, type ClassRecord, findOrAppend, followRoom, updateRecord } from './record.js';

/** Who is in a room, and who has answered if the teacher records that. It contains no choices. */
export type Attendance = Pick<RoomInfo, 'replaced'> & {
  readonly roomCode: string;
  readonly members: readonly { readonly id: string; readonly name: string }[];
  readonly removed: readonly string[];
  readonly activity: {
    readonly kind: 'polls' | 'labs';
    readonly serial: number;
    readonly respondents: readonly string[];
  } | null;
};

/** Maximum number of students in a record: twice the size of a full room, because students come and go. */
export const maxStudents = 256;

/** Records participation, new keys and removals. Returns a function that stops doing so. */
export function followAttendance(room: RoomSignals): () => void {
  return followRoom(room, getAttendance, recordAttendance);
}

function getAttendance(room: ClassInfo, groups: readonly GroupInfo[]): Attendance {
  const activity = room.participation && getActivity(room, groups);
  const isRecorded = activity?.respondents.length && activity.serial !== room.participation?.exempt;
  return {
    roomCode: room.code,
    members: room.tabs.flatMap(({ id, name, replacedBy }) => (replacedBy ? [] : { id, name })),
    replaced: room.replaced,
    removed: room.removed.map(({ id }) => id),
    activity: isRecorded ? activity : null,
  };
}

function getActivity({ groupWork, poll }: ClassInfo, groups: readonly GroupInfo[]): Attendance['activity'] {
  if (!groupWork?.assignment)
    return poll && { kind: 'polls', serial: poll.serial, respondents: poll.respondents };
  // A member can store answers in a free cluster too, which must not add to the whole class's total.
  if (groupWork.assignment.activity.kind === 'protocol') return null;
  // A forged report can name anyone, so only the group's own members count.
  const respondents = groups.flatMap(({ members, report }) =>
    members.filter((id) => report?.answers.some((tally) => tally.respondents.includes(id))),
  );
  return { kind: 'labs', serial: groupWork.assignment.serial, respondents };
}

/** Counts the new respondents, and applies new keys, names and removals. Repeating a call has no effect. */
export function recordAttendance(attendance: Attendance): void {
  updateRecord(attendance.roomCode, attendance.activity?.serial ?? null, (record) => {
    for (const { node, by } of attendance.replaced) replaceKey(record, node, by);
    countRespondents(record, attendance);
    markDoubtful(record, attendance.removed);
    // Sorting by name hides the order in which the answers arrived.
    record.participation.students = record.participation.students
      .sort((a, b) => Number(a.isDoubtful) - Number(b.isDoubtful))
      .slice(0, maxStudents)
      .sort((a, b) => a.name.localeCompare(b.name));
  });
}

function replaceKey({ activities, participation }: ClassRecord, former: string, current: string): void {
  // The former key keeps its seats too, because it counts as removed if the replacement turns out to be forged.
  for (const { seats } of activities)
    for (const { group } of seats.filter(({ node }) => node === former))
      if (!seats.some((seat) => seat.node === current && seat.group === group))
        seats.push({ node: current, group });
  const { students, latest } = participation;
  const [student, duplicate] = [former, current].map((key) => students.find(({ id }) => id === key));
  if (student === undefined) return;
  student.id = current;
  if (duplicate === undefined) return;
  // The new key has answered before its claim was confirmed.
  if (latest !== null && student.isCounted && duplicate.isCounted) student[latest.kind] -= 1;
  for (const kind of ['polls', 'labs'] as const)
    student[kind] = Math.min(participation[kind], student[kind] + duplicate[kind]);
  student.isCounted ||= duplicate.isCounted;
  students.splice(students.indexOf(duplicate), 1);
}

function countRespondents({ participation }: ClassRecord, { members, activity }: Attendance): void {
  const { students } = participation;
  for (const student of students) {
    const member = members.find(({ id }) => id === student.id);
    if (member !== undefined) Object.assign(student, { name: member.name, isDoubtful: false });
  }
  if (activity === null) return;
  const { kind, serial, respondents } = activity;
  if (serial !== participation.latest?.serial) {
    participation.latest = { serial, kind };
    participation[kind] += 1;
    for (const student of students) student.isCounted = false;
  }
  for (const member of members.filter(({ id }) => respondents.includes(id))) {
    const student = findOrAppend(students, 'id', {
      ...member,
      polls: 0,
      labs: 0,
      isCounted: false,
      isDoubtful: false,
    });
    if (!student.isCounted) student[kind] += 1;
    student.isCounted = true;
  }
}

/** Marks the removed members' participation, and what their groups have reported so far. */
function markDoubtful({ activities, participation }: ClassRecord, removed: readonly string[]): void {
  for (const student of participation.students) student.isDoubtful ||= removed.includes(student.id);
  for (const activity of activities) {
    const vacated = activity.seats.filter(({ node }) => removed.includes(node));
    for (const entry of activity.questions.flatMap(({ tallies, mistakes, runs }) => [
      ...tallies,
      ...mistakes,
      ...runs,
    ]))
      entry.isDoubtful ||= vacated.some(({ group }) => group === entry.group);
    activity.seats = activity.seats.filter((seat) => !vacated.includes(seat));
  }
}
