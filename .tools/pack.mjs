// The prepack step: builds the client, and bundles the server into one file that needs only Node.
import path from 'node:path';
import { bundleClient } from './build.mjs';
import { root, runTool } from './process.mjs';
import { ensureDependencies, requireNode } from './setup.mjs';

async function bundleServer() {
  const { build, defaultServerConditions } = await import('vite');
  await build({
    configFile: false,
    logLevel: 'warn',
    root,
    ssr: { noExternal: true, resolve: { conditions: ['source', ...defaultServerConditions] } },
    build: {
      ssr: path.join(root, 'signaling-server/src/main.ts'),
      target: 'node20',
      // The same depth as dist/src/main.js, so that both find the client by the same relative path.
      outDir: path.join(root, 'signaling-server/dist/bundle'),
      license: { fileName: 'licenses.md' },
      rolldownOptions: { output: { entryFileNames: 'quorate.js', codeSplitting: false } },
    },
  });
}

await runTool(async () => {
  requireNode();
  await ensureDependencies();
  await bundleClient({ keepPrevious: false });
  await bundleServer();
});
