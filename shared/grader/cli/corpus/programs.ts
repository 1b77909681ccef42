import { Argument } from 'commander';
import { type Corpus, readMistake, readStyle } from '../../corpus/corpus.js';
import { listAssignments } from '../../src/assignments/index.js';

export const programKinds = ['correct', 'handwritten', 'generated'] as const;

/** A solution with which an assignment's tests are measured. */
export type Program = {
  readonly assignment: string;
  readonly kind: (typeof programKinds)[number];
  readonly name: string;
  readonly source: string;
  /** The id of a test that is known to detect the program's mistake. */
  readonly test?: string;
};

const ids = listAssignments('en').map(({ id }) => id);

export const assignmentsArgument = new Argument('[assignments...]', 'built-in assignments')
  .choices(ids)
  .default(ids, 'all');

/** Lists the reference solution, and then the other correct solutions. */
export function listCorrect(assignment: string, { correct }: Pick<Corpus, 'correct'>): Program[] {
  return Object.entries({ reference: [], ...correct }).map(([name, style]) => ({
    assignment,
    kind: 'correct',
    name,
    source: readStyle(assignment, style),
  }));
}

export function listHandwritten(assignment: string, corpus: Corpus): Program[] {
  return Object.entries(corpus.mistakes).map(([name, mistake]) => ({
    assignment,
    kind: 'handwritten',
    name,
    source: readMistake(assignment, corpus, mistake),
    test: mistake.test,
  }));
}

/** Lists the mutations of correct solutions. A line that several of them share is mutated only in the first. */
export async function listGenerated(correct: readonly Program[]): Promise<Program[]> {
  // Loading the parser would slow down every other command.
  const { listMutations } = await import('../../corpus/mutations.js');
  const earlierLines = new Set<string | undefined>();
  return correct.flatMap((program) => {
    const lines = program.source.split('\n');
    const mutations = listMutations(program.source).filter(({ line }) => !earlierLines.has(lines[line - 1]));
    for (const line of lines) earlierLines.add(line);
    return mutations.map(
      ({ line, column, change, source }): Program => ({
        ...program,
        kind: 'generated',
        name: `${program.name}:${line}:${column} ${change}`,
        source,
      }),
    );
  });
}
