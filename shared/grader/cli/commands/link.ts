import { Command } from 'commander';
import { encodeCourseFragment } from '../../src/assignments/index.js';
import { loadAssignment } from '../assignments/load.js';
import {
  assignmentArgument,
  formatEditorLink,
  urlOption,
  withErrorReporting,
} from '../assignments/options.js';

export const linkCommand = new Command('link')
  .description('print a link that opens an assignment in the editor')
  .addArgument(assignmentArgument)
  .addOption(urlOption)
  .action(withErrorReporting(printLink));

async function printLink(name: string, { url }: { readonly url: string }): Promise<void> {
  const assignment = await loadAssignment(name, 'en');
  console.log(
    formatEditorLink(
      url,
      'source' in assignment ? encodeCourseFragment(assignment.source) : `?assignment=${name}`,
    ),
  );
  if (url === urlOption.defaultValue)
    console.error('This link works only on this computer. Pass the address that students use with --url.');
}
