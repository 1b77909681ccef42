import { encodeValue } from '@quorate/protocols/encoding';
import { expect, test } from 'vitest';
import { VirtualClock } from '../../../../testing/net/virtual-network.js';
import { findRoute } from '../../members/tabs/roster.js';
import { controlPlaneVersion } from '../../transport/control-plane/messages.js';
import { TraceFetcher } from './trace-fetcher.js';
import { maxResponsesPerTraceRequest } from './trace-messages.js';
import { initialTraceCursor, TraceStore } from './trace-store.js';

const idOf = (n: number): string => `tab${n}`.padEnd(26, 'a');

/**
 * Creates tabs with the given links and a latency of 1 ms. The first tab serves the traces of tabs that have
 * gone.
 */
function room(
  links: readonly (readonly [number, number])[],
  pollDelayMs = 0,
  bytesPerMs = Number.POSITIVE_INFINITY,
) {
  const clock = new VirtualClock();
  const frames: string[] = [];
  const bad: string[] = [];
  let isFull = false;
  let opened = 0;
  const busyUntilMs = new Map<string, number>();
  const linksOf = (id: string): readonly string[] =>
    links.flatMap(([a, b]) => (idOf(a) === id ? [idOf(b)] : idOf(b) === id ? [idOf(a)] : []));
  const tabs = new Map<string, ReturnType<typeof open>>();
  const open = (id: string) => {
    const traces = new TraceStore(() => 0);
    const followed = new Set<string>();
    const fetcher = new TraceFetcher({
      self: id,
      incarnation: (): number => incarnation,
      traces,
      scheduler: clock,
      send: (to, frame) => {
        frames.push(`${id} ${to}`);
        const sentAtMs = Math.max(clock.now(), busyUntilMs.get(id) ?? 0) + frame.length / bytesPerMs;
        busyUntilMs.set(id, sentAtMs);
        if (!isFull) clock.after(sentAtMs - clock.now() + 1, () => tabs.get(to)?.fetcher.receive(id, frame));
        return !isFull;
      },
      followed: () => followed,
      nextHopTo: (node) => {
        const source = node === id ? idOf(1) : node;
        return source === id ? null : (findRoute(source, new Set(linksOf(id)), linksOf)?.[0] ?? null);
      },
      getDetailLimit: () => 2_000,
      isSecret: () => false,
      isKnown: (node) => node.length === 26,
      pollDelayMs: () => pollDelayMs,
      onChunks: () => undefined,
      onFlood: (node) => bad.push(`${node} floods`),
      onInvalid: (peer, reason) => bad.push(`${peer} ${reason}`),
    });
    let number = 0;
    opened += 1;
    const incarnation = opened;
    const emitChunk = (bytes = 1, detail: Uint8Array | null = null): void => {
      number += 1;
      traces.add(id, { incarnation, number, wallMs: number, essential: new Uint8Array(bytes), detail });
      fetcher.notifySubscribers(id);
    };
    return { traces, followed, fetcher, emitChunk };
  };
  for (const id of new Set(links.flat().map(idOf))) tabs.set(id, open(id));
  const tab = (n: number) => tabs.get(idOf(n)) ?? expect.fail(`there is no ${n}`);
  return {
    clock,
    frames,
    bad,
    tab,
    /** Reloads a tab, which discards the traces that its page had stored. */
    reload: (n: number) => {
      for (const { fetcher } of tabs.values()) fetcher.linkLost(idOf(n));
      tabs.set(idOf(n), open(idOf(n)));
      for (const { fetcher } of tabs.values()) fetcher.follow();
    },
    fill: (isSo: boolean) => {
      isFull = isSo;
    },
    follow: (by: number, node: number) => {
      tab(by).followed.add(idOf(node));
      tab(by).fetcher.follow();
    },
    has: (by: number, node: number) => tab(by).traces.after(idOf(node), initialTraceCursor).length,
  };
}

