// npm run boundaries: checks all imports against the rules in .dependency-cruiser.mjs.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { findImportViolations } from './boundaries/check.mjs';
import { logToStderr, parseToolArguments, repositoryRoot, runToolMain, ToolError } from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

const baselineName = 'scripts/boundaries/known-violations.txt';
const baselineFile = path.join(repositoryRoot, baselineName);

const help = `npm run boundaries [-- --update]

Checks all imports against the rules in .dependency-cruiser.mjs. Exits with 1 if there is a violation that
${baselineName} does not list.

  --update  rewrite that list after fixing violations or moving files; fails if the list would grow
`;

await runToolMain(async () => {
  const { update } = parseToolArguments(help, { update: { type: 'boolean' } });
  requireSupportedNodeVersion();
  await ensureDependencies();
  const violations = await findImportViolations(repositoryRoot, [
    'client',
    'shared',
    'signaling-server',
    'e2e',
  ]);
  const known = readFileSync(baselineFile, 'utf8').split('\n').filter(Boolean);
  if (update && violations.length <= known.length) {
    writeFileSync(baselineFile, violations.map((line) => `${line}\n`).join(''));
    logToStderr(`known import violations: ${known.length} before, ${violations.length} now`);
    return;
  }
  const added = violations.filter((line) => !known.includes(line));
  for (const line of added) logToStderr(line);
  if (added.length > 0) throw new ToolError(`${added.length} new violations of .dependency-cruiser.mjs`);
  logToStderr(`no new import violations; ${violations.length} known ones remain`);
});
