import type { NodeId } from '@quorate/shared/core';
import type { QuestionInput } from '../../api/types.js';
import type { Quorum } from '../headline.js';
import type { Story } from '../story.js';

/** What a tab knows of lies in a run, beside what the nodes tell of themselves. */
export type Lies = {
  /** How each liar lies whom nobody knows of but its own tab and this one. */
  readonly secret: ReadonlyMap<NodeId, readonly string[]>;
  /** Liars whom everybody knows. */
  readonly revealed: ReadonlySet<NodeId>;
  /** Those whose own signatures prove it. */
  readonly proved: ReadonlySet<NodeId>;
  /** Who has told two others different things, by their word alone. */
  readonly hearsay: readonly (readonly [NodeId, NodeId, NodeId])[];
  /** Two nodes have committed different commands at the same position. */
  readonly areApart: boolean;
};

/** What a question needs to know of a run at one moment. */
export type Scene = {
  readonly story: Story;
  /** What runs. */
  readonly protocol: string | null;
  readonly quorum: Quorum;
  /** How long each node still waits before it does something about a missing leader, ms. */
  readonly patience: ReadonlyMap<NodeId, number>;
  /** Who has sent something that has not landed yet. */
  readonly underWay: ReadonlySet<NodeId>;
  /** Whose clocks go too slow. */
  readonly slow?: ReadonlySet<NodeId>;
  /** Cuts leave nobody enough others to decide anything. */
  readonly isStuck?: boolean;
  /** Absent where nobody could lie. */
  readonly lies?: Lies;
};

/** After a question has closed: what is so now, and for how long people have watched, ms. */
export type Since = Pick<Scene, 'story' | 'protocol' | 'quorum' | 'lies'> & { readonly watchedMs: number };

/** So long everybody watches that nothing happens, before that is the answer. */
export const nothingMs = 10_000;

/** So long a word may be under way before nobody expects anything of it any more. */
export const longMs = 6 * nothingMs;

/** A place among the choices; `none`: what happened is none of them; null: nothing has answered the question yet. */
export type Answer = number | 'none' | null;

/** What is asked. `about` holds nodes, words, numbers, and names of requests. */
type Asked = Required<Pick<QuestionInput, 'about' | 'choices'>>;

export type Ready = {
  /** Null where what answers it can't come, or where all can see the answer already. */
  readonly offer: (scene: Scene) => Asked | null;
  readonly answer: (question: Asked, since: Since) => Answer;
};

/** Ready questions by their topics. */
export type Family = { readonly [topic: string]: Ready };

export function placeOf(choices: readonly string[], choice: string): number | 'none' {
  const place = choices.indexOf(choice);
  return place < 0 ? 'none' : place;
}