test("a node's past and future trace chunks are sent only to the tabs that subscribe to them", () => {
  const { clock, tab, follow, has, frames } = room([
    [1, 2],
    [1, 3],
  ]);
  for (let i = 0; i < 5; i += 1) tab(1).emitChunk(40_000);
  follow(2, 1);
  clock.advance(20);
  expect([has(2, 1), has(3, 1)]).toEqual([5, 0]);
  tab(1).emitChunk();
  clock.advance(2);
  expect(has(2, 1)).toBe(6);
  // The tab stops following: responses that it had already requested still arrive, and then no more.
  tab(2).followed.clear();
  for (let i = 0; i < 40; i += 1) {
    tab(1).emitChunk();
    clock.advance(20);
  }
  expect(has(2, 1)).toBeLessThanOrEqual(6 + maxResponsesPerTraceRequest);
  expect(frames.some((frame) => frame.includes(idOf(3)))).toBe(false);
  follow(2, 1);
  clock.advance(20);
  expect(has(2, 1)).toBe(46);
});

test('a backlog crosses a slow link only once, although the request is renewed meanwhile', () => {
  const { clock, tab, follow, has } = room([[1, 2]], 0, 8);
  for (let i = 0; i < 200; i += 1) tab(1).emitChunk(1_000);
  for (let second = 0; second < 40; second += 1) {
    follow(2, 1);
    tab(1).emitChunk(1_000);
    clock.advance(1_000);
  }
  expect(has(2, 1)).toBe(240);
});

test('a backlog keeps all essential events, but only the newest details', () => {
  const { clock, tab, follow } = room([[1, 2]]);
  for (const bytes of [100, 1, 100, 1, 1]) tab(1).emitChunk(bytes, new Uint8Array(1_000));
  follow(2, 1);
  clock.advance(20);
  const chunks = tab(2).traces.after(idOf(1), initialTraceCursor);
  expect(chunks.map(({ number, detail }) => `${number}${detail ? '+' : ''}`)).toEqual(['1', '3', '4+', '5+']);
});

test('a reloaded tab does not send its history back to a tab that has it', () => {
  const { clock, tab, follow, reload, has, frames } = room([[1, 2]]);
  for (let i = 0; i < 10; i += 1) tab(2).emitChunk(50_000);
  follow(1, 2);
  clock.advance(200);
  frames.length = 0;
  reload(2);
  clock.advance(200);
  expect(has(2, 2)).toBe(10);
  expect(frames.filter((frame) => frame.startsWith(idOf(2))).length).toBeLessThan(5);
});

test('a trace is forwarded over several hops and crosses each link only once', () => {
  const { clock, tab, follow, has, frames } = room([
    [1, 2],
    [2, 3],
    [3, 4],
    [3, 5],
    [2, 6],
  ]);
  tab(1).emitChunk();
  for (const by of [4, 5, 6]) follow(by, 1);
  clock.advance(100);
  frames.length = 0;
  for (let i = 0; i < 10; i += 1) {
    tab(1).emitChunk();
    clock.advance(100);
  }
  expect([4, 5, 6].map((by) => has(by, 1))).toEqual([11, 11, 11]);
  const toNeighbour = frames.filter((frame) => frame === `${idOf(1)} ${idOf(2)}`);
  expect(toNeighbour).toHaveLength(10);
});

test('a reloaded tab fetches its own earlier trace back, so that later subscribers receive all of it', () => {
  const { clock, tab, follow, has, reload } = room([
    [1, 2],
    [2, 3],
  ]);
  follow(1, 2);
  for (let i = 0; i < 3; i += 1) tab(2).emitChunk();
  clock.advance(10);
  reload(2);
  tab(2).emitChunk();
  clock.advance(10);
  expect(has(2, 2)).toBe(4);
  follow(3, 2);
  clock.advance(10);
  expect(has(3, 2)).toBe(4);
});

