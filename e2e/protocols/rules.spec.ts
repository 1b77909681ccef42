import { expect, test } from '@playwright/test';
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
