import { expect, type Page, test } from '@playwright/test';
import {
  chooseBehaviour,
  chooseFromNodeMenu,
  expectBelowLogs,
  getActionBar,
  getByzantineNodes,
  getHeadline,
  getLink,
} from '../support/screens/cluster-view.js';
import { chooseFromMenu } from '../support/screens/controls.js';
import { resizePage } from '../support/screens/rendering.js';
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
  page.evaluate(() =>
    window.quorate.room().byzantineNodes.flatMap(({ strategy, ended }) => (ended ? [] : strategy)),
  );

test('a student makes their PBFT primary Byzantine without scrolling, and sees agreement violated after colluding', async ({
  page,
}) => {
  await startPbft(page, 'primary');
  const headline = getHeadline(page);
  await chooseBehaviour(page, 'Collude');
  await expect(headline).toContainText('You collude');
  await page.evaluate(() => {
    const { id, quorate } = window.dev.sim.tab(1);
    return quorate.byzantine.add(id, 'colluding');
  });
  await getActionBar(page).getByRole('button', { name: 'pizza' }).click();
  await expect(headline).toContainText('Agreement violated');
  await expect(headline).toBeInViewport({ ratio: 1 });
  await chooseBehaviour(page, 'Stay silent');
  await expect.poll(() => listOwnStrategies(page)).toEqual(['silent']);
  await chooseBehaviour(page, 'Follow protocol');
  await expect.poll(() => listOwnStrategies(page)).toEqual([]);
  await page.getByRole('button', { name: 'Details' }).click();
  await expect(page.getByRole('dialog')).toContainText('(violated)');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Dismiss' }).click();
  await expect(headline).not.toContainText('violated');
});

test('a phone shows the behaviour that the host has assigned only once it is revealed @full', async ({
  page,
}) => {
  await startPbft(page, 'backup');
  await page.evaluate(() =>
    window.dev.sim.host.quorate.byzantine.add(window.quorate.nodeId() ?? '', 'silent'),
  );
  await page.waitForFunction(() => window.dev.room.info.value?.byzantineNodes.length === 1);
  const marked = getActionBar(page).locator('[aria-pressed=true], [aria-disabled=true]');
  await chooseBehaviour(page, 'Lie');
  await expect(page.getByText('not available right now')).toBeVisible();
  await expect(marked).toHaveCount(0);
  await expect(getByzantineNodes(page)).toHaveCount(0);

  await page.evaluate(() => window.dev.sim.host.quorate.reveal(window.quorate.nodeId() ?? ''));
  await expect(getHeadline(page)).toContainText('You stay silent');
  await expect(getByzantineNodes(page)).toHaveCount(1);
  await expect(marked.filter({ hasText: 'Follow protocol' })).toHaveCount(1);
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
    await resizePage(page, { width, height });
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
  await expect(page.locator('.headline-text')).toContainText(/“soup” must wait.*This side has 1/);
  await page.evaluate(() => window.dev.sim.host.quorate.stop());
  await expect(getActionBar(page)).toBeHidden();
});

