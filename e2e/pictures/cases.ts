import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { BrowserContext } from '@playwright/test';
import { openDemoCase, type ViewerRole, viewerRoles } from '../support/cases.js';
import { openSimulatedRoom, type SimulatedRoomServer } from '../support/simulated-room.js';

/**
 * The theme and language combinations to screenshot, each with the keyboard shortcut that switches to the
 * next. After four screenshots the page is back in its initial state.
 */
const variants = [
  ['en-light', 'l'],
  ['ko-light', 't'],
  ['ko-dark', 'l'],
  ['en-dark', 't'],
] as const;
const settleMs = 250;

/**
 * Takes screenshots of the demo cases in all sizes, themes and languages, for visual review. Writes them to
 * `folder` with an `index.html` that shows them side by side. `only` selects cases, and an empty list selects
 * all.
 */
export async function screenshotDemoCases(
  server: SimulatedRoomServer,
  context: BrowserContext,
  folder: string,
  only: readonly string[],
): Promise<void> {
  await mkdir(folder, { recursive: true });
  const home = await context.newPage();
  await openSimulatedRoom(server, home, 'page=home');
  const all = await home.evaluate(() => window.uiFixtures);
  const unknown = only.filter((name) => !all.includes(name));
  if (unknown.length > 0)
    throw new Error(`Unknown case: ${unknown.join(', ')}. Available cases: ${all.join(', ')}.`);
  const taken: string[] = [];
  for (const name of only.length > 0 ? only : all)
    for (const role of Object.keys(viewerRoles) as ViewerRole[]) {
      const page = await context.newPage();
      await openDemoCase((to, query) => openSimulatedRoom(server, to, query), page, name, role);
      for (const size of viewerRoles[role].sizes) {
        await page.setViewportSize(size);
        for (const [look, key] of variants) {
          const file = `${[name, role, size.width, look].join('-')}.png`;
          await page.waitForTimeout(settleMs);
          await writeFile(path.join(folder, file), await page.screenshot());
          taken.push(file);
          await page.keyboard.press(key);
        }
      }
      await page.close();
    }
  const shown = taken.map((file) => `<figure><img src="${file}"><figcaption>${file}</figcaption></figure>`);
  const style = 'body{display:flex;flex-wrap:wrap;gap:8px}figure{margin:0}img{height:420px}';
  await writeFile(
    path.join(folder, 'index.html'),
    `<!doctype html><meta charset="utf-8"><style>${style}</style>${shown.join('\n')}\n`,
  );
}
