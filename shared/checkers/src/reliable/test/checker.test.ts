import { encodeBroadcastReply } from '@quorate/protocols/common/broadcast/reply.js';
import type { Effect, ProcessEvent, Violation } from '@quorate/protocols/core';
import type { BroadcastRecord, ReliableMessage } from '@quorate/protocols/reliable/messages.js';
import { parseOptions } from '@quorate/protocols/reliable/options.js';
import { createState, type LogEntry } from '@quorate/protocols/reliable/state.js';
import { encodeTestPayload } from '@quorate/protocols/testing';
import { describe, expect, test } from 'vitest';
import { ReliableChecker } from '../checker.js';

const voters = ['a', 'b', 'c'];
const x: BroadcastRecord = {
  origin: 'a',
  originIncarnation: 1,
  sequence: 1,
  payload: encodeTestPayload('x'),
};
const y: BroadcastRecord = { ...x, sequence: 2, payload: encodeTestPayload('y') };
const delivery = (message: BroadcastRecord): Effect<ReliableMessage> => ({
  type: 'indicate',
  output: { type: 'delivery', ...message },
});

/**
 * A test harness around an invariant checker that has already seen node `a` receive requests to broadcast x
 * and y.
 */
class CheckerHarness {
  readonly checker: ReliableChecker;
  readonly #options;
  #write = 0;
  #index = 0;

  constructor(options: object = {}) {
    this.#options = parseOptions(options);
    this.checker = new ReliableChecker(voters, this.#options);
    for (const [i, { payload }] of [x, y].entries())
      this.#step('a', { type: 'propose', now: 0, request: i, operation: payload }, []);
  }

  does(node: string, ...effects: readonly Effect<ReliableMessage>[]): Violation | null {
    return this.#step(node, { type: 'timeout', now: 0, timer: 't' }, effects);
  }

  /** Writes these entries to the node's disk and completes the write. */
  writes(node: string, ...entries: readonly LogEntry[]): this {
    this.#write += 1;
    const ops = entries.map((value) => ({ kind: 'append', index: ++this.#index, value }) as const);
    this.does(node, { type: 'persist', write: this.#write, ops });
    this.#step(node, { type: 'persisted', now: 0, write: this.#write }, []);
    return this;
  }

  /** Makes the node persist the message and then deliver it. */
  delivers(node: string, message: BroadcastRecord): Violation | null {
    return this.writes(node, { kind: 'message', message }).does(node, delivery(message));
  }

  #step(
    node: string,
    event: ProcessEvent<ReliableMessage>,
    effects: readonly Effect<ReliableMessage>[],
  ): Violation | null {
    const state = createState({ self: node, run: 'run', voters, options: this.#options, seed: 1 });
    return this.checker.afterStep(node, state, event, effects);
  }
}

describe('the invariant that data is on disk before it is sent', () => {
  test.each<[string, ReliableMessage]>([
    ['sends an unwritten message', { type: 'broadcast', messages: [x] }],
    ['relays an unwritten message', { type: 'relay', messages: [x] }],
    [
      'acknowledges an unwritten message',
      { type: 'acknowledge', holdings: [{ origin: 'a', upTo: 1, ahead: [] }] },
    ],
    [
      'lists an unwritten message in a digest',
      { type: 'digest', asks: false, holdings: [{ origin: 'a', upTo: 0, ahead: [1] }] },
    ],
  ])('is violated when a node %s', (_what, message) => {
    const harness = new CheckerHarness();
    expect(harness.does('b', { type: 'send', to: 'c', message })?.invariant).toBe('durable-before-send');
    const correct = new CheckerHarness().writes('b', { kind: 'message', message: x });
    expect(correct.does('b', { type: 'send', to: 'c', message })).toBeNull();
  });
});

test('reports a message that is delivered to the application before it is on disk', () => {
  expect(new CheckerHarness().does('a', delivery(x))?.invariant).toBe('delivery-needs-disk');
  expect(new CheckerHarness().delivers('a', x)).toBeNull();
  const uniform = new CheckerHarness({ uniform: true });
  for (const node of voters) uniform.writes(node, { kind: 'message', message: x });
  expect(uniform.does('a', delivery(x))?.invariant).toBe('delivery-needs-disk');
});

test('in uniform mode, reports a message that is delivered before a majority has it on disk', () => {
  const marked: LogEntry = { kind: 'delivered', origin: 'a', sequence: 1 };
  const harness = new CheckerHarness({ uniform: true }).writes('a', { kind: 'message', message: x }, marked);
  expect(harness.does('a', delivery(x))?.invariant).toBe('delivery-needs-majority');
  const enough = new CheckerHarness({ uniform: true }).writes('a', { kind: 'message', message: x }, marked);
  enough.writes('b', { kind: 'message', message: x });
  expect(enough.does('a', delivery(x))).toBeNull();
});

test('reports an out-of-order delivery only when FIFO order is enabled', () => {
  expect(new CheckerHarness({ fifo: true }).delivers('b', y)?.invariant).toBe('fifo-order');
  expect(new CheckerHarness().delivers('b', y)).toBeNull();
});

test('reports a node that declares a message lost although no node has evicted it', () => {
  const data = { origin: 'a', first: 1, last: 1 };
  expect(new CheckerHarness().does('b', { type: 'note', code: 'broadcast-missed', data })?.invariant).toBe(
    'missed-needs-dropped',
  );
});

describe('checks at quiescence', () => {
  test('requires agreement only among the surviving nodes', () => {
    const harness = new CheckerHarness();
    harness.delivers('a', x);
    harness.delivers('b', x);
    expect(harness.checker.atQuiescence(['a', 'b', 'c'])).toMatchObject({
      invariant: 'agreement',
      node: 'c',
    });
    expect(harness.checker.atQuiescence(['a', 'b'])).toBeNull();
    // The nodes that delivered the message have crashed permanently, and no other node has it.
    expect(harness.checker.atQuiescence(['c'])).toBeNull();
  });

  test('requires uniform agreement even on messages that only crashed nodes delivered', () => {
    const harness = new CheckerHarness({ uniform: true });
    const marked: LogEntry = { kind: 'delivered', origin: 'a', sequence: 1 };
    for (const node of ['a', 'b']) harness.writes(node, { kind: 'message', message: x });
    harness.writes('a', marked).does('a', delivery(x));
    expect(harness.checker.atQuiescence(['b', 'c'])).toMatchObject({ invariant: 'uniform-agreement' });
  });

  test('requires a sender that has not crashed to deliver its own broadcast', () => {
    const harness = new CheckerHarness();
    harness.does('a', { type: 'reply', request: 0, result: encodeBroadcastReply(x) });
    expect(harness.checker.atQuiescence(['a', 'b'])).toMatchObject({ invariant: 'validity', node: 'a' });
    expect(harness.checker.atQuiescence(['b'])).toBeNull();
  });
});
