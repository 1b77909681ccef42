// npm run pictures: takes the screenshots for the documentation, or of the demo cases.
import process from 'node:process';
import { bundleClient, compileTypeScript, runProgramInThisNodeProcess } from './build.mjs';
import { rejectSwallowedOptions, runToolMain } from './process.mjs';
import { ensureBrowser, ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

await runToolMain(async () => {
  requireSupportedNodeVersion();
  rejectSwallowedOptions(() => ['fixtures']);
  await ensureDependencies();
  await compileTypeScript('signaling-server', 'e2e');
  await ensureBrowser();
  if (!process.argv.includes('--fixtures')) await bundleClient();
  await runProgramInThisNodeProcess('e2e/dist/pictures/main.js', process.argv.slice(2));
});
