// Incremental builds for the npm scripts.
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { logToStderr, readJsonIfValid, repositoryRoot, runPackageCommand, ToolError } from './process.mjs';

/**
 * Compiles TypeScript projects and their references. tsc skips those that are up to date.
 * @param {readonly string[]} projects folders with a tsconfig.json, such as `signaling-server`
 */
export async function compileTypeScript(...projects) {
  const record = path.join(repositoryRoot, '.cache', 'compiled.json');
  const listOutputs = () =>
    readJsonIfValid(path.join(repositoryRoot, 'package.json'))
      .workspaces.filter((/** @type {string} */ workspace) => workspace !== 'client')
      .flatMap((/** @type {string} */ workspace) => {
        const dist = path.join(repositoryRoot, workspace, 'dist');
        return listFiles(dist).map((file) => path.join(dist, file));
      });
  deleteBuildInfoIfOutputMissing(readJsonIfValid(record) ?? [], listOutputs());
  const code = await runPackageCommand('typescript', 'tsc', ['-b', ...projects], { output: 'stderr' });
  if (code !== 0) throw new ToolError(`${projects.join(', ')} failed to compile: see the errors above`);
  writeRecord(record, listOutputs());
}

/**
 * Deletes tsc's build info if a compiled file has disappeared, as after `rm -r dist/*`. tsc trusts its build info and
 * would never write that file again.
 * @param {readonly string[]} expected the output files after the last compilation
 * @param {readonly string[]} present the output files now
 */
export function deleteBuildInfoIfOutputMissing(expected, present) {
  const presentSet = new Set(present);
  if (expected.every((file) => presentSet.has(file))) return;
  for (const file of present) if (file.endsWith('.tsbuildinfo')) rmSync(file, { force: true });
}

/**
 * Bundles the client into client/dist, unless a complete bundle of these sources is already there. Resolves to
 * the paths of its files.
 * @param {{ readonly keepPrevious?: boolean }} [options] see `updateBundle`
 */
export async function bundleClient({ keepPrevious = true } = {}) {
  /** @param {string} outDir */
  const build = (outDir) => {
    const playground = ['--config', 'vite.playground.config.ts'];
    // The app, the playground with the editor, those two as a single file, and the network check.
    return runVite(
      ['--outDir', outDir],
      [...playground, '--outDir', outDir],
      [...playground, '--mode', 'file', '--outDir', path.join(outDir, 'file')],
      ['--config', 'vite.check.config.ts', '--outDir', outDir],
    );
  };
  return updateBundle(path.join(repositoryRoot, 'client'), hashClientSources(), build, keepPrevious);
}

/**
 * Bundles only the app, without compression or source maps, and resolves to its folder. That folder is outside
 * client/dist, so this bundle is never served to a class or published.
 */
export async function bundleAppForTests() {
  const folder = path.join(repositoryRoot, 'client', '.cache', 'test');
  /** @param {string} outDir */
  const build = (outDir) => runVite(['--mode', 'test', '--sourcemap', 'false', '--outDir', outDir]);
  await updateBundle(folder, hashClientSources(), build, false);
  return path.join(folder, 'dist');
}

function hashClientSources() {
  const sources = ['client', 'shared', 'package-lock.json'];
  return hashFiles(sources.map((source) => path.join(repositoryRoot, source)));
}

/**
 * Builds the documentation into client/dist/docs, unless it is up to date, and resolves to the paths of its files. Call
 * `bundleClient` first, because the documentation lists the bundle's licences.
 */
export async function buildDocumentation() {
  await compileTypeScript('shared', 'signaling-server');
  const rootFiles = readdirSync(repositoryRoot).filter((name) => /\.(?:md|json)$|^LICENSE$/.test(name));
  const sources = [...rootFiles, 'docs', 'client', 'shared', 'signaling-server', 'scripts/site'];
  const sourceHash = hashFiles(sources.map((source) => path.join(repositoryRoot, source)));
  // A static import would fail before the dependencies have been installed.
  /** @param {string} outDir */
  const build = async (outDir) => (await import('./site/documentation.mjs')).writeDocumentation(outDir);
  return updateBundle(path.join(repositoryRoot, 'client'), sourceHash, build, false, 'docs');
}

/** @param {readonly (readonly string[])[]} builds the command-line options of each build */
async function runVite(...builds) {
  logToStderr('building');
  for (const options of builds) {
    const code = await runPackageCommand('vite', 'vite', ['build', ...options, '--logLevel', 'warn'], {
      cwd: path.join(repositoryRoot, 'client'),
      output: 'stderr',
    });
    if (code !== 0) throw new ToolError('the client could not be built: see above');
  }
}

