// npm run bench: runs the benchmarks, in real browsers or in virtual time.
import process from 'node:process';
import { bundleClient, compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { runToolMain } from './process.mjs';
import { ensureBrowser, ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

/** Benchmarks that need no browser. */
const simulatedBenches = new Map([
  ['detector', 'shared/dist/cli/bench-detector.js'],
  ['gossip', 'shared/dist/cli/gossip-bench.js'],
  ['figure-16', 'shared/dist/cli/bench-figure-16.js'],
]);

/** Browser benchmarks that have their own entry point. All others are handled by `e2e/bench/main.ts`. */
const liveBenches = new Map([
  ['detector-live', 'e2e/dist/bench/detector/main.js'],
  ['relay', 'e2e/dist/bench/relay.js'],
  ['seek', 'e2e/dist/bench/seek.js'],
  ['branches', 'e2e/dist/bench/branches.js'],
]);

await runToolMain(async () => {
  requireSupportedNodeVersion();
  await ensureDependencies();
  const args = process.argv.slice(2);
  if (args[0] === 'server-cluster') {
    await compileTypeScript('signaling-server', 'e2e');
    return runProgramInThisNodeProcess('e2e/dist/bench/server-cluster/main.js', args.slice(1));
  }
  const simulated = simulatedBenches.get(args[0] ?? '');
  if (simulated !== undefined) {
    await compileTypeScript('shared');
    return runProgramInThisNodeProcess(simulated, args.slice(1));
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
