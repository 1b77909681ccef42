import { type Browser, expect, type Page } from '@playwright/test';
import { test as base, reducedMotionOptions } from '../support/live.js';
import { pageErrors } from '../support/page-errors.js';
import { type RunningServer, startServer } from '../support/server.js';
import { openTab, waitForFullMesh, waitForJoin } from '../support/tabs.js';

const test = base.extend<{ site: RunningServer; openPhone: (address: string) => Promise<Page> }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
  site: async ({}, use) => {
    const server = await startServer(0, '--public');
    await use(server);
    await server.stop();
  },
  openPhone: async ({ browser, site }, use) => {
    const pages: Page[] = [];
    await use(async (address) => {
      const page = await createPhone(browser);
      pages.push(page);
      await page.goto(new URL(address, site.url).href);
      return page;
    });
    for (const page of pages) await page.close();
  },
});

async function createPhone(browser: Browser): Promise<Page> {
  const page = await browser.newPage({ ...reducedMotionOptions, viewport: { width: 390, height: 664 } });
  pageErrors.watch(page.context());
  return page;
}

const getWaitingTitle = (page: Page) => page.getByRole('heading', { name: 'Waiting to be let in' });
const getPrompt = (page: Page) => page.getByRole('status').filter({ hasText: /wants? to join/ });

test('on a public server, the link joins at once, and one press admits those who typed the code', async ({
  context,
  site,
  openPhone,
}) => {
  const kim = await openTab(context, `${site.url}/?host=1&name=Kim`);
  const { code, hostKey } = await kim.room();
  const ada = await waitForJoin(await openPhone(`?room=${code}&key=${hostKey}&name=Ada`));

  const stranger = await openPhone(`?room=${code}&watch=1`);
  await expect(getWaitingTitle(stranger)).toBeVisible();
  await expect(getPrompt(kim.page)).toContainText('Unknown spectator wants to join.');
  await getPrompt(kim.page).getByRole('button', { name: 'Close' }).click();

  const typed: Page[] = [];
  for (const name of ['Jun', 'Mia']) {
    typed.push(await openPhone(`?room=${code}&name=${name}`));
    await expect(getPrompt(kim.page)).toContainText(name);
  }
  await expect(getPrompt(kim.page)).toContainText('Jun and Mia want to join.');
  await expect(getPrompt(ada.page)).toHaveCount(0);
  await kim.page.getByRole('button', { name: 'Admit all 2' }).click();
  await waitForFullMesh([kim, ada, ...(await Promise.all(typed.map(waitForJoin)))]);
  await expect(getPrompt(kim.page)).toHaveCount(0);
  await expect(getWaitingTitle(stranger)).toBeVisible();

  await kim.page.close();
  for (const page of typed) await page.reload().then(() => waitForJoin(page));
});

test('a press on one applicant’s button does not admit a stranger who arrives during it @full', async ({
  context,
  site,
  openPhone,
}) => {
  const kim = await openTab(context, `${site.url}/?host=1&name=Kim`);
  const code = await kim.code();
  const mia = await openPhone(`?room=${code}&name=Mia`);
  await kim.page.getByRole('button', { name: 'Admit Mia' }).hover();
  await kim.page.mouse.down();
  const stranger = await openPhone(`?room=${code}&name=Eve`);
  await kim.page.getByRole('button', { name: 'Admit all 2' }).hover();
  await kim.page.mouse.up();

  // Controls take effect in order, so an admission by that press would precede this one.
  const waiting = await kim.page.evaluate(async () => {
    const { members } = window.quorate;
    await members.admit(members.waiting().flatMap(({ id, name }) => (name === 'Mia' ? id : [])));
    return members.waiting().map(({ name }) => name);
  });
  expect(waiting).toEqual(['Eve']);
  await waitForJoin(mia);
  await expect(getWaitingTitle(stranger)).toBeVisible();
});

test('on a public server, spares and the teacher’s projector need no confirmation, and any friend can admit the next @full', async ({
  context,
  site,
  openPhone,
}) => {
  const founder = await openPhone('/');
  await founder.getByRole('button', { name: 'Start a cluster' }).click();
  const kim = await waitForJoin(founder);
  await founder.waitForFunction(() => window.quorate.status().leader !== null);
  const code = await kim.code();
  await founder.getByRole('button', { name: 'Invite', exact: true }).click();
  await founder.getByRole('textbox').fill('Kim');
  await founder.getByRole('textbox').press('Enter');
  const mia = await openPhone(`?room=${code}&name=Mia`);
  const admit = founder.getByRole('dialog').getByRole('button', { name: 'Admit Mia' });
  await expect(admit).toBeInViewport({ ratio: 1 });
  await admit.click();
  await waitForJoin(mia);
  await mia.waitForFunction(() => window.quorate.room().coHost);
  await founder.close();
  const jun = await openPhone(`?room=${code}&name=Jun`);
  await mia.getByRole('button', { name: 'Admit Jun' }).click();
  await waitForJoin(jun);

  const teacher = await openTab(context, `${site.url}/?host=1&name=Lee`);
  await openTab(context, `${site.url}/?room=${await teacher.code()}&watch=1`);
});

test('on a public server, the network check works by its QR code, and says so to a phone that typed the code @full', async ({
  page,
  site,
  openPhone,
}) => {
  await page.goto(`${site.url}/check/?host=1`);
  const label = await page.locator('.check-invite [role=img]').getAttribute('aria-label');
  const { search, searchParams } = new URL(/http\S+/.exec(label ?? '')?.[0] ?? '');
  const typed = await openPhone(`check/?room=${searchParams.get('room')}`);
  await expect(typed.getByText('This server does not accept a typed code')).toBeVisible();
  await openPhone(`check/${search}`);
  await expect(page.getByRole('heading', { name: 'This device is ready' })).toBeVisible();
});
