import { describe, expect, it } from 'vitest';
import {
  formatTestCounts,
  getCountsFromExitCode,
  getCountsFromPlaywrightReport,
  getCountsFromVitestReport,
  sumTestCounts,
} from './counts.mjs';

describe('counting tests', () => {
  it('counts a pass-or-fail check as one test', () => {
    expect(getCountsFromExitCode(0)).toEqual({ passed: 1, failed: 0 });
    expect(getCountsFromExitCode(2)).toEqual({ passed: 0, failed: 1 });
  });

  it('reads the counts from a Vitest report', () => {
    const testResults = [
      { status: 'failed', assertionResults: [{ status: 'failed' }, { status: 'passed' }] },
    ];
    expect(getCountsFromVitestReport({ numPassedTests: 7, numFailedTests: 1, testResults }, 1)).toEqual({
      passed: 7,
      failed: 1,
    });
  });

  it('counts a unit test file that could not be loaded as a failure', () => {
    const testResults = [
      { status: 'failed', assertionResults: [] },
      { status: 'passed', assertionResults: [{ status: 'passed' }] },
    ];
    expect(getCountsFromVitestReport({ numPassedTests: 1, numFailedTests: 0, testResults }, 1)).toEqual({
      passed: 1,
      failed: 1,
    });
  });

  it('reads the counts from a Playwright report and treats flaky tests as failed', () => {
    const stats = { expected: 5, unexpected: 2, flaky: 1, skipped: 3 };
    expect(getCountsFromPlaywrightReport({ stats, errors: [] }, 1)).toEqual({ passed: 5, failed: 3 });
  });

  it('counts Playwright errors outside of tests as failures', () => {
    const stats = { expected: 5, unexpected: 0, flaky: 0 };
    expect(getCountsFromPlaywrightReport({ stats, errors: [{ message: 'timed out' }] }, 1)).toEqual({
      passed: 5,
      failed: 1,
    });
  });

  it.each([
    ['a stage that left no report', undefined, 0],
    ['a stage that crashed without a report', undefined, 139],
    ['a report in another shape', { hello: 1 }, 0],
    ['a report of no tests at all', { numPassedTests: 0, numFailedTests: 0, stats: { expected: 0 } }, 0],
  ])('counts one failure for %s', (_what, report, exitCode) => {
    expect(getCountsFromVitestReport(report, exitCode)).toEqual({ passed: 0, failed: 1 });
    expect(getCountsFromPlaywrightReport(report, exitCode)).toEqual({ passed: 0, failed: 1 });
  });

  it('counts one failure for a stage that exits with an error although all its tests passed', () => {
    const report = { numPassedTests: 3, numFailedTests: 0, stats: { expected: 3, unexpected: 0, flaky: 0 } };
    expect(getCountsFromVitestReport(report, 1)).toEqual({ passed: 3, failed: 1 });
    expect(getCountsFromPlaywrightReport(report, 1)).toEqual({ passed: 3, failed: 1 });
  });

  it('adds up the passed and failed tests of all stages for the summary line', () => {
    const counts = [
      { passed: 1, failed: 0 },
      { passed: 40, failed: 2 },
    ];
    expect(formatTestCounts(sumTestCounts(counts))).toBe('41 passed, 2 failed');
    expect(formatTestCounts(sumTestCounts([]))).toBe('0 passed, 0 failed');
  });
});
