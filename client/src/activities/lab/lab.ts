import type { ReadonlySignal } from '@preact/signals';
import type { NodeId } from '@quorate/shared/core';
import type { FunctionComponent } from 'preact';
import type { Facts, StepText } from '../lesson/lesson.js';
import type { Stage } from '../stage/stage.js';

/** The instruction of one step. If it has a question, the players' choices become the round's `answers`. */
export type LabStepText = Pick<StepText, 'body' | 'question' | 'choices'> & {
  /**
   * Replaces `body` for a player who has a move to make, after "Your turn". A key is the name of a move, `crash`
   * or `restart`. To address only one player, add a space and the fact that names the player.
   */
  readonly turns?: { readonly [move: string]: string };
  /** The text behind the Hint button. */
  readonly hint?: string;
  /** Replaces the label of the Continue button. */
  readonly continueLabel?: string;
};

/** The text of one round. Its functions receive the facts with names in place of node ids. */
export type RoundText<RoundFacts = never> = {
  readonly title: string;
  /** The goal in one sentence. */
  readonly goal: string;
  /** The prediction. It mentions no facts, so that the teacher can compare groups of different sizes. */
  readonly question: string;
  readonly choices: NonNullable<StepText['choices']>;
  readonly steps: { readonly [step: string]: (facts: RoundFacts) => LabStepText };
  readonly verdicts: {
    readonly [verdict: string]: {
      /** The outcome in a few words, for the result's heading and the teacher's comparison. */
      readonly summary: string;
      /** Explains the outcome with the textbook's term. `[label](id)` links to the glossary. */
      readonly explain: (facts: RoundFacts) => string;
    };
  };
};

/** The state of an attempt at a round. Every member's page can compute it. */
export type RoundContext<RoundFacts = Facts> = {
  readonly stage: Stage;
  /** The members that take part, and then any spares. The order rotates with each attempt, so assign roles by position. */
  readonly players: readonly NodeId[];
  /** The facts recorded so far. Those of later steps are missing. */
  readonly facts: RoundFacts;
  /** Each player's latest answer during this attempt. The predictions are not included. */
  readonly answers: { readonly [node: NodeId]: string };
  /** Real time for which this page has seen the step ready, without pauses. */
  readonly elapsedMs: number;
};

/** How a step ends. With neither `verdict` nor `next`, the round continues with the following step. */
export type StepResult<RoundFacts = Facts> = {
  readonly facts?: Partial<RoundFacts>;
  /** Ends the round. After the last step, the default is the round's first solved verdict. */
  readonly verdict?: string;
  /** The name of the step with which to continue. */
  readonly next?: string;
};

/** An action that a player takes with one button. */
export type LabMove = {
  /** Identifies the move in every language. */
  readonly name: string;
  readonly label: string;
  /** Becomes the player's answer, which disables the button. A move may leave nothing in the trace. */
  readonly answer?: string;
  play(): Promise<void> | void;
};

export type RoundViewProps<RoundFacts = Facts> = Omit<RoundContext<RoundFacts>, 'stage'> & {
  /** The player that the user acts as. Null for a teacher, the projector and a latecomer. */
  readonly self: NodeId | null;
  /** True in a simulation, where the user plays every member. */
  readonly isSolo: boolean;
  /** Records the answer of `self`. */
  onAnswer(choice: string): void;
  /** Ends the step for the whole group. */
  onComplete(result?: StepResult<RoundFacts>): void;
};

/** One step of a round. A step with neither `check` nor `durationMs` ends when every player has pressed Continue. */
export type LabStep<RoundFacts = Facts> = {
  /** The step's effect. It must be idempotent, because a new coordinator repeats it if it is unfinished. */
  enter?(context: RoundContext<RoundFacts>): Promise<Partial<RoundFacts>> | Promise<void>;
  /** Real time before `check` is first called. Without `check`, the step ends after this time. */
  readonly durationMs?: number;
  /** Returns the result once the step is over. It must test for a state that lasts. */
  check?(context: RoundContext<RoundFacts>): StepResult<RoundFacts> | false;
  /** Real time for which `check` must keep returning a result. The default is 0, or 2 s for a lost round. */
  readonly settleMs?: number;
  /** The answer that a player needs to continue. It is a choice of the step's question, or comes from `View`. */
  readonly answer?: string;
  /** True if the page must not name the players who have yet to press Continue. */
  readonly isAnonymous?: boolean;
  /** Returns the buttons of a player whose node is up. */
  moves?(context: RoundContext<RoundFacts>, player: NodeId): readonly LabMove[];
  /** Returns whether to explain to a player how to close the tab and come back, and to offer a crash button. */
  mayClose?(context: RoundContext<RoundFacts>, player: NodeId): boolean;
  /** True if losing the quorum is part of the exercise, so that the teacher is not alerted. */
  readonly mayLoseQuorum?: boolean;
  /** Replaces the nodes, the logs, the panels and the timeline. */
  readonly View?: FunctionComponent<RoundViewProps<RoundFacts>>;
};

export type Round<RoundFacts = Facts> = {
  /** Returns the text in the current language. */
  text(): RoundText<RoundFacts>;
  /** The correct prediction. */
  readonly answer: string;
  /** Starts a new run and returns the first facts. No run is active before. Omit it if the round needs none. */
  setUp?(stage: Stage, players: readonly NodeId[], kept: Facts): Promise<Partial<RoundFacts>>;
  /** Number of roles that a spare node cannot play. The default is 1. */
  readonly minPeople?: number;
  /** The steps in order. */
  readonly steps: { readonly [step: string]: LabStep<RoundFacts> };
  /** Whether each verdict completes the round or calls for another attempt. */
  readonly verdicts: { readonly [verdict: string]: 'solved' | 'lost' };
  /**
   * The picture of a solved round. The default is the live cluster. Draw it from the facts, because a
   * reopened tab may lack the trace.
   */
  readonly Result?: FunctionComponent<RoundViewProps<RoundFacts>>;
  /** The verdicts that `Result` draws, if those are not just the solved ones. */
  readonly drawnVerdicts?: readonly string[];
};

/** A group activity of a few rounds. The same definition runs on a group's tabs and in a simulation. */
export type Lab = {
  readonly text: ReadonlySignal<{
    readonly title: string;
    readonly summary: string;
    /** What the lab has shown, for its last page. */
    readonly conclusion: string;
  }>;
  /** With fewer members present, spare nodes fill the remaining places. */
  readonly minPlayers: number;
  /** Number of players in a simulation. */
  readonly simulatedPlayers: number;
  /** The names of the facts that later attempts and rounds inherit. */
  readonly keptFacts?: readonly string[];
  readonly rounds: readonly Round[];
};

/** Checks a round against the type of its facts, and erases that type. */
export function defineRound<RoundFacts extends Facts>(round: Round<RoundFacts>): Round {
  return round as unknown as Round;
}
