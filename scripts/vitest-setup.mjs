import { compileTypeScript } from './build.mjs';

/** Vitest's global setup. Compiles `shared`, so that the tests never load a stale build of it. */
export async function setup() {
  await compileTypeScript('shared');
}
