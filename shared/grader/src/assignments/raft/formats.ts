import * as v from 'valibot';
import {
  defineFormat,
  type MessageOf,
  naturalNumber,
  requestIdSchema,
  type StepOf,
  shortText,
} from '../harness/formats.js';

const [term, index] = [naturalNumber, naturalNumber];
const put = defineFormat('put', { key: shortText, value: v.union([shortText, v.number()]) });
const get = defineFormat('get', { key: shortText });
const id = requestIdSchema;
const command = v.nullable(
  v.pipe(
    v.variant('type', [v.object({ ...put.entries, id }), v.object({ ...get.entries, id })]),
    v.title('Request'),
  ),
);

export const formats = {
  messages: [
    defineFormat('RequestVote', { term, lastLogIndex: index, lastLogTerm: term }),
    defineFormat('RequestVoteReply', { term, voteGranted: v.boolean() }),
    defineFormat('AppendEntries', {
      term,
      prevLogIndex: index,
      prevLogTerm: term,
      entries: v.array(v.object({ term, command })),
      leaderCommit: index,
    }),
    defineFormat('AppendEntriesReply', { term, success: v.boolean(), matchIndex: index }),
  ],
  requests: [put, get],
  outputs: [defineFormat('leader', { term }), defineFormat('committed', { index, term, command })],
  timers: ['election', 'heartbeat'],
};

export const replySchema = v.object({ ok: v.boolean(), value: v.optional(v.unknown()) });

export type RaftStep = StepOf<typeof formats>;
export type RaftMessage<Type = string> = Extract<MessageOf<typeof formats>, { type: Type }>;
export type Command = v.InferOutput<typeof command>;
export type Entry = RaftMessage<'AppendEntries'>['entries'][number];
export type Value = v.InferOutput<typeof put.entries.value>;

/** Compares two commands, without any extra fields. */
export function isSameCommand(a: Command, b: Command): boolean {
  if (a?.type === 'put' && b?.type === 'put' && a.value !== b.value) return false;
  return a?.id === b?.id && a?.type === b?.type && a?.key === b?.key;
}
