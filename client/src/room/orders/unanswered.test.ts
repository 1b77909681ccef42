import { beforeEach, describe, expect, test } from 'vitest';
import { VirtualClock } from '../../mesh/virtual-network.js';
import type { Order } from '../news/order.js';
import { Unanswered } from './unanswered.js';

let clock: VirtualClock;
let sent: { readonly to: string; readonly id: number; readonly order: Order }[];
let answers: string[];
let orders: Unanswered;

beforeEach(() => {
  [clock, sent, answers] = [new VirtualClock(), [], []];
  orders = new Unanswered(clock, (to, id, order) => {
    sent.push({ to, id, order });
    return 'sent';
  });
});

const crash: Order = { type: 'node', action: 'crash' };
const give = (to: string, order = crash): number => {
  orders.give(to, order, (error) =>
    answers.push(error === null ? 'done' : `${error.code}: ${error.message}`),
  );
  return sent.at(-1)?.id ?? 0;
};

describe('PendingCommands', () => {
  test("sends a command and completes it once, on the recipient's reply", () => {
    const id = give('n1');
    expect(sent).toMatchObject([{ to: 'n1', order: crash }]);
    orders.answer('n2', id, { code: 'watching', message: 'not mine' });
    expect(answers).toEqual([]);
    orders.answer('n1', id, null);
    orders.answer('n1', id, null);
    clock.advance(60_000);
    expect(answers).toEqual(['done']);
  });

  test('fails a command on an error reply, a lost link or a timeout', () => {
    orders.answer('n1', give('n1', { type: 'node', action: 'restart' }), {
      code: 'watching',
      message: 'No node.',
    });
    give('n1');
    orders.linkLost('n1');
    give('n1');
    clock.advance(5_000);
    expect(answers).toEqual([
      'watching: restart at n1: No node.',
      'unreachable: crash at n1: its link is down.',
      'unreachable: crash at n1: the tab did not reply.',
    ]);
  });

  test('waits without a timeout for a request to a group', () => {
    const action = { kind: 'control', run: 'r', action: { kind: 'transferLeadership', to: 'n1' } } as const;
    const id = give('n1', { type: 'node', action });
    clock.advance(600_000);
    orders.answer('n1', id, null);
    expect(answers).toEqual(['done']);
  });

  test('rejects a command when too many await a reply from the same tab', () => {
    for (let i = 0; i < 257; i += 1) give('n1');
    expect([sent.length, answers.length, answers[0]]).toEqual([256, 1, expect.stringContaining('busy')]);
    give('n2');
    expect(sent.at(-1)?.to).toBe('n2');
  });
});
