import { existsSync } from 'node:fs';
import path from 'node:path';

/** Absolute path of the repository root. It is correct for both the sources and the compiled output. */
export const repositoryRoot = find(import.meta.dirname);

function find(folder: string): string {
  if (existsSync(path.join(folder, 'package-lock.json'))) return folder;
  const parent = path.dirname(folder);
  if (parent === folder)
    throw new Error('No package-lock.json was found above this file. Run it inside the repository.');
  return find(parent);
}
