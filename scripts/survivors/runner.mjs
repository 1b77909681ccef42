// A Stryker test runner that runs a folder's tests in-process, so that each mutant costs only the tests that
// cover it. Stryker's own Vitest runner restarts Vitest for each mutant, which is several times slower.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import * as fastCheck from 'fast-check';
import { createServer, createServerModuleRunner } from 'vite';
import { ESModulesEvaluator } from 'vite/module-runner';
import { collectTests, runTest, vitestApiSubset } from './tests.mjs';

/**
 * @typedef {import('./tests.mjs').Test & { id: string, file: string, ms: number }} KnownTest `ms` is CPU time
 * @typedef {{ id: string, name: string, fileName: string, timeSpentMs: number, status: 0 | 1, failureMessage?: string }} Result
 * @typedef {object} Switches Stryker's global state in the mutated code: the active mutant and the coverage
 * @property {string | undefined} [activeMutant]
 * @property {string} [currentTestId]
 * @property {{ perTest: Record<string, unknown> }} [mutantCoverage]
 * @property {number | undefined} [hitCount] how often the active mutant has run; beyond the limit it throws
 * @property {number | undefined} [hitLimit]
 * @typedef {object} MutantRun
 * @property {{ id: string }} activeMutant
 * @property {string[]} [testFilter] the tests that cover the mutant; all tests if omitted
 * @property {number} [hitLimit]
 * @property {'static' | 'runtime'} mutantActivation a static mutant affects code that runs at load time
 */

const globals = /** @type {{ __stryker__?: Switches }} */ (globalThis);
globals.__stryker__ ??= {};
const switches = globals.__stryker__;

/**
 * Uncaught errors and unhandled rejections. They fail the current test, as in Vitest.
 * @type {unknown[]}
 */
const uncaught = [];
for (const event of ['unhandledRejection', 'uncaughtException'])
  process.on(event, (error) => uncaught.push(error));

/**
 * Tests that take more CPU time than this are left out of mutation testing, because they would be rerun for
 * many mutants.
 */
const slowMs = 400;
/**
 * Name of the file through which the parallel mutation-testing processes share the list of slow tests to
 * skip.
 */
const slowTestsFile = 'slow-tests.json';
/** Maximum number of runs of each fast-check property. */
const maxPropertyRuns = 20;

/**
 * Like fast-check's `assert`, but with fewer runs and without shrinking, because the counterexample is never
 * read.
 * @param {fastCheck.IRawProperty<unknown, boolean>} property
 * @param {fastCheck.Parameters<unknown>} [given]
 */
function assertProperty(property, given) {
  const numRuns = Math.min(given?.numRuns ?? maxPropertyRuns, maxPropertyRuns);
  return fastCheck.assert(property, { ...given, numRuns, endOnFailure: true });
}
const properties = { ...fastCheck, default: { ...fastCheck.default, assert: assertProperty } };

/**
 * Loads modules for mutation testing. It replaces Vitest, which only works in its own workers, with a minimal
 * test API. It also makes fast-check do fewer runs.
 */
class Evaluator extends ESModulesEvaluator {
  /**
   * @override
   * @param {string} file
   */
  runExternalModule(file) {
    if (file.includes('/node_modules/vitest/')) return Promise.resolve(vitestApiSubset);
    if (file.includes('/node_modules/fast-check/')) return Promise.resolve(properties);
    return super.runExternalModule(file);
  }
}

/** Implements Stryker's `TestRunner` interface. */
class FolderRunner {
  static inject = /** @type {const} */ (['options']);
  /** @type {KnownTest[]} */
  #tests = [];
  /**
   * The id of the static mutant that was active when the test files were loaded. In Stryker, a static mutant
   * is one in code that runs while a module loads.
   * @type {string | undefined}
   */
  #loadedWith;
  /** @type {import('vite').ViteDevServer | undefined} */
  #server;
  /** @type {import('vite/module-runner').ModuleRunner | undefined} */
  #modules;

