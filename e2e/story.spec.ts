import { expect, test } from '@playwright/test';
import { soloClass } from './support/solo.js';

const open = soloClass();

test('a headline says who leads and who has crashed, and each moment can be gone back to @full', async ({
  page,
}) => {
  await open(page, 'slow=10&commands=0');
  const story = page.getByRole('region', { name: 'The story' });
  const headline = story.getByRole('heading');
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await expect(headline).toHaveText('Ada has crashed, and nobody leads.');
  await page.getByRole('button', { name: /^Resume/ }).click();
  await expect(headline).toHaveText(/^(?!Ada).* leads\.$/);
  const leads = await headline.innerText();
  await page.keyboard.press('b');
  await expect(headline).toHaveText(leads);
  await page.keyboard.press('b');
  await expect(headline).toHaveText('Ada has crashed, and nobody leads.');
  // As it was then: nobody has the crown, and nothing can be done there. The lab waits meanwhile.
  await expect(page.locator('.disc.leader')).toHaveCount(0);
  await expect(page.getByRole('button', { name: /^Crash the leader/ })).toHaveAttribute(
    'aria-disabled',
    'true',
  );
  expect(await page.evaluate(() => window.quorate.status().paused)).toBe(true);
  await story.getByRole('button', { name: 'Back to now' }).click();
  await expect(headline).toHaveText(leads);
  await expect(page.locator('.disc.leader')).toHaveCount(1);
  expect(await page.evaluate(() => window.quorate.status().paused)).toBe(false);
  await story.getByRole('button', { name: 'Replay slowly' }).click();
  await expect(headline).toHaveText('Ada has crashed, and nobody leads.');
  await expect(headline).toHaveText(leads);
});

test('where a cut parts the nodes, each side says what it can do, and what was written forks', async ({
  page,
}) => {
  await open(page, 'slow=5&commands=0&tabs=9&voters=5');
  await page.getByText('Try something else').click();
  await page.getByRole('button', { name: 'Leave the leader in a minority' }).click();
  const islands = page.locator('.island');
  await expect(islands).toHaveCount(2);
  await expect(islands.filter({ hasText: '2 of 5: can’t decide' })).toContainText('+ 1 client');
  await expect(islands.filter({ hasText: '3 of 5: can decide' })).toContainText('+ 3 clients');
  const say = (tab: number, value: string) =>
    page.evaluate(
      ([at, word]) => {
        const { quorate } = window.solo.lesson.tab(at);
        quorate.submit({ op: 'put', path: '/lunch', value: word }).catch(() => undefined);
      },
      [tab, value] as const,
    );
  // All stands still, so that each side can say a word, and again wherever that raises a question.
  const resume = page.getByRole('button', { name: /^Resume/ });
  await say(0, 'pizza');
  await resume.click();
  const branches = page.locator('.branches > li');
  await expect(branches.filter({ hasText: 'pizza' })).toContainText('waits at Ada');
  await say(4, 'bulgogi');
  await expect(async () => {
    if (await resume.isVisible()) await resume.click();
    await expect(branches.filter({ hasText: 'bulgogi' })).toContainText('decided', { timeout: 1_000 });
  }).toPass();
  await expect(branches).toHaveCount(2);
  await page.getByRole('button', { name: 'Repair all' }).click();
  await expect(islands).toHaveCount(0);
  await expect(branches).toHaveCount(0);
});

test('a vote is split by one press: two ask in the same term, and the class is asked who wins @full', async ({
  page,
}) => {
  await open(page, 'tabs=5&slow=20&commands=0');
  await page.getByText('Try something else').click();
  await page.getByRole('button', { name: 'Split the vote' }).click();
  await expect(page.getByRole('button', { name: 'Ask the class: Who wins?' })).toBeVisible({
    timeout: 60_000,
  });
  await expect(page.getByRole('button', { name: /^Resume/ })).toBeVisible();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/ and .* ask for votes\.$/);
});

test('the wall tells the story, and has nothing to press; a key turns the host’s tab into it', async ({
  page,
}) => {
  await open(page, 'watch=1');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/leads\.$/);
  await expect(page.getByText('maple otter 42')).toBeVisible();
  const focused = () => page.evaluate(() => document.activeElement?.tagName);
  await page.keyboard.press('Tab');
  expect(await focused()).toBe('BODY');
  await open(page, 'slow=5');
  await page.keyboard.press('w');
  await expect(page.getByRole('button', { name: /^Pause/ })).toBeHidden();
  await page.keyboard.press('w');
  await expect(page.getByRole('button', { name: /^Pause/ })).toBeVisible();
});

test('the wall says the pace, and that the lab stands still', async ({ page }) => {
  await open(page, 'slow=20&watch=1');
  await expect(page.getByText('20× slower')).toBeVisible();
  await page.evaluate(() => window.solo.lesson.host.quorate.pause());
  await expect(page.getByRole('status').filter({ hasText: 'paused' })).toBeVisible();
});
