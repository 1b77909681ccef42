import type { Tab } from '../support/tabs.js';

export type TrafficCount = { readonly bytes: number; readonly messages: number };

/**
 * Runs `work` and returns its result together with the WebRTC traffic that the tabs sent meanwhile. The bulk
 * data channel, which carries telemetry, is not counted.
 */
export async function measureTraffic<Result>(
  tabs: readonly Tab[],
  work: () => Promise<Result>,
): Promise<{ readonly result: Result; readonly sent: TrafficCount }> {
  const sum = async (): Promise<TrafficCount> => {
    const all = (await Promise.all(tabs.map((tab) => readTrafficStats(tab)))).map(({ other }) => other);
    return {
      bytes: all.reduce((total, { bytes }) => total + bytes, 0),
      messages: all.reduce((total, { messages }) => total + messages, 0),
    };
  };
  const before = await sum();
  const result = await work();
  const after = await sum();
  const sent = { bytes: after.bytes - before.bytes, messages: after.messages - before.messages };
  return { result, sent };
}

/**
 * Returns the WebRTC traffic that a tab has sent on its open links. The `bulk` data channel, which carries
 * telemetry, is counted separately from the others.
 */
export function readTrafficStats({
  page,
}: Tab): Promise<{ readonly bulk: TrafficCount; readonly other: TrafficCount }> {
  return page.evaluate(async () => {
    const sum = { bulk: { bytes: 0, messages: 0 }, other: { bytes: 0, messages: 0 } };
    for (const connection of window.madeConnections ?? []) {
      if (connection.connectionState !== 'connected') continue;
      const report = await connection.getStats();
      report.forEach((entry: { type: string; label?: string; bytesSent?: number; messagesSent?: number }) => {
        if (entry.type !== 'data-channel') return;
        const of = entry.label === 'bulk' ? sum.bulk : sum.other;
        of.bytes += entry.bytesSent ?? 0;
        of.messages += entry.messagesSent ?? 0;
      });
    }
    return sum;
  });
}
