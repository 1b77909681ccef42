import { CounterSchema, type NodeId } from '@quorate/protocols/core';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import type { GroupAnswer } from '../../../api/groups.js';
import type { RoomDocument } from './document.js';
import { GroupAnswerSchema, GroupNumberSchema, maxAnswersPerSeat } from './group-work.js';
import { type RoundResult, RoundResultSchema } from './lab.js';
import { NameSchema } from './lesson.js';
import { getCurrentKey } from './replaced-keys.js';

/** Maximum number of records that a group reads: those of its members, their former keys and its former members. */
export const maxGroupRecords = 32;

const place = { assignment: CounterSchema, number: GroupNumberSchema };

/**
 * One member's facts, oldest first. Only that member signs the record, so its versions cannot conflict, and the one
 * with the highest sequence number includes everything that still counts.
 */
export const MemberRecordSchema = v.object({
  host: NodeIdSchema,
  sequence: CounterSchema,
  answers: v.array(v.object({ ...place, ...v.omit(GroupAnswerSchema, ['node']).entries })),
  /** The outcomes of lab rounds that the member has seen in its group's document. */
  results: v.array(
    v.object({ ...place, generation: CounterSchema, lab: NameSchema, ...RoundResultSchema.entries }),
  ),
});
export type MemberRecord = v.InferOutput<typeof MemberRecordSchema>;
export type MemberFacts = Pick<MemberRecord, 'answers' | 'results'>;
export type RecordedResult = MemberFacts['results'][number];
export type AuthoredRecord = MemberRecord & { readonly author: NodeId };

/** A group in one assignment. */
type Place = Pick<RecordedResult, 'assignment' | 'number'>;

/** Returns the keys whose records a group reads, with a seat's former keys before its current one. A removed member has none. */
export function listRecordAuthors({ groupWork, replaced }: RoomDocument, group: number): readonly NodeId[] {
  const { groups = [], formerSeats = [] } = groupWork ?? {};
  const members = groups.find(({ number }) => number === group)?.members ?? [];
  const formerMembers = formerSeats.flatMap(({ node, numbers }) => (numbers.includes(group) ? node : []));
  const formerKeys = replaced.flatMap(({ node, by }) => (members.includes(by) ? node : []));
  return [...new Set([...formerMembers, ...formerKeys, ...members].slice(-maxGroupRecords))];
}

export function listRecordedAnswers(records: readonly AuthoredRecord[], place: Place): GroupAnswer[] {
  return records.flatMap(({ author: node, answers }) =>
    answers.flatMap(({ question, choice, ...given }) =>
      isSamePlace(given, place) ? { question, node, choice } : [],
    ),
  );
}

/** Returns each seat's last answer to each question, under the seat's current key. */
export function selectAnswers(
  room: RoomDocument,
  members: readonly NodeId[],
  answers: readonly GroupAnswer[],
): GroupAnswer[] {
  return members.flatMap((node) => {
    const own = answers.filter((answer) => getCurrentKey(room, answer.node) === node);
    const latest = new Map(own.map((answer) => [answer.question, { ...answer, node }]));
    return [...latest.values()].slice(-maxAnswersPerSeat);
  });
}

export function addAnswer(facts: MemberFacts, answer: MemberFacts['answers'][number]): MemberFacts {
  const others = facts.answers.filter(
    (each) => !isSamePlace(each, answer) || each.question !== answer.question,
  );
  // The rest belong to an earlier assignment, which returns if a stale tab has replaced it.
  return { ...facts, answers: [...others, answer].slice(-2 * maxAnswersPerSeat) };
}

/**
 * Returns the result that stands for each round of a group's lab. A solved round stays solved, even when the lab is
 * assigned again. Otherwise the latest result of this assignment stands.
 */
export function selectResults(
  results: readonly RecordedResult[],
  { assignment, number, lab }: Place & { readonly lab: string },
): RoundResult[] {
  const isCurrent = (result: RecordedResult): boolean => result.assignment === assignment;
  const ascending = results
    .filter(
      (result) => result.number === number && result.lab === lab && (result.isSolved || isCurrent(result)),
    )
    .sort(
      (a, b) =>
        Number(a.isSolved) - Number(b.isSolved) ||
        Number(isCurrent(a)) - Number(isCurrent(b)) ||
        a.generation - b.generation ||
        a.revision - b.revision,
    );
  return [...new Map(ascending.map((result) => [result.round, result])).values()];
}

/** Returns the facts with a result in place of the one for the same round, or unchanged if that one stands. */
export function addResult(facts: MemberFacts, result: RecordedResult): MemberFacts {
  const { number, lab, round } = result;
  const known = facts.results.find(
    (each) => each.number === number && each.lab === lab && each.round === round,
  );
  if (known !== undefined && selectResults([result, known], result)[0] === known) return facts;
  return { ...facts, results: [...facts.results.filter((each) => each !== known), result] };
}

function isSamePlace(a: Place, b: Place): boolean {
  return a.assignment === b.assignment && a.number === b.number;
}
