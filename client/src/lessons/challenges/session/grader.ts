import { type Signal, signal } from '@preact/signals';
import { yieldToEventLoop } from '../../../browser/event-loop.js';
import { formatChallengeQuery } from '../../routes.js';
import {
  type ChallengeAnswer,
  ChallengeAttempt,
  challenges,
  createChallengeSetup,
  parseStudentAnswers,
} from '../index.js';
import type { GradedSubmissions, SubmissionGrade, SubmissionRow } from './context.js';

type Parsed = ReturnType<typeof parseStudentAnswers>;

/**
 * Grades students' pasted challenge answers, one per line, by replaying their moves. An answer whose replay
 * throws or takes long does not affect the others.
 */
export class ChallengeGrader {
  readonly table: Signal<GradedSubmissions> = signal({ rows: [], omitted: 0 });
  /**
   * Cached grades of the pasted answers, keyed by the URL that replays each answer. After an edit, only
   * changed answers are replayed.
   */
  #grades = new Map<string, SubmissionGrade>();
  #parsed: Parsed | null = null;

  /**
   * Grades the pasted text and replaces the table. Resolves when every line has a grade, or when a later call
   * supersedes this one.
   */
  async grade(pasted: string): Promise<void> {
    const parsed = parseStudentAnswers(pasted);
    const answers = parsed.lines.flatMap((line) => ('problem' in line || line.isRenamed ? [] : [line]));
    const links = new Set(answers.map(linkTo));
    this.#parsed = parsed;
    this.#grades = new Map([...this.#grades].filter(([link]) => links.has(link)));
    this.#publish(parsed);
    // Replay time grows with the number of moves, so short lines do not wait for long ones.
    for (const answer of answers.toSorted((a, b) => a.moves.length - b.moves.length)) {
      if (this.#grades.has(linkTo(answer))) continue;
      const grade = await this.#replay(answer, parsed);
      if (this.#parsed !== parsed) return;
      this.#grades.set(linkTo(answer), grade);
      this.#publish(parsed);
    }
  }

  async #replay({ challenge, name, moves }: ChallengeAnswer, parsed: Parsed): Promise<SubmissionGrade> {
    try {
      const attempt = await ChallengeAttempt.begin(createChallengeSetup(challenges[challenge], name));
      for (const move of moves) {
        await yieldToEventLoop();
        if (this.#parsed !== parsed) return 'pending';
        await attempt.makeMove(move);
      }
      // The page produces an answer line only for a solved challenge, so any other result means that the line
      // was altered.
      return attempt.verdict.state === 'solved' ? 'solved' : 'mismatch';
    } catch (cause) {
      console.warn('An answer could not be replayed:', cause);
      return 'error';
    }
  }

  #publish({ lines, omitted }: Parsed): void {
    const rows = lines.map((line): SubmissionRow => {
      if ('problem' in line) return line;
      const link = linkTo(line);
      return { ...line, link, grade: line.isRenamed ? 'renamed' : (this.#grades.get(link) ?? 'pending') };
    });
    this.table.value = { rows, omitted };
  }
}

function linkTo(answer: ChallengeAnswer): string {
  return formatChallengeQuery({ ...answer, attempts: 1 });
}
