import { expect, it } from 'vitest';
import { detectLaunchCommand } from './launch-command.js';

// e2e/hosting/package.spec.ts covers starting a tarball with the real npx.
it.each([
  ['/q/signaling-server/dist/src/main.js', 'start', 'npm start --'],
  ['/q/node_modules/.bin/quorate', 'npx', 'npx quorate'],
  ['/usr/local/bin/quorate', undefined, 'quorate'],
  ['/q/dist/main.js', undefined, 'node dist/main.js'],
])(
  'given the program path %s and the npm script %s, detects the launch command "%s"',
  (program, script, typed) => {
    expect(detectLaunchCommand(program, { npm_lifecycle_event: script }, '/q')).toBe(typed);
  },
);
