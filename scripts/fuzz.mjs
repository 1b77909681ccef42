// npm run fuzz: fuzzes decoders and protocols with malformed bytes and messages from fixed seeds.
import process from 'node:process';
import { compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { runToolMain } from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

await runToolMain(async () => {
  requireSupportedNodeVersion();
  await ensureDependencies();
  await compileTypeScript('shared');
  await runProgramInThisNodeProcess('shared/dist/cli/fuzz.js', process.argv.slice(2));
});
