import type { ReadonlySignal } from '@preact/signals';
import type { TraceEvent } from '@quorate/shared/trace';
import type { ChallengeName } from '../all.js';

/** The user's progress in a challenge, a puzzle that is solved in a simulated cluster. */
export type ChallengeState = {
  readonly name: ChallengeName;
  /** The panel to display, or null for each node's state. */
  readonly shows: 'leases' | 'deliveries' | null;
  /** The ids of the nodes that the challenge is about. */
  readonly actors: readonly string[];
  readonly moves: readonly string[];
  /** The moves that the user has made so far, as indexes into the challenge's list of available `moves`. */
  readonly done: readonly number[];
  readonly isPlaying: boolean;
  /** Whether the challenge is still open, solved or lost, and which trace event decided the result. */
  readonly verdict: {
    readonly state: 'open' | 'solved' | 'lost';
    readonly reason: string | null;
    readonly decisiveEvent?: { readonly event: TraceEvent; readonly nodes: readonly string[] } | undefined;
  };
  /** The number of attempts so far. */
  readonly attempts: number;
};

/**
 * The result of grading a student's challenge solution by replaying it. `renamed`: it was written under another
 * name. `mismatch`: its moves do not solve the challenge. `error`: the replay threw.
 */
export type SubmissionGrade = 'pending' | 'solved' | 'renamed' | 'mismatch' | 'error';

/**
 * One row of the teacher's grading table: a student's challenge solution with its grade and a link to its
 * replay, or the reason why the pasted line cannot be read.
 */
export type SubmissionRow = { readonly name: string } & (
  | {
      readonly challenge: ChallengeName;
      readonly why: string;
      readonly link: string;
      readonly grade: SubmissionGrade;
    }
  | { readonly problem: 'damaged' | 'homework' | 'otherVersion'; readonly excerpt: string }
);

/**
 * The challenge solutions that a teacher pasted for grading. `omitted` counts the lines that exceeded the
 * limit for one paste.
 */
export type GradedSubmissions = { readonly rows: readonly SubmissionRow[]; readonly omitted: number };

/** Lets students submit their challenge solutions and teachers grade them. */
export interface ChallengeSubmissions {
  /** The student's name, or an empty string if none was entered. */
  readonly name: string;
  /**
   * Restarts the challenge for the named student. Each name gets its own variant of the challenge, and an
   * empty name gets the default one.
   */
  playAs(name: string): Promise<void>;
  /** Encodes the student's moves and explanation as one line of text to send to the teacher. */
  encodeSubmission(why: string): string;
  /** The students' graded challenge solutions, or null unless this is the teacher's page. */
  readonly answers: ReadonlySignal<GradedSubmissions> | null;
  /** Grades the student solutions in the pasted text and shows them in place of any earlier ones. */
  readAnswers(pasted: string): Promise<void>;
}

/** The controls of a challenge, in which the user must reach a goal in a simulated cluster. */
export interface ChallengeControls extends ChallengeSubmissions {
  /** The challenge's progress, or null until it has started. */
  readonly state: ReadonlySignal<ChallengeState | null>;
  /**
   * Plays the move with this index. Does nothing if another move is still playing or the index is invalid.
   */
  playMove(move: number): Promise<void>;
  /** Finishes the move that is playing without animation. */
  skipAhead(): void;
  /** Undoes the last move. */
  undo(): Promise<void>;
  restart(): Promise<void>;
}
