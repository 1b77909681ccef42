// Counts test results. A stage that produces no report counts as failed.

/** @typedef {{ readonly passed: number, readonly failed: number }} Counts */

/**
 * Returns the numbers of passed and failed tests for a stage of `npm test` that only has an exit code. The
 * stage counts as one test.
 * @param {number} exitCode
 * @returns {Counts}
 */
export function getCountsFromExitCode(exitCode) {
  return exitCode === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 };
}

/**
 * Returns the numbers of passed and failed tests in a Vitest JSON report. A file that failed before its tests
 * could run counts as one failure.
 * @param {unknown} report the parsed report, undefined when there is none
 * @param {number} exitCode Vitest's
 * @returns {Counts}
 */
export function getCountsFromVitestReport(report, exitCode) {
  const { numPassedTests, numFailedTests, testResults } = /** @type {VitestReport} */ (report ?? {});
  const broken = Array.isArray(testResults)
    ? testResults.filter((file) => file.status === 'failed' && !file.assertionResults?.some(isFailed)).length
    : 0;
  return withImplicitFailure(toCount(numPassedTests), toCount(numFailedTests) + broken, exitCode);
}

/**
 * Returns the numbers of passed and failed tests in a Playwright JSON report. A test that passed only on a
 * retry counts as failed.
 * @param {unknown} report the parsed report, undefined when there is none
 * @param {number} exitCode Playwright's
 * @returns {Counts}
 */
export function getCountsFromPlaywrightReport(report, exitCode) {
  const { stats, errors } = /** @type {PlaywrightReport} */ (report ?? {});
  const failed =
    toCount(stats?.unexpected) + toCount(stats?.flaky) + (Array.isArray(errors) ? errors.length : 0);
  return withImplicitFailure(toCount(stats?.expected), failed, exitCode);
}

/**
 * @param {readonly Counts[]} counts
 * @returns {Counts}
 */
export function sumTestCounts(counts) {
  return counts.reduce((a, b) => ({ passed: a.passed + b.passed, failed: a.failed + b.failed }), {
    passed: 0,
    failed: 0,
  });
}

/**
 * Formats the numbers of passed and failed tests as the last line that `npm test` prints.
 * @param {Counts} counts
 */
export function formatTestCounts({ passed, failed }) {
  return `${passed} passed, ${failed} failed`;
}

/**
 * Returns the test counts of one stage of `npm test`. If the stage ran no tests, or exited with an error
 * without reporting a failure, it counts one failure.
 * @param {number} passed
 * @param {number} failed
 * @param {number} exitCode
 */
function withImplicitFailure(passed, failed, exitCode) {
  const isUnexplained = failed === 0 && (exitCode !== 0 || passed === 0);
  return { passed, failed: isUnexplained ? 1 : failed };
}

/** @param {unknown} value */
function toCount(value) {
  return typeof value === 'number' && Number.isFinite(value) ? value : 0;
}

/** @param {{ readonly status?: string }} assertion */
function isFailed({ status }) {
  return status === 'failed';
}

/**
 * @typedef {object} VitestReport
 * @property {number} [numPassedTests]
 * @property {number} [numFailedTests]
 * @property {readonly { readonly status?: string, readonly assertionResults?: readonly { readonly status?: string }[] }[]} [testResults]
 *
 * @typedef {object} PlaywrightReport
 * @property {{ readonly expected?: number, readonly unexpected?: number, readonly flaky?: number }} [stats]
 * @property {readonly unknown[]} [errors]
 */
