// Generates the reference pages, as Markdown, from type declarations, command definitions and bundled licences.
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseSync } from 'vite';
import { repositoryRoot } from '../process.mjs';
import { readSource } from './contents.mjs';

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
  const { formatResults } = await importCompiled('shared/dist/testing/results.js');
  const results = Object.entries(JSON.parse(readSource('docs/results.json')));
  const { program } = await importCompiled('shared/dist/cli/program.js');
  const { createCommandLineParser } = await importCompiled('signaling-server/dist/src/options.js');
  const apiFiles = ['types', 'polls', 'cluster', 'room', 'evidence', 'lessons'];
  return {
    ...Object.fromEntries(results.map(([name, table]) => [name, formatResults(table)])),
    sdk: describeExports(
      [readSource('shared/src/sdk/api.ts')],
      ['defineProtocol', 'ProtocolDefinition', 'Node'],
    ),
    api: describeExports(
      apiFiles.map((name) => readSource(`client/src/api/${name}.ts`)),
      ['QuorateApi', 'ClientApi', 'RunControlApi'],
    ),
    cli: describeSubcommands(program, 2),
    server: describeParameters(createCommandLineParser('')),
    notices: mergeLicenses(['client/dist/licenses.md', 'client/dist/editor/licenses.md'].map(readSource)),
  };
}

/**
 * Returns a section for each exported type and function, with its doc comment and declaration.
 * @param {readonly string[]} sources TypeScript modules
 * @param {readonly string[]} first the names to begin with; the others follow alphabetically
 */
export function describeExports(sources, first) {
  const sections = new Map(sources.flatMap(listExports));
  const names = new Set([...first, ...[...sections.keys()].sort()]);
  return Array.from(names, (name) => {
    if (!sections.has(name)) throw new Error(`${name} is not exported`);
    return `## ${name}\n\n${sections.get(name)}`;
  }).join('\n\n');
}

/**
 * @param {string} source
 * @returns {[name: string, markdown: string][]}
 */
function listExports(source) {
  const { program, comments } = parseSync('module.ts', source);
  /** @param {{ start: number }} node */
  const getComment = ({ start }) =>
    comments
      .find(({ end }) => end <= start && source.slice(end, start).trim() === '')
      ?.value.replaceAll(/^ *\* ?/gm, '')
      .trim() ?? '';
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
