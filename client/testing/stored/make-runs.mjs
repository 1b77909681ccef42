/*
 * Stores a playground run of every protocol as a version of Quorate makes it: its link, its embed code, its history
 * entry and its recording. `runs.integration.test.ts` opens them with today's code.
 *
 *   node client/testing/stored/make-runs.mjs BUILT_CHECKOUT client/testing/stored/VERSION/runs [CHROMIUM]
 */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { serialize } from 'node:v8';
import { gzipSync } from 'node:zlib';
import { chromium } from '@playwright/test';

const [checkout, folder, executablePath] = process.argv.slice(2);
const origin = 'http://localhost:3000';
/** Each protocol's method of submitting a value, and a Byzantine strategy that it supports. */
const protocols = {
  raft: ['submit', 'equivocating'],
  'multi-paxos': ['submit', 'equivocating'],
  zab: ['submit', 'equivocating'],
  pbft: ['submit', 'equivocating'],
  paxos: ['propose', 'silent'],
  'best-effort': ['broadcast', 'equivocating'],
  reliable: ['broadcast', 'equivocating'],
  gossip: ['broadcast', 'silent'],
};

/** Runs in the page. Its last action is there to be undone, which creates a branch. */
async function play([method, strategy]) {
  const { quorate } = window;
  const nodes = quorate.status().voters;
  const send = (value) => {
    // A request fails if a fault outlasts it, which is part of the run.
    void Promise.allSettled([
      quorate[method](method === 'submit' ? { op: 'put', path: '/lunch', value } : value),
    ]);
    quorate.advance(8_000);
  };
  quorate.advance(12_000);
  send('pizza');
  await quorate.crash(nodes[2]);
  await quorate.faults.add({ kind: 'cut', from: nodes[1], to: nodes[3] });
  await quorate.faults.add({ kind: 'drop', from: nodes[0], to: nodes[3], rate: 0.3 });
  send('tea');
  await quorate.restart(nodes[2]);
  await quorate.faults.clear();
  await quorate.byzantine.add(quorate.status().leader ?? nodes[1], strategy);
  send('김밥');
  await quorate.crash(nodes[0]);
}

/** Runs in the page. Two replicas are played by hand, and one of them restarts. */
async function playByHand() {
  const { quorate } = window;
  // A recording at full speed has no messages.
  await quorate.speed.set(1 / 2);
  await quorate.stop();
  await quorate.start({
    protocol: 'pbft',
    options: { pipelineMax: 1, traceRequests: true, retryMaxMs: 300 },
  });
  const [primary, partner, ...correct] = quorate.status().voters;
  const hold = (on) => quorate.breakpoints.add({ action: 'hold', on });
  const timers = await hold({ event: 'timeout', timer: 'view' });
  quorate.advance(200);
  await quorate.faults.add({ kind: 'cut', from: '*', to: primary });
  for (const value of ['pizza', 'tea']) {
    void Promise.allSettled([quorate.broadcastAt(correct[value === 'tea' ? 1 : 0], value)]);
    quorate.advance(2_000);
  }
  const digests = quorate
    .trace()
    .flatMap(({ node, code, data }) => (node === partner && code === 'request-queued' ? data.digest : []));
  await quorate.byzantine.deal([primary, partner], { epoch: 0, sequence: 1, digests });
  await quorate.faults.clear();
  for (const [node, phase] of [
    [primary, 'PrePrepare'],
    [partner, 'Prepare'],
    [primary, 'Commit'],
    [partner, 'Commit'],
  ]) {
    const held = await hold({ event: 'send', kind: phase });
    for (const [request, to] of correct.entries())
      await quorate.byzantine.choose(node, { phase, to, request });
    await quorate.breakpoints.remove(held);
    quorate.advance(1_200);
    if (phase !== 'Prepare') continue;
    await quorate.crash(primary);
    await quorate.restart(primary);
  }
  await quorate.breakpoints.remove(timers);
  quorate.advance(2_000);
  await quorate.crash(primary);
}

async function chooseFromMenu(page, ...labels) {
  await page.getByRole('banner').getByLabel('Menu').click();
  for (const name of labels) await page.getByRole('button', { name }).click();
}

await mkdir(path.join(folder, 'by-hand'), { recursive: true });
const browser = await chromium.launch({ executablePath });
for (const [name, choices] of [...Object.entries(protocols), ['by-hand/pbft']]) {
  const protocol = path.basename(name);
  const page = await browser.newPage({ locale: 'en' });
  await page.route(`${origin}/**`, (route) => {
    const file = new URL(route.request().url()).pathname.replace(/\/$/, '/index.html');
    return route.fulfill({ path: path.join(checkout, 'client/dist', file) });
  });
  await page.goto(`${origin}/playground/?tabs=4&protocol=${protocol}`);
  await page.getByRole('button', { name: 'Pause' }).waitFor();
  await page.evaluate(choices === undefined ? playByHand : play, choices);
  await chooseFromMenu(page, 'Undo…', 'Undo last action');
  await page.waitForFunction(() => history.state?.others.length === 1 && window.quorate.status().paused);
  const paused = page.url();
  await page.evaluate(async () => {
    const { quorate } = window;
    await quorate.resume();
    await quorate.crash(quorate.status().voters[3]);
    quorate.advance(3_000);
    await quorate.pause();
  });
  await page.waitForURL((url) => url.href !== paused);

  const download = page.waitForEvent('download');
  await chooseFromMenu(page, 'Save this run', 'Save recording');
  const recording = await readFile(await (await download).path());
  await chooseFromMenu(page, 'Export figure');
  await page.getByRole('button', { name: 'Copy embed code' }).click();
  const embed = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();
  const [link, state] = await page.evaluate(() => [location.href, history.state]);

  const save = (extension, contents) => writeFile(path.join(folder, `${name}.${extension}`), contents);
  await save('json', `${JSON.stringify({ link, embed }, null, 2)}\n`);
  await save('jsonl.gz', gzipSync(recording));
  await save('history', serialize(state));
  await page.close();
}
await browser.close();
