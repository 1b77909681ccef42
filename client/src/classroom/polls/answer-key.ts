import * as v from 'valibot';
import type { PollInput } from '../../api/types.js';
import { loadPreference, savePreference } from '../../preferences.js';

/* A prepared poll's answer key stays in the teacher's browser until it is revealed, and survives a reload. */

const storageKey = 'quorate.answerKey';

/** The index of the correct choice, if there is one, and the feedback on each choice. */
export const AnswerKeySchema = v.object({
  correctChoice: v.nullable(v.number()),
  replies: v.optional(v.array(v.string())),
});
type AnswerKey = v.InferOutput<typeof AnswerKeySchema>;
const StoredSchema = v.pipe(v.string(), v.parseJson(), v.object({ poll: v.string(), key: AnswerKeySchema }));

function identifyPoll({ about, choices }: PollInput): string {
  return JSON.stringify([about, choices]);
}

/** Stores the answer key of the poll that this tab is about to open. */
export function saveAnswerKey(poll: PollInput, key: AnswerKey): void {
  savePreference(storageKey, JSON.stringify({ poll: identifyPoll(poll), key }));
}

/** Returns the answer key of a poll that this tab opened. */
export function getAnswerKey(poll: PollInput): AnswerKey {
  if (poll.topic === 'warm-up') return { correctChoice: poll.choices.indexOf(poll.about[0] ?? '') };
  const { success, output } = v.safeParse(StoredSchema, loadPreference(storageKey));
  return success && output.poll === identifyPoll(poll) ? output.key : { correctChoice: null };
}
