// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  addDeliveredMessage,
  chooseReferenceDeliveryOrder,
  compareDeliveryOrders,
  type DeliveredMessage,
  maxDeliveries,
} from './deliveries.js';

const column = (...ids: readonly (string | number)[]): DeliveredMessage[] =>
  ids.map((id) => ({ id: String(id), origin: 'a', preview: `text ${id}`, incarnation: 1 }));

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

describe('compareDeliveryOrders', () => {
  it('reports no reordered or missing messages when two nodes deliver in the same order', () => {
    expect(compareDeliveryOrders(column(1, 2, 3), column(1, 2, 3))).toEqual({
      moved: new Set(),
      missing: [],
    });
  });

  it('ignores messages that a node delivers again after a restart', () => {
    const [restarted, other] = [column(1, 2, 1, 2, 3), column(1, 2, 3)];
    const reference = chooseReferenceDeliveryOrder([restarted, other]);
    for (const own of [restarted, other])
      expect(compareDeliveryOrders(own, reference)).toEqual({ moved: new Set(), missing: [] });
  });

  it('marks the smallest possible set of messages as reordered', () => {
    const { moved } = compareDeliveryOrders(column(1, 2, 9, 3, 4), column(1, 2, 3, 4, 9));
    expect([...moved]).toEqual(['9']);
  });

  it('does not count missing or extra messages as reordered', () => {
    const { moved, missing } = compareDeliveryOrders(column(1, 3, 7), column(1, 2, 3));
    expect(moved.size).toBe(0);
    expect(missing.map(({ id }) => id)).toEqual(['2']);
  });

  it('leaves two equal delivery orders once the messages marked as reordered are removed', () => {
    const orders = fc.uniqueArray(fc.nat(30), { maxLength: 20 });
    fc.assert(
      fc.property(orders, orders, (here, there) => {
        const { moved } = compareDeliveryOrders(column(...here), column(...there));
        const rest = here.filter((id) => there.includes(id) && !moved.has(String(id)));
        expect(there.filter((id) => rest.includes(id))).toEqual(rest);
        const common = here.filter((id) => there.includes(id));
        expect(moved.size === 0).toBe(there.filter((id) => common.includes(id)).join() === common.join());
      }),
    );
  });

  it('uses the delivery order that most nodes share as the reference for the comparison', () => {
    expect(chooseReferenceDeliveryOrder([column(2, 1), column(1, 2), column(1, 2)])).toEqual(column(1, 2));
  });

  it('uses the longest list of deliveries as the reference for the comparison', () => {
    expect(chooseReferenceDeliveryOrder([column(1), column(2, 3), column(4, 5)])).toEqual(column(2, 3));
    expect(chooseReferenceDeliveryOrder([])).toEqual([]);
  });
});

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
