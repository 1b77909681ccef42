// The prepack step: builds the client and the documentation, and bundles the server into one file that needs only Node.
import path from 'node:path';
import process from 'node:process';
import { buildDocumentation, bundleClient } from './build.mjs';
import { repositoryRoot, runToolMain } from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

async function bundleServer() {
  const { build, defaultServerConditions } = await import('vite');
  await build({
    configFile: false,
    logLevel: 'warn',
    root: repositoryRoot,
    ssr: { noExternal: true, resolve: { conditions: ['source', ...defaultServerConditions] } },
    build: {
      ssr: path.join(repositoryRoot, 'signaling-server/src/main.ts'),
      target: 'node20',
      // The same depth as dist/src/main.js, so that both find the client by the same relative path.
      outDir: path.join(repositoryRoot, 'signaling-server/dist/bundle'),
      license: { fileName: 'licenses.md' },
      rolldownOptions: { output: { entryFileNames: 'quorate.js', codeSplitting: false } },
    },
  });
}

await runToolMain(async () => {
  requireSupportedNodeVersion();
  await ensureDependencies();
  await bundleClient({ keepPrevious: false });
  // `npm test` sets this variable to save time.
  if (process.env['QUORATE_SKIP_DOCS'] !== '1') await buildDocumentation();
  await bundleServer();
});
