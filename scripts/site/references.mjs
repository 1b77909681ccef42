// Generates the reference pages, as Markdown, from type declarations, command definitions and bundled licences.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { normalizePath, parseSync } from 'vite';
import { repositoryRoot } from '../process.mjs';
import { protocolGuides, readSource } from './contents.mjs';

/** @param {string} file */
const importCompiled = (file) => import(pathToFileURL(path.join(repositoryRoot, file)).href);

/**
 * @param {string} language
 * @param {string} code
 */
const fence = (language, code) => `~~~~${language}\n${code}\n~~~~`;

/**
 * Returns the Markdown that replaces each `<!-- generated: NAME -->` comment, by name.
 * @returns {Promise<Record<string, string>>}
 */
export async function generateReferences() {
  const { formatResults } = await importCompiled('shared/simulator/dist/cli/output.js');
  const results = Object.entries(JSON.parse(readSource('docs/results.json')));
  const grader = await importCompiled('shared/grader/dist/cli/program.js');
  const simulator = await importCompiled('shared/simulator/dist/cli/program.js');
  const { createCommandLineParser } = await importCompiled('signaling-server/dist/src/options.js');
  const apiFiles = ['types', 'polls', 'cluster', 'room', 'evidence', 'lessons'];
  return {
    ...Object.fromEntries(results.map(([name, table]) => [name, formatResults(table)])),
    ...(await describeProtocolOptions()),
    sdk: describeExports(
      [readSource('shared/grader/src/sdk/api.ts')],
      ['defineProtocol', 'ProtocolDefinition', 'Node'],
    ),
    api: describeExports(
      apiFiles.map((name) => readSource(`client/src/api/${name}.ts`)),
      ['QuorateApi', 'ClientApi', 'RunControlApi'],
    ),
    grader: describeSubcommands(grader.program, 3),
    simulator: describeSubcommands(simulator.program, 3),
    server: describeParameters(createCommandLineParser('')),
    notices: mergeLicenses(['client/dist/licenses.md', 'client/dist/editor/licenses.md'].map(readSource)),
  };
}

/**
 * Returns a section for each exported type and function, with its doc comment and declaration, and for each
 * type that the modules import from `shared`.
 * @param {readonly string[]} sources TypeScript modules
 * @param {readonly string[]} first the names to begin with; the others follow alphabetically
 */
export function describeExports(sources, first) {
  const sections = new Map([...sources.flatMap(listSharedImports), ...sources.flatMap(listExports)]);
  const names = new Set([...first, ...[...sections.keys()].sort()]);
  return Array.from(names, (name) => {
    if (!sections.has(name)) throw new Error(`${name} is not exported`);
    return `## ${name}\n\n${sections.get(name)}`;
  }).join('\n\n');
}

/** @param {string} source */
function listSharedImports(source) {
  return [...source.matchAll(/import type \{([^}]+)\} from '@quorate\/(\w+)(.*)'/g)].flatMap(
    ([, names = '', workspace, folder]) =>
      (names.match(/\w+/g) ?? []).flatMap((name) => describeType(`shared/${workspace}/src${folder}`, name)),
  );
}

/**
 * Returns the sections for a type in a folder, and for the types in the same file that it refers to.
 * @param {string} folder
 * @param {string} name
 * @returns {[name: string, markdown: string][]}
 */
function describeType(folder, name) {
  const file = readdirSync(path.join(repositoryRoot, folder), { recursive: true, encoding: 'utf8' })
    .map((each) => normalizePath(`${folder}/${each}`))
    .find((each) => each.endsWith('.ts') && new RegExp(`export type ${name}\\b`).test(readSource(each)));
  if (file === undefined) throw new Error(`${folder} does not declare the type ${name}`);
  const sections = new Map(listExports(readSource(file)));
  const names = new Set([name]);
  // The loop also visits the names that it adds.
  for (const each of names)
    for (const word of sections.get(each)?.match(/\b[A-Z]\w+/g) ?? [])
      if (sections.has(word)) names.add(word);
  return Array.from(names, (each) => [each, `${sections.get(each)}\n\nSource: [\`${file}\`](../../${file})`]);
}

/** @param {string} source */
function parseModule(source) {
  const { program, comments } = parseSync('module.ts', source);
  /** @param {{ start: number }} node */
  const getComment = ({ start }) =>
    comments
      .find(({ end }) => end <= start && source.slice(end, start).trim() === '')
      ?.value.replaceAll(/^ *\* ?/gm, '')
      .trim() ?? '';
  return { program, getComment };
}

/**
 * @param {string} source
 * @returns {[name: string, markdown: string][]}
 */
