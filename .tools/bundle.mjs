// npm run build -w client: bundles the client without disturbing a server that is serving client/dist.
import { bundleClient } from './build.mjs';
import { runTool } from './process.mjs';
import { requireNode } from './setup.mjs';

await runTool(async () => {
  requireNode();
  await bundleClient();
});
