import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { browserOptions } from '../bench/browser.js';
import { repositoryRoot } from '../support/root.js';
import { chooseLastValue, skipToNextStep, skipTrial } from '../support/screens/lesson-player.js';
import { startServer } from '../support/server.js';
import { openSimulatedRoom, serveSimulatedRoom } from '../support/simulated-room.js';
import { screenshotDemoCases } from './cases.js';
import { recordMainScene } from './main-scene.js';

const help = `npm run pictures [-- --fixtures [NAME …]]

Records the README's animation on real tabs, and takes the documentation's screenshots in a simulated room.
Run it after changing the screens.

  --fixtures  instead, take screenshots of all demo cases, or of the named ones, in all sizes, themes and languages;
           they are written to test-results/cases, with an index.html that shows them side by side
`;

const options = { fixtures: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } } as const;
const { values, positionals } = parseArgs({ options, allowPositionals: true });
if (values.help === true) {
  process.stdout.write(help);
  process.exit();
}
const server = await serveSimulatedRoom();
const browser = await chromium.launch(browserOptions());

async function saveMainScene(): Promise<void> {
  const signaling = await startServer();
  try {
    await save('main-scene', await recordMainScene(browser, signaling.url));
  } finally {
    await signaling.stop();
  }
}

async function screenshotOverview(): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 960, height: 600 }, colorScheme: 'light' });
  await openSimulatedRoom(server, page, 'tabs=12&groups=3');
  await page.locator('.group-row.stuck').first().waitFor();
  await save('group-overview', await page.screenshot());
  await page.close();
}

/** Takes a screenshot of a lesson's experiment, after a trial with its last value. */
async function screenshotExperiment(lesson: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1120, height: 700 }, colorScheme: 'light' });
  await openSimulatedRoom(server, page, `solo=${lesson}`);
  const firstChoice = page.locator('.step-choices > *').first();
  await page.locator('.lesson-progress').waitFor();
  while ((await page.locator('.lesson-progress > :not(.reached)').count()) > 0) {
    if (await firstChoice.isVisible()) await firstChoice.click();
    await skipToNextStep(page);
  }
  await chooseLastValue(page);
  await skipTrial(page);
  await page.locator('.scene[data-running="false"]').waitFor();
  await save(`lesson-${lesson}`, await page.screenshot());
  await page.close();
}

function save(name: string, png: Uint8Array): Promise<void> {
  return writeFile(path.join(repositoryRoot, 'docs', `${name}.png`), png);
}

try {
  if (values.fixtures === true) {
    const context = await browser.newContext({ colorScheme: 'light', locale: 'en-US' });
    const folder = path.join(repositoryRoot, 'test-results', 'cases');
    await screenshotDemoCases(server, context, folder, positionals);
    process.stdout.write(`Open ${path.join(folder, 'index.html')}\n`);
  } else {
    await saveMainScene();
    await screenshotOverview();
    await screenshotExperiment('election-restriction');
  }
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
} finally {
  await browser.close();
  await server.close();
}
