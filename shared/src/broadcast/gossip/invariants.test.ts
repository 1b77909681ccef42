import { beforeEach, describe, expect, it } from 'vitest';
import { type Effect, emptyDisk, type ProcessEvent } from '../../core/index.js';
import { encodeAccepted } from '../common/accepted.js';
import { GossipChecker } from './invariants.js';
import { missingMax } from './limits.js';
import type { Broadcast, GossipMessage } from './messages.js';
import { type GossipOptions, parseOptions } from './options.js';
import { createState, type OverlayState } from './state.js';
import { timers } from './step.js';
import { bytes, gossipOf } from './testing/node.js';

type Event = ProcessEvent<GossipMessage>;
const tick: Event = { type: 'timeout', now: 0, timer: 'repair' };
const persist: Effect<GossipMessage> = {
  type: 'persist',
  write: 1,
  ops: [{ kind: 'set', key: 'incarnation', value: 1 }],
};

/**
 * Wraps a checker that has seen `a`, `b` and `c` start. Each test feeds it a step that violates one
 * invariant.
 */
class Watched {
  readonly checker: GossipChecker;
  readonly #states = new Map<string, OverlayState>();

  constructor(given: Partial<GossipOptions> = {}) {
    const options = parseOptions(given);
    this.checker = new GossipChecker(['a', 'b', 'c'], options);
    for (const self of ['a', 'b', 'c']) {
      const state = createState({ self, run: 'run', voters: [], options, seed: 1 });
      if (state.kind !== 'overlay') throw new Error('only overlays have views');
      this.#states.set(self, state);
      this.see(self, { type: 'start', now: 0, disk: emptyDisk }, [persist]);
      this.see(self, { type: 'persisted', now: 0, write: 1 });
    }
  }

  state(node: string): OverlayState {
    const state = this.#states.get(node);
    if (state === undefined) throw new Error(`unknown node ${node}`);
    return state;
  }

  see(node: string, event: Event = tick, effects: readonly Effect<GossipMessage>[] = []): string | null {
    return this.checker.afterStep(node, this.state(node), event, effects)?.rule ?? null;
  }

  /** Adds `to` to the active view of `from`, but not the reverse. */
  link(from: string, to: string): string | null {
    const { membership, tree } = this.state(from);
    membership.active.push({ node: to, silentRounds: 0 });
    tree.eager.push(to);
    return this.see(from);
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
    return this.see(origin, propose, [
      { type: 'reply', request: sequence, result: encodeAccepted(message) },
      this.delivery(message),
    ]);
  }

  message(origin: string, sequence: number): Broadcast {
    return { origin, incarnation: 1, sequence, payload: bytes(`${origin}${sequence}`) };
  }

  keep(node: string, message: Broadcast): void {
    const key = `${message.origin} ${message.incarnation} ${message.sequence}`;
    this.state(node).receipt.order.push(key);
  }

  delivery(message: Broadcast): Effect<GossipMessage> {
    return { type: 'indicate', output: { type: 'delivery', ...message } };
  }

  deliver(node: string, message: Broadcast): string | null {
    return this.see(node, tick, [this.delivery(message)]);
  }

  quiet(remaining: readonly string[] = ['a', 'b', 'c']): string | null {
    return this.checker.atQuiescence(remaining)?.rule ?? null;
  }
}

let watched: Watched;
beforeEach(() => {
  watched = new Watched();
});

