// Formats Stryker's report (the mutation testing elements schema) as plain text.

/**
 * @typedef {{ line: number, column: number }} Position both from 1
 * @typedef {object} Mutant
 * @property {string} status `Killed`, `Timeout`, `Survived`, `NoCoverage` (no test runs it), or another status, which is ignored
 * @property {{ start: Position, end: Position }} location
 * @property {string} [replacement]
 * @typedef {{ files: Readonly<Record<string, { source: string, mutants: readonly Mutant[] }>> }} Report
 */

const killed = ['Killed', 'Timeout', 'RuntimeError'];
const alive = ['Survived', 'NoCoverage'];
const maxLength = 100;

/**
 * Formats the share of killed mutants, with one line per file and a total.
 * @param {Report} report
 */
export function formatMutationScores({ files }) {
  const rows = Object.entries(files)
    .map(([file, { mutants }]) => ({
      file,
      dead: mutants.filter(({ status }) => killed.includes(status)).length,
      all: mutants.filter(({ status }) => killed.includes(status) || alive.includes(status)).length,
    }))
    .filter(({ all }) => all > 0);
  /** @param {'dead' | 'all'} key */
  const total = (key) => rows.reduce((sum, row) => sum + row[key], 0);
  return [...rows, { file: 'total', dead: total('dead'), all: total('all') }]
    .map(({ file, dead, all }) => {
      // Round down, so that 100 % means that no mutant survived.
      const share = all === 0 ? 100 : Math.floor((100 * dead) / all);
      return `${String(share).padStart(3)} %  ${`${dead} of ${all}`.padStart(12)}  ${file}`;
    })
    .join('\n');
}

/**
 * Formats one line per surviving mutant, with its location, original code and replacement.
 * @param {Report} report
 */
export function formatSurvivingMutants({ files }) {
  return Object.entries(files)
    .flatMap(([file, { source, mutants }]) =>
      mutants
        .filter(({ status }) => alive.includes(status))
        .sort((a, b) => a.location.start.line - b.location.start.line)
        .map(({ status, location, replacement = '' }) => {
          const change = `${shorten(textAt(source, location))}  →  ${shorten(replacement)}`;
          return `${file}:${location.start.line}: ${change}${status === 'NoCoverage' ? '  (no test runs it)' : ''}`;
        }),
    )
    .join('\n');
}

/**
 * @param {string} source
 * @param {Mutant['location']} location
 */
function textAt(source, { start, end }) {
  const lines = source.split('\n').slice(start.line - 1, end.line);
  const last = lines.length - 1;
  return lines
    .map((line, index) =>
      line.slice(index === 0 ? start.column - 1 : 0, index === last ? end.column - 1 : undefined),
    )
    .join(' ');
}

/** @param {string} text */
function shorten(text) {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.length > maxLength ? `${line.slice(0, maxLength - 1)}…` : line;
}
