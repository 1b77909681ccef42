import type { CommandCost } from './commands/costs.js';

const cost = (messages: number, bytes: number, writes: number, delays: number): CommandCost => ({
  messages,
  bytes,
  writes,
  delays,
});

/**
 * The simulator's cost of one command by protocol and number of voters, as listed in docs/costs.md. Each pair
 * gives the cost when submitted at the leader and at another node.
 */
const counted: {
  readonly [protocol: string]: {
    readonly [voters: number]: readonly [atLeader: CommandCost, viaFollower: CommandCost];
  };
} = {
  raft: {
    3: [cost(4, 538, 3, 2), cost(6, 872, 3, 4)],
    4: [cost(6, 807, 4, 2), cost(8, 1141, 4, 4)],
    5: [cost(8, 1076, 5, 2), cost(10, 1417, 5, 4)],
    6: [cost(10, 1355, 6, 2), cost(12, 1691, 6, 4)],
    7: [cost(12, 1626, 7, 2), cost(14, 1962, 7, 4)],
    8: [cost(14, 1897, 8, 2), cost(16, 2233, 8, 4)],
    9: [cost(16, 2168, 9, 2), cost(18, 2504, 9, 4)],
  },
  'multi-paxos': {
    3: [cost(4, 360, 6, 2), cost(6, 694, 6, 4)],
    4: [cost(6, 540, 8, 2), cost(8, 874, 8, 4)],
    5: [cost(8, 720, 10, 2), cost(10, 1054, 10, 4)],
    6: [cost(10, 900, 12, 2), cost(12, 1235, 12, 4)],
    7: [cost(12, 1091, 14, 2), cost(14, 1428, 14, 4)],
    8: [cost(14, 1274, 16, 2), cost(16, 1610, 16, 4)],
    9: [cost(16, 1456, 18, 2), cost(18, 1793, 18, 4)],
  },
  zab: {
    3: [cost(4, 430, 3, 2), cost(6, 764, 3, 4)],
    4: [cost(6, 651, 4, 2), cost(8, 987, 4, 4)],
    5: [cost(8, 868, 5, 2), cost(10, 1204, 5, 4)],
    6: [cost(10, 1085, 6, 2), cost(12, 1436, 6, 4)],
    7: [cost(12, 1320, 7, 2), cost(14, 1659, 7, 4)],
    8: [cost(14, 1540, 8, 2), cost(16, 1879, 8, 4)],
    9: [cost(16, 1760, 9, 2), cost(18, 2099, 9, 4)],
  },
  pbft: {
    4: [cost(27, 4979, 8, 4), cost(28, 5191, 8, 5)],
    5: [cost(44, 8048, 10, 4), cost(45, 8237, 10, 5)],
    6: [cost(65, 11780, 12, 4), cost(66, 11969, 12, 5)],
    7: [cost(90, 16200, 14, 4), cost(91, 16389, 14, 5)],
    8: [cost(119, 21399, 16, 4), cost(120, 21617, 16, 5)],
    9: [cost(152, 27256, 18, 4), cost(153, 27446, 18, 5)],
  },
};

/**
 * Returns the simulator's cost of one command, for comparison with a room's measurement. Returns undefined if
 * there is no data for the configuration.
 */
export function getSimulatedCommandCost(
  protocol: string,
  voters: number,
  isViaFollower: boolean,
): CommandCost | undefined {
  return counted[protocol]?.[voters]?.[isViaFollower ? 1 : 0];
}
