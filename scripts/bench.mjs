// npm run bench: runs the benchmarks, in real browsers or in virtual time.
import process from 'node:process';
import { bundleClient, compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { listDeclaredOptions, rejectSwallowedOptions, runToolMain } from './process.mjs';
import { ensureBrowser, ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

await runToolMain(async () => {
  requireSupportedNodeVersion();
  rejectSwallowedOptions(() =>
    listDeclaredOptions('e2e/bench', 'shared/simulator/cli/bench', 'shared/grader/cli/commands'),
  );
  await ensureDependencies();
  const args = process.argv.slice(2);
  // These need no browser, and are subcommands of the simulator's or the grader's command line.
  if (['hall', 'groups', 'grader'].includes(args[0] ?? '')) {
    await compileTypeScript('shared');
    const program = args[0] === 'grader' ? 'grader' : 'simulator';
    return runProgramInThisNodeProcess(`shared/${program}/dist/cli/main.js`, ['bench', ...args]);
  }
  await compileTypeScript('signaling-server', 'e2e');
  const needsBrowser = args[0] !== 'server-cluster' && !args.includes('--help') && !args.includes('-h');
  if (needsBrowser) {
    await ensureBrowser();
    await bundleClient();
  }
  await runProgramInThisNodeProcess('e2e/dist/bench/main.js', args);
});