/**
 * Brings `folder`/dist up to date while a server may be serving it. The build goes to a staging directory, so a failed
 * or interrupted build changes nothing. Resolves to the relative paths of the current build's files.
 * @param {string} folder
 * @param {string} sourceHash identifies the sources
 * @param {(outDir: string) => Promise<void>} build
 * @param {boolean} keepPrevious whether to keep the files of the previous build, which open tabs may still request
 * @param {'bundle' | 'docs'} [part] `docs` updates only dist/docs, and `bundle` everything else
 */
export async function updateBundle(folder, sourceHash, build, keepPrevious, part = 'bundle') {
  const dist = path.join(folder, part === 'docs' ? 'dist/docs' : 'dist');
  const listOwnFiles = () => listFiles(dist).filter((file) => !file.startsWith(`docs${path.sep}`));
  const recordFile = path.join(folder, '.cache', `${part}.json`);
  /** @param {readonly string[]} files */
  const hashOutput = (files) => hashFiles(files.map((file) => path.join(dist, file)));
  /** @type {{ sourceHash: string, outputHash: string, files: string[] } | undefined} */
  const previous = readJsonIfValid(recordFile);
  const previousFiles = previous?.files ?? listOwnFiles();
  let files = previousFiles;
  if (previous?.sourceHash !== sourceHash || previous.outputHash !== hashOutput(previous.files)) {
    mkdirSync(path.dirname(recordFile), { recursive: true });
    const staging = mkdtempSync(path.join(folder, '.cache', 'build-'));
    const removeStaging = () => rmSync(staging, { recursive: true, force: true });
    // Ctrl-C exits the process without running `finally`.
    process.once('exit', removeStaging);
    try {
      await build(staging);
      files = moveFiles(staging, dist);
    } finally {
      process.off('exit', removeStaging);
      removeStaging();
    }
    writeRecord(recordFile, { sourceHash, outputHash: hashOutput(files), files });
  } else if (keepPrevious) return files;
  const kept = new Set(keepPrevious ? [...files, ...previousFiles] : files);
  for (const file of listOwnFiles()) if (!kept.has(file)) rmSync(path.join(dist, file), { force: true });
  return files;
}

/**
 * Moves all files from one folder to another, each atomically, and returns their relative paths. HTML pages
 * are moved last, so that the assets they refer to are already in place.
 * @param {string} from
 * @param {string} to
 */
function moveFiles(from, to) {
  /** @param {string} file */
  const isPage = (file) => /\.html(?:\.gz)?$/.test(file);
  const files = listFiles(from).sort((a, b) => Number(isPage(a)) - Number(isPage(b)));
  for (const file of files) {
    mkdirSync(path.dirname(path.join(to, file)), { recursive: true });
    renameSync(path.join(from, file), path.join(to, file));
  }
  return files;
}

/**
 * Returns the relative paths of all files below a folder, which may be missing.
 * @param {string} folder
 * @returns {string[]}
 */
function listFiles(folder) {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory()
      ? listFiles(path.join(folder, entry.name)).map((file) => path.join(entry.name, file))
      : [entry.name],
  );
}

/**
 * @param {string} file
 * @param {unknown} value
 */
function writeRecord(file, value) {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify(value));
}

/**
 * Returns one hash of the names and contents of all source files in these paths. Tests, build output and
 * dependencies are excluded.
 * @param {readonly string[]} places files or folders; a missing one counts as empty
 */
export function hashFiles(places) {
  const hash = createHash('sha256');
  /** @param {string} place */
  const add = (place) => {
    if (!existsSync(place)) return;
    if (statSync(place).isDirectory()) {
      const names = readdirSync(place).filter((name) => !['node_modules', 'dist', '.cache'].includes(name));
      for (const name of names.sort()) add(path.join(place, name));
    } else if (!/\.test\.tsx?$/.test(place)) {
      const content = readFileSync(place);
      hash.update(`${path.relative(repositoryRoot, place)}\0${content.length}\0`).update(content);
    }
  };
  for (const place of places) add(place);
  return hash.digest('hex');
}

/**
 * Runs a compiled program in the current process, so that it receives signals and controls the terminal and
 * exit code directly.
 * @param {string} program its compiled file, relative to the root
 * @param {readonly string[]} args
 */
export async function runProgramInThisNodeProcess(program, args) {
  const file = path.join(repositoryRoot, program);
  if (!existsSync(file)) throw new ToolError(`${program} is missing`);
  process.argv = [process.execPath, file, ...args];
  await import(pathToFileURL(file).href);
}
