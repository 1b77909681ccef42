// npm start: installs and builds whatever is needed, then starts the server.
import path from 'node:path';
import process from 'node:process';
import { bundleClient, compile, runInProcess } from './build.mjs';
import { requireFreePort } from './port.mjs';
import { root, runTool } from './process.mjs';
import { ensureDependencies, requireNode } from './setup.mjs';

await runTool(async () => {
  requireNode();
  const args = process.argv.slice(2);
  const wantsHelp = args.includes('--help') || args.includes('-h');
  // The port may belong to a server that is running from this very folder.
  if (!wantsHelp) await requireFreePort(args);
  await ensureDependencies();
  await compile('signaling-server');
  if (!wantsHelp) await bundleClient();
  await runInProcess('signaling-server/dist/src/main.js', [
    '--static',
    path.join(root, 'client', 'dist'),
    ...args,
  ]);
});
