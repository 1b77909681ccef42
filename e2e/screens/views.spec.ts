import { expect, type Page, test } from '@playwright/test';
import { byzantineStrategies } from '@quorate/runtime/faults';
import { byzantineStateText } from '../../client/src/workbench/text.js';
import { byzantineState as koreanByzantineState } from '../../client/src/workbench/text.ko.js';
import {
  chooseFromNodeMenu,
  crashLeader,
  getActionBar,
  getByzantineNodes,
  getNodeRows,
  getPanelTabs,
  getResumeButton,
  openNodeInspector,
  openPanel,
  showRoom,
  typeCommand,
} from '../support/screens/cluster-view.js';
import { chooseFromTopBarMenu } from '../support/screens/controls.js';
import { setVoter } from '../support/screens/lobby.js';
import { useSimulatedRoom } from '../support/simulated-room.js';

const open = useSimulatedRoom();
// These tests take as long as all other single-page tests together.
test.describe.configure({ mode: 'parallel' });

async function expectNoSidewaysScroll(page: Page): Promise<void> {
  const over = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
  expect(over).toBeLessThanOrEqual(0);
}

test('the cluster view shows the leader, a crash, and the recovery after faults are cleared', async ({
  page,
}) => {
  await open(page, 'slow=10');
  const table = page.getByRole('table', { name: 'Cluster as a table' });
  await expect(table.getByRole('row', { name: /^Ada leader/ })).toBeAttached();
  await crashLeader(page);
  await expect(table.getByRole('row', { name: /^Ada .*crashed/ })).toBeAttached();
  const next = table.getByRole('row', { name: /^(?!Ada).* leader/ });
  await expect(next).toBeAttached();
  const [name, state] = await next.locator('th, td').allInnerTexts();
  const term = state?.match(/term (\d+)/)?.[1];
  await openPanel(page, 'Events');
  await expect(
    page.getByRole('listitem').filter({ hasText: `${name} became the leader of term ${term}.` }),
  ).toBeVisible();
  await chooseFromTopBarMenu(page, 'Heal all');
  await expect(table.getByRole('row', { name: /^Ada .*follower/ })).toBeAttached();
});

test('the gossip view shows the overlay network and how a broadcast spreads through it @full', async ({
  page,
}) => {
  await open(page, 'protocol=gossip&tabs=9');
  // A connected overlay of nine nodes has at least eight links.
  await expect(page.locator('.nodes-picture [data-paint=faint]').nth(7)).toBeAttached();
  const passiveView = page
    .locator('dl > *')
    .filter({ has: page.getByRole('term').filter({ hasText: 'passive view' }) })
    .getByRole('definition');
  await openNodeInspector(page, 'Ada');
  await expect(passiveView).toHaveText(/\p{Lu}/u);
  await openPanel(page, 'Store');
  await expect(page.getByRole('region', { name: 'Store' })).toContainText(
    /good morning.*delivered by 9 \(hops: \d, copies: \d+\)/,
  );
});

test('isolating a node adds an entry to the fault list, which counts the affected messages and can be cleared', async ({
  page,
}) => {
  await open(page, 'slow=5');
  await chooseFromNodeMenu(page, 'Ada', /^Cut/);
  await openNodeInspector(page, 'Ada');
  await expect(page.getByText('Cut: Ada ↔ all')).toBeVisible();
  await expect(page.getByText(/\d+ messages affected/)).toBeVisible();
  await page.getByRole('button', { name: 'Clear', exact: true }).click();
  await expect(page.getByText('Cut: Ada ↔ all')).toBeHidden();
});

test('the command box submits a command and explains a syntax error', async ({ page }) => {
  await open(page, 'slow=5&commands=0');
  await page.keyboard.press('c');
  await page.keyboard.type('put /class/a 42');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/a = 42.* is committed/);
  await typeCommand(page, 'put /class/a');
  await expect(page.getByRole('alert')).toHaveText(/put needs a value/);
});