describe('invariants checked after each step', () => {
  it('reports no violation in a healthy run', () => {
    watched.linkAll();
    expect(watched.broadcast('a')).toBeNull();
    for (const node of ['b', 'c']) expect(watched.deliver(node, watched.message('a', 1))).toBeNull();
    expect(watched.quiet()).toBeNull();
  });

  it('reports an integrity violation when a delivered message was never broadcast', () => {
    expect(watched.deliver('b', watched.message('a', 1))).toBe('integrity');
  });

  it('reports a duplicate delivery within one incarnation, but not across a crash', () => {
    watched.broadcast('a');
    watched.deliver('b', watched.message('a', 1));
    expect(watched.deliver('b', watched.message('a', 1))).toBe('no-duplication');
    watched.checker.afterCrash('b');
    expect(watched.deliver('b', watched.message('a', 1))).toBeNull();
  });

  it('reports a validity violation when an accepted broadcast is not delivered locally', () => {
    const message = watched.message('a', 1);
    const propose: Event = { type: 'propose', now: 0, request: 1, operation: message.payload };
    const reply = { type: 'reply', request: 1, result: encodeAccepted(message) } as const;
    expect(watched.see('a', propose, [reply])).toBe('validity');
  });

  it('reports a broadcast that is sent before its incarnation number is durable', () => {
    watched.checker.afterCrash('a');
    watched.see('a', { type: 'start', now: 0, disk: emptyDisk }, [persist]);
    const send = { type: 'send', to: 'b', message: gossipOf(watched.message('a', 1)) } as const;
    expect(watched.see('a', tick, [send])).toBe('durable-incarnation');
  });

  it('reports a FIFO violation when a message is skipped without abandoning the gap', () => {
    watched = new Watched({ fifo: true });
    for (const sequence of [1, 2, 3, 4]) watched.broadcast('a', sequence);
    expect(watched.deliver('b', watched.message('a', 1))).toBeNull();
    expect(watched.deliver('b', watched.message('a', 3))).toBe('fifo');
    const data = { origin: 'a', incarnation: 1, from: 1, to: 3 };
    watched.see('c', tick, [{ type: 'note', code: 'gap-given-up', data }]);
    expect(watched.deliver('c', watched.message('a', 4))).toBeNull();
  });

  it('reports a passive view that contains a neighbour or the node itself', () => {
    watched.link('a', 'b');
    watched.state('a').membership.passive.push('b');
    expect(watched.see('a')).toBe('views-disjoint');
    watched.state('b').membership.passive.push('b');
    expect(watched.see('b')).toBe('views-disjoint');
  });

  it('reports an active or passive view that exceeds its maximum size', () => {
    for (const node of 'defgh') expect(watched.link('a', node)).toBeNull();
    expect(watched.link('a', 'i')).toBe('views-capped');
    for (let i = 0; i < 31; i++) watched.state('b').membership.passive.push(`n${i}`);
    expect(watched.see('b')).toBe('views-capped');
  });

  it('reports a neighbour that is both eager and lazy, or neither', () => {
    watched.link('a', 'b');
    const { tree } = watched.state('a');
    tree.lazy.push('b');
    expect(watched.see('a')).toBe('tree-on-active-view');
    tree.lazy.length = 0;
    tree.eager.length = 0;
    expect(watched.see('a')).toBe('tree-on-active-view');
  });

  it('reports too many missing messages or stored bytes', () => {
    watched.state('a').tree.missingCount = missingMax + 1;
    expect(watched.see('a')).toBe('stores-bounded');
    watched.state('b').receipt.storedBytes = 9 * 1024 * 1024;
    expect(watched.see('b')).toBe('stores-bounded');
  });

  it('reports too many connection attempts at one instant', () => {
    const connect = Array.from({ length: 100 }, () => ({ type: 'connect', peer: 'b' }) as const);
    for (let now = 1; now <= 10; now++) expect(watched.see('a', { ...tick, now }, connect)).toBeNull();
    for (let i = 0; i < 4; i++) expect(watched.see('a', { ...tick, now: 10 }, connect)).toBeNull();
    expect(watched.see('a', { ...tick, now: 10 }, connect)).toBe('few-tries');
  });
});

