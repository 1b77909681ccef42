import { findRoles, type RoundScript } from '../players.js';

export const agreeWithPaxos: readonly RoundScript[] = [
  (group) => group.decideByHand(),
  async (group) => {
    const { players } = await group.untilGoal('propose');
    await group.submit(String(players[0]), 'pizza');
    const [first, rival] = await findRoles(group, 'outbid', 'first');
    await group.submit(rival, 'tea');
    await group.untilGoal('retake');
    await group.press(first, 'sendAccept');
    await group.press(first, 'sendPrepare');
    await group.untilGoal('choose');
    await group.press(first, 'sendAccept');
  },
  async (group) => {
    const [first, , others] = await findRoles(group, 'crash', 'first');
    await group.close(first);
    await group.untilGoal('challenge');
    await group.submit(String(others.at(-1)), 'tea');
  },
  async (group) => {
    await group.untilGoal('slow');
    await group.press(null, 'slow');
    const [leader, other] = await findRoles(group, 'isolate', 'leader');
    await group.cut(leader);
    await group.untilGoal('write');
    await group.submit(other, 'tea');
    await group.untilGoal('read');
    await group.press(leader, 'read');
  },
];
