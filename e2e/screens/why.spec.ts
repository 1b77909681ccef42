import { expect, test } from '@playwright/test';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();
test.use({ viewport: { width: 390, height: 664 } });

test('a phone says in two taps why a node became the leader, and returns to the list', async ({ page }) => {
  await open(page, 'tabs=5&fixture=leader-elected');
  await page.locator('body[data-fixture=ready]').waitFor();
  await page.getByRole('button', { name: 'So far' }).click();
  const line = page.getByRole('button', { name: /became the leader.*Why\?/ }).first();
  await line.click();
  const why = page.getByRole('region', { name: 'Why?' });
  await expect(why).toContainText(/has 3 votes.*A quorum is 3.*Win with a majority \(Raft §5\.2\)/);
  await expect(why).toBeInViewport({ ratio: 0.99 });
  await why.getByText('Show it among the other rules').click();
  await expect(why.locator('[aria-current=true]')).toContainText('Election Safety');
  await why.getByRole('button', { name: 'All rules of Raft' }).click();
  await expect(why).toContainText('Consistency check');
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(line).toBeFocused();
});