test('the sentence about a Byzantine replica fits in both languages, even with long commands @full', async ({
  page,
}) => {
  await startPbft(page, 'backup');
  const submit = (word: string) => page.evaluate((text) => window.quorate.broadcast(text), word.repeat(8));
  await submit('불고기 피자');
  await chooseBehaviour(page, 'Lie');
  await expect(getHeadline(page)).toContainText(/^You (stay silent|lie)/);
  await submit('김치 볶음밥');
  const box = page.locator('.headline-text');
  for (const words of ['You sent a vote for', '찬성한다고 알렸습니다']) {
    await expect(box).toContainText(words);
    for (const [width, height, expected] of [
      [360, 640, 81],
      [844, 390, 48],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expect
        .poll(() => box.evaluate((each) => [each.clientHeight, each.scrollHeight]))
        .toEqual([expected, expected]);
    }
    await page.keyboard.press('l');
  }
});

test('a notice covers neither the question nor the choices of a poll', async ({ page }) => {
  await open(page, 'host=0&tabs=9&fixture=poll');
  await page.locator('body[data-fixture=ready] .poll-page').waitFor();
  await page.evaluate(() => window.dev.sim.host.quorate.stopSignaling());
  await expect(page.locator('.notice')).toBeVisible();
  const [notices, choices] = await Promise.all(
    ['.notice', '.answer-list'].map((selector) =>
      page.locator(selector).evaluate((element) => element.getBoundingClientRect().toJSON()),
    ),
  );
  expect(notices.top).toBeGreaterThan(choices.bottom);
});

test('notices appear one at a time, cover nothing and move nothing', async ({ page }) => {
  await open(page, 'tabs=5&fixture=leader-elected');
  await page.locator('body[data-fixture=ready]').waitFor();
  const measure = (selector: string): Promise<DOMRect> =>
    page.locator(selector).evaluate((element) => element.getBoundingClientRect().toJSON());
  const scene = await measure('.cluster-scene');
  await page.evaluate(() => {
    window.dev.cluster.control.resume = () => Promise.reject(new Error('The test refuses to resume.'));
    return window.quorate.stopSignaling();
  });
  await page.keyboard.press('Space');
  const notice = page.locator('.notice');
  for (const text of [/refuses to resume/, /Signaling is off/]) {
    await expect(notice).toHaveText([text]);
    const { top, bottom } = await measure('.notice');
    expect(top).toBeGreaterThanOrEqual((await measure('.headline')).bottom);
    expect(bottom).toBeLessThanOrEqual(scene.top);
    expect(await measure('.cluster-scene')).toEqual(scene);
    await expect(getActionBar(page)).toBeInViewport({ ratio: 1 });
    await notice.getByRole('button', { name: 'Close' }).click();
  }
  await expect(notice).toHaveCount(0);
});

test('the inspector opens below the logs, and both are in view', async ({ page }) => {
  await startPbft(page, 'backup');
  await chooseFromNodeMenu(page, 'Ada', 'Inspect');
  const inspector = page.getByRole('complementary');
  await expectBelowLogs(inspector);
  await expect(inspector).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.logs-picture')).toBeInViewport({ ratio: 1 });
});

test('the menus of a node and of a cut link both make a 2–2 partition', async ({ page }) => {
  await open(page, 'tabs=4&history=0&commands=0');
  await chooseFromNodeMenu(page, 'Ada', 'Partition the network', 'Jun', 'Partition 2–2');
  await expect(getLink(page, ', cut')).toHaveCount(4);
  await getLink(page, 'Ada.*, cut').first().press('Enter');
  await chooseFromMenu(page.getByRole('dialog'), ['Partition the network', 'Partition 2–2']);
  await expect(getLink(page, 'Ada and Jun, cut')).toHaveCount(1);
  await expect(getLink(page, ', cut')).toHaveCount(4);
});

test('a value’s button shows that it is waiting until the command has its result', async ({ page }) => {
  await startPbft(page, 'primary');
  await page.evaluate(() => window.dev.sim.host.quorate.pause());
  const button = getActionBar(page).getByRole('button', { name: 'pizza', exact: true });
  await button.click();
  await expect(button).toContainText('waiting');
  await page.evaluate(() => window.dev.sim.host.quorate.resume());
  await expect(button).toHaveText('pizza');
});

test('a value in the host’s headline stays on one line with its quotation marks', async ({ page }) => {
  await open(page, 'tabs=5&fixture=two-leaders');
  await page.locator('body[data-fixture=ready]').waitFor();
  await page.keyboard.press('l');
  await expect(getHeadline(page)).toContainText('“bulgogi”가');
  for (const width of [360, 375, 390, 412]) {
    await resizePage(page, { width, height: 664 });
    const distance = await page.locator('.headline h1 .user-text').evaluate((value) => {
      const before = value.closest('h1 strong')?.previousElementSibling?.getClientRects() ?? [];
      return value.getBoundingClientRect().top - ([...before].at(-1)?.top ?? 0);
    });
    expect(Math.abs(distance), `${width} px`).toBeLessThan(10);
  }
});
