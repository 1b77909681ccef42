import type { PollInfo } from '../../api/types.js';
import type { Cluster } from '../../cluster/cluster.js';
import { findOrAppend, updateRecord } from './record.js';
import { recordText } from './text.js';

/** A poll's question and choices, with students' names replaced by labels such as "Node 3". */
type PollWording = {
  /** The title of the lesson that asked the question, if any. */
  readonly lesson?: string;
  readonly question: string;
  readonly choices: readonly string[];
};

/**
 * Returns a label such as "Node 3" that replaces a tab's name, or undefined if `id` is not a tab's id. The
 * run's voters are numbered first.
 */
export function getAnonymousName({ status, nodes }: Cluster, id: string): string | undefined {
  const index = [...new Set([...status.peek().voters, ...nodes.peek().map((tab) => tab.id)])].indexOf(id);
  return index < 0 ? undefined : recordText.value.anonymousNode(index + 1);
}

/** Returns a string that changes whenever a poll has to be recorded again. */
export function getResultKey(cluster: Cluster, poll: PollInfo | null): string {
  // After a reload, the voters may be known only after the poll. Their order determines the anonymous names.
  return JSON.stringify([poll?.serial, poll?.phase, poll?.counts, cluster.status.value.voters]);
}

/**
 * Records a poll's latest counts. Many actions remove a poll before it is revealed, so it is recorded from the first
 * answer on. Until it is revealed, only its owner has the counts.
 */
export function recordPollResult(
  roomCode: string,
  { serial, phase, counts, correctChoice }: Pick<PollInfo, 'serial' | 'phase' | 'counts' | 'correctChoice'>,
  { lesson = '', question, choices }: PollWording,
): void {
  if (phase !== 'revealed' && !counts?.last.some((count) => count > 0)) return;
  const { first = null, last = [] } = counts ?? {};
  const tallies = [{ group: null, first: first && [...first], last: [...last], isDoubtful: false }];
  updateRecord(roomCode, serial, ({ activities }) => {
    const activity = findOrAppend(activities, 'serial', {
      serial,
      title: lesson,
      lab: null,
      seats: [],
      questions: [],
    });
    activity.questions = [
      { round: null, question, choices: [...choices], correctChoice, tallies, mistakes: [], runs: [] },
    ];
  });
}
