// Installs and compiles whatever is needed, then runs a command line. The first argument is `simulator` or `grader`.
import process from 'node:process';
import { compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { listDeclaredOptions, rejectSwallowedOptions, runToolMain } from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

await runToolMain(async () => {
  const [program, ...args] = process.argv.slice(2);
  requireSupportedNodeVersion();
  rejectSwallowedOptions(() => listDeclaredOptions(`shared/${program}/cli`));
  await ensureDependencies();
  await compileTypeScript('shared');
  await runProgramInThisNodeProcess(`shared/${program}/dist/cli/main.js`, args);
});
