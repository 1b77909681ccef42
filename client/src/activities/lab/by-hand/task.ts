import type { NodeId } from '@quorate/protocols/core';
import type { StillPicture } from '../../../workbench/picture/still-picture.js';
import type { Facts } from '../../lesson/lesson.js';

export type Situation = { readonly sentence: string; readonly picture: StillPicture };

/** What a viewer without a task sees. */
export type Wait = Situation & {
  /** The task of the player in the picture, unless it is secret. */
  readonly asked?: Pick<Task, 'sentence' | 'question'> & { readonly player: NodeId };
};

export type Feedback = {
  readonly text: string;
  /** A player who is wrong has to choose again. Undefined if any choice is accepted. */
  readonly isCorrect?: boolean;
  /** The position of the rule that a wrong choice breaks, among the round's rules. */
  readonly brokenRule?: number;
  /** Replaces the task's picture. */
  readonly picture?: StillPicture;
};

/** One decision of a player. */
export type Task = Situation & {
  /** Private lines in small print, which a neighbour cannot read at a glance. */
  readonly note?: string;
  readonly question: string;
  /** The rule behind the Hint button. In a secret round, it must be the same for every role. */
  readonly hint?: string;
  /** The labels of the buttons, of which the player picks one. Without any, the player only reads. */
  readonly choices: { readonly [id: string]: string };
  getFeedback?(choice: string): Feedback;
  /** Applies the choice to the player's node. */
  apply?(choice: string): Promise<void>;
  /** True if the choice becomes one of the round's `answers`. Otherwise no other page receives it. */
  readonly isPublic?: boolean;
};

export type Viewer = {
  /** Null for a teacher, the projector and a latecomer. */
  readonly self: NodeId | null;
  nameOf(node: NodeId): string;
};

/** A goal that is reached when the players have finished their tasks. */
export type StepByHand<Context> = {
  /** Brings the nodes to the step before its tasks are shown. One page runs it, and it may start a new run. */
  readonly staging?: { isDue(context: Context): boolean; run(context: Context): Promise<Facts> };
  /** Returns the players who have a task. Every page computes it, so it must not depend on a secret. */
  listDeciders(context: Context): readonly NodeId[];
  /** Returns the viewer's tasks in order. A learner who is alone gets those of every player. */
  listTasks(context: Context, viewer: Viewer): readonly Task[];
  /** Returns these players' correct decisions, one line each, for a teacher who is helping the group. */
  listAnswers?(context: Context, viewer: Viewer, players: readonly NodeId[]): readonly string[];
  /** Returns what a viewer sees who has no task, or has finished it and waits for the players in `awaited`. */
  describe(context: Context, viewer: Viewer, awaited: readonly NodeId[]): Wait;
};
