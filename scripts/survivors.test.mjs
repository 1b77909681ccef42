import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { describe, expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';
import { formatMutationScores, formatSurvivingMutants } from './survivors/report.mjs';
import { collectTests, runTest, vitestApiSubset } from './survivors/tests.mjs';

const source = 'const a = 1;\nif (a < 2 &&\n  a > 0) go();\n';

/**
 * @param {string} status
 * @param {number} line
 * @param {number} column
 * @param {number} endLine
 * @param {number} endColumn
 */
const mutant = (status, line, column, endLine, endColumn) => ({
  status,
  location: { start: { line, column }, end: { line: endLine, column: endColumn } },
  replacement: 'false',
});

describe('the mutation report', () => {
  const report = {
    files: {
      'a.ts': {
        source,
        mutants: [
          mutant('NoCoverage', 3, 10, 3, 14),
          mutant('Survived', 2, 5, 3, 8),
          mutant('Killed', 2, 5, 2, 10),
          mutant('Timeout', 2, 5, 2, 10),
          mutant('Ignored', 1, 1, 1, 5),
        ],
      },
      'b.ts': { source, mutants: [mutant('Killed', 1, 1, 1, 5)] },
    },
  };

  it('lists each surviving mutant with its location, original code and replacement', () => {
    expect(formatSurvivingMutants(report).split('\n')).toEqual([
      'a.ts:2: a < 2 && a > 0  →  false',
      'a.ts:3: go()  →  false  (no test runs it)',
    ]);
  });

  it('counts mutants per file and in total, excluding ignored ones', () => {
    expect(formatMutationScores(report).split('\n')).toEqual([
      ' 50 %        2 of 4  a.ts',
      '100 %        1 of 1  b.ts',
      ' 60 %        3 of 5  total',
    ]);
  });
});

describe('the Vitest substitute for mutation testing', () => {
  it('runs beforeEach and afterEach hooks, and runs table tests once per row', async () => {
    /** @type {unknown[]} */
    const done = [];
    const tests = await collectTests(async () => {
      vitestApiSubset.beforeEach(() => done.push('before'));
      vitestApiSubset.describe('a suite', () => {
        vitestApiSubset.afterEach(() => done.push('after'));
        vitestApiSubset.it.each([1, [2, 3]])('adds', (...row) => done.push(row));
        vitestApiSubset.it('fails', () => vitestApiSubset.expect(1).toBe(2));
      });
    });
    expect(tests.map(({ name }) => name)).toEqual(['a suite adds (1)', 'a suite adds (2)', 'a suite fails']);
    const [first, second, third] = tests;
    if (!first || !second || !third) throw new Error('Expected three tests.');
    await runTest(first);
    await runTest(second);
    await expect(runTest(third)).rejects.toThrow('expected 1 to be 2');
    expect(done).toEqual(['before', [1], 'after', 'before', [2, 3], 'after', 'before', 'after']);
  });
});

describe('npm run survivors', () => {
  it.each([
    [['--folder', 'raff'], '--folder must be one of '],
    [['--folder', 'raft', '--workers', '0'], '--workers must be a positive integer'],
  ])('rejects the arguments %j with an explanation', (args, message) => {
    const script = path.join(repositoryRoot, 'scripts', 'survivors.mjs');
    const { status, stderr } = spawnSync(process.execPath, [script, ...args], { encoding: 'utf8' });
    expect(status).toBe(1);
    expect(stderr).toContain(`error: ${message}`);
  });
});
