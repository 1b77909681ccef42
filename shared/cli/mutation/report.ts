import type { BaseMutant } from '../../mutants/index.js';
import { formatMarkdownTable } from '../output.js';

/** The result of simulating one mutant. `--json` prints it as it is. */
export type MutantResult = {
  readonly name: string;
  /** `wrong-invariant` means that the mutant was detected, but by none of the expected invariants. */
  readonly verdict: 'found' | 'wrong-invariant' | 'not-found';
  /** The name of the violated invariant, or null if there was no violation. `reason` describes the violation. */
  readonly invariant: string | null;
  readonly reason: string;
  /** The seed with the violation, or null if there was none. */
  readonly seed: number | null;
  readonly seconds: number;
};

export type MutantOutcome = { readonly mutant: BaseMutant; readonly result: MutantResult };

const columns = ['mutant', 'what it breaks', 'found by', 'seed / bound', 'nodes', 'seconds'];

/** Formats the results as a Markdown table. */
export function formatMutantsTable(outcomes: readonly MutantOutcome[]): string {
  const rows = outcomes.map(({ mutant, result: { invariant, seed, seconds } }) => [
    `\`${mutant.name}\``,
    mutant.description,
    invariant === null ? 'nothing' : `\`${invariant}\``,
    `${seed ?? '-'} / ${mutant.maxSeeds}`,
    mutant.nodes ?? '-',
    seconds.toFixed(1),
  ]);
  return formatMarkdownTable(columns, rows);
}

/** Returns a message if the mutant was not detected as expected, and otherwise null. */
export function describeUnexpectedResult({ mutant, result }: MutantOutcome): string | null {
  const { name, verdict, invariant, seed, reason } = result;
  const expected = mutant.foundBy.join(' or ');
  switch (verdict) {
    case 'found':
      return null;
    case 'not-found':
      return `${name}: no violation in ${mutant.maxSeeds} seeds; expected ${expected}`;
    case 'wrong-invariant':
      return `${name}: seed ${seed} violated ${invariant} instead of ${expected}: ${reason}`;
  }
}
