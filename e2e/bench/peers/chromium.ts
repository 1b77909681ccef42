import { readlinkSync } from 'node:fs';
import path from 'node:path';
import { type BrowserContext, chromium } from '@playwright/test';
import { browserOptions } from '../browser.js';
import { type ChildProcesses, fetchText, findFreePorts } from './processes.js';

/**
 * Starts a Chromium in which background tabs are hidden. In a browser that Playwright launches, all tabs
 * count as visible.
 */
export async function startChromium(processes: ChildProcesses): Promise<BrowserContext> {
  const { executablePath = chromium.executablePath(), args = [] } = browserOptions();
  const [port] = await findFreePorts(1);
  const profile = path.join(processes.folder, 'profile');
  const own = ['--headless=new', `--remote-debugging-port=${port}`, `--user-data-dir=${profile}`];
  processes.start(executablePath, [...args, ...own, 'about:blank']);
  const url = `http://127.0.0.1:${port}`;
  await processes.until(
    async () => (await fetchText(`${url}/json/version`)) !== '',
    'the browser has started',
  );
  // Chromium creates its singleton socket outside the profile, where the path is short enough.
  processes.removeOnExit(path.dirname(readlinkSync(path.join(profile, 'SingletonSocket'))));
  const options = { noDefaults: true, artifactsDir: processes.folder };
  const [context] = (await chromium.connectOverCDP(url, options)).contexts();
  if (context === undefined) throw new Error('The browser has no default context.');
  return context;
}
