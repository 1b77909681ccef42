// npm run site, npm run docs: builds the app and the documentation, and copies them as a static site.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildDocumentation, bundleClient } from '../build.mjs';
import { logToStderr, parseToolArguments, repositoryRoot, runToolMain } from '../process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from '../setup.mjs';

const help = `npm run site [-- --docs-only]

Builds the home page, lessons, playground, editor and documentation in dist, for any static web server.

  --docs-only  only update what npm start serves; the same as npm run docs
`;

await runToolMain(async () => {
  const options = parseToolArguments(help, { 'docs-only': { type: 'boolean' } });
  requireSupportedNodeVersion();
  await ensureDependencies();
  const appFiles = await bundleClient();
  const docsFiles = await buildDocumentation();
  if (!options['docs-only'])
    await writeStaticSite([...appFiles, ...docsFiles.map((file) => path.join('docs', file))]);
});

/** @param {readonly string[]} files paths within client/dist */
async function writeStaticSite(files) {
  const outDir = path.join(repositoryRoot, 'dist');
  rmSync(outDir, { recursive: true, force: true });
  // The network check needs a server.
  for (const file of files.filter((name) => !/^check[/\\]|\.(?:gz|map)$/.test(name)))
    cpSync(path.join(repositoryRoot, 'client/dist', file), path.join(outDir, file));

  // A static host does not send the server's headers, so the pages declare the same policies themselves.
  const server = pathToFileURL(path.join(repositoryRoot, 'signaling-server/dist/src/http.js'));
  const { securityHeaders } = await import(server.href);
  const tags = `
    <meta http-equiv="Content-Security-Policy" content="${securityHeaders['Content-Security-Policy']}" />
    <meta name="referrer" content="${securityHeaders['Referrer-Policy']}" />`;
  for (const folder of ['.', 'playground', 'editor']) {
    const file = path.join(outDir, folder, 'index.html');
    const html = readFileSync(file, 'utf8');
    writeFileSync(
      file,
      html.replace('<html', '$& data-static-site').replace(/<meta charset[^>]*>/, `$&${tags}`),
    );
  }
  logToStderr(`The site is in ${outDir}. Copy it to any web server.`);
}
