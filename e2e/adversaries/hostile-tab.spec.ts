import { type BrowserContext, expect } from '@playwright/test';
import { maxCounter } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { encodeFrame, type Frame, frameVersion, maxFrameBytes } from '@quorate/runtime/wire';
import { controlPlaneVersion } from '../../client/src/room/transport/control-plane/messages.js';
import { HostileTab } from '../support/hostile.js';
import { test } from '../support/live.js';
import { openPanel, showCluster } from '../support/screens/cluster-view.js';
import { getHostTab, openRoom, startRaft, type Tab, waitForFullMesh } from '../support/tabs.js';

const hugeNumber = Number.MAX_SAFE_INTEGER;

/** Opens a room with two correct tabs and one hostile tab, whose links the test writes to directly. */
async function openWithHostile(context: BrowserContext, origin: string) {
  const correct = await openRoom(context, origin, ['ada', 'jun']);
  const code = await getHostTab(correct).code();
  const eve = await HostileTab.open(context, `${origin}/?room=${code}&name=eve`);
  const tabs = [...correct, eve.tab];
  await waitForFullMesh(tabs);
  return { correct: getHostTab(correct), tabs, eve };
}

/**
 * Waits until the hostile tab logs that a peer rejected its message with the error `code`. `plane` says
 * whether it was a protocol message or a room control message.
 */
async function expectRejectionLogged(eve: HostileTab, plane: string, code: string): Promise<void> {
  await expect
    .poll(() => eve.consoleLines.filter((line) => line.includes(`(${plane}, ${code})`)))
    .not.toEqual([]);
}

const message: Frame = {
  kind: 'message',
  run: 'r',
  from: 'server',
  to: 'server',
  message: 1,
  incarnation: 1,
  clock: 1,
  body: null,
};

test('a tab that sends an invalid protocol message learns why its peer rejected it', async ({
  context,
  server,
}) => {
  const { eve } = await openWithHostile(context, server.url);
  await eve.send('protocol', new Uint8Array([frameVersion, 0xc1]));
  await expectRejectionLogged(eve, 'data', 'malformed');
  await eve.send('protocol', new Uint8Array(maxFrameBytes + 1).fill(1));
  await expectRejectionLogged(eve, 'data', 'oversized');
  await expect(eve.page.getByRole('alert')).toHaveCount(0);
  await eve.send('protocol', new Uint8Array([frameVersion + 1, ...encodeFrame(message).subarray(1)]));
  await expectRejectionLogged(eve, 'data', 'wrong-version');
  await expect(eve.page.getByRole('alert')).toContainText('runs a different version');
});

test('a tab that sends an invalid room control message learns why its peer rejected it @full', async ({
  context,
  server,
}) => {
  const { eve } = await openWithHostile(context, server.url);
  await eve.sendControlMessage({ type: 'explode' });
  await expectRejectionLogged(eve, 'control', 'malformed');
  await eve.send(
    'control',
    encodeValue([controlPlaneVersion, { type: 'commandReply', id: 1, error: 'x'.repeat(300_000) }]),
  );
  await expectRejectionLogged(eve, 'control', 'oversized');
  await expect(eve.page.getByRole('alert')).toHaveCount(0);
  await eve.sendControlMessage({ type: 'requestSummaries' }, controlPlaneVersion - 1);
  await expectRejectionLogged(eve, 'control', 'wrong-version');
  await expect(eve.page.getByRole('alert')).toContainText('runs a different version');
});

test('invalid events in a trace batch are dropped individually, and the cluster view keeps working @full', async ({
  context,
  server,
}) => {
  const { correct, tabs, eve } = await openWithHostile(context, server.url);
  await startRaft(tabs);
  const { run } = await correct.status();
  const node = await eve.tab.id();
  await showCluster(correct.page);
  const envelope = {
    node,
    incarnation: 1,
    count: 9,
    run,
    instance: 'server',
    clock: 1,
    atMs: 1,
    wallMs: Date.now(),
  };
  const observation = { role: 'leader', epoch: 1, leader: node, firstIndex: 1, lastIndex: 3, commitIndex: 1 };
  const events = [
    { ...envelope, seq: 1, type: 'state', timers: null },
    {
      ...envelope,
      seq: 2,
      type: 'state',
      timers: {},
      observation: { ...observation, appliedIndex: 1, detail: {} },
    },
    { ...envelope, seq: 3, type: 'note', code: 'a-note', data: null },
    { ...envelope, seq: 4, type: 'suspected', by: 'a newer tab' },
    { ...envelope, seq: hugeNumber, type: 'stopped' },
    null,
    { ...envelope, seq: 5, type: 'note', code: 'still-shown', data: {} },
  ];
  await openPanel(correct.page, 'Events');
  await expect(async () => {
    // Retry, because trace events are ignored between one response and the next request.
    await eve.sendTrace(events);
    await expect(correct.page.getByText('still-shown')).toBeVisible({ timeout: 1_000 });
  }).toPass();
  await expectRejectionLogged(eve, 'control', 'malformed');
  await expect
    .poll(() => eve.consoleLines.filter((line) => line.includes('5 of 7 trace events')).length)
    .toBeGreaterThanOrEqual(2);
  expect(await correct.submit({ op: 'put', path: '/a', value: 1 })).toMatchObject({ ok: true });
  // The event after the invalid ones was rendered, and new events still are.
  await expect(correct.page.getByRole('region', { name: 'Events', exact: true })).toBeVisible();
  await expect.poll(() => appliedOf(correct)).toBeGreaterThan(0);
});

test('nodes keep sending after they receive a message with the largest possible logical clock value @full', async ({
  context,
  server,
}) => {
  const { correct, tabs, eve } = await openWithHostile(context, server.url);
  await startRaft(tabs);
  const { run } = await correct.status();
  const late = {
    ...message,
    run: run ?? '',
    body: { type: 'requestVoteResponse', term: 0, voteGranted: false },
  };
  await eve.send('protocol', encodeFrame({ ...late, clock: hugeNumber }));
  await expectRejectionLogged(eve, 'data', 'malformed');
  await eve.send('protocol', encodeFrame({ ...late, clock: maxCounter }));
  const latestClock = () =>
    correct.page.evaluate(() => window.quorate.trace().findLast(({ clock }) => clock > 0)?.clock ?? 0);
  // One message advances a Lamport clock by at most 2^32, so it cannot exhaust the counter. Each correct tab
  // receives the message, so the increases can add up.
  await expect.poll(latestClock).toBeGreaterThan(2 ** 32);
  expect(await latestClock()).toBeLessThan(tabs.length * 2 ** 32);
  for (let value = 0; value < 3; value += 1)
    expect(await correct.submit({ op: 'put', path: '/a', value })).toMatchObject({ ok: true });
});

async function appliedOf(tab: Tab): Promise<number> {
  return (await tab.status()).appliedIndex;
}
