// Helpers for running child processes and logging progress. They use only Node's built-ins, because they run
// before anything is installed.
import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

/** The repository's root folder. */
export const repositoryRoot = path.dirname(path.dirname(fileURLToPath(import.meta.url)));

/** An error that the user can act on. It is printed as one line, without a stack trace. */
export class ToolError extends Error {}

/**
 * Writes a line to stderr. Stdout is reserved for the program being run.
 * @param {string} line
 */
export function logToStderr(line) {
  process.stderr.write(`${line}\n`);
}

/**
 * Reads and parses a JSON file. Returns undefined if the file is missing, or is invalid because writing it
 * was interrupted.
 * @param {string} file
 */
export function readJsonIfValid(file) {
  if (!existsSync(file)) return undefined;
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/**
 * @typedef {object} RunOptions
 * @property {NodeJS.ProcessEnv} [env] added to this process's own
 * @property {number} [timeLimitMs] ends the program (`stopSignal`, then SIGKILL) once it has run that long
 * @property {NodeJS.Signals} [stopSignal] the signal that asks the program to end; SIGTERM by default
 * @property {'all' | 'stderr' | 'none' | number} [output] where its output goes: as it is, all to stderr, nowhere, or
 *   all to a file descriptor
 * @property {string} [cwd] the repository's root by default
 * @property {boolean} [isBackground] runs the program at the lowest scheduling priority
 */

/**
 * Runs a program to completion. A signal to this process terminates the program first, and then this process.
 *
 * Resolves to the exit code: 128 + n if signal n ended the program, 124 at the time limit, and 127 if it
 * could not be started.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {RunOptions} [options]
 * @returns {Promise<number>}
 */
export function runProgram(
  command,
  args,
  {
    env = {},
    timeLimitMs = 0,
    stopSignal = 'SIGTERM',
    output = 'all',
    cwd = repositoryRoot,
    isBackground = false,
  } = {},
) {
  const streams = /** @type {const} */ ({
    all: ['inherit', 'inherit'],
    stderr: [2, 'inherit'],
    none: ['ignore', 'ignore'],
  });
  const [stdout, stderr] = typeof output === 'number' ? [output, output] : streams[output];
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd,
      env: { ...process.env, ...env },
      stdio: ['ignore', stdout, stderr],
    });
    if (isBackground && child.pid !== undefined)
      os.setPriority(child.pid, os.constants.priority.PRIORITY_LOW);
    let timedOut = false;
    /** @type {number | undefined} */
    let stoppedByCode;
    /** @param {number} code */
    const stop = (code) => {
      stoppedByCode = code;
      child.kill(stopSignal);
      setTimeout(() => child.kill('SIGKILL'), 10_000).unref();
    };
    const onInterrupt = () => stop(130);
    const onTerminate = () => stop(143);
    process.on('SIGINT', onInterrupt).on('SIGTERM', onTerminate);
    const limit =
      timeLimitMs > 0
        ? setTimeout(() => {
            timedOut = true;
            child.kill(stopSignal);
            setTimeout(() => child.kill('SIGKILL'), 10_000).unref();
          }, timeLimitMs)
        : undefined;
    /** @param {number} code */
    const finish = (code) => {
      clearTimeout(limit);
      process.off('SIGINT', onInterrupt).off('SIGTERM', onTerminate);
      if (stoppedByCode !== undefined) process.exit(stoppedByCode);
      resolve(timedOut ? 124 : code);
    };
    child.on('error', () => finish(127));
    child.on('close', (code, signal) => finish(code ?? (signal === 'SIGKILL' ? 137 : 143)));
  });
}

/**
 * Runs an installed package's command with the current Node executable.
 * @param {string} packageName such as `typescript`
 * @param {string} command its name in the package's `bin`
 * @param {readonly string[]} args
 * @param {RunOptions} [options]
 */
export function runPackageCommand(packageName, command, args, options) {
  const folder = [
    repositoryRoot,
    ...['client', 'e2e', 'signaling-server'].map((part) => path.join(repositoryRoot, part)),
  ]
    .map((base) => path.join(base, 'node_modules', packageName))
    .find((candidate) => existsSync(path.join(candidate, 'package.json')));
  if (folder === undefined) throw new ToolError(`${packageName} is not installed: run npm ci`);
  const { bin } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
  const script = typeof bin === 'string' ? bin : bin?.[command];
  if (typeof script !== 'string') throw new ToolError(`${packageName} has no command "${command}"`);
  return runProgram(process.execPath, [path.join(folder, script), ...args], options);
}

