/** What one has to know of a node to answer: alike for everybody, at the moment of the question. */
export type QuestionFact = {
  readonly node: string;
  readonly isUp: boolean;
  /** What is left of its patience, as a share of the longest; null where it has none. */
  readonly patience: number | null;
  /** The last word that it lacks, of those that others have. */
  readonly lacks: string | null;
};

/** A question to everybody in the room. */
export type QuestionInput = {
  /** `own` for a question in one's own words, which stand in `about`; else the name of a ready one. */
  readonly topic: string;
  readonly about: readonly string[];
  /** 2 to 10: nodes, words, or names of a ready question's answers. */
  readonly choices: readonly string[];
  readonly facts?: readonly QuestionFact[];
};

/** How many people have chosen each answer; `first`: before they talked, null where they did not. */
export type AnswerCounts = { readonly first: readonly number[] | null; readonly last: readonly number[] };

/** The question that stands, or stood last. */
export type QuestionInfo = Required<QuestionInput> & {
  readonly serial: number;
  /** The tab that has asked. Answers go there, and nowhere else. */
  readonly by: string;
  /** The run that stands still until the answers are in; null for a question that is about none. */
  readonly run: string | null;
  /**
   * `open`: people answer. `talk`: they talk, and may change their answers. `closed`: the lab goes on. `told`: what happened has answered it.
   */
  readonly phase: 'open' | 'talk' | 'closed' | 'told';
  /** This tab's answer, as a place among the choices; null: none. */
  readonly own: number | null;
  /** This tab's latest choice while the asking tab has not acknowledged it; otherwise null. */
  readonly pending: number | null;
  /** People that are here and were asked, and how many of them have answered. */
  readonly asked: number;
  readonly answered: number;
  /** For who has asked alone until the question is told, and then for everybody. */
  readonly counts: AnswerCounts | null;
  /** The choice that came true, once it is told; null where nothing that happened answers it. */
  readonly right: number | null;
};

/** Questions to the class. Each call that moves one on is for who has asked it. */
export interface QuestionsApi {
  /** Puts a question on every screen, in the place of the last one. The run that this tab looks at stands still. Host and co-hosts. */
  ask(question: QuestionInput): Promise<void>;
  /**
   * Answers the current question with the index of a choice. The last answer before it closes counts. The answer is retried
   * until it arrives. Resolves when it is acknowledged or replaced; rejects with `no-question` if the question closes first.
   */
  answer(choice: number): Promise<void>;
  /** The first answers are in: people are to talk, and may change theirs. */
  talk(): Promise<void>;
  /** Takes no more answers: the lab goes on. */
  close(): Promise<void>;
  /** Says which choice came true, or that none did, and how many had chosen what. */
  tell(right: number | null): Promise<void>;
  /** Takes the question away. Host and co-hosts. */
  withdraw(): Promise<void>;
}
