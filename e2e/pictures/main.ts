import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import UPNG from 'upng-js';
import { browserOptions } from '../bench/browser.js';
import { repositoryRoot } from '../support/root.js';
import { getResumeButton, partitionLeader } from '../support/screens/cluster-view.js';
import { chooseLastValue, skipToNextStep, skipTrial } from '../support/screens/lesson-player.js';
import { openSimulatedRoom, serveSimulatedRoom } from '../support/simulated-room.js';
import { screenshotDemoCases } from './cases.js';

const help = `npm run pictures [-- --fixtures [NAME …]]

Takes the screenshots for the README and the documentation from a simulated room. Run it after changing the screens.

  --fixtures  instead, take screenshots of all demo cases, or of the named ones, in all sizes, themes and languages;
           they are written to test-results/cases, with an index.html that shows them side by side
`;

const [laptop, projector, phone] = [
  { width: 1440, height: 900 },
  { width: 1920, height: 1080 },
  { width: 390, height: 664 },
];
/**
 * Settings for recording an animated image of a leader election: size, frame interval, maximum number of
 * frames and palette size.
 */
const film = { size: { width: 1280, height: 720 }, everyMs: 250, frames: 60, colours: 32 };

const options = { fixtures: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } } as const;
const { values, positionals } = parseArgs({ options, allowPositionals: true });
if (values.help === true) {
  process.stdout.write(help);
  process.exit();
}
const server = await serveSimulatedRoom();
const browser = await chromium.launch(browserOptions());

/** Opens a simulated room in which two tabs have submitted a value. */
async function open(viewport: typeof laptop, colorScheme: 'light' | 'dark', query: string): Promise<Page> {
  const page = await browser.newPage({ viewport, colorScheme });
  await openSimulatedRoom(server, page, `tabs=9&voters=5&history=0&textbook=1&slow=20&commands=0&${query}`);
  await page.locator('.headline h1').first().waitFor();
  await submitValue(page, 1, 'pizza');
  await submitValue(page, 3, 'tea');
  await page.waitForTimeout(7_000);
  return page;
}

const submitValue = (page: Page, tab: number, word: string): Promise<void> =>
  page.evaluate(
    ([at, value]) => {
      const { quorate } = window.dev.sim.tab(at);
      quorate.submit({ op: 'put', path: `/words/${at}`, value }).catch(console.warn);
    },
    [tab, word] as const,
  );

const isPaused = (): boolean => window.dev.sim.host.quorate.status().paused;

async function recordElection(): Promise<void> {
  const page = await open(film.size, 'light', 'watch=1');
  const frames: ArrayBuffer[] = [];
  const delays: number[] = [];
  const take = async (forMs: number): Promise<void> => {
    const png = await page.screenshot();
    const [frame] = UPNG.toRGBA8(UPNG.decode(new Uint8Array(png).buffer));
    if (frame !== undefined) frames.push(frame);
    delays.push(forMs);
  };
  await take(1_500);
  await page.evaluate(() => {
    const { quorate } = window.dev.sim.host;
    const { leader } = quorate.status();
    if (leader !== null) quorate.crash(leader).catch(console.warn);
  });
  const headline = page.getByRole('heading', { level: 1 });
  let hasCrashed = false;
  for (let i = 0; i < film.frames; i++) {
    await take(film.everyMs);
    const headlineText = await headline.innerText();
    const isCrashHeadline = /^The leader, .+, has crashed\.$/.test(headlineText);
    if (hasCrashed && / (is|are) the leader\.$/.test(headlineText)) break;
    hasCrashed ||= isCrashHeadline;
  }
  await take(4_000);
  const { width, height } = film.size;
  await save('election', new Uint8Array(UPNG.encode(frames, width, height, film.colours, delays)));
  await page.close();
}

/** Takes a screenshot of a partition that leaves the leader in the minority, with one write on each side. */
async function screenshotPartition(): Promise<void> {
  const page = await open(laptop, 'light', '');
  await partitionLeader(page);
  await submitValue(page, 0, 'soup');
  await submitValue(page, 4, 'rice');
  if (await page.evaluate(isPaused)) await getResumeButton(page).click();
  await page.getByRole('heading', { level: 1, name: /rice.* is committed/ }).waitFor();
  await page
    .getByRole('button', { name: /^Pause|^Resume/ })
    .first()
    .click();
  await save('cluster-view', await page.screenshot());
  await page.close();
}

async function screenshotOverview(): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 960, height: 600 }, colorScheme: 'light' });
  await openSimulatedRoom(server, page, 'tabs=12&groups=3');
  await page.locator('.group-row.stuck').first().waitFor();
  await save('group-overview', await page.screenshot());
  await page.close();
}

/** Takes a screenshot of a lesson's experiment, after a trial with its last value. */
async function screenshotExperiment(lesson: string, step: number): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1200, height: 700 }, colorScheme: 'light' });
  await openSimulatedRoom(server, page, `solo=${lesson}`);
  const firstChoice = page.locator('.step-choices > *').first();
  for (let reached = 1; reached < step; reached++) {
    if (await firstChoice.isVisible()) await firstChoice.click();
    await skipToNextStep(page);
  }
  await chooseLastValue(page);
  await skipTrial(page);
  await page.locator('.scene[data-running="false"]').waitFor();
  await save(`lesson-${lesson}`, await page.screenshot());
  await page.close();
}

async function screenshotPoll(
  name: string,
  size: typeof laptop,
  theme: 'light' | 'dark',
  query: string,
): Promise<void> {
  const page = await open(size, theme, query);
  await page.evaluate(async () => {
    const { sim } = window.dev;
    const { quorate } = sim.host;
    await quorate.polls.open({
      topic: 'own',
      about: ['If the leader crashes, who is the next leader?'],
      choices: ['The oldest node', 'The first to time out', 'Nobody'],
    });
    for (const { quorate: theirs } of sim.tabs.slice(3)) {
      while (theirs.room().poll === null) await new Promise((resolve) => setTimeout(resolve, 20));
      await theirs.polls.answer(1);
    }
  });
  await page.waitForTimeout(1_000);
  await save(name, await page.screenshot());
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
    await recordElection();
    await screenshotPartition();
    await screenshotOverview();
    await screenshotExperiment('leases', 5);
    await screenshotExperiment('election-restriction', 4);
    await screenshotPoll('poll-projector', projector, 'dark', 'watch=1');
    await screenshotPoll('poll-phone', phone, 'light', 'host=0');
  }
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
} finally {
  await browser.close();
  await server.close();
}
