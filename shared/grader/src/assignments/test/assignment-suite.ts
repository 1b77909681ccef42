import { forEachSeed, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { expect, it } from 'vitest';
import { type Corpus, type Edits, readMistake, readStyle, type Style } from '../../../corpus/corpus.js';
import { loadEngine, readExample } from '../../../testing/programs.js';
import { assignmentsText, type Failure, findAssignment, Tester } from '../index.js';

export function editReference(id: string, edits: Edits): string {
  return readStyle(id, edits);
}

export async function createTester(id: string, source: string, isGrading = true) {
  const assignment = findAssignment(id, 'en');
  if (assignment === null) throw new RangeError(`there is no assignment ${id}`);
  const text = assignmentsText.en.harness;
  const tester = await Tester.create({ engine: await loadEngine(), assignment, source, text, isGrading });
  /**
   * Runs one test or all of them, and returns the first failure. With `seeds`, each test runs once per seed.
   * Rejects if nothing fails but a test is inconclusive.
   */
  const findFailure = async (only?: string, seeds?: readonly number[]): Promise<Failure | null> => {
    const tests = assignment.tests.filter((test) => only === undefined || test.id === only);
    if (tests.length === 0) throw new RangeError(`${id} has no test ${only}`);
    const inconclusive: string[] = [];
    for (const test of tests) {
      const { nodeCounts } = test;
      const kept = seeds?.map((seed) => ({
        seed,
        nodeCount: nodeCounts[(seed - 1) % nodeCounts.length] ?? nodeCounts[0],
      }));
      const { failure, missed } = await tester.runTest(kept ? { ...test, runs: 0, kept } : test);
      if (failure !== null) return failure;
      if (missed !== null) inconclusive.push(`${test.id}: ${missed}`);
    }
    expect(inconclusive).toEqual([]);
    return null;
  };
  return { tester, findFailure };
}

/** Tests that correct programs pass an assignment, and that its starter code and typical mistakes fail. */
export function testAssignment(id: string, corpus: Corpus): void {
  const select = <Case>(all: Record<string, Case>) =>
    Object.entries(all).filter(([name]) => isFull || (corpus.quick?.includes(name) ?? true));

  it.each<[string, Style]>([['the reference solution', []], ...select(corpus.correct)])(
    'accepts %s',
    async (_, style) => {
      const { findFailure } = await createTester(id, readStyle(id, style));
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

  // A change to a test or to the random faults can turn a kept schedule into an ordinary one.
  for (const test of (isFull && findAssignment(id, 'en')?.tests) || [])
    it.each(test.kept ?? [])(
      `exposes a mistake with the kept schedule $seed of ${test.id}`,
      async (schedule) => {
        const verdicts: string[] = [];
        for (const mistake of Object.values(corpus.mistakes).filter((each) => each.test === test.id)) {
          const { tester } = await createTester(id, readMistake(id, corpus, mistake));
          verdicts.push((await tester.runTest({ ...test, runs: 0, kept: [schedule] })).verdict);
        }
        expect(verdicts).toContain('failed');
      },
    );

  it.each(select(corpus.mistakes))('reports %s', async (_, mistake) => {
    const { tester, findFailure } = await createTester(id, readMistake(id, corpus, mistake));
    const failure = await findFailure(mistake.test);
    expect(`${failure?.violation.title}: ${failure?.violation.explanation}`).toMatch(mistake.report);
    if (isFull && failure?.kind === 'liveness')
      expect((await tester.replay(failure.spec)).failure?.cause?.reason).not.toBe('unknown');
  });
}
