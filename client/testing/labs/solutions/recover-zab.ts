import { findRoles, type RoundScript } from '../players.js';

export const recoverZab: readonly RoundScript[] = [
  async (group) => {
    const { players, spares } = await group.untilGoal('write');
    await group.submit(String(players[0]), 'pizza');
    await group.untilGoal('overwrite');
    await group.submit(String(players[1] ?? spares[0]), 'tea');
  },
  async (group) => {
    const [leader, follower] = await findRoles(group, 'copy', 'oldLeader');
    await group.press(follower, 'receive');
    await group.untilGoal('crash');
    await group.close(leader);
  },
  async (group) => {
    const [leader] = await findRoles(group, 'crash', 'oldLeader');
    await group.close(leader);
    await group.untilGoal('rejoin');
    await group.reopen(leader);
  },
  (group) => group.decideByHand(),
];
