import { expect } from '@playwright/test';
import type { BroadcastId } from '../../client/src/api/types.js';
import type { Tab } from './tabs.js';

/** The tabs on each side of a network partition. */
export type Sides = readonly [left: readonly Tab[], right: readonly Tab[]];

/** Broadcasts a value from a tab, and resolves to the message ID once its node has accepted it. */
export function broadcast(tab: Tab, value: string): Promise<BroadcastId> {
  return tab.page.evaluate((given) => window.quorate.broadcast(given), value);
}

/** Returns the messages that the tab's node has delivered in the current run, in delivery order. */
export function delivered(tab: Tab): Promise<string[]> {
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
async function messagesOf(tab: Tab): Promise<string[]> {
  return (await delivered(tab)).sort();
}

/** Waits until each tab has delivered exactly these messages, once each, in any order. */
export async function haveAll(tabs: readonly Tab[], messages: readonly string[]): Promise<void> {
  for (const tab of tabs) await expect.poll(() => messagesOf(tab)).toEqual([...messages].sort());
}

/** The messages delivered on each side of a partition. */
export type Messages = readonly [left: readonly string[], right: readonly string[]];

/**
 * Broadcasts one message from every tab during a partition, and checks that each side delivers only its own.
 * `had` holds each side's earlier messages. Returns each side's messages afterwards.
 */
export async function sayApart(sides: Sides, had: Messages, when: string): Promise<Messages> {
  const sayOn = async (at: 0 | 1): Promise<readonly string[]> => {
    const said = sides[at].map((_, i) => `${when}, ${at === 0 ? 'left' : 'right'} ${i + 1}`);
    await Promise.all(sides[at].map((tab, i) => broadcast(tab, said[i] ?? '')));
    return [...had[at], ...said];
  };
  const have: Messages = await Promise.all([sayOn(0), sayOn(1)]);
  for (const at of [0, 1] as const) await haveAll(sides[at], have[at]);
  return have;
}

/** Returns the union of both sides' messages, which every tab must have after the partition heals. */
export function together(messages: Messages): string[] {
  return [...new Set(messages.flat())];
}
