import { expect, type Page, test } from '@playwright/test';
import { listVisibleControls } from '../support/screens/controls.js';
import { expandRow } from '../support/screens/my-node.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();
test.use({ viewport: { width: 390, height: 844 } });

/** Opens a student's phone and starts PBFT on four tabs, with the phone's node in the given role. */
async function startPbft(page: Page, role: 'primary' | 'backup'): Promise<void> {
  await open(page, 'host=0&page=lobby&tabs=4#my-node');
  await page.evaluate(async (isPrimary) => {
    const { host, tabs } = window.dev.sim;
    const self = window.quorate.nodeId() ?? '';
    const others = tabs.flatMap(({ id }) => (id === self ? [] : [id]));
    await host.quorate.start({ protocol: 'pbft', voters: isPrimary ? [self, ...others] : [...others, self] });
    await host.quorate.speed.set(1);
  }, role === 'primary');
  await expect(page.getByRole('heading', { name: new RegExp(`^You are .* ${role}$`) })).toBeVisible();
}

const listOwnStrategies = (page: Page) =>
  page.evaluate(() => window.quorate.room().byzantineNodes.map(({ strategy }) => strategy));

test('a student makes their PBFT primary Byzantine without scrolling, and sees agreement violated after colluding', async ({
  page,
}) => {
  await startPbft(page, 'primary');
  const makeByzantine = page.getByRole('button', { name: 'Make my node Byzantine' });
  const pizza = page.getByRole('button', { name: 'pizza' });
  for (const part of [pizza, page.getByRole('region', { name: 'My sequence numbers' }), makeByzantine])
    await expect(part).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('main').locator('[aria-disabled=true]')).toHaveCount(0);

  await makeByzantine.click();
  await expect(page.getByRole('heading', { name: 'Your node is Byzantine' })).toBeInViewport();
  expect(await listOwnStrategies(page)).toEqual(['equivocating']);
  await page.getByRole('button', { name: /^Collude/ }).click();
  await expect.poll(() => listOwnStrategies(page)).toEqual(['colluding']);
  await page.evaluate(() => {
    const { id, quorate } = window.dev.sim.tab(1);
    return quorate.byzantine.add(id, 'colluding');
  });
  await pizza.click();
  await expect(page.getByRole('alert').filter({ hasText: 'Agreement violated.' })).toBeInViewport();

  await page.getByRole('button', { name: 'Follow protocol' }).click();
  await expect(makeByzantine).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Agreement violated.' })).toBeVisible();
});

test('tapping "Make my node Byzantine" does not reveal that the host has already done so in secret @full', async ({
  page,
}) => {
  await startPbft(page, 'backup');
  await page.evaluate(() =>
    window.dev.sim.host.quorate.byzantine.add(window.quorate.nodeId() ?? '', 'silent'),
  );
  await page.waitForFunction(() => window.dev.room.info.value?.byzantineNodes.length === 1);
  const makeByzantine = page.getByRole('button', { name: 'Make my node Byzantine' });
  await makeByzantine.click();
  await expect(page.getByRole('heading', { name: 'Your node is Byzantine' })).toBeVisible();
  await expect(page.getByText('The host or a co-host made')).toBeHidden();
  await page.getByRole('button', { name: 'Hide', exact: true }).click();
  await expect(makeByzantine).toBeVisible();
});

