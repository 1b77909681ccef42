import { fileURLToPath } from 'node:url';

/**
 * Lets the browser tests import the course in Node.js, without Vite.
 * @type {import('node:module').LoadHook}
 */
export const load = async (url, context, nextLoad) => {
  if (!url.endsWith('.md')) return nextLoad(url, context);
  // The compiler is slow to load, and most tests do not need it.
  const { compileProse } = await import('./compile.mjs');
  return { format: 'module', source: compileProse(fileURLToPath(url)), shortCircuit: true };
};
