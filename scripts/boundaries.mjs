// npm run boundaries: checks all imports against the rules in .dependency-cruiser.mjs.
import { findImportViolations } from './boundaries/check.mjs';
import { logToStderr, parseToolArguments, repositoryRoot, runToolMain, ToolError } from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

const help = `npm run boundaries

Checks all imports against the rules in .dependency-cruiser.mjs. Exits with 1 if there is a violation.
`;

await runToolMain(async () => {
  parseToolArguments(help, {});
  requireSupportedNodeVersion();
  await ensureDependencies();
  const workspaces = ['client', 'shared', 'signaling-server', 'e2e'];
  const violations = await findImportViolations(repositoryRoot, workspaces);
  for (const line of violations) logToStderr(line);
  if (violations.length > 0) throw new ToolError('these imports break the rules in .dependency-cruiser.mjs');
  logToStderr('no import violations');
});
