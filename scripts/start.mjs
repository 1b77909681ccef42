// npm start: installs and builds whatever is needed, then starts the server.
import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { bundleClient, compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { requireFreePort } from './port.mjs';
import {
  listDeclaredOptions,
  logToStderr,
  rejectSwallowedOptions,
  repositoryRoot,
  runToolMain,
  ToolError,
} from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

await runToolMain(async () => {
  requireSupportedNodeVersion();
  rejectSwallowedOptions(() => listDeclaredOptions('signaling-server/src'));
  const args = process.argv.slice(2);
  const wantsHelp = args.includes('--help') || args.includes('-h');
  if (args.some((arg) => /^--site\b/.test(arg)))
    throw new ToolError('In a source checkout, use: npm run site');
  // The port may belong to a server that is running from this very folder.
  if (!wantsHelp) await requireFreePort(args);
  await ensureDependencies();
  await compileTypeScript('signaling-server');
  const hidesSolutions = args.includes('--no-solutions');
  if (!wantsHelp) await bundleClient({ keepPrevious: !hidesSolutions });
  // Neither the scripts nor the documentation of an older build may be served, because they can contain solutions.
  if (!wantsHelp && hidesSolutions)
    rmSync(path.join(repositoryRoot, 'client/dist/docs/shared/protocols/examples'), {
      recursive: true,
      force: true,
    });
  await runProgramInThisNodeProcess('signaling-server/dist/src/main.js', [
    '--static',
    path.join(repositoryRoot, 'client', 'dist'),
    ...args,
  ]);
  // The server sets an exit code if it could not start.
  if (!process.exitCode) buildDocumentationInBackground();
});

/**
 * Builds the documentation in another process, so that a class neither waits for it nor depends on it. `runProgram` is
 * unsuitable, because its signal handlers would cut the server's shutdown short.
 */
function buildDocumentationInBackground() {
  const script = path.join(repositoryRoot, 'scripts/site/main.mjs');
  const child = spawn(process.execPath, [script, '--docs-only'], { stdio: 'ignore' });
  const warn = () => logToStderr('The documentation could not be built. Run npm run docs to see why.');
  child.on('error', warn).on('exit', (code) => code === 1 && warn());
  process.once('exit', () => child.kill());
}
