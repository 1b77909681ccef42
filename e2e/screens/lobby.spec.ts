import { expect, test } from '@playwright/test';
import { listVisibleControls } from '../support/screens/controls.js';
import { openParticipant, openSettings, selectProtocol } from '../support/screens/lobby.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();

test('the lobby shows at most a dozen controls, and offers to open more tabs if the protocol needs them', async ({
  page,
}) => {
  await open(page, 'page=lobby&tabs=3');
  await expect(page.getByRole('button', { name: 'Teach a lesson…' })).toBeVisible();
  const controls = await listVisibleControls(page, '.participant summary');
  expect(controls).toContain('Start Raft');
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(12);

  await selectProtocol(page, 'PBFT');
  await expect(page.getByRole('button', { name: 'Add 1 spare node' })).toBeVisible();

  await (await openParticipant(page, 'Jun')).getByRole('button', { name: 'Make co-host' }).click();
  await expect(page.locator('.participant summary', { hasText: 'Jun' })).toContainText('co‑host');
  await (await openSettings(page)).getByRole('radio', { name: 'do everything' }).click();
  await expect.poll(() => page.evaluate(() => window.quorate.room().studentPermissions)).toBe('everything');
});

test('a returning student sees their name and the rejoin button without scrolling @full', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  const enterCode = async (): Promise<void> => {
    await open(page, 'page=home');
    await expect(page.getByRole('button', { name: 'Ada in maple-otter-42' })).toBeInViewport({ ratio: 1 });
    await page.getByLabel('Room code or link').fill('maple-otter-42');
  };
  await enterCode();
  await page.getByLabel('Your name').fill('Minji');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'You have joined.' })).toBeInViewport();
  await enterCode();
  await expect(page.getByLabel('Your name')).toHaveValue('Minji');
});

test('the room code can be enlarged in a browser without the Fullscreen API @full', async ({ page }) => {
  await page.addInitScript(() => {
    Reflect.deleteProperty(Document.prototype, 'fullscreenEnabled');
    Reflect.deleteProperty(Element.prototype, 'requestFullscreen');
  });
  await open(page, 'page=lobby&tabs=3');
  const dialog = await openSettings(page);
  const enlarge = dialog.getByRole('button', { name: 'Enlarge the code' });
  await enlarge.click();
  await expect(enlarge).toBeHidden();
  await expect(dialog).toContainText('maple otter 42');
  expect(await page.getByRole('alert').allTextContents()).toEqual([]);
});
