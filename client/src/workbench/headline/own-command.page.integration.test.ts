import { beforeEach, expect, test } from 'vitest';
import { openPhones } from '../../../testing/live/phones.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';

beforeEach(() => stubBrowser());

test('a waiting command is still named after the commit of its author’s previous command', async () => {
  const { sim, quorate, leader, student, pass } = await openPhones('raft', 1 / 40);
  const { commands } = student.stores;
  const readLength = ({ tab }: typeof leader): number => tab.quorate.status().lastIndex;
  const before = readLength(leader);
  commands.sendMessage('tea');
  await pass(600);
  commands.sendMessage('soup');
  while (readLength(leader) === before) await pass(100);
  // Only the first command reaches the followers.
  const on = { event: 'send', kind: 'AppendEntries', minEntries: 1 } as const;
  await sim.waitFor(quorate.breakpoints.add({ action: 'hold', nodes: [leader.id], on }));
  while (readLength(leader) < before + 2) await pass(100);
  while (leader.tab.quorate.status().commitIndex === before) await pass(100);
  await pass(500);
  await sim.waitFor(leader.tab.quorate.crash());
  await student.shows(/has crashed/);
  while (commands.visibleLastMessage?.outcome.type === 'waiting') {
    expect(student.read()).not.toMatch(/the new leader/);
    await pass(100);
  }
});
