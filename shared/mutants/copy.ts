import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { applySourceEdit } from './edits.js';
import type { SourceEdit } from './mutant.js';

/** A copy of all compiled code with a mutant's edits applied. Its modules are isolated from the real ones. */
export type MutatedCodeCopy = {
  /** Returns the URL from which to import a module of the copy, such as `simulator/index`. */
  readonly moduleUrl: (name: string) => string;
  readonly remove: () => void;
};

// Relative to shared/dist/mutants, where this file runs.
const compiled = path.join(import.meta.dirname, '../src');
/**
 * Folder for the mutated copies of the compiled code. It is inside the repository, so that the copies resolve
 * the same npm packages.
 */
const copies = path.join(import.meta.dirname, '../../../.cache/mutants');

/**
 * Copies the compiled code and applies the edits to it. Throws an `SourceEditError` if an edit does not match
 * exactly once.
 */
export function createMutatedCodeCopy(name: string, edits: readonly SourceEdit[]): MutatedCodeCopy {
  mkdirSync(copies, { recursive: true });
  const folder = mkdtempSync(path.join(copies, `${name}-`));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  const isCode = (file: string): boolean => !/\.d\.ts$|\.map$/.test(file);
  try {
    cpSync(compiled, folder, { recursive: true, filter: isCode });
    for (const edit of edits) {
      const file = path.join(folder, `${edit.file}.js`);
      writeFileSync(file, applySourceEdit(readFileSync(file, 'utf8'), edit));
    }
  } catch (error) {
    remove();
    throw error;
  }
  return { moduleUrl: (module) => pathToFileURL(path.join(folder, `${module}.js`)).href, remove };
}