describe('invariants checked at quiescence', () => {
  it.each([false, true])(
    'reports an undelivered message that a neighbour stores, unless abandoned under FIFO (fifo: %s)',
    (fifo) => {
      watched = new Watched({ fifo });
      watched.linkAll();
      watched.broadcast('a');
      watched.deliver('c', watched.message('a', 1));
      expect(watched.quiet()).toBe('agreement');
      const data = { origin: 'a', incarnation: 1, from: 1, to: 1 };
      watched.see('b', tick, [{ type: 'note', code: 'gap-given-up', data }]);
      expect(watched.quiet()).toBe(fifo ? null : 'agreement');
    },
  );

  it('does not count deliveries from before a crash towards agreement', () => {
    watched.linkAll();
    watched.broadcast('a');
    for (const node of ['b', 'c']) watched.deliver(node, watched.message('a', 1));
    watched.checker.afterCrash('b');
    watched.see('b');
    expect(watched.quiet()).toBe('agreement');
  });

  it('reports a neighbour relation that is one-sided or involves a stopped node', () => {
    watched.linkAll();
    watched.link('a', 'c');
    expect(watched.quiet()).toBe('symmetry');
    watched.link('c', 'a');
    expect(watched.quiet()).toBeNull();
    expect(watched.quiet(['a', 'b'])).toBe('symmetry');
  });

  it('tolerates a one-sided neighbour relation for three keepalive rounds after a DISCONNECT', () => {
    watched.linkAll();
    watched.link('a', 'c');
    watched.see('c', tick, [{ type: 'send', to: 'a', message: { type: 'disconnect' } }]);
    expect(watched.quiet()).toBeNull();
    const keepalive: Event = { type: 'timeout', now: 0, timer: timers.keepalive };
    for (let i = 0; i < 3; i++) watched.see('a', keepalive);
    expect(watched.quiet()).toBe('symmetry');
  });

  it('tolerates a one-sided neighbour relation while a NEIGHBOR request is outstanding', () => {
    watched.linkAll();
    watched.link('a', 'c');
    watched.state('c').membership.requests.push({ peer: 'a', ask: 'low', sent: true, deadlineAt: 0 });
    watched.see('c');
    expect(watched.quiet()).toBeNull();
  });

  it('reports a node that the active views do not connect to the others', () => {
    watched.link('a', 'b');
    watched.link('b', 'a');
    watched.see('c');
    expect(watched.quiet()).toBe('connectivity');
    expect(watched.quiet(['a', 'b'])).toBeNull();
  });

  describe('the spanning-tree invariant after a broadcast that started at quiescence', () => {
    const spread = (sequence: number): void => {
      watched.broadcast('a', sequence);
      for (const node of ['b', 'c']) watched.deliver(node, watched.message('a', sequence));
    };
    const makeLazy = (node: string, peer: string): void => {
      const { tree } = watched.state(node);
      tree.eager.splice(tree.eager.indexOf(peer), 1);
      tree.lazy.push(peer);
      watched.see(node);
    };
    beforeEach(() => {
      watched.linkAll();
      watched.link('a', 'c');
      watched.link('c', 'a');
      expect(watched.quiet()).toBeNull();
      spread(1);
    });

    it('reports an eager link that is redundant, one-sided or missing', () => {
      expect(watched.quiet()).toBe('spanning-tree');
      makeLazy('a', 'c');
      expect(watched.quiet()).toBe('spanning-tree');
      makeLazy('c', 'a');
      expect(watched.quiet()).toBeNull();
      makeLazy('b', 'c');
      makeLazy('c', 'b');
      expect(watched.quiet()).toBe('spanning-tree');
    });

    it('skips the check after concurrent broadcasts, an optimisation, an old GRAFT or a membership change', () => {
      spread(2);
      expect(watched.quiet()).toBeNull();
      spread(3);
      expect(watched.quiet()).toBe('spanning-tree');
      watched.see('b', tick, [{ type: 'note', code: 'tree-optimized', data: {} }]);
      expect(watched.quiet()).toBeNull();
      const graftOf = (sequence: number): void => {
        const message = { origin: 'a', incarnation: 1, sequence };
        const graft = { type: 'graft', message, round: 1 } as const;
        watched.see('b', tick, [{ type: 'send', to: 'c', message: graft }]);
      };
      spread(4);
      graftOf(4);
      expect(watched.quiet()).toBe('spanning-tree');
      graftOf(3);
      expect(watched.quiet()).toBeNull();
      spread(5);
      expect(watched.quiet()).toBe('spanning-tree');
      watched.state('a').membership.active.reverse();
      watched.see('a');
      expect(watched.quiet()).toBeNull();
    });
  });

  it('checks nothing at quiescence for fan-out gossip', () => {
    watched = new Watched();
    const checker = new GossipChecker(['a', 'b'], parseOptions({ variant: 'fan-out' }));
    expect(checker.atQuiescence(['a', 'b'])).toBeNull();
  });
});
