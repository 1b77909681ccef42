import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

// A small copy of the repository, so that deliberately invalid files never appear in the real one.
let copy = '';

beforeAll(() => {
  copy = mkdtempSync(path.join(os.tmpdir(), 'quorate-lint-'));
  for (const file of ['biome.json', 'biome.promises.jsonc', '.gitignore', 'scripts/lint']) {
    cpSync(path.join(repositoryRoot, file), path.join(copy, file), { recursive: true });
  }
  symlinkSync(path.join(repositoryRoot, 'node_modules'), path.join(copy, 'node_modules'), 'dir');
});

afterAll(() => rmSync(copy, { recursive: true, force: true }));

/**
 * Lints the given files together and returns the rules that each one violates.
 * @param {Readonly<Record<string, string>>} files path → content
 * @returns {Map<string, Set<string>>}
 */
function lint(files) {
  for (const [file, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(copy, file)), { recursive: true });
    writeFileSync(path.join(copy, file), content);
  }
  const biome = path.join(repositoryRoot, 'node_modules', '@biomejs', 'biome', 'bin', 'biome');
  const options = ['--config-path=biome.promises.jsonc', '--reporter=json', '--max-diagnostics=none'];
  const args = [biome, 'lint', ...options, ...Object.keys(files)];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: copy, encoding: 'utf8' });
  if (!stdout.startsWith('{')) throw new Error(`Biome produced no report: ${stderr}`);
  /** @type {{ diagnostics: { category: string, severity: string, location: { path: string } }[] }} */
  const report = JSON.parse(stdout);
  /** @type {Map<string, Set<string>>} */
  const broken = new Map(Object.keys(files).map((file) => [file, new Set()]));
  for (const { category, severity, location } of report.diagnostics) {
    if (severity === 'error') broken.get(location.path)?.add(category);
  }
  return broken;
}

const global = 'lint/style/noRestrictedGlobals';
const property = 'lint/nursery/noJsRestrictedProperties';

/** @type {readonly (readonly [what: string, rule: string, code: string])[]} */
const forbidden = [
  ['Date.now', global, 'export const at = Date.now();'],
  ['new Date', global, 'export const at = new Date();'],
  ['Date through globalThis', global, 'export const at = globalThis.Date;'],
  ['performance', global, 'export const at = performance.now();'],
  ['Date through self', global, 'export const at = self.Date.now();'],
  ['performance through window', global, 'export const at = window.performance.now();'],
  ['Intl.DateTimeFormat', global, 'export const at = new Intl.DateTimeFormat().format();'],
  ['setTimeout', global, 'setTimeout(() => 1, 1);'],
  ['window.setTimeout', global, 'window.setTimeout(() => 1, 1);'],
  ['self.setTimeout', global, 'self.setTimeout(() => 1, 1);'],
  ['globalThis.setTimeout', global, 'globalThis.setTimeout(() => 1, 1);'],
  ['setInterval', global, 'setInterval(() => 1, 1);'],
  ['queueMicrotask', global, 'queueMicrotask(() => 1);'],
  ['requestAnimationFrame', global, 'requestAnimationFrame(() => 1);'],
  ['the page', global, 'export const isHidden = document.hidden;'],
  ['the browser', global, 'export const name = navigator.userAgent;'],
  ['the address', global, 'export const query = location.search;'],
  ['localStorage', global, "export const kept = localStorage.getItem('kept');"],
  ['sessionStorage', global, "export const kept = sessionStorage.getItem('kept');"],
  ['indexedDB', global, "export const kept = indexedDB.open('kept');"],
  ['fetch', global, "export const page = fetch('/');"],
  ['a new Promise', 'plugin', 'export const later = new Promise((resolve) => resolve(1));'],
  ['a resolved promise', 'plugin', 'export const later = Promise.resolve(1);'],
  ['the type Promise', 'lint/style/noRestrictedTypes', 'export type Later = Promise<number>;'],
  ['then', 'plugin', "import('./other.js').then(() => 1);"],
  ['crypto', global, 'export const id = crypto.randomUUID();'],
  ['Math.random', property, 'export const dice = Math.random();'],
  ["Math['random']", property, "export const dice = Math['random']();"],
  ['window.crypto', global, 'export const id = window.crypto.randomUUID();'],
  ['an alias of Math', 'plugin', 'const M = Math;\nexport const dice = M.random();'],
  ['a power', 'plugin', 'export const cube = (x: number) => x ** 3;'],
  ['a root', 'plugin', 'export const root = 2 ** 0.5;'],
  ['a root written as a ratio', 'plugin', 'export const root = 2 ** (1 / 3);'],
  ['an exponentiation assignment', 'plugin', 'export const root = (x: number) => { x **= 0.3; return x; };'],
  ['Math.log', property, 'export const nats = Math.log(3);'],
  ['random destructured from Math', property, 'export const { random } = Math;'],
  ['an async arrow function', 'plugin', 'export const f = async () => 1;'],
  ['an async function', 'plugin', 'export async function f() { return 1; }'],
  ['an async function expression', 'plugin', 'export const f = [async function () { return 1; }];'],
  ['an async generator', 'plugin', 'export async function* f() { yield 1; }'],
  ['an async method', 'plugin', 'export class F { private static async f() { return 1; } g = F.f; }'],
  ['an async method of an object', 'plugin', 'export const f = { async f() { return 1; } };'],
  ['await', 'plugin', 'export const f = await import("./other.js");'],
];