function listExports(source) {
  const { program, getComment } = parseModule(source);
  /** @type {(start: number, end: number) => string} */
  const quote = (start, end) => fence('ts', source.slice(start, end).replaceAll('readonly ', '').trim());

  return program.body.flatMap((statement) => {
    const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : null;
    if (node === null || !('id' in node) || node.id?.type !== 'Identifier') return [];
    // A function's body is omitted, and each member of an interface gets a section of its own.
    const end = 'body' in node && node.body ? node.body.start : node.end;
    const members = node.type === 'TSInterfaceDeclaration' ? node.body.body : [];
    const parts = members.flatMap((member) =>
      'key' in member && member.key.type === 'Identifier'
        ? [`### ${member.key.name}`, quote(member.start, member.end), getComment(member)]
        : [],
    );
    return [[node.id.name, [getComment(statement), quote(node.start, end), ...parts].join('\n\n')]];
  });
}

/** Returns the table of options for each guide that has one, by the name of its folder. */
export async function describeProtocolOptions() {
  /** @type {Record<string, string>} */
  const tables = {};
  for (const guide of protocolGuides.filter((file) => readSource(file).includes('\n## Options\n'))) {
    const folder = path.posix.dirname(guide);
    const { optionSpecs } = await importCompiled(`${folder.replace('/src/', '/dist/src/')}/options.js`);
    const meanings = new Map(['shared/protocols/src/common/client', folder].flatMap(listOptionComments));
    const rows = Object.entries(optionSpecs).map(([name, spec]) => {
      if (!meanings.get(name)) throw new Error(`the option ${name} in ${folder} has no doc comment`);
      return `| \`${name}\` | ${formatDefaultAndRange(spec)} | ${meanings.get(name)} |`;
    });
    tables[path.posix.basename(folder)] =
      `| Option | Default | Range | Meaning |\n| --- | --- | --- | --- |\n${rows.join('\n')}`;
  }
  return tables;
}

/**
 * Returns the doc comment of each field of the types in a folder's `options.ts`.
 * @param {string} folder
 * @returns {[name: string, comment: string][]}
 */
function listOptionComments(folder) {
  const source = readSource(`${folder}/options.ts`);
  const { getComment } = parseModule(source);
  return Array.from(source.matchAll(/readonly (\w+)\??:/g), ({ 1: name = '', index }) => [
    name,
    formatHelp(getComment({ start: index }).replaceAll('\n', ' ')),
  ]);
}

/** @param {{ defaultValue: number, min: number, max: number } | boolean | string[] | (() => unknown)} spec */
function formatDefaultAndRange(spec) {
  if (typeof spec === 'function') return '|';
  if (typeof spec === 'boolean') return `${spec} |`;
  if (Array.isArray(spec)) return `${spec[0]} | ${spec.join(', ')}`;
  return `${spec.defaultValue} | ${spec.min} to ${spec.max}`;
}

/**
 * Converts help text to Markdown that is safe in a table cell. Options and URLs become code.
 * @param {string} text
 */
const formatHelp = (text) =>
  text
    .replaceAll(/`[^`]*`|(--[a-z-]+|\w+:\/\/\S+)|([<*])/g, (match, code, special) => {
      if (code !== undefined) return `\`${code}\``;
      return special === undefined ? match : `\\${special}`;
    })
    .replaceAll(/docs\/([\w-]+\.md)/g, '[$&](../$1)')
    .replaceAll('|', '\\|')
    .replace(/^[a-z]/, (letter) => letter.toUpperCase());

/**
 * @param {import('commander').Command} parent
 * @param {number} depth the level of the headings
 * @returns {string}
 */
function describeSubcommands(parent, depth) {
  return parent.commands
    .flatMap((command) => [
      `${'#'.repeat(depth)} ${command.name()}`,
      fence('sh', command.createHelp().commandUsage(command)),
      formatHelp(command.description()).replace(/\.?$/, '.'),
      describeParameters(command),
      describeSubcommands(command, depth + 1),
    ])
    .join('\n\n');
}

/** @param {import('commander').Command} command */
function describeParameters(command) {
  const help = command.createHelp();
  /** @type {(term: string, description: string) => string} */
  const formatRow = (term, description) => `| ${formatHelp(`\`${term}\``)} | ${formatHelp(description)} |`;
  const rows = [
    ...command.registeredArguments.map((each) => formatRow(each.name(), help.argumentDescription(each))),
    ...command.options
      .filter(({ hidden }) => !hidden)
      .map((each) => formatRow(each.flags, help.optionDescription(each))),
  ];
  return rows.length === 0 ? '' : ['| Parameter | Description |', '| --- | --- |', ...rows].join('\n');
}

/**
 * Merges Vite's lists of licences, so that each package appears once.
 * @param {readonly string[]} lists
 */
export function mergeLicenses(lists) {
  /** @type {Map<string, string>} */
  const notices = new Map();
  for (const entry of lists.flatMap((list) => list.split(/^## /m).slice(1))) {
    const [, name = '', details = '', text = ''] = /^(\S+)(?: -)?(.*)([\s\S]*)/.exec(entry) ?? [];
    if (text.trim() === '') throw new Error(`${name} has no licence text: see client/vite.config.ts`);
    if (!notices.has(name)) notices.set(name, `## ${name}\n\n${details}\n\n${fence('text', text.trim())}`);
  }
  return [...notices.values()].sort().join('\n\n');
}
