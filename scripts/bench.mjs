// npm run bench: runs the benchmarks, in real browsers or in virtual time.
import process from 'node:process';
import { bundleClient, compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { runToolMain } from './process.mjs';
import { ensureBrowser, ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

/** Benchmarks that need no browser. They are subcommands of the command line in `shared/cli`. */
const simulatedBenches = ['detector', 'gossip', 'figure-16'];

/** Browser benchmarks that have their own entry point. All others are handled by `e2e/bench/main.ts`. */
const liveBenches = new Map([
  ['detector-live', 'e2e/dist/bench/detector/main.js'],
  ['relay', 'e2e/dist/bench/relay.js'],
  ['seek', 'e2e/dist/bench/seek.js'],
  ['playground', 'e2e/dist/bench/playground/main.js'],
]);

await runToolMain(async () => {
  requireSupportedNodeVersion();
  await ensureDependencies();
  const args = process.argv.slice(2);
  if (args[0] === 'server-cluster') {
    await compileTypeScript('signaling-server', 'e2e');
    return runProgramInThisNodeProcess('e2e/dist/bench/server-cluster/main.js', args.slice(1));
  }
  if (simulatedBenches.includes(args[0] ?? '')) {
    await compileTypeScript('shared');
    return runProgramInThisNodeProcess('shared/dist/cli/main.js', ['bench', ...args]);
  }
  await compileTypeScript('signaling-server', 'e2e');
  if (!args.includes('--help') && !args.includes('-h')) {
    await ensureBrowser();
    await bundleClient();
  }
  const live = liveBenches.get(args[0] ?? '');
  if (live !== undefined) return runProgramInThisNodeProcess(live, args.slice(1));
  await runProgramInThisNodeProcess('e2e/dist/bench/main.js', args);
});
