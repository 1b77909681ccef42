import { encodeBroadcastReply } from '@quorate/protocols/common/broadcast/reply.js';
import {
  type BroadcastId,
  type DeliveredBroadcast,
  defineInvariants,
  type Effect,
  type ProcessEvent,
  type Violation,
} from '@quorate/protocols/core';
import { encodeTestPayload } from '@quorate/protocols/testing';
import { describe, expect, test } from 'vitest';
import { BroadcastChecker, commonInvariantDescriptions } from './broadcast-checker.js';

class Checker extends BroadcastChecker<null, never> {
  readonly invariants = defineInvariants(commonInvariantDescriptions);

  constructor(acrossRestarts = true) {
    super(['a', 'b'], acrossRestarts);
  }

  protected checkStep(): null {
    return null;
  }

  atQuiescence(): null {
    return null;
  }

  propose(node: string, request: number, text: string): Violation | null {
    const event: ProcessEvent<never> = {
      type: 'propose',
      now: 0,
      request,
      operation: encodeTestPayload(text),
    };
    return this.afterStep(node, null, event, []);
  }

  does(node: string, ...effects: readonly Effect<never>[]): Violation | null {
    return this.afterStep(node, null, { type: 'timeout', now: 0, timer: 't' }, effects);
  }
}

const id = (sequence: number, originIncarnation = 1): BroadcastId => ({
  origin: 'a',
  originIncarnation,
  sequence,
});
const deliver = (sequence: number, text: string, incarnation = 1): Effect<never> => ({
  type: 'indicate',
  output: {
    type: 'delivery',
    ...id(sequence, incarnation),
    payload: encodeTestPayload(text),
  } satisfies DeliveredBroadcast,
});
const reply = (request: number, sequence: number, incarnation = 1): Effect<never> => ({
  type: 'reply',
  request,
  result: encodeBroadcastReply(id(sequence, incarnation)),
});

/** Returns a checker that has seen `a` broadcast x and both nodes deliver it. */
function checkerAfterOneBroadcast(acrossRestarts = true): Checker {
  const checker = new Checker(acrossRestarts);
  checker.propose('a', 1, 'x');
  expect(checker.does('a', reply(1, 1), deliver(1, 'x'))).toBeNull();
  expect(checker.does('b', deliver(1, 'x'))).toBeNull();
  return checker;
}

describe('the integrity invariant', () => {
  test('is violated when a node delivers a message that was never broadcast', () => {
    expect(checkerAfterOneBroadcast().does('b', deliver(2, 'y'))?.invariant).toBe('integrity');
  });

  test('is violated when a payload that was broadcast once is delivered under a second id', () => {
    const checker = checkerAfterOneBroadcast();
    expect(checker.does('b', deliver(2, 'x'))?.invariant).toBe('integrity');
    const twice = checkerAfterOneBroadcast();
    twice.propose('a', 2, 'x');
    expect(twice.does('b', deliver(2, 'x'))).toBeNull();
  });

  test('is violated when one id is delivered with different payloads', () => {
    const checker = checkerAfterOneBroadcast();
    checker.propose('a', 2, 'y');
    expect(new Checker().does('b', deliver(1, 'y'))?.invariant).toBe('integrity');
    checker.does('a', reply(2, 2), deliver(2, 'y'));
    expect(checker.does('b', deliver(2, 'x'))?.invariant).toBe('integrity');
  });

  test('is violated when a node accepts a broadcast that was never requested', () => {
    expect(new Checker().does('a', reply(1, 1))?.invariant).toBe('integrity');
  });
});

describe('the no-duplication invariant', () => {
  test('is violated when a node delivers a broadcast twice', () => {
    expect(checkerAfterOneBroadcast().does('b', deliver(1, 'x'))?.invariant).toBe('no-duplication');
  });

  test('is violated by a redelivery after a restart, if the checker is configured to forbid that', () => {
    const logged = checkerAfterOneBroadcast();
    logged.afterCrash('b');
    expect(logged.does('b', deliver(1, 'x'))?.invariant).toBe('no-duplication');
    const forgetful = checkerAfterOneBroadcast(false);
    forgetful.afterCrash('b');
    expect(forgetful.does('b', deliver(1, 'x'))).toBeNull();
  });
});

test('the new-incarnation invariant is violated when a restarted node reuses its incarnation number', () => {
  const checker = checkerAfterOneBroadcast();
  checker.afterCrash('a');
  checker.propose('a', 1, 'y');
  expect(checker.does('a', reply(1, 2, 1))?.invariant).toBe('new-incarnation');
  const fresh = checkerAfterOneBroadcast();
  fresh.afterCrash('a');
  fresh.propose('a', 1, 'y');
  expect(fresh.does('a', reply(1, 2, 2))).toBeNull();
});
