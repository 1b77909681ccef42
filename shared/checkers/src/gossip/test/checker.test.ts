import { encodeBroadcastReply } from '@quorate/protocols/common/broadcast/reply.js';
import { type Effect, emptyDisk, type ProcessEvent } from '@quorate/protocols/core';
import { maxMissingMessages } from '@quorate/protocols/gossip/limits.js';
import type { BroadcastMessage, GossipMessage } from '@quorate/protocols/gossip/messages.js';
import { type GossipOptions, parseOptions } from '@quorate/protocols/gossip/options.js';
import { createState, type OverlayNodeState } from '@quorate/protocols/gossip/state.js';
import { gossipTimerNames } from '@quorate/protocols/gossip/step.js';
import { encodeTestPayload } from '@quorate/protocols/testing';
import { beforeEach, describe, expect, it } from 'vitest';
import { makeGossipMessage } from '../../../../protocols/src/gossip/test/node.js';
import { GossipChecker } from '../checker.js';

type Event = ProcessEvent<GossipMessage>;
const tick: Event = { type: 'timeout', now: 0, timer: 'repair' };
const persist: Effect<GossipMessage> = {
  type: 'persist',
  write: 1,
  ops: [{ kind: 'set', key: 'incarnation', value: 1 }],
};

/**
 * A test harness around an invariant checker for three started nodes, `a`, `b` and `c`. Tests feed it events
 * that violate an invariant.
 */
class CheckerHarness {
  readonly checker: GossipChecker;
  readonly #states = new Map<string, OverlayNodeState>();

  constructor(given: Partial<GossipOptions> = {}) {
    const options = parseOptions(given);
    this.checker = new GossipChecker(['a', 'b', 'c'], options);
    for (const self of ['a', 'b', 'c']) {
      const state = createState({ self, run: 'run', voters: [], options, seed: 1 });
      if (state.kind !== 'overlay') throw new Error('only overlays have views');
      this.#states.set(self, state);
      this.checkStep(self, { type: 'start', now: 0, disk: emptyDisk }, [persist]);
      this.checkStep(self, { type: 'persisted', now: 0, write: 1 });
    }
  }

  state(node: string): OverlayNodeState {
    const state = this.#states.get(node);
    if (state === undefined) throw new Error(`unknown node ${node}`);
    return state;
  }

  checkStep(
    node: string,
    event: Event = tick,
    effects: readonly Effect<GossipMessage>[] = [],
  ): string | null {
    return this.checker.afterStep(node, this.state(node), event, effects)?.invariant ?? null;
  }

  /** Adds `to` to the active view of `from`, but not the reverse. */
  link(from: string, to: string): string | null {
    const { membership, tree } = this.state(from);
    membership.active.push({ node: to, silentRounds: 0 });
    tree.eager.push(to);
    return this.checkStep(from);
  }

  linkAll(): void {
    for (const [from, to] of ['ab', 'ba', 'bc', 'cb'].map(
      (pair) => [pair.charAt(0), pair.charAt(1)] as const,
    ))
      this.link(from, to);
  }

  /** Makes `origin` broadcast a message and deliver it locally. */
  broadcast(origin: string, sequence = 1): string | null {
    const message = this.message(origin, sequence);
    const propose: Event = { type: 'propose', now: 0, request: sequence, operation: message.payload };
    this.keep(origin, message);
    return this.checkStep(origin, propose, [
      { type: 'reply', request: sequence, result: encodeBroadcastReply(message) },
      this.delivery(message),
    ]);
  }

  message(origin: string, sequence: number): BroadcastMessage {
    return { origin, originIncarnation: 1, sequence, payload: encodeTestPayload(`${origin}${sequence}`) };
  }

  keep(node: string, message: BroadcastMessage): void {
    const key = `${message.origin} ${message.originIncarnation} ${message.sequence}`;
    this.state(node).store.order.push(key);
  }

  delivery(message: BroadcastMessage): Effect<GossipMessage> {
    return { type: 'indicate', output: { type: 'delivery', ...message } };
  }

  deliver(node: string, message: BroadcastMessage): string | null {
    return this.checkStep(node, tick, [this.delivery(message)]);
  }

  checkAtQuiescence(remaining: readonly string[] = ['a', 'b', 'c']): string | null {
    return this.checker.atQuiescence(remaining)?.invariant ?? null;
  }
}

let harness: CheckerHarness;
beforeEach(() => {
  harness = new CheckerHarness();
});

