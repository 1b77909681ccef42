// A minimal substitute for Vitest during mutation testing. Vitest takes a second to start, and this starts
// immediately.
import { expect } from 'vitest';

/**
 * @typedef {() => unknown} Body
 * @typedef {{ name: string, outer: Suite | undefined, beforeEach: Body[], afterEach: Body[] }} Suite
 * @typedef {{ name: string, suite: Suite, body: Body }} Test
 */

/** @type {Test[]} */
let collected = [];
/** @type {Suite} */
let suite = emptySuite('', undefined);

/**
 * Loads a test file and returns the tests that it defines.
 * @param {() => Promise<unknown>} load
 */
export async function collectTests(load) {
  collected = [];
  suite = emptySuite('', undefined);
  await load();
  return collected;
}

/**
 * Runs one test with its `beforeEach` and `afterEach` hooks. Rethrows the test's error.
 * @param {Test} test
 */
export async function runTest(test) {
  /** @type {Suite[]} */
  const suites = [];
  for (let at = /** @type {Suite | undefined} */ (test.suite); at; at = at.outer) suites.unshift(at);
  for (const body of suites.flatMap(({ beforeEach }) => beforeEach)) await body();
  try {
    await test.body();
  } finally {
    for (const body of suites.reverse().flatMap(({ afterEach }) => afterEach)) await body();
  }
}

/**
 * @param {string} name
 * @param {Suite | undefined} outer
 * @returns {Suite}
 */
function emptySuite(name, outer) {
  return { name: outer?.name ? `${outer.name} ${name}` : name, outer, beforeEach: [], afterEach: [] };
}

/**
 * @param {string} name
 * @param {Body} define
 */
function describe(name, define) {
  const outer = suite;
  suite = emptySuite(name, outer);
  define();
  suite = outer;
}

/**
 * Registers a test. Vitest's timeout argument is ignored, because Stryker has its own limits.
 * @param {string} name
 * @param {Body} body
 */
function it(name, body) {
  collected.push({ name: suite.name ? `${suite.name} ${name}` : name, suite, body });
}

/**
 * Implements `.each`: defines a test or suite for each row of a table. Placeholders in names are not
 * expanded.
 * @param {(name: string, body: Body) => void} define
 */
const each =
  (define) =>
  /** @param {readonly unknown[]} rows */
  (rows) =>
  /**
   * @param {string} name
   * @param {(...row: unknown[]) => unknown} body
   */
  (name, body) => {
    for (const [index, row] of rows.entries())
      define(`${name} (${index + 1})`, () => body(...(Array.isArray(row) ? row : [row])));
  };

/** A minimal implementation of the parts of Vitest's API that the mutation-tested code's tests use. */
export const vitestApiSubset = {
  expect,
  describe: Object.assign(describe, { each: each(describe) }),
  it: Object.assign(it, { each: each(it) }),
  test: Object.assign(it, { each: each(it) }),
  /** @param {Body} body */
  beforeEach: (body) => void suite.beforeEach.push(body),
  /** @param {Body} body */
  afterEach: (body) => void suite.afterEach.push(body),
};
