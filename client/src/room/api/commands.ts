import { readClusterStatus } from '../upkeep/index.js';
import { RoomBreakpointsApi } from './breakpoints.js';
import { RoomByzantineApi } from './byzantine.js';
import { ClusterCommands } from './cluster-commands.js';
import { RoomFaultsApi } from './faults.js';
import { RoomGroupsApi } from './groups.js';
import { createMembersApi } from './members.js';
import { RoomPollsApi } from './polls.js';
import type { RoomApiPreconditions } from './preconditions.js';
import { RoomRequests } from './requests.js';

export type Commands = ReturnType<typeof createCommands>;

/** Creates the asynchronous methods that change a room or its cluster. They are not in the first download. */
export function createCommands(preconditions: RoomApiPreconditions) {
  const byzantine = new RoomByzantineApi(preconditions);
  const breakpoints = new RoomBreakpointsApi(preconditions);
  return {
    byzantine,
    breakpoints,
    cluster: new ClusterCommands(preconditions, breakpoints),
    faults: new RoomFaultsApi(preconditions, byzantine),
    groups: new RoomGroupsApi(preconditions),
    members: createMembersApi(preconditions),
    polls: new RoomPollsApi(preconditions),
    requests: new RoomRequests(preconditions, () => readClusterStatus(preconditions.room).leader),
  };
}
