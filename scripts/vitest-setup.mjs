import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { build, normalizePath } from 'vite';
import { compileTypeScript, hashFiles } from './build.mjs';
import { repositoryRoot } from './process.mjs';

const client = path.join(repositoryRoot, 'client');

/** The folder with one JavaScript file for each module of the client, at the same relative path. */
export const compiledClientFolder = normalizePath(path.join(repositoryRoot, '.cache', 'compiled-client'));

/**
 * Vitest's global setup. Compiles `shared` and `client`, so that the tests never load a stale build. Node loads and
 * runs compiled modules much faster than Vitest's module runner transforms and runs their sources.
 */
export async function setup() {
  await compileTypeScript('shared');
  await compileClient();
}

/** Compiles the client's modules and test helpers, unless they are up to date. tsc cannot, because some use Vite's features. */
async function compileClient() {
  const sources = ['client/src', 'client/testing', 'shared/src', 'shared/examples', 'package-lock.json'];
  const sourceHash = hashFiles(
    [...sources, 'scripts/vitest-setup.mjs'].map((source) => path.join(repositoryRoot, source)),
  );
  const record = path.join(compiledClientFolder, 'source-hash');
  if (existsSync(record) && readFileSync(record, 'utf8') === sourceHash) return;
  const input = ['src', 'testing'].flatMap((folder) =>
    readdirSync(path.join(client, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.tsx?$/.test(name) && !/\.(?:test|d)\.tsx?$/.test(name))
      .map((name) => path.join(client, folder, name)),
  );
  const result = await build({
    configFile: false,
    root: client,
    mode: 'test',
    logLevel: 'error',
    oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
    build: {
      ssr: true,
      write: false,
      sourcemap: true,
      outDir: compiledClientFolder,
      rolldownOptions: {
        input,
        external: /^(?:@quorate\/|node-\w+-url$|@jitl\/)/,
        treeshake: false,
        output: { preserveModules: true, preserveModulesRoot: client, entryFileNames: '[name].js' },
      },
    },
  });
  for (const file of [result].flat().flatMap((each) => ('output' in each ? each.output : [])))
    replaceFile(
      path.join(compiledClientFolder, file.fileName),
      file.type === 'chunk' ? file.code : file.source,
    );
  replaceFile(record, sourceHash);
}

/**
 * Writes a file atomically, because another Vitest process may be reading it.
 * @param {string} file
 * @param {string | Uint8Array} content
 */
function replaceFile(file, content) {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(`${file}.${process.pid}`, content);
  renameSync(`${file}.${process.pid}`, file);
}
