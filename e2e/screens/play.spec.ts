import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { readExample } from '../../shared/grader/testing/programs.js';
import { reducedMotionOptions, test } from '../support/live.js';
import { repositoryRoot } from '../support/root.js';
import { getNodeRows } from '../support/screens/cluster-view.js';
import { chooseFromTopBarMenu } from '../support/screens/controls.js';
import { getCodeEditor, pasteCode } from '../support/screens/editor.js';

const offlineFile = pathToFileURL(path.join(repositoryRoot, 'client/dist/file/playground/index.html')).href;

for (const isOffline of [false, true])
  test(`Play runs a draft in the playground, which can rewind it, ${isOffline ? 'offline' : 'online'} @full`, async ({
    page,
    context,
    server,
  }) => {
    test.slow();
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
    await context.setOffline(isOffline);
    // Until the user has pressed Play, the link opens the editor.
    await page.goto(`${isOffline ? offlineFile : `${server.url}/playground/`}?tabs=5&play=paxos`, {
      waitUntil: 'commit',
    });
    await pasteCode(page, 'const = 1');
    await expect(page.getByRole('button', { name: 'Run on real tabs' })).toHaveCount(isOffline ? 0 : 1);
    await press('Play');
    await expect(page.getByText('has no syntax errors')).toBeVisible();
    await pasteCode(page, readExample('paxos.ts'));
    await press('Play');
    for (const name of ['Send a request…', 'Submit', 'Close']) await press(name);
    await page.evaluate('quorate.advance(10_000)');
    const decisions = getNodeRows(page).filter({ hasText: 'pizza' });
    await expect(decisions).toHaveCount(5);
    await chooseFromTopBarMenu(page, 'Undo…', 'Undo last action');
    await expect(getNodeRows(page).filter({ hasNotText: 'pizza' })).toHaveCount(5);
    await page.reload();
    await expect(page.getByRole('button', { name: /Resume/ })).toBeVisible();
    await chooseFromTopBarMenu(page);
    await page.getByRole('link', { name: 'Edit code' }).click();
    await expect(getCodeEditor(page)).toContainText('type Message');
  });

test('the editor runs a draft on real tabs, and a friend becomes a node after agreeing', async ({
  page,
  browser,
  server,
}) => {
  test.slow();
  const slowly = { timeout: 90_000 };
  await page.goto(`${server.url}/editor/?assignment=reliable-broadcast`);
  await pasteCode(page, readExample('reliable-broadcast.ts'));
  await page.getByRole('button', { name: 'Run on real tabs' }).click();
  await expect(page.getByRole('heading', { name: '4 of 4 nodes are running.' })).toBeVisible(slowly);

  const phone = await browser.newContext({ ...reducedMotionOptions, viewport: { width: 390, height: 664 } });
  const friend = await phone.newPage();
  await friend.goto(page.url().replace('name=Ada', 'name=Jun'));
  await expect(friend.getByRole('heading', { name: 'Run Ada’s code in this tab?' })).toBeVisible(slowly);
  const isNode = () =>
    friend.evaluate(() => window.quorate.status().voters.includes(window.quorate.nodeId()));
  expect(await isNode()).toBe(false);
  await friend.getByRole('button', { name: 'Run it and join' }).click();
  await expect.poll(isNode, slowly).toBe(true);
  await friend.getByRole('button', { name: 'Send a request…' }).click();
  await friend.getByRole('button', { name: 'broadcast pizza' }).click();
  await expect(page.getByRole('region', { name: 'So far' })).toContainText(
    'Every node delivered “pizza”.',
    slowly,
  );
  await phone.close();
});
