import { expect, type Page, test } from '@playwright/test';
import { getActionBar } from '../support/screens/cluster-view.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();
test.use({ viewport: { width: 390, height: 664 } });

/** Opens a student's phone and starts PBFT on four tabs, with the phone's node in the given role. */
async function startPbft(page: Page, role: 'primary' | 'backup'): Promise<void> {
  await open(page, 'host=0&page=lobby&tabs=4');
  await page.evaluate(async (isPrimary) => {
    const { host, tabs } = window.dev.sim;
    const self = window.quorate.nodeId() ?? '';
    const others = tabs.flatMap(({ id }) => (id === self ? [] : [id]));
    await host.quorate.start({ protocol: 'pbft', voters: isPrimary ? [self, ...others] : [...others, self] });
    await host.quorate.speed.set(1);
  }, role === 'primary');
  await expect(page).toHaveTitle(`민지 Minji · ${role}`);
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

test('no button of the action bar moves when a student crashes, restarts, cuts and restores', async ({
  page,
}) => {
  await startPbft(page, 'backup');
  const bar = getActionBar(page);
  const buttons = bar.locator('.button:visible');
  const measure = () =>
    buttons.evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
  for (const names of [
    ['Crash', 'Restart', 'Cut my links', 'Restore links'],
    ['다운시키기', '재시작', '내 링크 끊기', '링크 복구'],
  ]) {
    await expect(bar).toContainText(names[0] ?? '');
    await page.evaluate(() => document.fonts.ready);
    const before = await measure();
    for (const name of names) {
      await bar.getByRole('button', { name, exact: true }).click();
      expect(await measure()).toEqual(before);
    }
    expect(before.map(({ height }) => height)).toEqual(Array(6).fill(44));
    await page.keyboard.press('l');
  }
  for (const [width, height, barHeight] of [
    [360, 640, 96],
    [844, 390, 44],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(bar).toBeInViewport({ ratio: 1 });
    expect((await bar.boundingBox())?.height).toBe(barHeight);
  }
});

test("a non-voter's phone shows the voters, submits a value with one tap and shows the result", async ({
  page,
}) => {
  await open(page, 'host=0&page=lobby&tabs=6');
  await page.evaluate(async () => {
    const { host, tabs } = window.dev.sim;
    const others = tabs.flatMap(({ id }) => (id === window.quorate.nodeId() ? [] : [id]));
    await host.quorate.start({ protocol: 'raft', voters: others.slice(0, 3) });
  });
  await expect(getActionBar(page)).toContainText('You are a client');
  await getActionBar(page).getByRole('button', { name: 'tea' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/tea.* is committed/);
  await page.evaluate(async () => {
    const [alone = '', ...others] = window.quorate.status().voters;
    const cuts = others.flatMap((other) =>
      [alone, window.quorate.nodeId() ?? ''].map((from) => ({ kind: 'cut', from, to: other }) as const),
    );
    const back = others.map((from) => ({ kind: 'cut', from, to: alone }) as const);
    await window.dev.sim.host.quorate.faults.set([...cuts, ...back]);
  });
  await getActionBar(page).getByRole('button', { name: 'soup' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('can’t reach a quorum');
  await page.evaluate(() => window.dev.sim.host.quorate.stop());
  await expect(getActionBar(page)).toBeHidden();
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
