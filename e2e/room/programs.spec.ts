import { type Browser, expect } from '@playwright/test';
import { checkLinearizability, type HistoryLine } from '@quorate/checkers/linearizability';
import { readStyle } from '../../shared/grader/corpus/corpus.js';
import { correctElectionPrograms, doubleVoter } from '../../shared/grader/corpus/election/programs.js';
import { hostilePrograms } from '../../shared/grader/testing/hostile-programs.js';
import { readExample } from '../../shared/grader/testing/programs.js';
import { reducedMotionOptions, test } from '../support/live.js';
import { showCluster } from '../support/screens/cluster-view.js';
import { chooseFromTopBarMenu } from '../support/screens/controls.js';
import {
  getHostTab,
  getItemOrThrow,
  hasPreloadedChunks,
  openRoom,
  openTab,
  type Tab,
  waitForFullMesh,
} from '../support/tabs.js';

function saveDraft({ page }: Tab, assignment: string, source: string): Promise<void> {
  return page.evaluate(
    (draft) => {
      localStorage.setItem(`quorate.draft.${draft.assignment}/${draft.assignment}`, JSON.stringify(draft));
    },
    { assignment, source },
  );
}

/** Opens a room in which each tab has its own storage, with one draft. */
async function openClass(browser: Browser, url: string, assignment: string, drafts: readonly string[]) {
  const tabs: Tab[] = [];
  for (const [i, draft] of drafts.entries()) {
    const query = i === 0 ? 'host=1' : `room=${await getHostTab(tabs).code()}`;
    const tab = await openTab(
      await browser.newContext(reducedMotionOptions),
      `${url}/?${query}&name=${names[i]}`,
    );
    await saveDraft(tab, assignment, draft);
    tabs.push(tab);
  }
  await waitForFullMesh(tabs);
  return { tabs, host: getHostTab(tabs), ids: await Promise.all(tabs.map((tab) => tab.id())) };
}

/** Starts a run in slow motion, because an assignment's timeouts are too short for a busy machine. */
function start({ page }: Tab, options: { assignment: string; source?: string }, voters: readonly string[]) {
  return page.evaluate(
    async (run) => {
      await window.quorate.speed.set(0.1);
      await window.quorate.start({ protocol: 'custom', ...run });
    },
    { options, voters },
  );
}

async function findLeader(tabs: readonly Tab[]): Promise<Tab> {
  let index = -1;
  await expect(async () => {
    index = (await Promise.all(tabs.map((tab) => tab.status()))).findIndex(({ role }) => role === 'leader');
    expect(index).not.toBe(-1);
  }).toPass();
  return getItemOrThrow(tabs, index);
}

const verdictsAt = ({ page }: Tab) =>
  page.evaluate(() => window.quorate.safety()?.invariants.map(({ verdict }) => verdict));
const names = ['Ada', 'Jun', 'Minji', 'Sam', 'Lee'];

test.describe.configure({ timeout: 480_000 });
test.afterEach(({ browser }) => Promise.all(browser.contexts().map((context) => context.close())));

test('the host reviews and runs a student’s program, whose sandbox is downloaded on demand and cached @full', async ({
  context,
  server,
}) => {
  const downloads: string[] = [];
  context.on('request', (request) =>
    downloads.push(...(request.url().match(/node-program|assignment-code|emscripten/) ?? [])),
  );
  const tabs = await openRoom(context, server.url, names.slice(0, 3));
  const [{ page: host }, student] = [getHostTab(tabs), getItemOrThrow(tabs, 1)];
  await student.page.waitForFunction(hasPreloadedChunks);
  expect(downloads).toEqual([]);
  await saveDraft(student, 'ping', readExample('ping.ts'));
  await chooseFromTopBarMenu(student.page, 'Offer your code…');
  await student.page.getByRole('button', { name: 'Offer Ping' }).click();
  await student.page.keyboard.press('Escape');
  await host.getByRole('combobox', { name: /protocol/i }).selectOption('custom');
  await host.getByRole('button', { name: 'Read Jun’s code' }).click();
  await expect(host.getByRole('dialog')).toContainText("node.reply(message.id, 'pong')");
  // Neither a later offer nor a draft may replace what the host has read.
  await student.page.evaluate(() => window.quorate.offerCode({ assignment: 'ping', source: 'swapped' }));
  await saveDraft(student, 'ping', 'swapped');
  await host.getByRole('button', { name: 'Use this code' }).click();
  await host.getByRole('button', { name: 'Start Custom protocol' }).click();
  await expect(host.getByRole('heading', { name: '3 of 3 nodes are running.' })).toBeVisible({
    timeout: 120_000,
  });
  expect(new Set(downloads).size).toBe(3);
  await context.route(`${server.url}/assets/**`, (route) => route.abort());
  await student.page.evaluate(() => window.quorate.crash().then(() => window.quorate.restart()));
  await student.page.getByRole('button', { name: 'Send a request…' }).click();
  await expect(async () => {
    await student.page.getByRole('button', { name: 'Submit', exact: true }).click();
    await expect(student.page.getByText('Reply: "pong"')).toBeVisible();
  }).toPass();
});

