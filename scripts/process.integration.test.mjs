import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { expect, it, onTestFinished } from 'vitest';
import { repositoryRoot } from './process.mjs';

/**
 * Runs a script with the environment that npm gives it.
 * @param {string} file
 * @param {string} script its name in package.json
 * @param {Record<string, string>} config
 */
function runScript(file, script, config) {
  const env = { PATH: '', npm_lifecycle_event: script, ...config };
  // An undetected option must not start a server or a sweep, so the arguments are invalid.
  const args = [...`scripts/${file}`.split(' '), '--site'];
  return spawnSync(process.execPath, args, { cwd: repositoryRoot, env, encoding: 'utf8' });
}

it.each([
  ['start.mjs', 'start', 'npm_config_solutions', '', '--no-solutions'],
  ['start.mjs', 'start', 'npm_config_port', 'true', '--port'],
  ['start.mjs', 'start', 'npm_config_trust_proxy', '10.0.0.2', '--trust-proxy'],
  ['site/main.mjs', 'site', 'npm_config_solutions', '', '--no-solutions'],
  ['sweep.mjs', 'test:sweep', 'npm_config_minutes', 'true', '--minutes'],
  ['cli.mjs simulator', 'mutants', 'npm_config_record', 'true', '--record'],
  ['bench.mjs', 'bench', 'npm_config_tabs', 'true', '--tabs'],
  ['pictures.mjs', 'pictures', 'npm_config_fixtures', 'true', '--fixtures'],
])('%s, run as %s, stops if npm has set %s', (file, script, variable, value, option) => {
  const { status, stderr } = runScript(file, script, { [variable]: value });
  expect(stderr).toContain(`npm did not pass on ${option}.`);
  expect(stderr).toContain(`npm.cmd run ${script} -- ${option}`);
  expect(status).toBe(1);
});

it('ignores npm’s own settings, even if an option has the same name', () => {
  const { stderr } = runScript('start.mjs', 'start', { npm_config_cert: 'PEM', npm_config_fund: '' });
  expect(stderr).toContain('use: npm run site');
});

it.each([
  ['start --cert=a --key b --https --silent -- --site', 'did not pass on --https --cert --key.'],
  ['run cli --format=csv -- --site', 'did not pass on --format.'],
  ['run sim --no-shrink -- --site', 'did not pass on --no-shrink.'],
  ['start --silent -- --https --site', 'use: npm run site'],
])('npm %s stops with "%s"', (command, message) => {
  const cache = mkdtempSync(path.join(tmpdir(), 'npm-'));
  onTestFinished(() => rmSync(cache, { recursive: true }));
  const env = { ...process.env, npm_config_cache: cache };
  const { stderr } = spawnSync(`npm ${command}`, { cwd: repositoryRoot, env, shell: true, encoding: 'utf8' });
  expect(stderr).toContain(message);
});
