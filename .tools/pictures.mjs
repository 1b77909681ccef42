// npm run pictures: takes the screenshots for the documentation, or of the demo cases.
import process from 'node:process';
import { compile, runInProcess } from './build.mjs';
import { runTool } from './process.mjs';
import { ensureBrowser, ensureDependencies, requireNode } from './setup.mjs';

await runTool(async () => {
  requireNode();
  await ensureDependencies();
  await compile('e2e');
  await ensureBrowser();
  await runInProcess('e2e/dist/pictures/main.js', process.argv.slice(2));
});
