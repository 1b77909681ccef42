// npm run mutants: checks that the simulator finds deliberately injected bugs.
import process from 'node:process';
import { compile, runInProcess } from './build.mjs';
import { runTool } from './process.mjs';
import { ensureDependencies, requireNode } from './setup.mjs';

await runTool(async () => {
  requireNode();
  await ensureDependencies();
  await compile('shared/cli');
  await runInProcess('shared/dist/cli/mutants.js', process.argv.slice(2));
});
