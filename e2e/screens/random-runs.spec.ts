import { expect, type Page, test } from '@playwright/test';
import type { RandomRun } from '../../client/testing/dev/random-run.js';
import { findObscuredText, findSmallText } from '../support/screens/legibility.js';
import { waitForRender } from '../support/screens/rendering.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

declare const randomRun: RandomRun;

const open = useSimulatedRoom();

const screens = {
  portrait: { width: 390, height: 664 },
  landscape: { width: 750, height: 342 },
  laptop: { width: 1366, height: 768 },
  projector: { width: 1920, height: 1080 },
};

const cases = [
  ['pbft', 4, ''],
  ['raft', 3, '@full'],
  ['raft', 9, '@full'],
  ['pbft', 9, '@full'],
  ['zab', 5, '@full'],
  ['multi-paxos', 5, '@full'],
  ['paxos', 4, '@full'],
  ['gossip', 30, '@full'],
] as const;

/** Finds the controls that are outside the window or behind something else. It runs in the page. */
function findUnreachableControls(): readonly string[] {
  return [...document.querySelectorAll('button, summary, input, a')].flatMap((control) => {
    if (!control.checkVisibility()) return [];
    if (control.closest('.so-far')) control.scrollIntoView({ block: 'nearest' });
    const { left, right, top, bottom } = control.getBoundingClientRect();
    const isInside = left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
    const tapped = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
    // A link's button lets a tap through to the link itself, or to a message that is passing over it.
    const isOnTop = control.closest('[data-keyboard-only="true"]')
      ? tapped?.closest('.figure-link-area, .figure-target') != null
      : control.contains(tapped);
    return isInside && isOnTop ? [] : `"${control.ariaLabel ?? control.textContent}" cannot be pressed`;
  });
}

async function findProblems(page: Page, nodes: number, isProjector: boolean): Promise<readonly string[]> {
  // Figures are laid out in the frame after a change of size.
  await waitForRender(page);
  // A long name or value ends in an ellipsis, in the figures, on buttons and in a headline that would not fit.
  const shortened = /is truncated$|clipped by (button|strong)\.$/;
  // The list of outcomes scrolls, and so do the logs of more than five nodes.
  const scrolled =
    nodes > 5 && !isProjector ? /clipped by (ol\.outcomes|div\.logs-picture)$/ : /clipped by ol\.outcomes$/;
  return [
    ...(await findObscuredText(page)).filter(
      (problem) => !shortened.test(problem) && !scrolled.test(problem),
    ),
    ...(await findSmallText(page, isProjector)),
    ...(await page.evaluate(findUnreachableControls)),
  ];
}

for (const [protocol, nodes, tag] of cases)
  test(`a random run of ${protocol} on ${nodes} nodes covers no label or control on any screen ${tag}`, async ({
    page,
  }) => {
    await open(page, `random=${nodes}&protocol=${protocol}&tabs=${nodes}`);
    for (const [screen, size] of Object.entries(screens)) {
      await page.setViewportSize(size);
      if (screen === 'projector') await page.keyboard.press('w');
      for (const language of ['ko', 'en', 'ko', 'en']) {
        await page.evaluate(() => randomRun.step());
        await page.keyboard.press('l');
        await expect(page.locator('html')).toHaveAttribute('lang', language);
        await expect(page.locator('.nodes-picture tbody tr')).toHaveCount(nodes);
        await expect
          .poll(() => findProblems(page, nodes, screen === 'projector'), `${screen}, ${language}`)
          .toEqual([]);
      }
    }
  });
