import type { ReadonlySignal } from '@preact/signals';
import type { Scene } from '../../api/types.js';
import type { Figure } from '../../figure/figure.js';
import type { TracedRun } from '../../figure/traced-run.js';
import type { Stage } from '../stage/stage.js';

export type { Facts, Scene, StudentTask } from '../../api/types.js';

/**
 * The values inserted into a step's text: a string for each key in `Strings`, and a number for each in
 * `Numbers`.
 */
export type NamedFacts<Strings extends string, Numbers extends string = never> = {
  readonly [Name in Strings | Numbers]: Name extends Numbers ? number : string;
};

/** The text of one step. `[label](id)` in the body links to an entry of the glossary. */
export type StepText = {
  /** One sentence above the figure. It is the only text that the projector shows. */
  readonly headline: string;
  /** The step's explanation, in at most 40 words. */
  readonly body: string;
  /** A prediction that the learner makes before the run continues. */
  readonly question?: string;
  /** The answers to the question. The next step shows the `reply` to the learner's choice. */
  readonly choices?: { readonly [id: string]: { readonly label: string; readonly reply: string } };
};

export type ExperimentValue = string | number;
/** What a trial found in its trace. `isViolation` marks an outcome that breaks a guarantee. */
export type ExperimentResult = { readonly isViolation: boolean };

export type ExperimentText<Value = ExperimentValue, Result = ExperimentResult> = {
  /** The name of the control, such as "Ada's clock". */
  readonly label: string;
  /** Returns the name of a target or a slider's position. A rule's switch needs none. */
  formatValue?(value: Value): string;
  /** Returns a few words for the list of trials, and one sentence to show above the figure. */
  describe(result: Result): { readonly summary: string; readonly headline: string };
};

/** The learner's choice in a lesson. Each trial runs the real protocol in a new simulation. */
export type Experiment<Value = ExperimentValue, Result = ExperimentResult> = {
  /** A button for each value, a slider, or a switch whose values are `ruleValues`. */
  readonly control: 'target' | 'slider' | 'rule';
  /** The values on offer. A slider or a switch starts at the first. */
  readonly values: readonly [Value, ...Value[]];
  readonly nodeCount: number;
  /** Sets up the situation, yields once, plays it in slow motion, and returns the outcome that the trace shows. */
  run(stage: Stage, value: Value): AsyncGenerator<void, Result>;
  /** `result` is undefined until the trial has ended. */
  figure(run: TracedRun, value: Value, result: Result | undefined): Figure;
};

export const ruleValues = ['on', 'off'] as const;
export type RuleValue = (typeof ruleValues)[number];

/** The name of the step at which the learner runs the lesson's experiment. */
export const experimentStep = 'explore';

export type LessonText = {
  /** Returns the experiment's text, given the names of its voters. */
  readonly experiment: (names: readonly string[]) => ExperimentText;
  readonly title: string;
  /** One sentence for the table of contents. It names the lesson's terms without answering its question. */
  readonly summary: string;
  /** The paper and section that the lesson is based on. */
  readonly source: string;
  /** Textbook terms for the index in the table of contents, by the name of the step that shows them. */
  readonly keyTerms: { readonly [step: string]: readonly string[] };
  readonly steps: { readonly [step: string]: (facts: never) => StepText };
};

/** What a step displays, apart from its text. */
export type Step<StepFacts = never, Choice = string> = {
  /**
   * Draws the step, also while the cluster is running to it. `facts` is undefined until then, and contains node
   * ids. Only `experimentStep` has no figure.
   */
  figure?(run: TracedRun, facts: StepFacts | undefined): Figure;
  /** The correct choice, if the step has a question. */
  readonly answer?: Choice;
};

/** The function that implements what a lesson teaches. */
export type CodeReference = {
  /** The file's path from the repository's root. */
  readonly path: string;
  readonly functionName: string;
  /** Imports the file as text, with Vite's `?raw` suffix. */
  load(): Promise<{ readonly default: string }>;
};

type StepName<Text extends LessonText> = keyof Text['steps'] & string;
export type FactsOf<Text extends LessonText, Name extends StepName<Text>> =
  Parameters<Text['steps'][Name]> extends [infer StepFacts] ? StepFacts : Record<string, never>;
type ChoiceOf<Text extends LessonText, Name extends StepName<Text>> = string &
  keyof ReturnType<Text['steps'][Name]>['choices'];
type SceneOf<Text extends LessonText> = {
  [Name in StepName<Text>]: Scene<Name, FactsOf<Text, Name>>;
}[StepName<Text>];

type ExperimentOf<Text extends LessonText> =
  ReturnType<Text['experiment']> extends ExperimentText<infer Value, infer Result>
    ? Experiment<unknown extends Value ? RuleValue : Value, Result & ExperimentResult>
    : never;

/** A type that no object satisfies if a key term names a step that does not exist. */
type KeyTermCheck<Text extends LessonText> = Record<Exclude<keyof Text['keyTerms'], StepName<Text>>, never>;

/** A lesson whose steps, facts, answers and key terms the compiler checks against its text. */
export type LessonDefinition<Text extends LessonText> = {
  readonly text: ReadonlySignal<Text>;
  /** Number of nodes that the script needs, including the teacher's. */
  readonly nodeCount: number;
  /** Number of nodes to simulate, if that is more than `nodeCount`. */
  readonly simulatedNodeCount?: number;
  /** Sorts voters by their roles, if those do not follow their positions. Simulations reuse names in this order. */
  readonly rankVoters?: (voters: readonly string[]) => readonly string[];
  readonly code: CodeReference;
  /** The steps in order. There are at most seven, and the last one concludes the lesson. */
  readonly steps: {
    readonly [Name in StepName<Text>]: Step<FactsOf<Text, Name>, ChoiceOf<Text, Name>>;
  } & KeyTermCheck<Text>;
  readonly experiment: ExperimentOf<Text>;
  /** Drives the cluster, and yields once for each step. The run is paused at every step. */
  play(stage: Stage): AsyncGenerator<SceneOf<Text>, void>;
};

/** Any lesson. The same definition runs in a simulation and on a class's tabs. */
export type Lesson = Omit<LessonDefinition<LessonText>, 'steps' | 'play'> & {
  readonly steps: { readonly [step: string]: Step<never, string> };
  play(stage: Stage): AsyncGenerator<Scene, void>;
};

/** Returns the definition unchanged. It exists to infer the types of the steps from the text. */
export function defineLesson<Text extends LessonText>(
  lesson: LessonDefinition<Text>,
): LessonDefinition<Text> {
  return lesson;
}

/** A lesson and its place in the course. */
export type CourseEntry = {
  readonly id: string;
  readonly lesson: Lesson;
  readonly unit: { readonly id: string; readonly lessonCount: number; getTitle(): string };
  /** The lesson's position in its unit, from 1. */
  readonly number: number;
  /** The id of the programming assignment that is linked at the end of the lesson. */
  readonly assignment: string | undefined;
};
