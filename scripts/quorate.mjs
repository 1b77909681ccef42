#!/usr/bin/env node
// The package's `quorate` command, which pack.mjs bundles. Without a subcommand, it starts the server.
import process from 'node:process';
import { detectLaunchCommand } from '../signaling-server/src/launch-command.js';

const [, script = '', first = ''] = process.argv;
const name = detectLaunchCommand(script, process.env, process.cwd());

if (['new', 'test', 'grade'].includes(first)) {
  const { createAssignmentProgram } = await import('../shared/cli/assignment-program.js');
  await createAssignmentProgram(name).parseAsync();
} else {
  if (first === '--help' || first === '-h')
    process.stdout.write(`For programming assignments, see: ${name} <new|test|grade> --help\n\n`);
  await import('../signaling-server/src/main.js');
}