test('keyboard shortcuts pause the run and change the selected node, the language and the theme', async ({
  page,
}) => {
  await open(page, 'slow=5');
  await page.keyboard.press(' ');
  await expect(getResumeButton(page)).toBeVisible();
  await openNodeInspector(page, 'Ada');
  await page.keyboard.press('ArrowRight');
  await expect(
    page.getByRole('complementary').getByRole('heading', { name: 'Jun', exact: true }),
  ).toBeVisible();
  await page.keyboard.press('l');
  await expect(page.getByRole('region', { name: '클러스터', exact: true })).toBeVisible();
  const before = await page.locator('html').getAttribute('data-theme');
  await page.keyboard.press('t');
  await expect(page.locator('html')).not.toHaveAttribute('data-theme', before ?? '');

  const isUnhandled = (key: string, ctrlKey: boolean) =>
    page.evaluate(
      (given) =>
        document.body.dispatchEvent(
          new KeyboardEvent('keydown', { ...given, code: 'KeyL', cancelable: true, bubbles: true }),
        ),
      { key, ctrlKey },
    );
  expect(await isUnhandled('l', true)).toBe(true);
  // macOS reports this character for the same key when Korean input is active.
  expect(await isUnhandled('ㅣ', false)).toBe(false);
  await expect(page.getByRole('region', { name: 'Cluster', exact: true })).toBeVisible();
});

