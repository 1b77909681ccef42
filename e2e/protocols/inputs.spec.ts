import { expect } from '@playwright/test';
import { findProtocol } from '@quorate/shared/registry';
import { type InputRecording, replayInputs } from '@quorate/shared/runtime';
import { encodeValue } from '@quorate/shared/wire';
import { test } from '../support/live.js';
import { getOtherTabs, openRoom, startRaft, type Tab, waitForStoresToAgree } from '../support/tabs.js';

const names = ['ada', 'jun', 'minji'];

/**
 * Fetches the inputs that a tab's protocol server or client (`instance`) has recorded for replay. Byte arrays
 * and non-finite numbers are encoded specially, because JSON would lose them.
 */
async function fetchInputRecording(tab: Tab, instance: string): Promise<InputRecording> {
  const text = await tab.page.evaluate(async (name) => {
    const recording = await window.quorate.inputs(name);
    return JSON.stringify(recording, (_key, value) => {
      if (value instanceof Uint8Array) return { bytes: [...value] };
      return typeof value === 'number' && !Number.isFinite(value) ? { number: String(value) } : value;
    });
  }, instance);
  return JSON.parse(text, (_key, value) => {
    if (Array.isArray(value?.bytes)) return Uint8Array.from(value.bytes);
    return typeof value?.number === 'string' ? Number(value.number) : value;
  });
}

/** Replays the recorded inputs in Node and compares the result with what happened in the tab. */
async function expectReplayMatches(tab: Tab, instance: 'server' | 'client'): Promise<void> {
  const process = findProtocol('raft')?.instances[instance]?.process;
  if (process === undefined) throw new Error('Raft is not in the protocol registry.');
  const recording = await fetchInputRecording(tab, instance);
  const applied: number[] = [];
  const written = new Set<number>();
  const state = replayInputs(process, recording, (_event, effects) => {
    for (const effect of effects) {
      if (effect.type === 'commit') applied.push(...effect.entries.map(({ index }) => index));
      if (effect.type === 'persist') written.add(effect.write);
    }
  });
  expect(encodeValue(state)).toEqual(encodeValue(recording.end));
  // The completion events from the tab's runtime show which effects the process emitted there.
  const reported = recording.events.flatMap((event) =>
    event.type === 'executed' ? event.outcomes.map(({ index }) => index) : [],
  );
  expect(reported).toEqual(applied);
  for (const event of recording.events)
    if (event.type === 'persisted') expect(written).toContain(event.write);
  const received = recording.events.filter(({ type }) => type === 'deliver').length;
  expect(received).toBeGreaterThan(0);
  if (instance === 'server') expect(applied.length).toBeGreaterThan(20);
}

test('replaying the recorded inputs of each live node reproduces its state byte for byte @full', async ({
  context,
  server,
}) => {
  const tabs = await openRoom(context, server.url, names);
  const leader = await startRaft(tabs);
  for (const [i, tab] of [...tabs, ...tabs].entries()) {
    for (let value = 0; value < 5; value++)
      expect(await tab.submit({ op: 'put', path: `/inputs/${i}`, value })).toMatchObject({ ok: true });
  }
  // A new incarnation's recording starts from the contents of its disk.
  const [restarted] = getOtherTabs(tabs, leader);
  if (restarted === undefined) throw new Error('Expected at least one follower.');
  await restarted.page.evaluate(() => window.quorate.crash());
  expect(await restarted.errorCodeOf('quorate.inputs()')).toBe('crashed');
  await restarted.page.evaluate(() => window.quorate.restart());
  expect(await restarted.submit({ op: 'get', path: '/inputs/0' })).toMatchObject({ value: 4 });
  await waitForStoresToAgree(tabs);
  for (const tab of tabs) {
    await expectReplayMatches(tab, 'server');
    await expectReplayMatches(tab, 'client');
  }
  expect(await leader.errorCodeOf("quorate.inputs('detector')")).toBe('not-running');
});
