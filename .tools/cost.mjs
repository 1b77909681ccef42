// npm run cost: measures the cost of one command under each protocol.
import process from 'node:process';
import { compile, runInProcess } from './build.mjs';
import { runTool } from './process.mjs';
import { ensureDependencies, requireNode } from './setup.mjs';

await runTool(async () => {
  requireNode();
  await ensureDependencies();
  await compile('shared/cli');
  await runInProcess('shared/dist/cli/cost.js', process.argv.slice(2));
});