/**
 * Parses the options of a script. Prints `help` and exits for `--help`, and throws a `ToolError` for an unknown option.
 * @template {NonNullable<import('node:util').ParseArgsConfig['options']>} Options
 * @param {string} help
 * @param {Options} options
 * @returns {ReturnType<typeof parseArgs<{ options: Options }>>['values']}
 */
export function parseToolArguments(help, options) {
  if (process.argv.includes('--help') || process.argv.includes('-h')) {
    process.stdout.write(help);
    process.exit(0);
  }
  rejectSwallowedOptions(() => Object.keys(options));
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    throw new ToolError(error instanceof Error ? error.message : String(error));
  }
}

/** Options that are also settings of npm, and so may come from a user's `.npmrc`. */
const npmSettings = ['cert', 'force', 'json', 'key', 'only', 'save'];

/**
 * Throws a `ToolError` if npm has taken one of a script's options for a setting of its own. That happens without a
 * `--`, which PowerShell drops. npm then turns `--a-b` into `npm_config_a_b=true`, `--a=1` into `npm_config_a=1`,
 * and `--no-a` into an empty `npm_config_a`. Other options appear only in npm's log: it takes `--https` for an
 * abbreviation of `--https-proxy`, and discards that as invalid.
 * @param {() => readonly string[]} listOptions returns the names, without the leading dashes
 */
export function rejectSwallowedOptions(listOptions) {
  const script = process.env['npm_lifecycle_event'];
  if (script === undefined) return;
  const npmArguments = readNpmArguments(script);
  const swallowed = [...new Set(listOptions())].filter((name) => {
    if (npmArguments.includes(`"--${name}"`)) return true;
    const variable = `npm_config_${name.replace(/^no-/, '').replaceAll('-', '_')}`;
    return !npmSettings.includes(name) && process.env[variable] !== undefined;
  });
  if (swallowed.length === 0) return;
  const flags = swallowed.map((name) => `--${name}`).join(' ');
  throw new ToolError(
    `npm did not pass on ${flags}. Put -- before the options and their values. ` +
      `In PowerShell, also use npm.cmd, as in: npm.cmd run ${script} -- ${flags}\n` +
      'If you did not type such an option, remove the setting of that name from .npmrc.',
  );
}

/**
 * Returns the quoted arguments before `--` of the npm command that is running a script, as its debug log records
 * them. Returns none if there is no such log.
 * @param {string} script
 */
function readNpmArguments(script) {
  const { npm_config_cache: cache, npm_config_logs_dir: logs } = process.env;
  const folder = logs || (cache && path.join(cache, '_logs'));
  if (!folder) return [];
  try {
    // A log's name starts with its time.
    const names = readdirSync(folder).filter((name) => name.endsWith('-debug-0.log'));
    for (const name of names.sort().reverse()) {
      const log = readFileSync(path.join(folder, name), 'utf8');
      const args = /^\d+ verbose argv (.*?)(?: "--"|$)/m.exec(log)?.[1]?.split(' ') ?? [];
      if (args.includes(`"${script}"`)) return /^\d+ verbose exit /m.test(log) ? [] : args;
    }
  } catch (error) {
    // npm also runs without access to this folder, and deletes old logs at any time.
    if (!(error instanceof Error && 'syscall' in error)) throw error;
  }
  return [];
}

/**
 * Returns the names of the Commander options in these folders. It reads the source, which may not be compiled yet.
 * @param {readonly string[]} folders relative to the repository's root
 */
export function listDeclaredOptions(...folders) {
  return folders.flatMap((folder) =>
    readdirSync(path.join(repositoryRoot, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .map((file) => readFileSync(path.join(repositoryRoot, folder, file), 'utf8'))
      .flatMap((source) => source.match(/(?<=option\(\s*'(?:-\w, )?--)[\w-]+/gi) ?? []),
  );
}

/**
 * Runs a tool's main function. A `ToolError` is printed as one line and sets exit code 1.
 * @param {() => Promise<void>} main
 */
export async function runToolMain(main) {
  endWithParent();
  try {
    await main();
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    logToStderr(`error: ${error.message}`);
    process.exitCode = 1;
  }
}

/**
 * Sends SIGTERM to this process once the shell that npm started it in has exited. npm forwards signals only
 * to that shell, so the process would otherwise keep its port or browser forever.
 */
function endWithParent() {
  if (process.env['npm_lifecycle_event'] === undefined) return;
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    process.kill(process.pid, 'SIGTERM');
  }, 500);
  timer.unref();
}
