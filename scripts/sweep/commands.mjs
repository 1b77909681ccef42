// Formats the command lines that repeat a sweep's Vitest and Playwright tests.

/**
 * Returns the environment variables that select the seeded tests and their seeds.
 * @param {number | string} seed
 */
export function createSweepEnvironment(seed) {
  return { QUORATE_SWEEP_SEED: String(seed), QUORATE_FULL: '1' };
}

/**
 * Returns a regular expression that matches a test's name, and that every shell accepts between double quotes.
 * @param {string} name
 */
export function escapeTestName(name) {
  return name.replace(/[^\w ,:'@-]|^-/g, '.');
}

/**
 * Formats an `npx` command for a POSIX shell.
 * @param {Readonly<Record<string, string>>} env
 * @param {readonly string[]} args
 */
export function formatTestCommand(env, args) {
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
  return [...variables, 'npx', ...args.map((arg) => (/^[\w./:-]+$/.test(arg) ? arg : `"${arg}"`))].join(' ');
}
