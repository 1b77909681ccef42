import { expect, type JSHandle, type Page, test } from '@playwright/test';
import { uiFixtureNames } from '../../client/testing/dev/ui-fixtures.js';
import { openDemoCase, representativeCases, type ViewerRole } from '../support/cases.js';
import { getByzantineNodes, openPanel, showCluster, showRoom } from '../support/screens/cluster-view.js';
import { closeSettings, openSettings } from '../support/screens/lobby.js';
import { waitForRender } from '../support/screens/rendering.js';
import { useSimulatedRoom } from '../support/simulated-room.js';
import { fullOrSweep } from '../support/tags.js';

const open = useSimulatedRoom();

/** All user-supplied texts that occur in the demo cases. */
const userTexts = [
  'kimbap',
  'tea',
  'pizza',
  'bulgogi',
  'soup',
  'rice',
  'red',
  'hello',
  'good morning',
  'spaghetti with tomatoes and basil',
  'spaghetti with tomatoes and onion',
];

/** Hides all user-supplied texts and waits until this page has received the change. */
async function hideAll(page: Page): Promise<void> {
  await page.evaluate(async (words) => {
    const { sim } = window.dev;
    for (const word of words) await sim.waitFor(sim.host.quorate.hideWord(word));
  }, userTexts);
  await page.waitForFunction(
    (count) => window.dev.room.info.value?.hiddenWords.length === count,
    userTexts.length,
  );
}

/** Starts collecting every element that shows one of `words` in its text or an attribute, however briefly. */
function watchFor(page: Page, words: readonly string[]): Promise<JSHandle<Set<string>>> {
  return page.evaluateHandle((all) => {
    const word = new RegExp(`\\b(?:${all.join('|')})(?![a-z])`, 'i');
    const found = new Set<string>();
    const look = (): void => {
      for (const element of document.body.querySelectorAll('*')) {
        const texts = [...element.childNodes].filter((node) => node instanceof Text);
        // Placeholders are the app's own text too.
        const attributes = [...element.attributes].filter(({ name }) => name !== 'placeholder');
        const shown = [...texts, ...attributes].map(({ nodeValue }) => nodeValue ?? '');
        if (shown.some((each) => word.test(each))) found.add(element.outerHTML.slice(0, 300));
      }
    };
    look();
    const changes = { subtree: true, childList: true, characterData: true, attributes: true };
    new MutationObserver(look).observe(document.body, changes);
    return found;
  }, words);
}

/** Shows every panel, in the cluster view and in the projector view. Calls `onProjector` for the latter. */
async function visitAllPanels(page: Page, onProjector?: () => Promise<void>): Promise<void> {
  for (const name of ['history', 'events', 'store', 'safety']) {
    await openPanel(page, name === 'history' ? /Messages|So far/ : name);
    await waitForRender(page);
    await page.keyboard.press('Escape');
    await waitForRender(page);
    await page.keyboard.press('w');
    // A student's choice does not reach the projector.
    await page.waitForFunction(
      (sent) => !window.quorate.room().host || window.dev.room.info.value?.projectorPanel?.name === sent,
      name,
    );
    await waitForRender(page);
    await onProjector?.();
    await page.keyboard.press('w');
  }
}

/**
 * Visits every screen and panel, including the projector view and earlier moments on the timeline.
 */
async function visitAllScreens(page: Page): Promise<void> {
  // A poll replaces all of a student's screens except the projector view.
  const isAnswering = await page.locator('.poll-page').isVisible();
  if (!isAnswering) {
    await showRoom(page);
    await showCluster(page);
  }
  for (const key of ['b', 'b', 'w', 'w', 'n', 'ArrowRight', 'Escape']) {
    await page.keyboard.press(key);
    await waitForRender(page);
  }
  if (!isAnswering) await visitAllPanels(page);
}

/**
 * Opens a UI fixture as each kind of viewer, and returns the elements that still show text that should be
 * redacted.
 */
async function findLeaks(page: Page, name: string, roles: readonly ViewerRole[]): Promise<readonly string[]> {
  const leaks: string[] = [];
  for (const role of roles) {
    await openDemoCase(open, page, name, role);
    if (role === 'host') await page.setViewportSize({ width: 1440, height: 900 });
    await hideAll(page);
    await waitForRender(page);
    const found = await watchFor(page, userTexts);
    await visitAllScreens(page);
    for (const html of await found.evaluate((all) => [...all])) leaks.push(`${name}, ${role}: ${html}`);
  }
  return leaks;
}

test('the host can hide a word and show it again, with the pointer or the keyboard', async ({ page }) => {
  await openDemoCase(open, page, 'two-leaders', 'host');
  await openPanel(page, 'Store');
  const history = page.getByRole('region', { name: 'Store' }).getByRole('table').last();
  const word = history.getByRole('button', { name: 'bulgogi' });
  await word.click();
  await expect(page.getByText('bulgogi')).toHaveCount(0);
  await expect(page.getByTitle(/bulgogi/)).toHaveCount(0);
  const covered = history.getByRole('button', { name: '***' });
  await expect(covered).toHaveAttribute('title', /Unhide/);
  await covered.press('Enter');
  await expect(word).toBeVisible();
  // A hidden word that is no longer on screen must still be restorable.
  await word.click();
  await page.keyboard.press('Escape');
  await showRoom(page);
  await openSettings(page);
  await page.getByRole('button', { name: 'Preset words…' }).click();
  await page.getByRole('button', { name: 'Unhide: bulgogi' }).click();
  await expect(page.getByRole('button', { name: /^Unhide/ })).toHaveCount(0);
  await closeSettings(page);
  await openPanel(page, 'Store');
  await expect(word).toBeVisible();
});

test("redacted text appears on none of the host's screens in the demo with two leaders @full", async ({
  page,
}) => {
  expect(await findLeaks(page, 'two-leaders', ['host'])).toEqual([]);
});

test('no panel on the projector reveals a node that the host has secretly made Byzantine @full', async ({
  page,
}) => {
  await openDemoCase(open, page, 'pbft', 'host');
  await page.evaluate(async () => {
    const { sim } = window.dev;
    const { quorate } = sim.host;
    await sim.waitFor(quorate.clearFaults());
    await sim.waitFor(quorate.speed.set(1));
    await sim.waitFor(quorate.byzantine.add(sim.tab(2).id, 'silent'));
    await sim.waitFor(quorate.resume());
    await sim.waitFor(quorate.submit({ op: 'put', path: '/lunch', value: 'soup' }));
    await sim.waitFor(quorate.pause());
  });
  await page.waitForFunction(() => window.dev.cluster.byzantineNodes.value.length === 1);
  await visitAllPanels(page, async () => {
    await expect(page.locator('.projector tr[data-look]')).toHaveCount(4);
    await expect(getByzantineNodes(page)).toHaveCount(0);
    await expect(page.locator('.projector')).not.toContainText(/silent|secret/i);
  });
});

for (const name of uiFixtureNames) {
  const tag = fullOrSweep(representativeCases.includes(name));
  test(`text that the host has hidden appears on no screen in the ${name} demo ${tag}`, async ({ page }) => {
    expect(await findLeaks(page, name, ['host', 'voter', 'client'])).toEqual([]);
  });
}
