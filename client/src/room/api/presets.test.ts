import { expect, test } from 'vitest';
import { getLatestMessageCounts } from '../../../testing/room/message-counts.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';

const words = { topic: 'What is for lunch?', values: ['kimbap', 'pizza'], allowFreeText: false };

test('only the host can set the preset messages, and an empty list is rejected', async () => {
  const sim = createSimulatedRoom(3, 1);
  const { host, tabs } = sim;
  await sim.waitFor(host.quorate.setPresets(words));
  sim.advanceUntil(() => tabs.every(({ room }) => room.info().presets?.values.join() === 'kimbap,pizza'));
  const refused = async (asked: Promise<void>): Promise<unknown> =>
    sim.waitFor(asked.then(null, (error: unknown) => error));
  expect(await refused(sim.tab(2).quorate.setPresets(words))).toMatchObject({ code: 'not-host' });
  const nothing = { ...words, values: [] };
  expect(await refused(host.quorate.setPresets(nothing))).toMatchObject({
    code: 'bad-options',
    message: expect.stringContaining('values is empty') as string,
  });
});

test('a non-voter sees a tally of the latest message that each tab has sent', async () => {
  const sim = createSimulatedRoom(5, 1);
  const { host, tabs } = sim;
  const voters = tabs.slice(0, 3).map(({ id }) => id);
  await sim.waitFor(host.quorate.start({ protocol: 'raft', voters }));
  const broadcast = (i: number, word: string) => sim.waitFor(sim.tab(i).quorate.broadcast(word));
  for (const [i, word] of [
    [1, 'pizza'],
    [3, 'kimbap'],
    [4, 'pizza'],
    [1, 'kimbap'],
  ] as const)
    await broadcast(i, word);
  const { quorate } = sim.tab(4);
  sim.advanceUntil(() => getLatestMessageCounts(quorate.status().nodes)?.tally[0]?.join() === 'kimbap,2');
  expect(getLatestMessageCounts(quorate.status().nodes)?.tally).toEqual([
    ['kimbap', 2],
    ['pizza', 1],
  ]);
  sim.advanceUntil(() => voters.every((id) => quorate.status().nodes[id]?.observation.leader));
});

test('a word that the host redacts stays redacted in every tab until the host restores it', async () => {
  const sim = createSimulatedRoom(3, 1);
  const { host, tabs } = sim;
  const isHidden = (word: string) => tabs.every(({ room }) => room.info().hiddenWords.includes(word));
  await sim.waitFor(host.quorate.hideWord('pizza'));
  sim.advanceUntil(() => isHidden('pizza'));
  const late = sim.openWatcher();
  sim.advanceUntil(() => late.room.info().hiddenWords.includes('pizza'));
  host.close();
  host.open();
  sim.advance(1_000);
  expect(isHidden('pizza')).toBe(true);
  await sim.waitFor(host.quorate.showWord('pizza'));
  sim.advanceUntil(() => late.room.info().hiddenWords.length === 0);
});

test('redaction accepts a word that contains line breaks but rejects bare punctuation', async () => {
  const sim = createSimulatedRoom(2, 1);
  const { quorate } = sim.host;
  await sim.waitFor(quorate.hideWord('a\n\nthe'));
  sim.advanceUntil(() => sim.tab(1).room.info().hiddenWords.join('|') === 'a\n\nthe');
  for (const sign of ['=', '…', '\u2069']) {
    const refused = await sim.waitFor(quorate.hideWord(sign).then(null, (error: unknown) => error));
    expect(refused).toMatchObject({ code: 'bad-options' });
  }
});
