import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { repositoryRoot } from '../support/root.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();
test.use({ viewport: { width: 390, height: 664 } });

test('a phone changes a rule and a quorum, sees them named, and restores them', async ({ page }) => {
  await open(page, 'tabs=4&history=0&commands=0');
  const openRules = async (): Promise<void> => {
    await page.locator('.protocol-name summary').first().click();
    await page.getByRole('button', { name: 'Rules…' }).click();
  };
  await openRules();
  await page.getByRole('button', { name: 'Decrease: Quorum' }).click();
  await expect(page.getByRole('dialog')).toContainText(/Unsafe\. Two quorums.*2\s×\s2\s≤\s4/);
  await page.getByRole('switch', { name: 'Election restriction' }).click();
  const showMe = page.getByRole('link', { name: 'Show me: Election restriction' });
  await expect(showMe).toHaveAttribute('target', '_blank');
  await page.getByRole('button', { name: /^(Start a new run|Erase and start)/ }).click();
  const notice = page.getByRole('note').filter({ hasText: 'Unsafe' });
  await expect(notice).toHaveText('Unsafe: “Election restriction” is off. Unsafe quorum: 2 of 4.');
  await expect(notice).toBeInViewport({ ratio: 1 });
  await openRules();
  await page.getByRole('button', { name: 'Restore standard rules' }).click();
  await expect(notice).toHaveCount(0);
});

test('Show me leads from Rules… to a violation, and its script makes the Byzantine node’s choices', async ({
  page,
}) => {
  const file = pathToFileURL(path.join(repositoryRoot, 'client/dist/file/playground/index.html')).href;
  await page.goto(`${file}?tabs=4&protocol=pbft`);
  await page.locator('.protocol-name summary').first().click();
  await page.getByRole('button', { name: 'Rules…' }).click();
  const address = await page.getByRole('link', { name: 'Show me: Quorum' }).getAttribute('href');
  await page.goto(new URL(address ?? '', file).href);
  const card = page.getByRole('region', { name: 'Counterexample' });
  await card.getByRole('button', { name: /^Play 1/ }).click();
  const last = card.getByRole('button', { name: /^Play 2/ });
  await last.waitFor();
  await expect(page.locator('.cluster-caption')).not.toContainText('Who gets what?');
  await last.click();
  await expect(card).toContainText('S2 executed pizza, and S3 tea.');
  await expect(page.locator('.cluster-caption')).toContainText('Agreement violated');
  await expect(card).toBeInViewport({ ratio: 1 });
});
