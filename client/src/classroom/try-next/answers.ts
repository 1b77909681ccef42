import { quoteUserText } from '../../ui/redaction/redact.js';
import { listRunnable, type Suggestion } from './choose-suggestion.js';
import type { Question } from './experiment.js';
import { identify } from './experiments.js';
import { isWaiting } from './steps.js';
import type { TableState } from './table-state.js';
import { tryNextText } from './text.js';

type Answer = {
  readonly question: Question;
  readonly value: string;
  /** The state in which this page saw the outcome. A record does not count, because it may be a skip. */
  readonly table: TableState;
  /** The first step that the card has asked a member to take since, as JSON. The answer goes once the table has begun it. */
  readonly nextStep: string | null;
};

/** What a card remembers in order to answer each question once. */
export type AnswerState = {
  /** The experiments that were finished when the card appeared, or that it has answered. */
  readonly answered: readonly string[];
  readonly latest: Answer | null;
};

/** Returns the state after a card has seen a table. `shown` is null unless the card shows that table's suggestion. */
export function trackAnswer(
  before: AnswerState | null,
  shown: Suggestion | null,
  table: TableState,
): AnswerState {
  let { answered, latest } = before ?? { answered: table.finished, latest: null };
  for (const experiment of listRunnable(table)) {
    const { question, findOutcome } = experiment;
    const outcome = answered.includes(identify(experiment)) ? null : findOutcome(table);
    if (outcome === null) continue;
    answered = [...answered, identify(experiment)];
    if (question in tryNextText.value.answers) latest = { question, ...outcome, table, nextStep: null };
  }
  if (latest?.table.run !== table.run || latest.table.isViolated !== table.isViolated)
    return { answered, latest: null };
  if (shown === null) return { answered, latest };
  const step = isWaiting(shown.step) ? null : JSON.stringify(shown.step);
  const nextStep = latest.nextStep ?? step;
  return { answered, latest: nextStep === step ? { ...latest, nextStep } : null };
}

/** Returns the answer to the question that the table has just settled, or null if there is none to show. */
export function describeAnswer(state: AnswerState | null): string | null {
  if (!state?.latest) return null;
  const { question, value, table } = state.latest;
  const describe = tryNextText.value.answers[question];
  return describe?.(value && quoteUserText(value), table.quorum, table.voters.length) ?? null;
}
