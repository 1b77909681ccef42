import { signal } from '@preact/signals';
import { quoteCsvField } from '@quorate/shared/core';
import * as v from 'valibot';
import type { PollInfo } from '../../api/types.js';
import type { Cluster } from '../../cluster/cluster.js';
import { followPreference, loadPreference, savePreference } from '../../preferences.js';
import { saveLines } from '../../ui/platform/save.js';
import { stripMarkup } from '../../ui/text/sentence.js';
import type { Action } from '../../workbench/actions/action.js';
import { getRoomInfo } from '../../workbench/stores/room.js';
import { pollsText } from './text.js';

/** A poll's question and choices, with students' names replaced by labels such as "Node 3". */
type PollWording = {
  /** The title of the lesson that asked the question, if any. */
  readonly lesson?: string;
  readonly question: string;
  readonly choices: readonly string[];
};

const CountsSchema = v.array(v.number());
const PollResultSchema = v.object({
  roomCode: v.string(),
  serial: v.number(),
  date: v.string(),
  lesson: v.optional(v.string(), ''),
  question: v.string(),
  choices: v.array(v.string()),
  counts: v.nullable(v.object({ first: v.nullable(CountsSchema), last: CountsSchema })),
  correctChoice: v.nullable(v.number()),
  /** Whether the result has been downloaded. */
  isSaved: v.optional(v.boolean(), false),
});
const StoredResultsSchema = v.pipe(v.string(), v.parseJson(), v.array(PollResultSchema));
type PollResult = v.InferOutput<typeof PollResultSchema>;

const storageKey = 'quorate.poll-results';
/** Maximum number of results that a browser keeps, across all rooms. */
const maxResults = 200;
/** Number of unsaved results at which the teacher is asked to save them. */
const nearlyFullCount = 180;

/** The results of the polls that this browser has recorded as a host or co-host, oldest first. */
const results = signal(loadResults());
followPreference(storageKey, () => {
  results.value = loadResults();
});

/** False if the browser refused to store the results, so that only this page has them. */
export const areResultsStored = signal(true);

function loadResults(): readonly PollResult[] {
  const stored = v.safeParse(StoredResultsSchema, loadPreference(storageKey));
  return stored.success ? stored.output : [];
}

/** Returns the results of one room, or of all rooms if `roomCode` is undefined. */
function getRoomResults(roomCode: string | undefined): readonly PollResult[] {
  return results.value.filter((result) => roomCode === undefined || result.roomCode === roomCode);
}

/**
 * Returns a label such as "Node 3" that replaces a tab's name, or undefined if `id` is not a tab's id. The
 * run's voters are numbered first.
 */
export function getAnonymousName({ status, nodes }: Cluster, id: string): string | undefined {
  const index = [...new Set([...status.peek().voters, ...nodes.peek().map((tab) => tab.id)])].indexOf(id);
  return index < 0 ? undefined : pollsText.value.anonymousNode(index + 1);
}

/** Returns a string that changes whenever a poll has to be recorded again. */
export function getResultKey(cluster: Cluster, poll: PollInfo | null): string {
  // After a reload, the voters may be known only after the poll. Their order determines the anonymous names.
  return JSON.stringify([poll?.serial, poll?.phase, poll?.counts, cluster.status.value.voters]);
}

/**
 * Keeps a poll's counts for `savePollResults`, replacing its earlier ones. Many actions remove a poll before it is
 * revealed, so it is kept from the first answer on. Until it is revealed, only its owner has the counts.
 */
export function recordPollResult(
  roomCode: string,
  { serial, phase, counts, correctChoice }: Pick<PollInfo, 'serial' | 'phase' | 'counts' | 'correctChoice'>,
  wording: PollWording,
): void {
  if (phase !== 'revealed' && !counts?.last.some((count) => count > 0)) return;
  // Another tab may have stored results since this page was loaded.
  const others = loadResults().filter((other) => other.roomCode !== roomCode || other.serial !== serial);
  const result = { ...wording, roomCode, serial, counts, correctChoice, date: formatLocalDate(new Date()) };
  if (others.length >= maxResults)
    others.splice(
      Math.max(
        0,
        others.findIndex(({ isSaved }) => isSaved),
      ),
      1,
    );
  storeResults([...others, result]);
}

function storeResults(all: readonly object[]): void {
  areResultsStored.value = savePreference(storageKey, JSON.stringify(all));
  results.value = loadResults();
}

export function hasUnsavedResults(roomCode: string | undefined): boolean {
  return getRoomResults(roomCode).some(({ isSaved }) => !isSaved);
}

/** Returns whether further polls will soon evict results that have not been saved. */
export function isResultStorageNearlyFull(): boolean {
  return results.value.filter(({ isSaved }) => !isSaved).length >= nearlyFullCount;
}

/** Returns a room's results as the lines of a CSV file (RFC 4180), with one row for each choice. */
export function formatPollResults(roomCode: string | undefined): readonly string[] {
  const rows = getRoomResults(roomCode).flatMap(
    ({ date, lesson, question, choices, counts, correctChoice }, poll) =>
      choices.map((choice, i) => [
        date,
        quoteCsvText(lesson),
        poll + 1,
        quoteCsvText(question),
        quoteCsvText(choice),
        correctChoice === null ? '' : correctChoice === i,
        counts?.first?.[i] ?? '',
        counts?.last[i] ?? 0,
      ]),
  );
  return [
    'date,lesson,poll,question,choice,correct,before_discussion,answers',
    ...rows.map((row) => row.join(',')),
  ];
}

/** Formats a date as YYYY-MM-DD in the local time zone. */
export function formatLocalDate(date: Date): string {
  const parts = [date.getFullYear(), date.getMonth() + 1, date.getDate()];
  return parts.map((part) => String(part).padStart(2, '0')).join('-');
}

export function quoteCsvText(text: string): string {
  return quoteCsvField(stripMarkup(text));
}

/** Downloads lines as a CSV file. */
export function saveCsv(name: string, lines: readonly string[]): void {
  // Excel reads the file as UTF-8 only if it starts with a byte order mark.
  saveLines(name, [`\uFEFF${lines.join('\n')}`]);
}

/** Downloads the results of one room, or of all rooms if `roomCode` is undefined, and marks them as saved. */
export function downloadPollResults(roomCode: string | undefined): void {
  results.value = loadResults();
  saveCsv('quorate-polls.csv', formatPollResults(roomCode));
  const saved = getRoomResults(roomCode);
  storeResults(
    results.value.map((result) => (saved.includes(result) ? { ...result, isSaved: true } : result)),
  );
}

/** Downloads the results of the current room or, outside a room, all results that this browser has. */
export const savePollResults: Action = {
  label: () => pollsText.value.saveResults,
  title: () => pollsText.value.saveResultsTitle,
  isAvailable: ({ room }) => getRoomResults(getRoomInfo(room)?.code).length > 0,
  perform: ({ room }) => downloadPollResults(getRoomInfo(room)?.code),
};