test('a phone shows its secretly assigned Byzantine behaviour once it is revealed @full', async ({
  page,
}) => {
  await startPbft(page, 'backup');
  await page.evaluate(() =>
    window.dev.sim.host.quorate.byzantine.add(window.quorate.nodeId() ?? '', 'silent'),
  );
  await page.waitForFunction(() => window.dev.room.info.value?.byzantineNodes.length === 1);
  await expect(page.getByRole('main')).not.toContainText('Stay silent');
  await expect(page.getByRole('button', { name: 'Make my node Byzantine' })).toBeVisible();

  await page.evaluate(() => window.dev.sim.host.quorate.reveal(window.quorate.nodeId() ?? ''));
  await expect(page.getByRole('heading', { name: 'Your node is Byzantine' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Follow protocol' })).toBeHidden();
});

test('a student can crash and restart their PBFT replica @full', async ({ page }) => {
  await startPbft(page, 'backup');
  await expandRow(page, 'Other faults');
  await page.getByRole('button', { name: 'Crash my node' }).click();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Restart my node' }).click();
  await expect(page.getByRole('heading', { name: 'You are a backup' })).toBeVisible();
});

test('a tab shows a crash notice when its node has crashed @full', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, 'slow=5#my-node');
  await page.getByRole('button', { name: 'Crash my node' }).click();
  await expect(page.getByRole('heading', { name: 'Your node has crashed' })).toBeVisible();
  await expect(page.getByText('its disk is intact', { exact: false })).toBeVisible();
  await expect(page.getByText('5 voters')).toBeVisible();
  await expect(page.getByRole('button', { name: /Pause/ })).toBeVisible();
});

test("a non-voter's phone shows the voters, submits a value with one tap and shows the result", async ({
  page,
}) => {
  await open(page, 'host=0&page=lobby&tabs=6#my-node');
  await page.evaluate(async () => {
    const { host, tabs } = window.dev.sim;
    const others = tabs.flatMap(({ id }) => (id === window.quorate.nodeId() ? [] : [id]));
    await host.quorate.start({ protocol: 'raft', voters: others.slice(0, 3) });
  });
  await expect(page.getByRole('heading', { name: 'You are a client' })).toBeVisible();
  await expect(page.getByRole('img', { name: /leader/ })).toBeVisible();
  await page.getByRole('button', { name: 'bulgogi' }).click();
  await expect(
    page.getByRole('status').filter({ hasText: 'Your command bulgogi is committed.' }),
  ).toBeInViewport();
  await expandRow(page, 'Latest choices');
  await expect(page.getByRole('region', { name: 'Latest choices' })).toContainText('bulgogi 1');
  await page.keyboard.press('Escape');
  await page.evaluate(async () => {
    const [alone = '', ...others] = window.quorate.status().voters;
    const cuts = others.flatMap((other) =>
      [alone, window.quorate.nodeId() ?? ''].map((from) => ({ kind: 'cut', from, to: other }) as const),
    );
    const back = others.map((from) => ({ kind: 'cut', from, to: alone }) as const);
    await window.dev.sim.host.quorate.faults.set([...cuts, ...back]);
  });
  await expect(page.getByText(/^You are in .*: 1 of 3 nodes\. Without a quorum/)).toBeVisible();
  await page.evaluate(() => window.dev.sim.host.quorate.stop());
  await expect(page.getByRole('heading', { name: 'Nothing is running' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'bulgogi' })).toBeHidden();
});

test('a voter’s phone shows the cluster without scrolling, and one button besides the commands @full', async ({
  page,
}) => {
  await open(page, 'host=0#my-node');
  await expect(page.getByRole('button', { name: 'Crash my node' })).toBeInViewport();
  expect(await listVisibleControls(page.getByRole('main'), '.message-section *, [inert] *')).toEqual([
    'Crash my node',
  ]);
  for (const size of [
    { width: 360, height: 640 },
    { width: 844, height: 390 },
  ]) {
    await page.setViewportSize(size);
    await expect(page.getByRole('region', { name: 'Voters' })).toBeInViewport({ ratio: 1 });
  }
});

for (const [strategy, position, notice] of [
  ['equivocating', 0, /voted for a different request/],
  ['silent', 1, /No vote from/],
] as const)
  test(`a phone shows the effect of another replica that is ${strategy} @full`, async ({ page }) => {
    await startPbft(page, 'backup');
    await page.evaluate(
      ([name, i]) => window.dev.sim.host.quorate.byzantine.add(window.quorate.status().voters[i] ?? '', name),
      [strategy, position] as const,
    );
    await page.getByRole('button', { name: 'pizza' }).click();
    await expect(page.getByText(notice)).toBeInViewport();
  });
