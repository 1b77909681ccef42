import { describe, expect, it } from 'vitest';
import { addDeliveredMessage, maxDeliveries } from './deliveries.js';

function delivery(sequence: number, isRecovered = false) {
  const where = {
    node: 'n',
    incarnation: 1,
    seq: sequence,
    count: sequence,
    run: 'r',
    instance: 'server',
    clock: 1,
    atMs: 1,
    wallMs: 1,
  };
  const payload = { bytes: 1, digest: 'd', preview: 'p', isRecovered };
  return { type: 'delivery', ...where, origin: 'a', originIncarnation: 1, sequence, ...payload } as const;
}

describe('recording a node’s deliveries', () => {
  it('keeps deliveries in order and ignores those that a restarted node reports again', () => {
    let all = addDeliveredMessage(new Map(), delivery(1));
    all = addDeliveredMessage(all, delivery(2));
    all = addDeliveredMessage(all, delivery(1, true));
    all = addDeliveredMessage(all, delivery(3, true));
    expect(all.get('n')?.shown.map(({ id }) => id)).toEqual(['a/1/1', 'a/1/2', 'a/1/3']);
  });

  it('evicts the oldest deliveries above the limit and counts them', () => {
    let all = addDeliveredMessage(new Map(), delivery(1));
    for (let i = 2; i <= maxDeliveries + 5; i++) all = addDeliveredMessage(all, delivery(i));
    expect(all.get('n')?.before).toBe(5);
    expect(all.get('n')?.shown).toHaveLength(maxDeliveries);
    expect(all.get('n')?.shown.at(-1)?.id).toBe(`a/1/${maxDeliveries + 5}`);
  });
});
