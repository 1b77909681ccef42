import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { repositoryRoot, runProgram, ToolError } from '../process.mjs';
import { installPackages } from '../setup.mjs';

/**
 * @typedef {{ resolved: string, rules?: { name: string }[] }} Import
 * @typedef {{ modules: { source: string, dependencies: Import[] }[] }} ImportGraph dependency-cruiser's report
 */

const toolFolder = path.join(repositoryRoot, 'scripts', 'boundaries');

/**
 * Checks the imports in some folders against `.dependency-cruiser.mjs`. Returns one sorted line per violation,
 * such as `layers: a.ts -> b.ts`. Each import in a cycle has its own line, so removing an import never adds a line.
 * @param {string} root the directory that contains the folders
 * @param {readonly string[]} folders
 */
export async function findImportViolations(root, folders) {
  const { modules } = await readImportGraph(root, folders);
  const violations = modules.flatMap(({ source, dependencies }) =>
    dependencies.flatMap(({ resolved, rules = [] }) =>
      rules.map(({ name }) => `${name}: ${source} -> ${resolved}`),
    ),
  );
  return [...new Set(violations)].sort();
}

/**
 * @param {string} root
 * @param {readonly string[]} folders
 * @returns {Promise<ImportGraph>}
 */
async function readImportGraph(root, folders) {
  await installPackages(toolFolder);
  const program = path.join(toolFolder, 'node_modules/dependency-cruiser/bin/dependency-cruise.mjs');
  const config = path.join(repositoryRoot, '.dependency-cruiser.mjs');
  const temporary = mkdtempSync(path.join(os.tmpdir(), 'quorate-imports-'));
  const report = path.join(temporary, 'graph.json');
  try {
    const args = [program, '--config', config, '--output-type', 'json', '--output-to', report, ...folders];
    const code = await runProgram(process.execPath, args, { cwd: root, output: 'stderr' });
    if (code !== 0) throw new ToolError('dependency-cruiser failed: see the output above');
    return JSON.parse(readFileSync(report, 'utf8'));
  } finally {
    rmSync(temporary, { recursive: true });
  }
}
