import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { repositoryRoot } from './process.mjs';

const all = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
  cwd: repositoryRoot,
  encoding: 'utf8',
})
  .split('\n')
  .filter((file) => file !== '' && existsSync(path.join(repositoryRoot, file)));
const files = all.filter((file) => file.endsWith('.md'));

/** @param {string} file */
function read(file) {
  return readFileSync(path.join(repositoryRoot, file), 'utf8').replaceAll(/^```[\s\S]*?^```/gm, '');
}

/**
 * Returns the anchors that GitHub generates for a page's headings.
 * @param {string} file
 */
function anchorsOf(file) {
  return [...read(file).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

/**
 * @param {string} file
 * @param {string} link
 */
function isValidLink(file, link) {
  const [target = '', anchor] = link.split('#');
  const page = target === '' ? file : path.join(path.dirname(file), target);
  if (!existsSync(path.join(repositoryRoot, page))) return false;
  return (
    anchor === undefined ||
    (statSync(path.join(repositoryRoot, page)).isFile() && anchorsOf(page).includes(anchor))
  );
}

it('the documentation has no broken links', () => {
  const broken = files.flatMap((file) =>
    [...read(file).matchAll(/\]\(([^)\s]+)\)/g)]
      .map(([, link = '']) => link)
      .filter((link) => !/^[a-z]+:/.test(link) && !isValidLink(file, link))
      .map((link) => `${file}: ${link}`),
  );
  expect(files.length).toBeGreaterThan(10);
  expect(broken).toEqual([]);
});

/**
 * Returns whether a file mentioned in a page exists. The name may be relative to the root or to the page, or
 * be the end of a path.
 * @param {string} file
 * @param {string} name
 */
function fileExists(file, name) {
  const places = [name, path.join(path.dirname(file), name)];
  return (
    places.some((place) => existsSync(path.join(repositoryRoot, place))) ||
    all.some((each) => each.endsWith(`/${name}`))
  );
}

it('every file and folder mentioned in the documentation exists', () => {
  const named = /`([\w.@/-]+\.tsx?|(?:client|shared|e2e|signaling-server|scripts)\/[\w./-]+)`/g;
  const missing = files.flatMap((file) =>
    [...read(file).matchAll(named)]
      .map(([, name = '']) => name)
      // NAME is a placeholder for the name of a protocol or feature.
      .filter((name) => !name.includes('NAME') && !fileExists(file, name))
      .map((name) => `${file}: ${name}`),
  );
  expect(missing).toEqual([]);
});
