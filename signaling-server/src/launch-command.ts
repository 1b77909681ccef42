import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

/**
 * Returns the command that started this program, without its options, so that messages can suggest a
 * corrected command line.
 */
export function detectLaunchCommand(program: string, env: NodeJS.ProcessEnv, cwd: string): string {
  const script = env['npm_lifecycle_event'];
  if (script === 'start') return 'npm start --';
  if (script === 'npx') return `npx ${packageGivenToNpx(program, cwd)}`;
  return path.extname(program) === '' ? path.basename(program) : `node ${path.relative(cwd, program)}`;
}

/**
 * Returns the package specifier that was passed to npx. If the user ran a tarball, the suggested command must
 * name that tarball, because npx would download a bare name from the registry.
 */
function packageGivenToNpx(program: string, cwd: string): string {
  // The program is node_modules/.bin/quorate, either in npx's cache or in a project that installed it.
  const folder = path.resolve(program, '../../..');
  const manifest = path.join(folder, 'package.json');
  if (path.basename(path.dirname(folder)) !== '_npx' || !existsSync(manifest)) return 'quorate';
  const source = String(JSON.parse(readFileSync(manifest, 'utf8')).dependencies?.quorate);
  if (!source.startsWith('file:')) return URL.canParse(source) ? source : 'quorate';
  const file = path.relative(cwd, path.resolve(folder, source.slice('file:'.length)));
  return file.startsWith('..') ? file : `./${file}`;
}
