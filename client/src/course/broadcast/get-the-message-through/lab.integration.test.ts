import { isFull } from '@quorate/shared/testing/suite';
import { describe, expect, it } from 'vitest';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import { broadcastHeldCopies, findRoles, getSolution } from '../../../../testing/labs/solutions.js';
import { getTheMessageThrough } from './lab.js';

const solve = (round: number) => getSolution('get-the-message-through', round);

describe.each(isFull ? [3, 4, 5, 6] : [4])('Get the message through with %i players', (playerCount) => {
  async function play(round: number, script = solve(round), seed = 1) {
    const result = await playSoloRound(getTheMessageThrough, { round, playerCount, seed }, script);
    expect(result.explanation).not.toMatch(/undefined|NaN/);
    const orders = result.logs.map(String);
    return { ...result, orders, receiverCount: orders.slice(1).filter((order) => order === 'tea').length };
  }

  it('delivers a best-effort broadcast only where a copy got through, even if the sender returns', async () => {
    const result = await play(1, async (group) => {
      await solve(1)(group);
      const [sender] = await findRoles(group, 'watch', 'sender');
      await group.reopen(sender);
    });
    expect(result).toMatchObject({ verdict: 'partial', receiverCount: 1 });
  });

  it('relays a reliable broadcast to every receiver', async () => {
    expect(await play(2)).toMatchObject({ verdict: 'relayed', receiverCount: playerCount - 1 });
  });

  it.each([1, 2, 3])(
    'gossips to two peers, and reports whether that reached every node (seed %i)',
    async (seed) => {
      const { verdict, facts, receiverCount } = await play(3, solve(3), seed);
      expect(facts['targets']).toHaveLength(2);
      expect(receiverCount).toBeGreaterThan(1);
      expect(verdict).toBe(receiverCount === playerCount - 1 ? 'spread' : 'missed');
    },
  );

  it.each([1, 2, 3])('rejects a crash before any delivery in round %i', async (round) => {
    const result = await play(round, async (group) => group.close((await broadcastHeldCopies(group)).sender));
    expect(result).toMatchObject({ verdict: 'tooEarly', isSolved: false });
  });

  it.each([1, 2])('rejects letting every copy through in round %i', async (round) => {
    const result = await play(round, async (group) => {
      for (const node of (await broadcastHeldCopies(group)).targets) await group.press(node, 'receive');
    });
    expect(result).toMatchObject({ verdict: 'tooLate', isSolved: false });
  });

  it('delivers in different orders at two partitioned senders', async () => {
    const { verdict, orders } = await play(4);
    expect(verdict).toBe('different');
    expect(orders.slice(0, 2)).toEqual(['pizza,tea', 'tea,pizza']);
  });

  it('rejects two broadcasts that are made one after the other', async () => {
    const result = await play(4, async (group) => {
      const [sender, otherSender] = await findRoles(group, 'broadcast', 'sender');
      await group.press(sender, 'broadcast');
      await group.untilDelivered(otherSender);
      await group.press(otherSender, 'broadcast');
    });
    expect(result).toMatchObject({ verdict: 'same', isSolved: false });
  });

  it('delivers the partitioned sender’s message last on every node under atomic broadcast', async () => {
    expect(await play(5)).toMatchObject({ isSolved: true, orders: Array(playerCount).fill('tea,pizza') });
  });
});