test('the Space key pauses the run, unless a text field or a keyboard-focused button needs it @full', async ({
  page,
}) => {
  // Slow motion gives a busy machine time to pause before a new leader is elected.
  await open(page, 'slow=10');
  const pause = page.getByRole('button', { name: /Pause/ });
  const resume = getResumeButton(page);
  await crashLeader(page);
  await page.keyboard.press(' ');
  await expect(resume).toBeVisible();
  await page.keyboard.press(' ');
  await expect(pause).toBeVisible();
  await page.keyboard.press(' ');
  await expect(resume).toBeVisible();
  const crashed = () =>
    page.evaluate(() => window.quorate.room().tabs.filter(({ nodeState }) => nodeState === 'crashed').length);
  await expect.poll(crashed).toBe(1);

  const jun = page.getByRole('complementary').getByRole('heading', { name: 'Jun', exact: true });
  await openNodeInspector(page, 'Ada');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press(' ');
  await expect(pause).toBeVisible();
  await expect(jun).toBeVisible();

  // Closing a dialog returns the focus to the button that opened it.
  await page.getByRole('button', { name: 'Invite' }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  // Press both keys at once, so that the page may not have handled the dialog's close event yet.
  await Promise.all([page.keyboard.press('Escape'), page.keyboard.press(' ')]);
  await expect(resume).toBeVisible();
  await expect(page.getByRole('dialog')).toBeHidden();

  await showRoom(page);
  await page.keyboard.press('Tab');
  await page.getByRole('button', { name: '← Cluster' }).press(' ');
  await getActionBar(page).getByRole('button', { name: 'Restart', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Type your own…' })).toBeEnabled();
  await expect(jun).toBeVisible();
  await page.keyboard.press('c');
  await page.keyboard.type('put /a b');
  await expect(page.locator('#command')).toHaveValue('put /a b');
  expect(await page.evaluate(() => window.quorate.status().paused)).toBe(true);
});

/** Counts how often this tab's node has been paused. */
function countPauses(page: Page): Promise<number> {
  return page.evaluate(() => {
    const { quorate } = window;
    const self = quorate.nodeId();
    return quorate.trace().filter((event) => event.type === 'speed' && event.node === self && event.paused)
      .length;
  });
}

test('a held key triggers its shortcut only once, except for the arrow keys @full', async ({ page }) => {
  await open(page, 'slow=5');
  const hold = async (key: string): Promise<void> => {
    for (let i = 0; i < 4; i += 1) await page.keyboard.down(key);
    await page.keyboard.up(key);
  };
  await hold(' ');
  await expect(getResumeButton(page)).toBeVisible();
  await page.keyboard.press(' ');
  await expect(page.getByRole('button', { name: /Pause/ })).toBeVisible();
  expect(await countPauses(page)).toBe(1);
  await hold('ArrowRight');
  await expect(
    page.getByRole('complementary').getByRole('heading', { name: 'Lea', exact: true }),
  ).toBeVisible();
  await page.getByRole('banner').getByLabel('Menu').click();
  await page.getByRole('button', { name: '한국어' }).focus();
  await hold('Enter');
  await expect(page.getByRole('region', { name: '클러스터', exact: true })).toBeVisible();
  await hold('c');
  await expect(page.locator('#command')).toBeFocused();
  await expect(page.locator('#command')).toHaveValue('');
});

test('shortcuts are disabled while a dialog is open, except for the one that closes it @full', async ({
  page,
}) => {
  await open(page, 'slow=5');
  await page.keyboard.press('?');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('heading', { name: 'Keyboard shortcuts' }).click();
  const theme = await page.locator('html').getAttribute('data-theme');
  for (const key of [' ', 't', 'l', 'q', 'c']) await page.keyboard.press(key);
  await expect(dialog.getByRole('heading', { name: 'Keyboard shortcuts' })).toBeVisible();
  await page.keyboard.press('?');
  await expect(dialog).toBeHidden();
  await expect(page.locator('html')).toHaveAttribute('data-theme', theme ?? '');
  expect(await countPauses(page)).toBe(0);
});

test('a guest can only inspect another node', async ({ page }) => {
  await open(page, 'host=0&slow=5');
  await expect((await chooseFromNodeMenu(page, 'Ada')).getByRole('button')).toHaveText(['Inspect']);
});

test('the button that clears faults lists the closed tabs that it cannot restart @full', async ({ page }) => {
  await open(page, 'slow=5&closed=2');
  await chooseFromTopBarMenu(page);
  const clearFaultsButton = page.getByRole('button', { name: 'Heal all' });
  await expect(clearFaultsButton).toHaveAttribute('title', /Offline: Tomás, Lea/);
  await openNodeInspector(page, 'Ada');
  await expect(page.getByRole('complementary').getByText(/Offline: Tomás, Lea/)).toBeVisible();
});

test('one button replaces a voter whose tab has closed @full', async ({ page }) => {
  await open(page, 'tabs=5&voters=3&closed=1&slow=5&commands=0');
  await chooseFromNodeMenu(page, '민지 Minji', 'Membership');
  await page.getByRole('button', { name: /^Replace .* with Tomás$/ }).click();
  await chooseFromNodeMenu(page, 'Tomás', 'Membership');
  await expect(page.getByRole('button', { name: 'Remove voter Tomás' })).toBeVisible();
  await expect(page.getByRole('button', { name: /^Replace/ })).toHaveCount(0);
});

test("guests see a notice when the room's host has left @full", async ({ page }) => {
  await open(page, 'page=lobby&host=0');
  await page.evaluate(() => window.dev.sim.host.close());
  await expect(page.getByText('The host, Ada, is offline.')).toBeVisible({ timeout: 30_000 });
  await page.evaluate(() => window.dev.sim.host.open());
  await expect(page.getByText('The host, Ada, is offline.')).toHaveCount(0);
});

test('a node’s menu toggles message loss, and partitions a large cluster @full', async ({ page }) => {
  await open(page, 'slow=5&tabs=7&voters=7');
  await openNodeInspector(page, 'Ada');
  for (const count of [1, 0]) {
    await chooseFromNodeMenu(page, 'Ada', 'Drop 30%');
    await expect(page.getByText('Drop 30 %: Ada ↔ all')).toHaveCount(count);
  }
  await chooseFromNodeMenu(page, 'Ada', 'Partition the network', 'Jun', 'Partition 2–5');
  await expect(page.getByText('Cut: Ada, Jun ↔')).toBeVisible();
});

test("the picture marks Byzantine nodes, and the inspector gives each strategy's name in both languages @full", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, 'page=lobby&tabs=4');
  await page.evaluate(async () => {
    await window.quorate.start({ protocol: 'pbft' });
    await window.quorate.pause();
  });
  await openNodeInspector(page, 'Jun');
  for (const strategy of byzantineStrategies) {
    await page.evaluate(async (how) => {
      const { quorate } = window;
      const makeByzantine = async (byzantineNode: string): Promise<void> => {
        await quorate.byzantine.remove(byzantineNode);
        await quorate.byzantine.add(byzantineNode, how);
        await quorate.reveal(byzantineNode);
      };
      await Promise.all(quorate.status().voters.map(makeByzantine));
    }, strategy);
    await expect(getByzantineNodes(page)).toHaveCount(4);
    for (const names of [byzantineStateText.value.strategies, koreanByzantineState.strategies]) {
      await expect(page.getByRole('complementary')).toContainText(`· ${names[strategy].name}`);
      await page.keyboard.press('l');
    }
  }
});

test('no panel moves or covers the action bar @full', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, 'slow=5');
  const input = page.getByRole('button', { name: 'Type your own…' });
  const places = () => Promise.all([page.locator('.nodes-picture').boundingBox(), input.boundingBox()]);
  await expect(page.getByText('8 invariants hold')).toBeVisible();
  await page.evaluate(() => window.quorate.pause());
  const before = await places();
  for (const label of ['Messages', 'Events', 'Store', 'Safety']) {
    await openPanel(page, label);
    await input.click({ trial: true });
    expect(await places(), label).toEqual(before);
  }
  const invariants = page.getByRole('region', { name: 'Safety' }).getByRole('listitem');
  await openNodeInspector(page, 'Ada');
  await expect(invariants).toHaveCount(0);
  await input.click({ trial: true });
  await page.keyboard.press('Escape');
  await expect(invariants).toHaveCount(8);
});