test("a tab that subscribes just after another tab reloads still receives that tab's trace from before the reload", () => {
  const { clock, tab, follow, has, reload } = room([
    [1, 2],
    [2, 3],
  ]);
  follow(1, 2);
  for (let i = 0; i < 3; i += 1) tab(2).emitChunk();
  clock.advance(10);
  reload(2);
  tab(2).emitChunk();
  follow(3, 2);
  clock.advance(1);
  expect(has(2, 2)).toBe(1);
  clock.advance(10);
  expect(has(3, 2)).toBe(4);
});

test('a reloaded tab that polls slowly still recovers its whole trace from before the reload', () => {
  const { clock, tab, follow, has, reload } = room([[1, 2]], 1_000);
  follow(1, 2);
  for (let i = 0; i < 6; i += 1) {
    tab(2).emitChunk(40_000);
    clock.advance(2_000);
  }
  reload(2);
  tab(2).emitChunk();
  clock.advance(10_000);
  expect(has(2, 2)).toBe(7);
});

test('trace chunks still arrive after a full send queue or a lost request', () => {
  const { clock, tab, follow, has, fill } = room([[1, 2]]);
  follow(2, 1);
  clock.advance(10);
  fill(true);
  tab(1).emitChunk();
  clock.advance(100);
  fill(false);
  expect(has(2, 1)).toBe(0);
  tab(1).emitChunk();
  clock.advance(10);
  expect(has(2, 1)).toBe(2);
  tab(2).followed.clear();
  clock.advance(20_000);
  fill(true);
  follow(2, 1);
  fill(false);
  tab(1).emitChunk();
  clock.advance(4_000);
  expect(has(2, 1)).toBe(2);
  clock.advance(1_000);
  tab(2).fetcher.follow();
  clock.advance(10);
  expect(has(2, 1)).toBe(3);
});

test('a tab ignores trace chunks that it did not request from their sender, and reports malformed frames', () => {
  const { clock, tab, follow, has, bad } = room([
    [1, 2],
    [3, 2],
  ]);
  const chunkOf = (node: number): Uint8Array => {
    const chunk = [idOf(node), 9, 9, 1, new Uint8Array(1), null];
    return encodeValue([controlPlaneVersion, { type: 'chunks', chunks: [chunk] }]);
  };
  tab(2).fetcher.receive(idOf(3), chunkOf(3));
  follow(2, 1);
  clock.advance(10);
  tab(2).fetcher.receive(idOf(3), chunkOf(1));
  tab(2).fetcher.receive('stranger', chunkOf(1));
  expect([has(2, 1), has(2, 3), bad.length]).toEqual([0, 0, 0]);
  tab(2).fetcher.receive(idOf(3), Uint8Array.of(0xc1));
  expect(bad).toEqual([expect.stringContaining(idOf(3))]);
});

test('a tab rate-limits its responses to a neighbour that floods it with trace requests', () => {
  const { clock, tab, frames } = room([[1, 2]]);
  tab(1).emitChunk(1_000);
  const request = encodeValue([
    controlPlaneVersion,
    { type: 'follow', pollDelayMs: 1, after: [[idOf(1), 0, 0]] },
  ]);
  for (let i = 0; i < 2_000; i += 1) tab(1).fetcher.receive(idOf(2), request);
  const answers = (): number => frames.filter((frame) => frame.startsWith(idOf(1))).length;
  expect(answers()).toBe(400);
  clock.advance(1_000);
  tab(1).fetcher.receive(idOf(2), request);
  expect(answers()).toBe(401);
});

test('a tab ignores backed-up chunks of its own trace whose incarnation number is in the future', () => {
  const { clock, tab, has } = room([[1, 2]]);
  for (const incarnation of [1, 1e9])
    tab(1).traces.add(idOf(2), {
      incarnation,
      number: 1,
      wallMs: 1,
      essential: new Uint8Array(9),
      detail: null,
    });
  tab(2).fetcher.follow();
  clock.advance(1_000);
  expect(has(2, 2)).toBe(1);
});
