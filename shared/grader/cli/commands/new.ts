import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { Command } from 'commander';
import { type AssignmentLanguage, describeFormat } from '../../src/assignments/index.js';
import { loadAssignment, readStarter } from '../assignments/load.js';
import { assignmentArgument, languageOption, withErrorReporting } from '../assignments/options.js';
import { formatStatement } from '../assignments/statement.js';

type Options = { readonly language: AssignmentLanguage; readonly hints?: true };

export const newCommand = new Command('new')
  .description("print an assignment's statement, and write its starter code to a file")
  .addArgument(assignmentArgument)
  .argument('[file]', 'the file to create')
  .option('--hints', 'also print the hints')
  .addOption(languageOption)
  .action(withErrorReporting(createStarter));

async function createStarter(
  id: string,
  file: string | undefined,
  options: Options,
  { parent }: Command,
): Promise<void> {
  const assignment = await loadAssignment(id, options.language);
  const { formats } = assignment;
  if (file !== undefined) {
    if (existsSync(file)) throw new Error(`${file} already exists. Choose another name.`);
    await writeFile(file, readStarter(assignment, options.language), { flag: 'wx' });
  }
  console.log(formatStatement(assignment, Math.min(process.stdout.columns || Infinity, 100)));
  const lists = { Messages: formats.messages, Requests: formats.requests, Outputs: formats.outputs };
  for (const [heading, list] of Object.entries(lists))
    if (list.length > 0) console.log([`\n${heading}:`, ...list.map(describeFormat)].join('\n  '));
  if (formats.timers?.length) console.log(`\nTimers: ${formats.timers.join(', ')}`);
  if (options.hints)
    for (const [i, hint] of assignment.hints.entries()) console.log(`\nHint ${i + 1}: ${hint}`);
  if (file !== undefined)
    console.log(`\nCreated ${file}. Test it with: ${parent?.name()} test ${id} ${file} --watch`);
}
