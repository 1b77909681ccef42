// npm start: installs and builds whatever is needed, then starts the server.
import path from 'node:path';
import process from 'node:process';
import { bundleClient, compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { requireFreePort } from './port.mjs';
import { repositoryRoot, runToolMain } from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

await runToolMain(async () => {
  requireSupportedNodeVersion();
  const args = process.argv.slice(2);
  const wantsHelp = args.includes('--help') || args.includes('-h');
  // The port may belong to a server that is running from this very folder.
  if (!wantsHelp) await requireFreePort(args);
  await ensureDependencies();
  await compileTypeScript('signaling-server');
  if (!wantsHelp) await bundleClient();
  await runProgramInThisNodeProcess('signaling-server/dist/src/main.js', [
    '--static',
    path.join(repositoryRoot, 'client', 'dist'),
    ...args,
  ]);
});