describe('invariants checked after each step', () => {
  it('reports no violation in a healthy run', () => {
    harness.linkAll();
    expect(harness.broadcast('a')).toBeNull();
    for (const node of ['b', 'c']) expect(harness.deliver(node, harness.message('a', 1))).toBeNull();
    expect(harness.checkAtQuiescence()).toBeNull();
  });

  it('reports an integrity violation when a delivered message was never broadcast', () => {
    expect(harness.deliver('b', harness.message('a', 1))).toBe('integrity');
  });

  it('reports a duplicate delivery unless the node crashed between the two deliveries', () => {
    harness.broadcast('a');
    harness.deliver('b', harness.message('a', 1));
    expect(harness.deliver('b', harness.message('a', 1))).toBe('no-duplication');
    harness.checker.afterCrash('b');
    expect(harness.deliver('b', harness.message('a', 1))).toBeNull();
  });

  it('reports a validity violation when an accepted broadcast is not delivered locally', () => {
    const message = harness.message('a', 1);
    const propose: Event = { type: 'propose', now: 0, request: 1, operation: message.payload };
    const reply = { type: 'reply', request: 1, result: encodeBroadcastReply(message) } as const;
    expect(harness.checkStep('a', propose, [reply])).toBe('validity');
  });

  it('reports a broadcast that is sent before its incarnation number is durable', () => {
    harness.checker.afterCrash('a');
    harness.checkStep('a', { type: 'start', now: 0, disk: emptyDisk }, [persist]);
    const send = { type: 'send', to: 'b', message: makeGossipMessage(harness.message('a', 1)) } as const;
    expect(harness.checkStep('a', tick, [send])).toBe('durable-incarnation');
  });

  it('reports a FIFO violation when a node skips a message without having declared it lost', () => {
    harness = new CheckerHarness({ fifo: true });
    for (const sequence of [1, 2, 3, 4]) harness.broadcast('a', sequence);
    expect(harness.deliver('b', harness.message('a', 1))).toBeNull();
    expect(harness.deliver('b', harness.message('a', 3))).toBe('fifo');
    const data = { origin: 'a', originIncarnation: 1, from: 1, to: 3 };
    harness.checkStep('c', tick, [{ type: 'note', code: 'gap-abandoned', data }]);
    expect(harness.deliver('c', harness.message('a', 4))).toBeNull();
  });

  it('reports a passive view that contains a neighbour or the node itself', () => {
    harness.link('a', 'b');
    harness.state('a').membership.passive.push('b');
    expect(harness.checkStep('a')).toBe('views-disjoint');
    harness.state('b').membership.passive.push('b');
    expect(harness.checkStep('b')).toBe('views-disjoint');
  });

  it('reports an active or passive view that exceeds its maximum size', () => {
    for (const node of 'defgh') expect(harness.link('a', node)).toBeNull();
    expect(harness.link('a', 'i')).toBe('views-capped');
    for (let i = 0; i < 31; i++) harness.state('b').membership.passive.push(`n${i}`);
    expect(harness.checkStep('b')).toBe('views-capped');
  });

  it('reports a neighbour that is both eager and lazy, or neither', () => {
    harness.link('a', 'b');
    const { tree } = harness.state('a');
    tree.lazy.push('b');
    expect(harness.checkStep('a')).toBe('tree-on-active-view');
    tree.lazy.length = 0;
    tree.eager.length = 0;
    expect(harness.checkStep('a')).toBe('tree-on-active-view');
  });

  it('reports a node that exceeds its limit on tracked missing messages or on stored bytes', () => {
    harness.state('a').tree.missingCount = maxMissingMessages + 1;
    expect(harness.checkStep('a')).toBe('stores-bounded');
    harness.state('b').store.storedBytes = 9 * 1024 * 1024;
    expect(harness.checkStep('b')).toBe('stores-bounded');
  });

  it('reports too many connection attempts at one instant', () => {
    const connect = Array.from({ length: 100 }, () => ({ type: 'connect', peer: 'b' }) as const);
    for (let now = 1; now <= 10; now++) expect(harness.checkStep('a', { ...tick, now }, connect)).toBeNull();
    for (let i = 0; i < 4; i++) expect(harness.checkStep('a', { ...tick, now: 10 }, connect)).toBeNull();
    expect(harness.checkStep('a', { ...tick, now: 10 }, connect)).toBe('bounded-connect-attempts');
  });
});