  /** @param {{ survivors: { folder: string } }} options */
  constructor({ survivors }) {
    this.files = readdirSync(survivors.folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.test.ts') && !file.endsWith('.full.test.ts'))
      .map((file) => path.resolve(survivors.folder, file))
      .sort();
  }

  capabilities() {
    return { reloadEnvironment: true };
  }

  async init() {
    this.#server = await createServer({
      configFile: false,
      logLevel: 'error',
      appType: 'custom',
      server: { middlewareMode: true, hmr: false, watch: null, ws: false },
      optimizeDeps: { noDiscovery: true },
    });
    const ssr = this.#server.environments['ssr'];
    if (ssr === undefined) throw new Error('Vite has no SSR environment.');
    this.#modules = createServerModuleRunner(ssr, { hmr: false, evaluator: new Evaluator() });
  }

  async dispose() {
    await this.#modules?.close();
    await this.#server?.close();
  }

  /** Runs every test without a mutant, and returns the coverage of the fast ones. */
  async dryRun() {
    await this.#load(undefined);
    const tests = await this.#run(this.#tests, false);
    const slow = this.#tests.filter(({ ms }) => ms > slowMs);
    for (const { id, name } of slow) {
      process.stderr.write(`skipping slow test: ${name}\n`);
      delete switches.mutantCoverage?.perTest[id];
    }
    writeFileSync(slowTestsFile, JSON.stringify(slow.map(({ id }) => id)));
    return {
      status: 'complete',
      tests: tests.filter(({ id }) => slow.every((test) => test.id !== id)),
      mutantCoverage: switches.mutantCoverage,
    };
  }

  /** @param {MutantRun} run */
  async mutantRun({ activeMutant, testFilter, hitLimit, mutantActivation }) {
    const isStatic = mutantActivation === 'static';
    Object.assign(switches, { hitLimit, hitCount: hitLimit === undefined ? undefined : 0 });
    try {
      if (isStatic) await this.#load(activeMutant.id);
      else if (this.#loadedWith !== undefined || this.#tests.length === 0) await this.#load(undefined);
    } catch (error) {
      return killed({ id: 'loading', failureMessage: String(error) }, 0);
    }
    switches.activeMutant = activeMutant.id;
    const reached = this.#tests.filter(({ id }) => testFilter?.includes(id) ?? true);
    const results = await this.#run(
      reached.sort((a, b) => a.ms - b.ms),
      true,
    );
    const { hitCount = 0 } = switches;
    if (hitLimit !== undefined && hitCount > hitLimit)
      return { status: 'timeout', reason: 'hit limit exceeded' };
    const failed = results.find(({ status }) => status === 1);
    return failed ? killed(failed, results.length) : { status: 'survived', nrOfTests: results.length };
  }

  /** @param {string | undefined} mutant the mutant that is active while the files load */
  async #load(mutant) {
    switches.activeMutant = mutant;
    this.#loadedWith = mutant;
    const times = new Map(this.#tests.map(({ id, ms }) => [id, ms]));
    this.#tests = [];
    /** @type {string[]} */
    const slow = existsSync(slowTestsFile) ? JSON.parse(readFileSync(slowTestsFile, 'utf8')) : [];
    this.#modules?.clearCache();
    for (const file of this.files) {
      const found = await collectTests(
        () => this.#modules?.import(file) ?? Promise.reject(new Error('The runner is not initialised.')),
      );
      for (const [index, test] of found.entries()) {
        const id = `${path.relative('.', file)} ${index} ${test.name}`;
        if (!slow.includes(id)) this.#tests.push({ ...test, id, file, ms: times.get(id) ?? 0 });
      }
    }
  }

  /**
   * @param {readonly KnownTest[]} tests
   * @param {boolean} untilOneFails
   */
  async #run(tests, untilOneFails) {
    /** @type {Result[]} */
    const results = [];
    for (const test of tests) {
      const before = process.cpuUsage();
      uncaught.length = 0;
      switches.currentTestId = test.id;
      await runTest(test).catch((error) => uncaught.push(error));
      const { user, system } = process.cpuUsage(before);
      const ms = (user + system) / 1000;
      const result = { id: test.id, name: test.name, fileName: test.file, timeSpentMs: ms };
      if (uncaught.length > 0) results.push({ ...result, status: 1, failureMessage: String(uncaught[0]) });
      else results.push({ ...result, status: 0 });
      if (uncaught.length === 0) test.ms = ms;
      else if (untilOneFails) break;
    }
    delete switches.currentTestId;
    return results;
  }
}

/**
 * @param {{ id: string, failureMessage?: string }} test
 * @param {number} nrOfTests
 */
function killed({ id, failureMessage = '' }, nrOfTests) {
  return { status: 'killed', killedBy: [id], failureMessage, nrOfTests };
}

export const strykerPlugins = [{ kind: 'TestRunner', name: 'folder', injectableClass: FolderRunner }];
