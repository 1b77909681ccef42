/** A snapshot of one node's state that is shown with a classroom poll, to help students answer it. */
export type PollNodeState = {
  readonly node: string;
  readonly isUp: boolean;
  /**
   * The node's remaining election timeout as a fraction of the longest timeout, or null if it has no election
   * timer.
   */
  readonly timeoutRemaining: number | null;
  /** The latest command that other nodes store and this node lacks, or null if there is none. */
  readonly missingCommand: string | null;
};

/** The content of a poll that is shown to everyone in the room. */
export type PollInput = {
  /**
   * The name of a predefined poll, or the value `own` for a custom question. The text of a custom question is
   * in the `about` field.
   */
  readonly topic: string;
  readonly about: readonly string[];
  /** Between 2 and 10 choices: node ids, values, or the answer names of a predefined poll. */
  readonly choices: readonly string[];
  readonly nodeStates?: readonly PollNodeState[];
};

/**
 * The number of answers for each choice of a poll. Students may discuss and answer again: `last` holds the
 * latest counts, and `first` those from before the discussion, or null if there was none.
 */
export type AnswerCounts = { readonly first: readonly number[] | null; readonly last: readonly number[] };

/** The state of the current or most recent poll. */
export type PollInfo = Required<PollInput> & {
  readonly serial: number;
  /** The tab that opened the poll. Answers are sent only to that tab. */
  readonly by: string;
  /** The run that is paused while answers are collected, or null if the poll is not about a run. */
  readonly run: string | null;
  /**
   * - `open`: participants are answering.
   * - `discuss`: participants are discussing and may change their answers.
   * - `closed`: no more answers are accepted and the run resumes.
   * - `revealed`: the outcome has been revealed.
   */
  readonly phase: 'open' | 'discuss' | 'closed' | 'revealed';
  /** The index of the choice that this tab selected, or null if it has not answered. */
  readonly ownAnswer: number | null;
  /** The choice that this tab has sent but that has not been acknowledged yet, or null if there is none. */
  readonly pending: number | null;
  /** The number of participants who are present or have answered. `answered` counts the latter. */
  readonly participants: number;
  readonly answered: number;
  /** The answer counts. Only the tab that opened the poll sees them until the outcome is revealed. */
  readonly counts: AnswerCounts | null;
  /** The index of the correct choice once it is revealed, or null if the outcome matched no choice. */
  readonly correctChoice: number | null;
};

/** Controls classroom polls. Only the tab that opened a poll can move it to the next phase. */
export interface PollsApi {
  /**
   * Shows a poll on every screen, replacing the previous one. Host and co-hosts only.
   * Unless `pausesRun` is false, the run that this tab displays is paused until the poll closes.
   */
  open(poll: PollInput, options?: { readonly pausesRun?: boolean }): Promise<void>;
  /**
   * Answers the current poll with the index of a choice, replacing any earlier answer. The answer is resent
   * until it is acknowledged. Resolves when it is acknowledged or replaced; rejects with `no-poll` if the
   * poll closes first.
   */
  answer(choice: number): Promise<void>;
  /**
   * Records the first round of answers and starts the discussion phase, in which participants may change
   * them.
   */
  discuss(): Promise<void>;
  /** Stops accepting answers and resumes the run, unless it was already paused before a custom poll. */
  close(): Promise<void>;
  /** Reveals the correct choice (null if there is none) and the answer counts to everyone. */
  reveal(correctChoice: number | null): Promise<void>;
  /** Removes the poll from every screen. Host and co-hosts only. */
  withdraw(): Promise<void>;
}
