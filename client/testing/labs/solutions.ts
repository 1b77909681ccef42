import type { ManualPhase } from '@quorate/shared/core';
import type { LabProgress } from '../../src/api/labs.js';

/* The moves that solve each round. The same scripts run in the simulator, in a simulated room and on real tabs. */

/** The members of a group, as a script controls them. */
export type LabPlayers = {
  /** Waits until a step is ready, and returns the progress at that time. */
  untilStep(name: string): Promise<LabProgress>;
  /** Waits until a player is offered the move with this name, and plays it. */
  press(player: string, move: string): Promise<void>;
  /** Waits until a player's node has delivered something. */
  untilDelivered(player: string): Promise<void>;
  /** Makes each Byzantine player send pizza to its first recipient and tea to the others, in the current phase. */
  equivocate(phase: ManualPhase): Promise<void>;
  /** Ends the current step. On real tabs, every member does so by pressing these buttons, each the first of its name. */
  proceed(...buttons: readonly RegExp[]): Promise<void>;
  close(...players: readonly string[]): Promise<void>;
  reopen(...players: readonly string[]): Promise<void>;
};

export type RoundScript<Players = LabPlayers> = (group: Players) => Promise<void>;

/** Waits for a step, and returns the player that a fact names, one other player, and all other players. */
export async function findRoles(group: LabPlayers, step: string, fact: string) {
  const { players, spares, facts } = await group.untilStep(step);
  const named = String(facts[fact]);
  const others = [...players, ...spares].filter((player) => player !== named);
  return [named, String(others[0]), others] as const;
}

const crashRaft: readonly RoundScript[] = [
  async (group) => {
    const [leader] = await findRoles(group, 'atLeader', 'leader');
    await group.press(leader, 'submit');
    const [, follower] = await findRoles(group, 'atFollower', 'leader');
    await group.press(follower, 'submit');
  },
  async (group) => {
    const [leader, follower] = await findRoles(group, 'close', 'leader');
    await group.close(leader);
    await group.untilStep('submit');
    await group.press(follower, 'submit');
  },
  async (group) => {
    const [leader, last, followers] = await findRoles(group, 'tryFirst', 'leader');
    await group.press(leader, 'submit');
    await group.untilStep('tryMore');
    await group.close(...followers.slice(-Math.floor(followers.length / 2)));
    await group.press(leader, 'submit');
    await group.untilStep('oneMore');
    await group.close(leader);
    await group.press(last, 'submit');
    await group.untilStep('stalled');
    await group.reopen(leader);
  },
  async (group) => {
    const [leader, follower] = await findRoles(group, 'cut', 'leader');
    await group.press(leader, 'cut');
    await group.untilStep('submit');
    await group.press(leader, 'submit');
    await group.press(follower, 'submit');
    await group.untilStep('heal');
    await group.press(leader, 'reconnect');
  },
  async (group) => {
    const { players, spares } = await group.untilStep('closeAll');
    await group.close(...players, ...spares);
    await group.reopen(...players, ...spares);
  },
];

/** Broadcasts the message, and returns its sender and the nodes whose copies are waiting. */
export async function broadcastHeldCopies(group: LabPlayers) {
  const [sender] = await findRoles(group, 'broadcast', 'sender');
  await group.press(sender, 'broadcast');
  const { facts } = await group.untilStep('crash');
  return { sender, targets: [facts['targets']].flat().map(String) };
}

const crashSender: RoundScript = async (group) => {
  const { sender, targets } = await broadcastHeldCopies(group);
  await group.press(String(targets[0]), 'receive');
  await group.untilDelivered(String(targets[0]));
  await group.close(sender);
};

async function separateSenders(group: LabPlayers, firstStep: string): Promise<void> {
  const [sender, otherSender] = await findRoles(group, firstStep, 'sender');
  await group.press(sender, 'cut');
  await group.press(sender, 'broadcast');
  await group.press(otherSender, 'broadcast');
  await group.untilStep('deliver');
  await group.untilDelivered(otherSender);
  await group.press(sender, 'reconnect');
}

/** Makes every player ready for a secret round, and waits for its first phase. */
export async function passBriefing(group: LabPlayers): Promise<LabProgress> {
  await group.untilStep('briefing');
  await group.proceed(/I am ready/);
  return group.untilStep('prePrepare');
}

const equivocate: RoundScript = async (group) => {
  await passBriefing(group);
  await group.equivocate('PrePrepare');
  await group.untilStep('prepare');
  await group.equivocate('Prepare');
  await group.untilStep('commit');
  await group.equivocate('Commit');
  await group.untilStep('accuse');
};

const breakPbft: readonly RoundScript[] = [
  async (group) => {
    const { players } = await group.untilStep('submit');
    await group.press(String(players.at(-1)), 'submit');
  },
  async (group) => {
    const [primary, backup] = await findRoles(group, 'close', 'primary');
    await group.close(primary);
    await group.untilStep('submit');
    await group.press(backup, 'submit');
  },
  equivocate,
  equivocate,
  async (group) => {
    await group.untilStep('choose');
    await group.proceed(/^Without/, /cannot get smaller/);
    await group.untilStep('explain');
    await group.proceed(/would have to vote twice/, /^Continue$/);
    await group.untilStep('generalise');
    await group.proceed(/Seven$/, /^Continue$/);
  },
];

/** One script for each round, by the lab's id. */
export const solutions: { readonly [lab: string]: readonly RoundScript[] } = {
  'break-pbft': breakPbft,
  'crash-raft': crashRaft,
  'get-the-message-through': [
    crashSender,
    crashSender,
    crashSender,
    (group) => separateSenders(group, 'broadcast'),
    (group) => separateSenders(group, 'cut'),
  ],
};

export function getSolution(lab: string, round: number): RoundScript {
  const script = solutions[lab]?.[round - 1];
  if (script === undefined) throw new RangeError(`there is no solution for round ${round} of ${lab}`);
  return script;
}
