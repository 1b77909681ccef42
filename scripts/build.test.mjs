import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { deleteBuildInfoIfOutputMissing, hashFiles, updateBundle } from './build.mjs';

let folder = '';

beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'quorate-hash-'));
  write('src/main.ts', 'export {};');
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

/**
 * @param {string} name
 * @param {string} content
 */
function write(name, content) {
  mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
  writeFileSync(path.join(folder, name), content);
}

it('changes the source hash when a file is modified, added or renamed', () => {
  const hashes = [hashFiles([folder])];
  write('src/main.ts', 'export { };');
  hashes.push(hashFiles([folder]));
  write('src/other.ts', 'export {};');
  hashes.push(hashFiles([folder]));
  rmSync(path.join(folder, 'src/other.ts'));
  write('src/another.ts', 'export {};');
  hashes.push(hashFiles([folder]));
  expect(new Set(hashes).size).toBe(hashes.length);
});

it('ignores tests, build output and dependencies in the source hash', () => {
  const before = hashFiles([folder, path.join(folder, 'not-there')]);
  write('src/main.test.ts', 'export {};');
  write('dist/main.js', 'export {};');
  write('node_modules/vite/index.js', 'export {};');
  expect(hashFiles([folder, path.join(folder, 'not-there')])).toBe(before);
});

it("deletes tsc's build info only when a compiled file has disappeared", () => {
  write('dist/.tsbuildinfo', '{}');
  const info = path.join(folder, 'dist/.tsbuildinfo');
  deleteBuildInfoIfOutputMissing([info, 'main.js'], [info, 'main.js', 'new.js']);
  expect(readdirSync(path.join(folder, 'dist'))).toEqual(['.tsbuildinfo']);
  deleteBuildInfoIfOutputMissing([info, 'main.js'], [info]);
  expect(readdirSync(path.join(folder, 'dist'))).toEqual([]);
});

describe('updating the bundle', () => {
  const served = () => readdirSync(path.join(folder, 'dist')).sort();
  const page = () => readFileSync(path.join(folder, 'dist/index.html'), 'utf8');

  /**
   * Updates the bundle with a fake build whose page and script are named after `version`. Resolves to the
   * number of builds that ran.
   * @param {string} version
   */
  async function update(version, keepPrevious = true) {
    const build = vi.fn(async (/** @type {string} */ outDir) => {
      for (const name of ['index.html', `${version}.js`]) writeFileSync(path.join(outDir, name), version);
    });
    await updateBundle(folder, version, build, keepPrevious);
    return build.mock.calls.length;
  }

  it('keeps the files of the previous build for tabs that are still open, and deletes older builds', async () => {
    for (const version of ['a', 'b', 'c']) await update(version);
    expect(await update('c')).toBe(0);
    expect(served()).toEqual(['b.js', 'c.js', 'index.html']);
    expect(page()).toBe('c');
  });

  it('deletes the files of the previous build when `keepPrevious` is false', async () => {
    for (const version of ['a', 'b']) await update(version);
    expect(await update('b', false)).toBe(0);
    expect(served()).toEqual(['b.js', 'index.html']);
  });

  it('updates the documentation and the app without deleting each other', async () => {
    await update('a');
    await updateBundle(
      folder,
      'a',
      async (outDir) => writeFileSync(path.join(outDir, 'guide.html'), ''),
      false,
      'docs',
    );
    expect(await update('a', false)).toBe(0);
    expect(readdirSync(path.join(folder, 'dist/docs'))).toEqual(['guide.html']);
  });

  it('leaves the served files alone when a build fails', async () => {
    await update('a');
    const failing = async (/** @type {string} */ outDir) => {
      writeFileSync(path.join(outDir, 'index.html'), 'half');
      throw new Error('interrupted');
    };
    await expect(updateBundle(folder, 'b', failing, true)).rejects.toThrow('interrupted');
    expect([served(), page()]).toEqual([['a.js', 'index.html'], 'a']);
    expect(readdirSync(path.join(folder, '.cache'))).toEqual(['bundle.json']);
  });

  it.each([
    ['a file is missing', () => rmSync(path.join(folder, 'dist/a.js'))],
    ['a file was overwritten', () => write('dist/index.html', 'other')],
    ['the record is truncated', () => write('.cache/bundle.json', '{"sou')],
  ])('builds again when %s', async (_name, damage) => {
    await update('a');
    damage();
    expect(await update('a')).toBe(1);
    expect([served(), page()]).toEqual([['a.js', 'index.html'], 'a']);
  });
});
