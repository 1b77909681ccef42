import { findRoles, type RoundScript } from '../players.js';

export const crashRaft: readonly RoundScript[] = [
  (group) => group.decideByHand(),
  async (group) => {
    const [leader, follower] = await findRoles(group, 'elect', 'leader');
    await group.close(leader);
    await group.untilGoal('commit');
    await group.submit(follower, 'tea');
  },
  async (group) => {
    const [leader, last, followers] = await findRoles(group, 'survive', 'leader');
    await group.close(...followers.slice(-Math.floor(followers.length / 2)));
    await group.submit(leader, 'pizza');
    await group.untilGoal('stall');
    await group.close(leader);
    await group.submit(last, 'tea');
    await group.untilGoal('recover');
    await group.reopen(leader);
  },
  async (group) => {
    const [leader, follower] = await findRoles(group, 'split', 'leader');
    await group.cut(leader);
    await group.untilGoal('conflict');
    await group.submit(leader, 'tea');
    await group.submit(follower, 'pizza');
    await group.untilGoal('heal');
    await group.reconnect(leader);
  },
  async (group) => {
    const { players, spares } = await group.untilGoal('closeAll');
    await group.close(...players, ...spares);
    await group.reopen(...players, ...spares);
  },
  async (group) => {
    const [first] = await findRoles(group, 'replicate', 'first');
    await group.press(first, 'timeOut');
    const [rival] = await findRoles(group, 'challenge', 'rival');
    await group.press(rival, 'timeOut');
  },
];
