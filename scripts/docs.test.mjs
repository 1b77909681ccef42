import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { proseFile } from '../client/prose/compile.mjs';
import { repositoryRoot } from './process.mjs';
import {
  findTranslation,
  getAnchor,
  getLanguage,
  isClassPlan,
  protocolGuides,
  sidebarFiles,
} from './site/contents.mjs';

const all = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
  cwd: repositoryRoot,
  encoding: 'utf8',
})
  .split('\n')
  .filter((file) => file !== '' && existsSync(path.join(repositoryRoot, file)));
const files = all.filter((file) => file.endsWith('.md') && !proseFile.test(file));

/** @param {string} file */
function read(file) {
  return readFileSync(path.join(repositoryRoot, file), 'utf8').replaceAll(/^```[\s\S]*?^```/gm, '');
}

/**
 * Returns the anchors that GitHub generates for a page's headings.
 * @param {string} file
 */
function anchorsOf(file) {
  return [...read(file).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) => getAnchor(heading));
}

/**
 * @param {string} file
 * @param {string} link
 */
function isValidLink(file, link) {
  const [target = '', anchor] = link.split('#');
  const page = target === '' ? file : path.join(path.dirname(file), target);
  // GitHub can show a folder, but the documentation site cannot.
  if (!statSync(path.join(repositoryRoot, page), { throwIfNoEntry: false })?.isFile()) return false;
  return anchor === undefined || anchorsOf(page).includes(anchor);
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

it('the site lists every page in docs and every protocol guide', () => {
  const pages = files.filter((file) => /^docs\/(?!ko\/)|^shared\/protocols\/src\/[^/]+\/README/.test(file));
  expect(pages.filter((file) => !sidebarFiles.includes(file) && !isClassPlan(file))).toEqual([]);
  expect(sidebarFiles.filter((file) => !files.includes(file))).toEqual([]);
});

it('no Korean particle follows emphasis that ends in punctuation or an underscore, which GitHub does not recognise', () => {
  const spans = files.flatMap((file) => read(file).match(/(\*+|\b_+)[^*_]+\1.?/g) ?? []);
  expect(spans.filter((text) => /(?:(?!\*)[\p{P}\p{S}]\*+|_)\p{Script=Hangul}$/u.test(text))).toEqual([]);
});

it('every name that a protocol guide attributes to a file is in that file', () => {
  const mentions = protocolGuides.flatMap((guide) =>
    [...read(guide).matchAll(/`([\w./-]+\.ts)`: ((?:`\w+`(?:, )?)+)/g)].flatMap(([, file = '', names = '']) =>
      (names.match(/\w+/g) ?? []).map((name) => ({ file: path.join(guide, '..', file), name })),
    ),
  );
  expect(mentions.length).toBeGreaterThan(50);
  expect(mentions.filter(({ file, name }) => !new RegExp(`\\b${name}\\b`).test(read(file)))).toEqual([]);
});

const koreanGuides = files.filter((file) => getLanguage(file) === 'ko');
const englishGuides = koreanGuides.flatMap((file) => findTranslation(file, 'en') ?? []);

it('each Korean guide has the same sections, steps and table rows as its English version', () => {
  /** @param {string} file */
  const getStructure = (file) => read(file).match(/^(?:#+|\d+\.|-|\|) /gm);
  expect(koreanGuides.map(getStructure)).toEqual(englishGuides.map(getStructure));
});

it('every label that the guides quote in bold exists among the UI strings', () => {
  const screenText = all
    .filter((file) => /^client\/src\/.*\b(?:text|landing)(?:\.ko)?\.ts$/.test(file))
    .map(read)
    .join('');
  const labels = [...koreanGuides, ...englishGuides, 'docs/learning.md'].flatMap((file) =>
    [...read(file).matchAll(/\*\*([^*]+)\*\*/g)].map(([, label = '']) => label),
  );
  // Components add the symbols, and fill in numbers and example names.
  const inserted = /[→↗⋯…:]|\d+(?: tabs)?|Raft|Jun|hello/;
  expect(labels.length).toBeGreaterThan(100);
  expect(
    labels.filter((label) => label.split(inserted).some((part) => !screenText.includes(part.trim()))),
  ).toEqual([]);
});
