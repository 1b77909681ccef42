import { isFull } from '@quorate/protocols/testing/suite.js';
import { describe, expect, it } from 'vitest';
import { findRoles, type RoundScript } from '../../../../testing/labs/players.js';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import { getSolution } from '../../../../testing/labs/solutions.js';
import type { VirtualPlayers } from '../../../../testing/labs/virtual-players.js';
import { getTheMessageThrough } from './lab.js';

const solve = (round: number) => getSolution('get-the-message-through', round);

describe.each(isFull ? [3, 4, 5, 6] : [4])('Get the message through with %i players', (playerCount) => {
  async function play(round: number, script: RoundScript<VirtualPlayers> = solve(round), seed = 1) {
    const result = await playSoloRound(getTheMessageThrough, { round, playerCount, seed }, async (group) => {
      await script(group);
      await group.untilResult();
      await group.sleep(10_000);
    });
    expect(result.explanation).not.toMatch(/undefined|NaN|\{/);
    const orders = result.logs.map(String);
    return { ...result, orders, receiverCount: orders.slice(1).filter((order) => order === 'tea').length };
  }

  it('delivers a best-effort broadcast only where a copy got through, even if the sender returns', async () => {
    const result = await play(1, async (group) => {
      await solve(1)(group);
      await group.reopen(String(group.progress.facts['sender']));
    });
    expect(result).toMatchObject({ verdict: 'partial', receiverCount: 1 });
  });

  it('relays a reliable broadcast to every receiver', async () => {
    expect(await play(2)).toMatchObject({ verdict: 'relayed', receiverCount: playerCount - 1 });
  });

  it.each([1, 2, 3])('gossips a message beyond its first receiver (seed %i)', async (seed) => {
    expect((await play(3, solve(3), seed)).receiverCount).toBeGreaterThan(1);
  });

  it.each([1, 2, 3])(
    'goes on with another sender after a crash before any delivery in round %i',
    async (round) => {
      const result = await play(round, async (group) => {
        const [sender, other, receivers] = await findRoles(group, 'broadcast', 'sender');
        await group.submit(sender, 'pizza');
        await group.untilGoal('deliver');
        await group.close(sender);
        await group.untilRemark('tooEarly');
        await group.reopen(sender);
        await group.submit(other, 'tea');
        const copy = await group.until(() =>
          group
            .driverOf()
            .context.history.list('held', other)
            .find(({ to }) => receivers.includes(to)),
        );
        await group.press(copy.to, 'receive');
        const [received] = await findRoles(group, 'crash', 'sender');
        await group.close(received);
      });
      expect(result).toMatchObject({ isSolved: true, attempt: 1 });
    },
  );

  it.each([1, 2])('needs a new run once every copy has been let through in round %i', async (round) => {
    const result = await play(round, async (group) => {
      const [sender, , receivers] = await findRoles(group, 'broadcast', 'sender');
      await group.submit(sender, 'tea');
      for (const node of receivers) await group.press(node, 'receive');
    });
    expect(result).toMatchObject({ verdict: 'tooLate', isSolved: false });
  });

  it('delivers in different orders at two partitioned senders', async () => {
    const { verdict, orders } = await play(4);
    expect(verdict).toBe('different');
    expect(orders.slice(0, 2)).toEqual(['pizza,tea', 'tea,pizza']);
  });

  it('goes on after two broadcasts that arrive in the same order', async () => {
    const result = await play(4, async (group) => {
      const [first = '', second = ''] = (await group.untilGoal('invert')).players;
      await group.submit(first, 'pizza');
      await group.submit(second, 'tea');
      await group.untilRemark('same');
      await solve(4)(group);
    });
    expect(result).toMatchObject({ verdict: 'different', attempt: 1 });
  });

  it('delivers the partitioned sender’s message last on every node under atomic broadcast', async () => {
    expect(await play(5)).toMatchObject({ isSolved: true, orders: Array(playerCount).fill('tea,pizza') });
  });
});