test('different PBFT programs verify each other’s signatures and replace a primary @full', async ({
  browser,
  server,
}) => {
  const [reference, other] = [readExample('pbft.ts'), readStyle('pbft', { file: 'message-log.js' })];
  const { tabs, host, ids } = await openClass(browser, server.url, 'pbft', [
    reference,
    other,
    reference,
    other,
  ]);
  await start(host, { assignment: 'pbft' }, ids);
  const primary = await findLeader(tabs);
  await expect(host.page.getByText('4 of 4 nodes are running.')).toBeVisible({
    timeout: 120_000,
  });
  const submit = (operation: string) =>
    getItemOrThrow(tabs, 2).page.evaluate(async (request) => (await window.quorate.propose(request)).value, {
      type: 'submit',
      operation,
    });
  expect(await submit('pizza')).toEqual({ seq: 1 });
  await primary.page.evaluate(() => window.quorate.crash());
  expect(await submit('sushi')).toEqual({ seq: 2 });
  await expect.poll(() => verdictsAt(host)).toEqual(['holds', 'holds']);
});

test('the reference Raft stays linearizable while leaders’ tabs are closed and reopened @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, names);
  const ids = await Promise.all(tabs.map((tab) => tab.id()));
  await start(getHostTab(tabs), { assignment: 'raft', source: readExample('raft.ts') }, ids);
  const history: HistoryLine[] = [];
  /**
   * Sends a request and records it in the history. Resolves to true if it succeeded, and to false if its
   * outcome is unknown.
   */
  const send = async ({ page }: Tab, f: 'put' | 'get'): Promise<boolean> => {
    const op = history.length;
    const line = { op, process: `${op}`, f, key: '/x', value: f === 'put' ? op : null };
    history.push({ ...line, type: 'invoke', timeMs: op });
    const [reply] = await Promise.allSettled([
      page.evaluate(async (request) => JSON.stringify((await window.quorate.propose(request)).value), {
        type: f,
        key: 'x',
        value: op,
      }),
    ]);
    const { ok = false, value = null } = reply.status === 'fulfilled' ? JSON.parse(reply.value) : {};
    if (ok) history.push({ ...line, type: 'ok', value: line.value ?? value, timeMs: history.length });
    return ok;
  };
  const succeed = (f: 'put' | 'get', among = tabs) =>
    expect.poll(async () => send(await findLeader(among), f), { timeout: 200_000 }).toBe(true);
  for (let round = 0; round < 3; round++) {
    await Promise.all([succeed('put'), succeed('get'), succeed('put')]);
    const leader = await findLeader(tabs);
    const url = leader.page.url();
    await Promise.all([send(leader, 'put'), leader.close()]);
    await succeed(
      'get',
      tabs.filter((tab) => tab !== leader),
    );
    const reopened = await openTab(context, url);
    expect(await reopened.id()).toBe(ids[tabs.indexOf(leader)]);
    tabs[tabs.indexOf(leader)] = reopened;
  }
  // After this, only the disks hold the value.
  await Promise.all(tabs.map(({ page }) => page.evaluate(() => window.quorate.crash())));
  await Promise.all(tabs.map(({ page }) => page.evaluate(() => window.quorate.restart())));
  await succeed('get');
  expect(checkLinearizability(history).verdict).toBe('linearizable');
  await expect.poll(() => verdictsAt(getHostTab(tabs))).toEqual(['holds', 'holds']);
});

test('three different election programs interoperate, and only a faulty program is blamed for a violation @full', async ({
  browser,
  server,
}) => {
  const { tabs, host, ids } = await openClass(browser, server.url, 'election', [
    ...correctElectionPrograms,
    ...correctElectionPrograms.slice(0, 2),
  ]);
  await start(host, { assignment: 'election' }, ids);
  const leader = await findLeader(tabs);
  await leader.page.evaluate(() => window.quorate.crash());
  await findLeader(tabs.filter((tab) => tab !== leader));
  await leader.page.evaluate(() => window.quorate.restart());
  await expect.poll(() => verdictsAt(host)).toEqual(['holds', 'holds']);
  await host.page.evaluate(() => window.quorate.stop());

  // Each of two pairs that cannot reach each other has a majority together with the double voter.
  await saveDraft(getItemOrThrow(tabs, 4), 'election', doubleVoter);
  await start(host, { assignment: 'election' }, ids);
  const [left, right] = [ids.slice(0, 2), ids.slice(2, 4)];
  await host.page.evaluate(
    (cuts) => window.quorate.faults.set(cuts),
    left.flatMap((a) =>
      right.flatMap(
        (b) =>
          [
            { kind: 'cut', from: a, to: b },
            { kind: 'cut', from: b, to: a },
          ] as const,
      ),
    ),
  );
  // The nodes started at different times, so restart the leader of the lower term until the terms meet.
  await expect(async () => {
    const rivals = [await findLeader(tabs.slice(0, 2)), await findLeader(tabs.slice(2, 4))];
    const [one = 0, other = 0] = await Promise.all(rivals.map(async (tab) => (await tab.status()).epoch));
    if (one !== other)
      await getItemOrThrow(rivals, Number(other < one)).page.evaluate(() =>
        window.quorate.crash().then(() => window.quorate.restart()),
      );
    expect(await verdictsAt(host)).toEqual(['violated', 'violated']);
  }).toPass();
  const involved = await host.page.evaluate(() =>
    window.quorate
      .safety()
      ?.invariants.map(({ violations }) =>
        violations.flatMap(({ sides }) => sides.flatMap(({ nodes }) => nodes)),
      ),
  );
  const [leaders, faulty] = involved ?? [];
  expect([left, right].map((pair) => pair.some((id) => leaders?.includes(id)))).toEqual([true, true]);
  expect(faulty).toEqual([ids[4]]);
  await showCluster(host.page);
  await expect(host.page.getByRole('heading', { name: 'Election safety violated' })).toBeVisible();
});

