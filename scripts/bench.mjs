// npm run bench: runs the benchmarks, in real browsers or in virtual time.
import process from 'node:process';
import { bundleClient, compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { runToolMain } from './process.mjs';
import { ensureBrowser, ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

await runToolMain(async () => {
  requireSupportedNodeVersion();
  await ensureDependencies();
  const args = process.argv.slice(2);
  // The lecture hall needs no browser, and is a subcommand of the command line in `shared/cli`.
  if (args[0] === 'hall') {
    await compileTypeScript('shared');
    return runProgramInThisNodeProcess('shared/dist/cli/main.js', ['bench', ...args]);
  }
  await compileTypeScript('signaling-server', 'e2e');
  const needsBrowser = args[0] !== 'server-cluster' && !args.includes('--help') && !args.includes('-h');
  if (needsBrowser) {
    await ensureBrowser();
    await bundleClient();
  }
  await runProgramInThisNodeProcess('e2e/dist/bench/main.js', args);
});
