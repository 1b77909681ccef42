import type { FindOutcome } from './outcomes.js';
import type { Need, Step } from './steps.js';
import type { TableState } from './table-state.js';
import type { tryNextText } from './text.js';

/** The key of an experiment's question. It is unique within a protocol. */
export type Question = keyof typeof tryNextText.value.questions;

export type Experiment = {
  /** The protocol that it runs under, or null if any will do. */
  readonly protocol: string | null;
  readonly question: Question;
  /** The experiment whose fault this one repairs. This one is suggested only after that one, and while the fault lasts. */
  readonly follows?: Question;
  /** Returns whether the table has brought about its fault. It then comes before the running protocol's experiments. */
  readonly isUnderWay?: (table: TableState) => boolean;
  readonly isPossible?: (table: TableState) => boolean;
  /** The conditions without which its action would have another outcome. They leave its own fault alone. */
  readonly needs: readonly Need[];
  /** Returns its next step, once those conditions hold. */
  readonly act: (table: TableState) => Step;
  readonly findOutcome: FindOutcome;
};
