import type { ByzantineStrategy } from '@quorate/runtime/faults';

/**
 * The values from a run that are inserted into a lesson step's text. Node ids are displayed as the nodes'
 * names, and all other strings are formatted as commands.
 */
export type Facts = { readonly [name: string]: string | number | readonly string[] };

/**
 * An action, such as closing a tab, that a lesson asks of the students who own `nodes`. If they have not done
 * it when the lesson continues, it is performed automatically.
 */
export type StudentTask = { readonly nodes: readonly string[] } & (
  | { readonly action: 'closeTab' | 'reopenTab' }
  | { readonly action: 'becomeByzantine'; readonly strategy: ByzantineStrategy }
);

/** A node that a lesson crashes. Figures ignore what it reports after `incarnation`. */
export type CrashedNode = { readonly node: string; readonly incarnation: number };

/** A step that a lesson's script has reached. It is plain data, so that it can be sent to other tabs. */
export type Scene<Name = string, StepFacts = Facts> = {
  readonly step: Name;
  readonly facts: StepFacts;
  readonly task?: StudentTask;
  /**
   * The nodes that the script has crashed and not restarted, and those of a `closeTab` task, which may still be
   * running. Present only on a room's tabs, which students can reopen.
   */
  readonly crashed?: readonly CrashedNode[];
};

/**
 * A teacher's replacements for a lesson's text, in which `{name}` stands for a fact. The keys are `STEP.headline`,
 * `STEP.body`, `STEP.question`, `STEP.CHOICE.label`, `STEP.CHOICE.reply` and `explore.takeaway`. A suffix such as
 * `.ko` limits a text to one language.
 */
export type LessonWording = { readonly [key: string]: string };

/** The progress of a room's current lesson. Each tab supplies the built-in text in its own language. */
export type LessonProgress = {
  /** The lesson's id, as in `playground/?lesson=ID`. */
  readonly id: string;
  /** Whether the script is running to the next step, waits for Next, or cannot continue. */
  readonly status: 'running' | 'waiting' | 'interrupted';
  /** The steps reached so far, in order. */
  readonly scenes: readonly Scene[];
  readonly wording?: LessonWording;
  /** The language code of the example commands. Every page's simulations use them. */
  readonly language?: string;
  /** True if every page runs the lesson in a simulated cluster, instead of showing the room's tabs. */
  readonly isSimulated?: boolean;
  /** The number of the step to which a new run is being brought. Until then, `scenes` are those of the old run. */
  readonly replayTo?: number;
  /** The nodes that a delayed step waits for, or that it waited for before the replay. Empty if they are unknown. */
  readonly awaited?: readonly string[];
  /** The nodes that are not chosen as voters for the rest of the lesson. */
  readonly excluded?: readonly string[];
  /** The voters at the latest step on the room's tabs. A replay keeps them, and simulated voters take their names. */
  readonly formerVoters?: readonly string[];
  /** What a replay could not keep, until the next step: the nodes' roles, or a question that is now asked again. */
  readonly changed?: 'roles' | 'question';
};

export type LessonReplay = {
  /** The number of the step, from 1. The earlier steps are fast-forwarded. */
  readonly step: number;
  /** The nodes to continue without. The cluster is simulated if too few remain. */
  readonly without?: readonly string[];
  readonly isSimulated?: boolean;
};

/** What the pages show while a lesson waits. It affects neither the run nor the poll. */
export type LessonView = {
  /** The number of a step that the lesson has reached, from 1. */
  readonly step: number;
  /** The index of the chosen value of the lesson's experiment. A new `serial` plays it again. */
  readonly trial?: { readonly index: number; readonly serial: number; readonly isSkipped: boolean };
};

/** The lesson that a room is being taught. `by` is the tab that runs its script. */
export type LessonInfo = LessonProgress & { readonly by: string; readonly view?: LessonView };

/** A group's place in its assigned lesson. Each page derives everything else from its own simulation. */
export type GroupLessonProgress = {
  /** The number of updates so far. */
  readonly revision: number;
  /** The serial number of the last of the teacher's moves that the group has followed, or 0. */
  readonly move: number;
  /** The number of the step that the group has reached, from 1. */
  readonly step: number;
  /** The highest `step` since the teacher's last move. The questions of earlier steps accept no more answers. */
  readonly furthestStep: number;
  readonly view: LessonView | null;
  /** The members after whom the simulated voters were named when the group last changed its step. */
  readonly formerVoters?: readonly string[];
};
