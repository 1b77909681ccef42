import type { Mutant, MutantResult } from '../mutants/index.js';

const columns = ['mutant', 'what it breaks', 'found by', 'seed / bound', 'nodes', 'seconds'] as const;

/** Formats the results as a Markdown table, in the order of the mutants. */
export function formatMutantsTable(mutants: readonly Mutant[], findings: readonly MutantResult[]): string {
  const rows = mutants.flatMap((mutant) => {
    const finding = findings.find(({ name }) => name === mutant.name);
    return finding === undefined ? [] : [rowOf(mutant, finding)];
  });
  return [columns, columns.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

function rowOf(
  { name, description, maxSeeds, nodes }: Mutant,
  { invariant, seed, seconds }: MutantResult,
): string[] {
  return [
    `\`${name}\``,
    description,
    invariant === null ? 'nothing' : `\`${invariant}\``,
    `${seed ?? '-'} / ${maxSeeds}`,
    String(nodes),
    seconds.toFixed(1),
  ];
}

/** Returns a message if the mutant was not detected as expected, and otherwise null. */
export function describeUnexpectedResult(
  { maxSeeds, foundBy }: Mutant,
  finding: MutantResult,
): string | null {
  const { name, verdict, invariant, seed, reason } = finding;
  switch (verdict) {
    case 'found':
      return null;
    case 'not-found':
      return `${name}: no violation in ${maxSeeds} seeds; expected ${foundBy.join(' or ')}`;
    case 'wrong-invariant':
      return `${name}: seed ${seed} violated ${invariant} instead of ${foundBy.join(' or ')}: ${reason}`;
  }
}
