#!/usr/bin/env node
// The package's `quorate` command, which pack.mjs bundles. Without a subcommand, it starts the server.
import process from 'node:process';
import { quorateVersion } from '../shared/runtime/src/util/version.js';
import { detectLaunchCommand } from '../signaling-server/src/launch-command.js';

const [, script = '', first = ''] = process.argv;
const name = detectLaunchCommand(script, process.env, process.cwd());

const isServerOption = first.startsWith('-') && !['--help', '-h', '--version', '-V'].includes(first);

if (first === '' || isServerOption) await import('../signaling-server/src/main.js');
else {
  const { createAssignmentProgram } = await import('../shared/grader/cli/assignment-program.js');
  const { createCommandLineParser } = await import('../signaling-server/src/options.js');
  await createAssignmentProgram(name)
    .description(
      'The commands are for programming assignments. Without a command, Quorate starts its server.',
    )
    .version(quorateVersion)
    .addHelpText('before', () => createCommandLineParser('').name(name).helpInformation())
    .parseAsync();
}
