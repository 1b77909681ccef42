import type { ReadonlySignal } from '@preact/signals';
import { pickRandom, type RandomState, seedRandom, shuffled } from '@quorate/protocols/core';
import type { ComponentChildren } from 'preact';
import type { Stage } from '../stage/stage.js';
import { createQuizStage } from './set-up.js';
import { quizText } from './text.js';

/**
 * The facts that a quiz question is built from. `answer` is how the real protocol responded to the message.
 */
type Situation = { readonly answer: string };

/** The text that asks a question. */
export type Prompt = {
  /** Describes the incoming message. */
  readonly message: string;
  /** Describes the state of the learner's node, one fact per sentence. */
  readonly state: readonly string[];
  /** The label of each possible answer. The keys appear in URLs, and consist of lowercase letters. */
  readonly choices: { readonly [answer: string]: string };
};

type QuestionText = Prompt & { readonly explanation: string };

/** A rule of the protocol, and the section of the paper that states it. */
export type RuleText = { readonly statement: string; readonly source: string };

/** The text of a quiz, apart from its questions. */
type QuizOverview<Rule extends string = string> = {
  readonly task: string;
  readonly glossaryTitle: string;
  /** Defines the terms that the questions use, without giving the answers away. */
  readonly glossary: readonly string[];
  readonly rules: { readonly [rule in Rule]: RuleText };
};

/** Returns another example value, in the current language. */
export type NextValue = () => string;

/**
 * A script that runs a cluster until a message reaches the learner's node, and returns the facts from which a
 * question is built.
 */
export type QuizCase<Roles, Result = Situation> = (stage: Stage, roles: Roles) => Promise<Result>;

type QuizDefinition<Roles, Situations, Rule extends string> = {
  /** Starts the protocol, and returns the nodes and values that the cases use. */
  setUp(stage: Stage, nextValue: NextValue, random: RandomState): Promise<Roles>;
  readonly cases: { readonly [Name in keyof Situations]: QuizCase<NoInfer<Roles>, Situations[Name]> };
  /**
   * The questions for each protocol rule. A question is given as a list of alternative case names, from
   * which one is picked at random.
   */
  readonly rules: { readonly [rule in Rule]: readonly (readonly NoInfer<keyof Situations>[])[] };
  /** The id of the lesson that explains each rule. A wrong answer links to it. */
  readonly lessons: { readonly [rule in NoInfer<Rule>]: string };
  readonly text: ReadonlySignal<
    NoInfer<
      QuizOverview<Rule> & {
        readonly questions: {
          readonly [Name in keyof Situations]: (facts: Situations[Name]) => QuestionText;
        };
      }
    >
  >;
  renderFigure?(situation: NoInfer<Situations[keyof Situations]>): ComponentChildren;
};

/** One question, in the language in which it was generated. `answer` is a key of `choices`. */
export type Question = QuestionText & {
  readonly rule: RuleText & { readonly id: string };
  readonly answer: string;
  readonly figure: ComponentChildren;
};

/** A quiz in which the learner plays one node and chooses its response to each incoming message. */
export type Quiz = {
  readonly text: ReadonlySignal<QuizOverview>;
  /** The id of the lesson that explains each rule. */
  readonly lessons: { readonly [rule: string]: string };
  /** Runs the protocol and returns the questions. The same seed gives the same questions in any language. */
  generate(seed: number): Promise<readonly Question[]>;
};

/**
 * Defines a quiz. The types ensure that there is text for every rule and for the result of every case.
 */
export function defineQuiz<
  Roles,
  Situations extends { readonly [Name in keyof Situations]: Situation },
  Rule extends string,
>({ setUp, cases, rules, lessons, text, renderFigure }: QuizDefinition<Roles, Situations, Rule>) {
  /** Runs one case in a new cluster. */
  const play = async (name: keyof Situations, random: RandomState): Promise<Situations[keyof Situations]> => {
    const stage = createQuizStage(random);
    return cases[name](stage, await setUp(stage, cycleExampleValues(random), random));
  };
  const generate: Quiz['generate'] = async (seed) => {
    const random = seedRandom(seed, 'quiz');
    const selected = (Object.keys(rules) as Rule[]).flatMap((rule) =>
      rules[rule].map((names) => ({ rule, name: pickRandom(random, names) })),
    );
    const questions: Question[] = [];
    for (const { rule, name } of shuffled(random, selected)) {
      const situation = await play(name, random);
      questions.push({
        ...text.peek().questions[name](situation),
        rule: { id: rule, ...text.peek().rules[rule] },
        answer: situation.answer,
        figure: renderFigure?.(situation),
      });
    }
    return questions;
  };
  return { text, lessons, generate, play };
}

function cycleExampleValues(random: RandomState): NextValue {
  const values = shuffled(random, Object.values(quizText.peek().values));
  let count = 0;
  return () => values[count++ % values.length] ?? '';
}
