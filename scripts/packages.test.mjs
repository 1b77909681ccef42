import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

/** @param {string} file */
const read = (file) => readFileSync(path.join(repositoryRoot, file), 'utf8');

/** @type {{ workspaces: string[] }} */
const { workspaces } = JSON.parse(read('package.json'));

/** The folders that have their own package.json, with the names that docs/dependencies.md uses for them. */
const users = [
  ...workspaces.map((folder) => ({ name: path.posix.basename(folder), folder })),
  { name: 'tools', folder: '.' },
  { name: 'boundaries', folder: 'scripts/boundaries' },
];

/**
 * Maps each third-party package to the folders whose package.json lists it as a dependency.
 * @returns {Map<string, string[]>} package → names of folders, in their order
 */
function directDependencies() {
  /** @type {Map<string, string[]>} */
  const packages = new Map();
  for (const user of users) {
    const { dependencies = {}, devDependencies = {} } = JSON.parse(read(`${user.folder}/package.json`));
    for (const name of Object.keys({ ...dependencies, ...devDependencies })) {
      if (/^@(?:quorate|types)\//.test(name)) continue;
      packages.set(name, [...(packages.get(name) ?? []), user.name]);
    }
  }
  return packages;
}

it('every package.json has the same version as `quorateVersion`', () => {
  const [, named] = /quorateVersion = '(.*)'/.exec(read('shared/runtime/src/util/version.ts')) ?? [];
  const packages = ['.', ...workspaces.filter((folder) => folder !== 'e2e')];
  expect(new Set(packages.map((folder) => JSON.parse(read(`${folder}/package.json`)).version))).toEqual(
    new Set([named]),
  );
});

describe('docs/dependencies.md', () => {
  const rows = read('docs/dependencies.md')
    .split('\n')
    .map((line) => line.split('|').map((cell) => cell.trim()))
    .filter(([, name]) => name?.startsWith('`'))
    .map(([, name = '', where = '', reason = '']) => ({ name: name.replaceAll('`', ''), where, reason }));

  it('lists exactly the direct dependencies and where each is used', () => {
    const listed = rows.map(({ name, where }) => `${name}: ${where}`);
    const used = [...directDependencies()].map(([name, where]) => `${name}: ${where.join(', ')}`);
    expect(listed.sort()).toEqual(used.sort());
  });

  it('gives a reason for each dependency', () => {
    expect(rows.filter(({ reason }) => reason.length < 10)).toEqual([]);
  });
});

const lockfiles = ['', 'scripts/boundaries/'].map((folder) => `${folder}package-lock.json`);

describe.each(lockfiles)('the lockfile %s', (file) => {
  /**
   * @type {{ packages: Record<string, {
   *   resolved?: string, link?: boolean, integrity?: string, optionalDependencies?: Record<string, string>
   * }> }}
   */
  const { packages } = JSON.parse(read(file));

  it('contains no download URLs, so that it works with any registry', () => {
    const addressed = Object.entries(packages).filter(([, { resolved }]) => resolved?.includes('://'));
    expect(addressed.map(([where]) => where)).toEqual([]);
  });

  it('has an integrity hash for every package', () => {
    const installed = Object.entries(packages).filter(
      ([where, { link }]) => where.includes('node_modules/') && !link,
    );
    expect(installed.length).toBeGreaterThan(0);
    expect(installed.filter(([, { integrity }]) => !integrity).map(([where]) => where)).toEqual([]);
  });

  it('includes the optional packages of every platform, as npm ci requires', () => {
    const names = new Set(Object.keys(packages).map((where) => where.split('node_modules/').at(-1)));
    const wanted = Object.values(packages).flatMap(({ optionalDependencies = {} }) =>
      Object.keys(optionalDependencies),
    );
    expect(wanted.filter((name) => !names.has(name))).toEqual([]);
  });

  it('matches the dependencies in each package.json', () => {
    for (const workspace of file === 'package-lock.json' ? ['', ...workspaces] : ['']) {
      const manifest = path.join(path.dirname(file), workspace, 'package.json');
      const { dependencies, devDependencies } = JSON.parse(read(manifest));
      expect(packages[workspace]).toMatchObject({
        ...(dependencies && { dependencies }),
        ...(devDependencies && { devDependencies }),
      });
    }
  });
});
