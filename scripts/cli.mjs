// npm run cli: installs and compiles whatever is needed, then runs the command line in shared/cli.
import process from 'node:process';
import { compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { listDeclaredOptions, rejectSwallowedOptions, runToolMain } from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

await runToolMain(async () => {
  requireSupportedNodeVersion();
  rejectSwallowedOptions(() => listDeclaredOptions('shared/cli'));
  await ensureDependencies();
  await compileTypeScript('shared');
  await runProgramInThisNodeProcess('shared/dist/cli/main.js', process.argv.slice(2));
});
