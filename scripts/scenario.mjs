// npm run scenario: runs scripts written in the scenario language.
import process from 'node:process';
import { compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { runToolMain } from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

await runToolMain(async () => {
  requireSupportedNodeVersion();
  await ensureDependencies();
  await compileTypeScript('shared');
  await runProgramInThisNodeProcess('shared/dist/cli/scenario.js', process.argv.slice(2));
});