describe('invariants checked at quiescence', () => {
  it.each([false, true])(
    'reports a node that has not delivered a message that its neighbour has (fifo: %s)',
    (fifo) => {
      harness = new CheckerHarness({ fifo });
      harness.linkAll();
      harness.broadcast('a');
      harness.deliver('c', harness.message('a', 1));
      expect(harness.checkAtQuiescence()).toBe('agreement');
      const data = { origin: 'a', originIncarnation: 1, from: 1, to: 1 };
      harness.checkStep('b', tick, [{ type: 'note', code: 'gap-abandoned', data }]);
      expect(harness.checkAtQuiescence()).toBe(fifo ? null : 'agreement');
    },
  );

  it('ignores deliveries made before a node crashed when checking agreement', () => {
    harness.linkAll();
    harness.broadcast('a');
    for (const node of ['b', 'c']) harness.deliver(node, harness.message('a', 1));
    harness.checker.afterCrash('b');
    harness.checkStep('b');
    expect(harness.checkAtQuiescence()).toBe('agreement');
  });

  it('reports a neighbour relation that is one-sided or involves a stopped node', () => {
    harness.linkAll();
    harness.link('a', 'c');
    expect(harness.checkAtQuiescence()).toBe('symmetry');
    harness.link('c', 'a');
    expect(harness.checkAtQuiescence()).toBeNull();
    expect(harness.checkAtQuiescence(['a', 'b'])).toBe('symmetry');
  });

  it('tolerates a one-sided neighbour relation for three keepalive rounds after a DISCONNECT', () => {
    harness.linkAll();
    harness.link('a', 'c');
    harness.checkStep('c', tick, [{ type: 'send', to: 'a', message: { type: 'disconnect' } }]);
    expect(harness.checkAtQuiescence()).toBeNull();
    const keepalive: Event = { type: 'timeout', now: 0, timer: gossipTimerNames.keepalive };
    for (let i = 0; i < 3; i++) harness.checkStep('a', keepalive);
    expect(harness.checkAtQuiescence()).toBe('symmetry');
  });

  it('tolerates a one-sided neighbour relation while a NEIGHBOR request is outstanding', () => {
    harness.linkAll();
    harness.link('a', 'c');
    harness.state('c').membership.requests.push({ peer: 'a', ask: 'low', sent: true, deadlineAt: 0 });
    harness.checkStep('c');
    expect(harness.checkAtQuiescence()).toBeNull();
  });

  it('reports a node that is unreachable from the others through active views', () => {
    harness.link('a', 'b');
    harness.link('b', 'a');
    harness.checkStep('c');
    expect(harness.checkAtQuiescence()).toBe('connectivity');
    expect(harness.checkAtQuiescence(['a', 'b'])).toBeNull();
  });

  describe("the check that Plumtree's eager links form a spanning tree", () => {
    const spread = (sequence: number): void => {
      harness.broadcast('a', sequence);
      for (const node of ['b', 'c']) harness.deliver(node, harness.message('a', sequence));
    };
    const makeLazy = (node: string, peer: string): void => {
      const { tree } = harness.state(node);
      tree.eager.splice(tree.eager.indexOf(peer), 1);
      tree.lazy.push(peer);
      harness.checkStep(node);
    };
    beforeEach(() => {
      harness.linkAll();
      harness.link('a', 'c');
      harness.link('c', 'a');
      expect(harness.checkAtQuiescence()).toBeNull();
      spread(1);
    });

    it('reports an eager link that is redundant, one-sided or missing', () => {
      expect(harness.checkAtQuiescence()).toBe('spanning-tree');
      makeLazy('a', 'c');
      expect(harness.checkAtQuiescence()).toBe('spanning-tree');
      makeLazy('c', 'a');
      expect(harness.checkAtQuiescence()).toBeNull();
      makeLazy('b', 'c');
      makeLazy('c', 'b');
      expect(harness.checkAtQuiescence()).toBe('spanning-tree');
    });

    it.each([
      [0, 'c', 'spanning-tree'],
      [1, 'a lazy peer', 'spanning-tree'],
      [1, 'c', null],
    ])(
      'is skipped only if a limit skips an eager peer: fan-out %i, announced to %s',
      (fanOutMax, peer, expected) => {
        const state = { ...harness.state('a'), options: parseOptions({ fanOutMax }) };
        const announcement = { origin: 'a', originIncarnation: 1, sequence: 1, round: 0 };
        state.tree.lazyQueue.push({ announcement, owedTo: [peer] });
        harness.checker.afterStep('a', state, tick, []);
        expect(harness.checkAtQuiescence()).toBe(expected);
      },
    );

    it('is skipped after events that disturb the tree, such as concurrent broadcasts', () => {
      spread(2);
      expect(harness.checkAtQuiescence()).toBeNull();
      spread(3);
      expect(harness.checkAtQuiescence()).toBe('spanning-tree');
      harness.checkStep('b', tick, [{ type: 'note', code: 'tree-optimized', data: {} }]);
      expect(harness.checkAtQuiescence()).toBeNull();
      const graftOf = (sequence: number): void => {
        const message = { origin: 'a', originIncarnation: 1, sequence };
        const graft = { type: 'graft', message, round: 1 } as const;
        harness.checkStep('b', tick, [{ type: 'send', to: 'c', message: graft }]);
      };
      spread(4);
      graftOf(4);
      expect(harness.checkAtQuiescence()).toBe('spanning-tree');
      graftOf(3);
      expect(harness.checkAtQuiescence()).toBeNull();
      spread(5);
      expect(harness.checkAtQuiescence()).toBe('spanning-tree');
      harness.state('a').membership.active.reverse();
      harness.checkStep('a');
      expect(harness.checkAtQuiescence()).toBeNull();
    });
  });

  it('is skipped for fan-out gossip, which builds no tree', () => {
    harness = new CheckerHarness();
    const checker = new GossipChecker(['a', 'b'], parseOptions({ variant: 'fan-out' }));
    expect(checker.atQuiescence(['a', 'b'])).toBeNull();
  });
});