test('each arrow key press moves the speed slider to the next preset speed @full', async ({ page }) => {
  await open(page, 'slow=20');
  const slider = page.getByRole('slider', { name: 'Speed' });
  await slider.focus();
  for (const words of ['40× slower', '80× slower', '160× slower', '320× slower', '1,000× slower']) {
    await page.keyboard.press('ArrowLeft');
    await expect(slider).toHaveAttribute('aria-valuetext', words);
  }
  await page.keyboard.press('End');
  await expect(slider).toHaveAttribute('aria-valuetext', 'real time');
  await expect.poll(() => page.evaluate(() => window.quorate.status().speed)).toBe(1);
});

test('the lobby starts the selected protocol with the selected voters', async ({ page }) => {
  await open(page, 'page=lobby&tabs=6');
  await expect(page.getByText('tolerates 2 crashes')).toBeVisible();
  await setVoter(page, 'Lea', false);
  await setVoter(page, 'Tomás', false);
  await expect(page.getByText('tolerates 1 crash', { exact: false })).toBeVisible();
  await setVoter(page, '민지 Minji', false);
  await expect(page.getByText('Two voters tolerate no crashes', { exact: false }).last()).toBeVisible();
  await setVoter(page, 'Lea', true);
  await page.getByRole('button', { name: 'Start Raft' }).click();
  await expect(getNodeRows(page)).toHaveCount(3);
  expect(await readOptions(page)).toMatchObject({ preVote: false, checkQuorum: false });
});

const readOptions = (page: Page) => page.evaluate(() => window.quorate.status().options);

test('one switch in the lobby explains PreVote and CheckQuorum and turns them on and off @full', async ({
  page,
}) => {
  await open(page, 'page=lobby&tabs=3');
  const extensions = page.getByLabel('PreVote and CheckQuorum');
  const explanation = page.getByText('a leader without a quorum steps down');
  await extensions.check();
  await expect(explanation).toBeVisible();
  await extensions.uncheck();
  await expect(explanation).toBeHidden();
  await extensions.check();
  await page.getByRole('button', { name: 'Start Raft' }).click();
  await expect.poll(() => readOptions(page)).toMatchObject({ preVote: true, checkQuorum: true });
});

test('the home page asks for a room code and then for a name, and accepts an invitation link as the code', async ({
  page,
}) => {
  await open(page, 'page=home');
  await page.getByRole('button', { name: 'Join', exact: true }).click();
  await expect(page.getByLabel('Room code or link')).toBeFocused();
  await page.getByLabel('Room code or link').fill('http://192.168.1.20:3000/?room=maple-otter-42');
  await page.keyboard.press('Enter');
  await expect(page.getByLabel('Your name')).toBeFocused();
  await page.keyboard.type('Minji');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Scan to join' })).toBeVisible();
});

for (const [width, height] of [
  [390, 664],
  [1280, 720],
  [1600, 1000],
] as const) {
  test(`no screen scrolls sideways at ${width} by ${height} @full`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    for (const query of ['page=home', 'page=lobby&tabs=12', 'slow=40', 'watch=1', 'page=error']) {
      await open(page, query);
      await expect(page.locator('main')).toBeVisible();
      await expectNoSidewaysScroll(page);
    }
  });
}

test('the cluster view fits a laptop screen without scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, 'slow=40&tabs=9');
  await expect(getPanelTabs(page)).toBeInViewport({ ratio: 1 });
  expect(
    await page.evaluate(() => document.documentElement.scrollHeight - window.innerHeight),
  ).toBeLessThanOrEqual(0);
});

test('shows a warning when the browser translates the page, because translated text stops updating @full', async ({
  page,
}) => {
  await open(page, 'slow=5');
  // Modify the DOM in the same way as Chrome's page translation.
  await page.evaluate(() => {
    for (const element of document.querySelectorAll('#app strong, #app p, #app button')) {
      for (const text of [...element.childNodes].filter((node) => node instanceof Text)) {
        const translated = document.createElement('font');
        text.replaceWith(translated);
        translated.append(text);
      }
    }
  });
  await expect(page.getByRole('alert')).toContainText('Browser translation stops this page');
});
