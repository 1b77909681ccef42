import type { Experiment } from './experiment.js';
import { experiments, identify } from './experiments.js';
import { isRepair, type Repair, type Step } from './steps.js';
import { findSpread } from './table-facts.js';
import type { TableState } from './table-state.js';

export type Suggestion = {
  readonly experiment: Experiment;
  readonly step: Step;
  /** True if something that the table has done would spoil the experiment. The card then asks for nothing. */
  readonly isSpoiled: boolean;
};

/** Returns the experiments that can have an outcome under the running protocol. */
export function listRunnable({ protocol }: TableState): readonly Experiment[] {
  return experiments.filter((each) => (each.protocol ?? protocol) === protocol);
}

/** Returns the ids of the experiments that are done in this state, and that no record has yet. */
export function listNewlyDone(table: TableState): readonly string[] {
  return listRunnable(table)
    .filter((each) => !table.finished.includes(identify(each)) && each.findOutcome(table) !== null)
    .map(identify);
}

/**
 * Returns the first open experiment of the running protocol that the table's faults do not spoil, with its next step.
 * If they spoil all, it returns the first. Other protocols come last, so a table that has chosen one is not sent back
 * to Raft. Returns null if no experiment is left.
 */
export function chooseSuggestion(recorded: TableState): Suggestion | null {
  // The records follow a moment later, and a spare's tab cannot write one.
  const table = { ...recorded, finished: [...recorded.finished, ...listNewlyDone(recorded)] };
  const open = experiments.filter((experiment) => isOpen(experiment, table));
  // An experiment whose fault is present cannot wait.
  const urgent = open.filter(({ follows, isUnderWay }) => follows !== undefined || isUnderWay?.(table));
  const own = [...urgent, ...open.filter(({ protocol }) => protocol === table.protocol)];
  // Every other experiment would undo the rules that the teacher has set.
  const eligible =
    table.areRulesLocked && table.changedRules
      ? urgent.filter(({ question }) => question === 'changeRule')
      : own.length > 0
        ? own
        : open.slice(0, 1);
  const candidates = eligible.map((each) => suggest(each, table));
  const chosen = candidates.find(({ isSpoiled }) => !isSpoiled) ?? candidates[0];
  if (chosen === undefined) return null;
  // A pause is the easiest way to crash a sender between two of its messages.
  const canInterrupt = chosen.step.kind === 'crash' && findSpread(table)?.isUnderWay === true;
  return table.isPaused && !canInterrupt ? { ...chosen, step: { kind: 'paused' } } : chosen;
}

/** Returns the ids that skipping a suggestion finishes. Declining another protocol skips all of its experiments. */
export function listSkipped({ experiment, step }: Suggestion): readonly string[] {
  const isSkipped = (each: Experiment): boolean =>
    each.protocol === experiment.protocol &&
    ((step.kind === 'switch' && each.protocol !== null) ||
      each === experiment ||
      each.follows === experiment.question);
  return experiments.filter(isSkipped).map(identify);
}

function isOpen({ protocol, question, follows, isPossible }: Experiment, table: TableState): boolean {
  const { finished } = table;
  return (
    !finished.includes(identify({ protocol, question })) &&
    (follows === undefined ||
      (protocol === table.protocol && finished.includes(identify({ protocol, question: follows })))) &&
    (isPossible?.(table) ?? true)
  );
}

function suggest(experiment: Experiment, table: TableState): Suggestion {
  const { protocol, follows, needs, act } = experiment;
  if (needs.length === 0) return { experiment, step: act(table), isSpoiled: false };
  if (protocol !== null && protocol !== table.protocol)
    return { experiment, step: { kind: 'switch', protocol }, isSpoiled: false };
  const unmet = needs.flatMap((need) => need(table) ?? []);
  const [first] = unmet;
  if (first !== undefined)
    return isRepair(first)
      ? setUp(experiment, unmet.filter(isRepair))
      : { experiment, step: first, isSpoiled: first.kind === 'return' };
  const step = act(table);
  // A node's return is the action only of an experiment that repairs a fault.
  if (follows === undefined && step.kind === 'restart') return setUp(experiment, [step]);
  return { experiment, step, isSpoiled: follows === undefined && step.kind === 'return' };
}

function setUp(experiment: Experiment, all: readonly Repair[]): Suggestion {
  const byKind = new Map(all.map((repair) => [repair.kind, repair]));
  // A new run has none of the other faults.
  const startOver = byKind.get('restoreRules') ?? byKind.get('startOver');
  const repairs = startOver ? [startOver] : [...byKind.values()];
  return { experiment, step: { kind: 'setUp', repairs }, isSpoiled: true };
}
