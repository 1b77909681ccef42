// npm run mutants: checks that the simulator finds deliberately injected bugs.
import process from 'node:process';
import { compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { runToolMain } from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

await runToolMain(async () => {
  requireSupportedNodeVersion();
  await ensureDependencies();
  await compileTypeScript('shared');
  await runProgramInThisNodeProcess('shared/dist/cli/mutants.js', process.argv.slice(2));
});