test('a hostile program stops only its own node @full', async ({ browser, server }) => {
  const { tabs, host, ids } = await openClass(
    browser,
    server.url,
    'ping',
    Array(3).fill(readExample('ping.ts')),
  );
  const hostile = getItemOrThrow(tabs, 2);
  await start(host, { assignment: 'ping' }, ids);
  const run = async (source: string): Promise<void> => {
    await saveDraft(hostile, 'ping', source);
    await hostile.page.evaluate(() => window.quorate.crash().then(() => window.quorate.restart()));
  };
  const listFailed = () =>
    host.page.evaluate(() =>
      window.quorate
        .trace()
        .flatMap((event) => (event.type === 'note' && event.code === 'program-failed' ? event.node : [])),
    );
  await expect
    .poll(async () => Object.keys((await host.status()).nodes), { timeout: 120_000 })
    .toHaveLength(3);
  for (const [i, [name, { source }]] of Object.entries(hostilePrograms).entries()) {
    await run(source);
    await expect.poll(listFailed, { message: name, timeout: 60_000 }).toEqual(Array(i + 1).fill(ids[2]));
  }
  const reply = await host.page.evaluate(async () =>
    String((await window.quorate.propose({ type: 'ping', to: 'n2' })).value),
  );
  expect(reply).toBe('pong');
});

test('source that hangs the compiler stops only its own node @full', async ({ browser, server }) => {
  const drafts = [readExample('ping.ts'), `${'<T>(a = '.repeat(60)}1${')'.repeat(60)}`];
  const { tabs, host, ids } = await openClass(browser, server.url, 'ping', drafts);
  await start(host, { assignment: 'ping' }, ids);
  await expect(getItemOrThrow(tabs, 1).page.getByText('compiling it took too long')).toBeVisible({
    timeout: 120_000,
  });
  expect(await host.errorCodeOf("quorate.propose({ type: 'ping', to: 'n1' })")).toBe('ok');
});

test('a student without a program is shown a link to the editor while the other students’ nodes run @full', async ({
  browser,
  server,
}) => {
  const source = readExample('election.ts');
  const { tabs, host, ids } = await openClass(browser, server.url, 'election', ['', source, source, '']);
  const student = getItemOrThrow(tabs, 3);
  await student.page.evaluate(() => localStorage.removeItem('quorate.draft.election/election'));
  await student.page.setViewportSize({ width: 390, height: 664 });
  await host.page.getByRole('combobox', { name: /protocol/i }).selectOption('custom');
  await host.page.getByRole('combobox', { name: 'Assignment' }).selectOption('election');
  await host.page.getByRole('button', { name: 'Start Custom protocol' }).click();
  const slowly = { timeout: 120_000 };
  await expect(student.page.getByRole('heading', { name: 'No code to run' })).toBeVisible(slowly);
  await student.page.getByRole('button', { name: 'Send a request…' }).click();
  await expect(student.page.getByRole('link', { name: 'Edit code' })).toHaveAttribute(
    'href',
    /assignment=election/,
  );
  expect((await host.status()).voters.toSorted()).toEqual(ids.slice(1).sort());
  await expect(host.page.getByRole('heading', { name: /(is|are) the leader/ })).toBeVisible(slowly);
  await student.page.keyboard.press('Escape');
  await saveDraft(student, 'election', source);
  await student.page.getByRole('button', { name: 'Restart', exact: true }).click();
  await expect(host.page.getByRole('row', { name: /^Sam (follower|leader), epoch [1-9]/ })).toBeAttached(
    slowly,
  );
  await expect(student.page.getByRole('heading', { name: 'No code to run' })).toBeHidden();
});

test('a program answers a request that is sent as soon as the run starts @full', async ({
  browser,
  server,
}) => {
  const source = readExample('ping.ts');
  const { host, ids } = await openClass(browser, server.url, 'ping', [source, source]);
  await start(host, { assignment: 'ping' }, ids);
  const answer = await host.page.evaluate(() => window.quorate.propose({ type: 'ping', to: 'n2' }));
  expect(answer).toMatchObject({ value: 'pong' });
});
