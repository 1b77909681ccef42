import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { Argument, Command } from 'commander';
import { type AssignmentLanguage, createStarterCode, describeFormat } from '../../src/assignments/index.js';
import { readExample } from '../../testing/programs.js';
import {
  builtInIds,
  languageOption,
  loadAssignment,
  resolveUserPath,
  withErrorReporting,
} from '../assignments/load.js';

type Options = { readonly starter?: string; readonly language: AssignmentLanguage };

export const newCommand = new Command('new')
  .description("print an assignment's statement, and write its starter code to a file")
  .addArgument(new Argument('<assignment>', 'the assignment').choices(builtInIds))
  .argument('[file]', 'the file to create')
  .option('--starter <id>', 'which starter code to use, if there are several (default: the first)')
  .addOption(languageOption)
  .action(withErrorReporting(createStarter));

async function createStarter(
  id: string,
  file: string | undefined,
  options: Options,
  { parent }: Command,
): Promise<void> {
  const { title, summary, statement, formats, starters } = await loadAssignment(id, options.language);
  const starterIds = starters.map((starter) => starter.id);
  const starter = starters[options.starter === undefined ? 0 : starterIds.indexOf(options.starter)];
  if (starter === undefined) throw new Error(`--starter must be one of ${starterIds.join(', ')}.`);
  if (file !== undefined) {
    const target = resolveUserPath(file);
    if (existsSync(target)) throw new Error(`${file} already exists. Choose another name.`);
    await writeFile(target, createStarterCode(starter, readExample(starter.file)), { flag: 'wx' });
  }
  console.log([`${title}: ${summary}`, ...statement].join('\n\n'));
  const lists = { Messages: formats.messages, Requests: formats.requests, Outputs: formats.outputs };
  for (const [heading, list] of Object.entries(lists))
    if (list.length > 0) console.log([`\n${heading}:`, ...list.map(describeFormat)].join('\n  '));
  if (starters.length > 1) console.log(`\nChoices for --starter: ${starterIds.join(', ')}`);
  if (file !== undefined)
    console.log(`\nCreated ${file}. Test it with: ${parent?.name()} test ${id} ${file} --watch`);
}
