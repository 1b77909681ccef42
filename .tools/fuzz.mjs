// npm run fuzz: fuzzes decoders and protocols with malformed bytes and messages from fixed seeds.
import process from 'node:process';
import { compile, runInProcess } from './build.mjs';
import { runTool } from './process.mjs';
import { ensureDependencies, requireNode } from './setup.mjs';

await runTool(async () => {
  requireNode();
  await ensureDependencies();
  await compile('shared/cli');
  await runInProcess('shared/dist/cli/fuzz.js', process.argv.slice(2));
});
