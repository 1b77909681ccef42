import { expect, it } from 'vitest';
import { loadEngine, readExample } from '../../../testing/programs.js';
import { forEachSeed, listSeeds } from '../../../testing/seeds.js';
import { isFull } from '../../../testing/suite.js';
import { assignmentsText, type Failure, findAssignment, Tester } from '../index.js';

/** Replacements in the reference solution's source. Each must match. */
export type Edits = readonly (readonly [from: string | RegExp, to: string])[];

export type Mistake = {
  readonly edits: Edits;
  /**
   * The id of the first assignment test that this mistake fails. Earlier tests run only in the full suite.
   */
  readonly test: string;
  /** Matches the violation's title and explanation. */
  readonly report: RegExp;
};

export function editReference(id: string, edits: Edits): string {
  return edits.reduce(
    (source, [from, to]) => {
      expect(source).toMatch(from);
      return source.replace(from, to);
    },
    readExample(`${id}.ts`),
  );
}

export async function createTester(id: string, source: string, isGrading = true) {
  const assignment = findAssignment(id, 'en');
  if (assignment === null) throw new RangeError(`there is no assignment ${id}`);
  const text = assignmentsText.en.harness;
  const tester = await Tester.create({ engine: await loadEngine(), assignment, source, text, isGrading });
  const findFailure = async (only?: string, seeds?: readonly number[]): Promise<Failure | null> => {
    for (const test of assignment.tests.filter((test) => only === undefined || test.id === only)) {
      const { failure } = await tester.runTest(test, { seeds });
      if (failure !== null) return failure;
    }
    return null;
  };
  return { tester, findFailure };
}

/** Tests that correct programs pass an assignment, and that its starter code and typical mistakes fail. */
export function testAssignment(
  id: string,
  cases: {
    readonly correct: Record<string, Edits>;
    readonly mistakes: Record<string, Mistake>;
    /** The names of the cases that the default suite runs, if not all. The full suite runs every case. */
    readonly quick?: readonly string[];
  },
): void {
  const select = <Case>(all: Record<string, Case>) =>
    Object.entries(all).filter(([name]) => isFull || (cases.quick?.includes(name) ?? true));

  it.each<[string, Edits]>([['the reference solution', []], ...select(cases.correct)])(
    'accepts %s',
    async (_, edits) => {
      const { findFailure } = await createTester(id, editReference(id, edits));
      await forEachSeed(listSeeds([1], 10), async (seed) => {
        expect(await findFailure(undefined, [seed])).toBeNull();
      });
    },
  );

  if (isFull)
    it('accepts the reference solution in the runs that students get by default', async () => {
      const { findFailure } = await createTester(id, editReference(id, []));
      expect(await findFailure()).toBeNull();
    });

  it('loads and rejects the starter code', async () => {
    const { findFailure } = await createTester(id, readExample(`starters/${id}.js`));
    expect(await findFailure()).not.toBeNull();
  });

  it.each(select(cases.mistakes))('reports %s', async (_, { edits, test, report }) => {
    const { findFailure } = await createTester(id, editReference(id, edits));
    const failure = await findFailure(isFull ? undefined : test);
    expect(`${failure?.violation.title}: ${failure?.violation.explanation}`).toMatch(report);
    expect(failure?.spec.test).toBe(test);
  });
}
