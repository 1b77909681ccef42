import { describe, expect, it } from 'vitest';
import type { RecordedRun } from './recorded-run.js';
import { assignVectorClocks, type ClockedEvent, toShiViz } from './shiviz.js';
import { runSimulationFromSeed } from './simulated-run.js';

const seeds = ['raft', 'pbft', 'gossip'].map((protocol) => {
  const params = { protocol, nodes: '4', seed: '3', steps: '200', until: '1500' };
  const { recorded } = runSimulationFromSeed(new URLSearchParams(params));
  return [protocol, { ...recorded, events: recorded.events.slice(0, 800) }] as const;
});

/**
 * Computes Lamport's happened-before relation directly, as the transitive closure of per-node order and
 * send-to-delivery edges.
 */
function happenedBefore(events: readonly ClockedEvent[]): readonly ReadonlySet<ClockedEvent>[] {
  const before = new Map<ClockedEvent, Set<ClockedEvent>>();
  const last = new Map<string, ClockedEvent>();
  const sent = new Map<string, ClockedEvent>();
  for (const each of events) {
    const { event } = each;
    const direct = [last.get(event.node), event.type === 'delivered' ? sent.get(event.message) : undefined];
    const all = direct.flatMap((from) => (from === undefined ? [] : [from, ...(before.get(from) ?? [])]));
    before.set(each, new Set(all));
    last.set(event.node, each);
    if (event.type === 'sent') sent.set(event.message, each);
  }
  return events.map((each) => before.get(each) ?? new Set());
}

describe('vector clocks', () => {
  it.each(seeds)('order two events exactly when one happened before the other: %s', (_protocol, run) => {
    const events = assignVectorClocks(run.events);
    expect(events.length).toBeGreaterThan(100);
    const before = happenedBefore(events);
    const isLess = (a: ClockedEvent, b: ClockedEvent): boolean =>
      a !== b && [...a.clock].every(([node, count]) => count <= (b.clock.get(node) ?? 0));
    const wrong = events.filter((b, i) => events.some((a) => isLess(a, b) !== before[i]?.has(a)));
    expect(wrong).toEqual([]);
  });

  it('are unaffected by clock skew that makes a message appear to arrive before it was sent', () => {
    const [, run] = seeds[0] ?? [];
    if (run === undefined) throw new Error('expected a recorded run');
    const slow = run.events.map((each) =>
      each.node === 'node1' ? { ...each, wallMs: each.wallMs + 5_000 } : each,
    );
    const sorted = slow.toSorted((a, b) => a.wallMs - b.wallMs);
    const clocks = (events: RecordedRun['events']) =>
      new Set(
        assignVectorClocks(events).map(
          ({ event: { node }, text, clock }) => `${node} ${text} ${JSON.stringify([...clock].sort())}`,
        ),
      );
    expect(clocks(sorted)).toEqual(clocks(run.events));
  });
});

describe('ShiViz export', () => {
  it.each(seeds)(
    'writes a log that ShiViz can parse with the regular expression in its header: %s',
    (_protocol, run) => {
      const names = { ...run.names, node1: 'Ada Lovelace', node2: 'Ada Lovelace' };
      const [parser = '', delimiter, ...lines] = toShiViz({ ...run, names });
      expect(delimiter).toBe('');
      const counts = new Map<string, number>();
      const read = [...lines.join('\n').matchAll(new RegExp(parser, 'gm'))];
      expect(read).toHaveLength(lines.length / 2);
      for (const { groups: { host = '', clock = '', event = '' } = {} } of read) {
        counts.set(host, (counts.get(host) ?? 0) + 1);
        expect(event).not.toBe('');
        expect(JSON.parse(clock)[host]).toBe(counts.get(host));
      }
      expect([...counts.keys()].sort()).toEqual(['Ada_Lovelace', 'Ada_Lovelace_node2', 'node3', 'node4']);
    },
  );

  const gossip = new Map(seeds).get('gossip');
  if (gossip === undefined) throw new Error('the gossip run is missing');

  it.each(['\n', '\r', '\r\n', '\u2028', '\u2029'])(
    'escapes the line break %j in the text of a broadcast message',
    (lineBreak) => {
      const preview = `one${lineBreak}two {three}`;
      const events = gossip.events.map((event) =>
        event.type === 'delivery' ? { ...event, preview } : event,
      );
      const lines = toShiViz({ ...gossip, events });
      expect(lines.filter((line) => !/^.*$/.test(line))).toEqual([]);
      expect(lines.join()).toContain('one\\ntwo {three}');
    },
  );

  it('gives each node a distinct host name that is safe as an object key', () => {
    const names = { node1: 'constructor_node2', node2: 'constructor', node3: '__proto__', node4: 'toString' };
    const clockLines = toShiViz({ ...gossip, names }).filter((_, i) => i > 1 && i % 2 === 1);
    const hosts = new Set(clockLines.map((line) => line.slice(0, line.indexOf(' '))));
    expect(hosts.size).toBe(4);
    expect([...hosts].filter((host) => host in {})).toEqual([]);
  });
});
