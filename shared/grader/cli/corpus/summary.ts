import type { Program } from './programs.js';
import type { Outcome } from './trial.js';

type Report = Pick<Outcome, 'verdict'> & { readonly program: Pick<Program, 'kind'> };

export const summaryColumns = [
  'Correct accepted',
  'Handwritten detected',
  'Generated detected',
  'Detection rate',
  'Generated, not shown to be wrong',
];

/** A mutation counts as wrong only if some schedule shows it, because many mutations are harmless. */
export function classify({ program: { kind }, verdict }: Report) {
  if (kind === 'correct') return verdict === 'passed' ? 'accepted' : 'rejected';
  if (verdict === 'failed') return 'detected';
  return kind === 'handwritten' || verdict === 'failedLater' ? 'missed' : 'survived';
}

/** Returns one cell for each of the `summaryColumns`. */
export function summarise(reports: readonly Report[]): string[] {
  const count = (result: ReturnType<typeof classify>, kind?: Program['kind']) =>
    reports.filter((report) => classify(report) === result && (!kind || report.program.kind === kind)).length;
  const formatShare = (right: number, wrong: number) => `${right} of ${right + wrong}`;
  const wrongCount = count('detected') + count('missed');
  return [
    formatShare(count('accepted'), count('rejected')),
    formatShare(count('detected', 'handwritten'), count('missed', 'handwritten')),
    formatShare(count('detected', 'generated'), count('missed', 'generated')),
    wrongCount === 0 ? '-' : `${((100 * count('detected')) / wrongCount).toFixed(1)}%`,
    String(count('survived')),
  ];
}