const pureFolders = [
  ...['checkers/src/traces', 'protocols/src/core', 'protocols/src/raft', 'runtime/src/node'].map(
    (folder) => `shared/${folder}`,
  ),
  ...['net', 'node/worker', 'room', 'room/api'].map((folder) => `client/src/${folder}`),
  'client/testing/simulated-room',
];

describe('lint rules for folders whose code must be deterministic', () => {
  it('reject clocks, randomness, timers and async code in each folder', () => {
    const cases = pureFolders.flatMap((folder) =>
      forbidden.map(([what, rule, code], i) => ({
        what: `${what} in ${folder}`,
        rule,
        code,
        file: `${folder}/virtual-wrong-${i}.ts`,
      })),
    );
    const broken = lint(Object.fromEntries(cases.map(({ file, code }) => [file, code])));
    const missed = cases.filter(({ file, rule }) => !broken.get(file)?.has(rule));
    expect(missed.map(({ what }) => what)).toEqual([]);
  });

  it('accept synchronous functions whose names contain "async" or "date"', () => {
    const code = `
      export function asyncLike(dateNow: number) { return { plain() { return dateNow; } }; }
      export const asyncReader = () => Math.max(1, 2 ** 3);
      export class Reader { async = 1; read() { return this.async; } }
    `;
    expect(
      lint({ 'shared/protocols/src/core/right.ts': code }).get('shared/protocols/src/core/right.ts'),
    ).toEqual(new Set());
  });

  it('allow promises but not browser globals in the code that implements the `window.quorate` API', () => {
    const file = 'client/src/room/api/quorate.ts';
    const waiting = 'export const f = async (later: Promise<number>) => (await later) + 1;';
    expect(lint({ [file]: waiting }).get(file)).toEqual(new Set());
    const wrong = 'export const at = () => Date.now();';
    expect(lint({ [file]: wrong }).get(file)).toEqual(new Set([global]));
  });

  it('do not apply to tests or to other folders', () => {
    const code = 'export const at = async () => [Date.now(), Math.random(), await Promise.resolve(1)];';
    const files = {
      'shared/protocols/src/core/some.test.ts': code,
      'client/src/app/some.ts': code,
      'client/src/net/browser/some.ts': code,
      'client/src/node/worker/main.ts': code,
    };
    const broken = lint(files);
    for (const file of Object.keys(files)) {
      expect(
        [...(broken.get(file) ?? [])].filter((rule) => [global, property, 'plugin'].includes(rule)),
      ).toEqual([]);
    }
  });
});

describe('lint rules for all code', () => {
  /** @type {readonly (readonly [rule: string, code: string])[]} */
  const wrong = [
    ['suspicious/noExplicitAny', 'export const a = (x: any) => x;'],
    ['style/noNonNullAssertion', 'export const a = (x: number[]) => x[0]!;'],
    ['style/noEnum', 'export enum Role { Leader }'],
    ['suspicious/noTsIgnore', '// @ts-ignore\nexport const a = 1;'],
    ['suspicious/noEmptyBlockStatements', 'export const a = (f: () => void) => { try { f(); } catch {} };'],
    ['nursery/noFloatingPromises', 'async function f() { return 1; }\nexport const a = () => { f(); };'],
    ['complexity/noExcessiveLinesPerFunction', `export function a() {${'\n  a();'.repeat(71)}\n}`],
    ['style/noExcessiveLinesPerFile', 'export {};\n'.repeat(501)],
    ['suspicious/noFocusedTests', "it.only('a', () => expect(1).toBe(1));"],
    ['suspicious/noFocusedTests', "describe.only('a', () => it('b', () => expect(1).toBe(1)));"],
    ['suspicious/noSkippedTests', "it.skip('a', () => expect(1).toBe(1));"],
    ['suspicious/noSkippedTests', "test.skip('a', () => expect(1).toBe(1));"],
    ['suspicious/noSkippedTests', "describe.skip('a', () => it('b', () => expect(1).toBe(1)));"],
  ];

  it('reject an example of each forbidden construct', () => {
    // The rules about tests apply only to test files, where function length is not limited.
    const files = wrong.map(
      ([rule], i) => `client/src/wrong-${i}${rule.endsWith('Tests') ? '.test' : ''}.ts`,
    );
    const broken = lint(Object.fromEntries(wrong.map(([, code], i) => [files[i], code])));
    const missed = wrong.filter(([rule], i) => !broken.get(files[i] ?? '')?.has(`lint/${rule}`));
    expect(missed).toEqual([]);
  });
});
