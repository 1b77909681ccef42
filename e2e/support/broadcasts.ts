import { expect } from '@playwright/test';
import type { BroadcastId } from '../../client/src/api/types.js';
import type { Tab } from './tabs.js';

/** The tabs on each side of a network partition. */
export type PartitionSides = readonly [left: readonly Tab[], right: readonly Tab[]];

/** Broadcasts a value from a tab, and resolves to the message ID once its node has accepted it. */
export function broadcast(tab: Tab, value: string): Promise<BroadcastId> {
  return tab.page.evaluate((given) => window.quorate.broadcast(given), value);
}

/** Returns the messages that the tab's node has delivered in the current run, in delivery order. */
export function getDeliveredMessages(tab: Tab): Promise<string[]> {
  return tab.page.evaluate(() => {
    const [self, { run }] = [window.quorate.nodeId(), window.quorate.status()];
    return window.quorate
      .trace()
      .flatMap((event) =>
        event.type === 'delivery' && event.node === self && event.run === run ? [event.preview] : [],
      );
  });
}

/** Returns the tab's delivered messages in sorted order, including any duplicates. */
async function getSortedMessages(tab: Tab): Promise<string[]> {
  return (await getDeliveredMessages(tab)).sort();
}

/** Waits until each tab has delivered exactly these messages, once each, in any order. */
export async function expectDelivered(tabs: readonly Tab[], messages: readonly string[]): Promise<void> {
  for (const tab of tabs) await expect.poll(() => getSortedMessages(tab)).toEqual([...messages].sort());
}

/** The messages delivered on each side of a partition. */
export type MessagesByPartitionSide = readonly [left: readonly string[], right: readonly string[]];

/**
 * Broadcasts one message from every tab during a partition, and checks that each side delivers only its own.
 * `had` holds each side's earlier messages. Returns each side's messages afterwards.
 */
export async function broadcastDuringPartition(
  sides: PartitionSides,
  had: MessagesByPartitionSide,
  when: string,
): Promise<MessagesByPartitionSide> {
  const broadcastOn = async (at: 0 | 1): Promise<readonly string[]> => {
    const sent = sides[at].map((_, i) => `${when}, ${at === 0 ? 'left' : 'right'} ${i + 1}`);
    await Promise.all(sides[at].map((tab, i) => broadcast(tab, sent[i] ?? '')));
    return [...had[at], ...sent];
  };
  const have: MessagesByPartitionSide = await Promise.all([broadcastOn(0), broadcastOn(1)]);
  for (const at of [0, 1] as const) await expectDelivered(sides[at], have[at]);
  return have;
}

/** Returns the union of both sides' messages, which every tab must have after the partition heals. */
export function mergePartitionMessages(messages: MessagesByPartitionSide): string[] {
  return [...new Set(messages.flat())];
}
