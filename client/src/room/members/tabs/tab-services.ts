import type { NodeId } from '@quorate/protocols/core';
import type { Listeners, Mesh, MeshIdentityProvider, Scheduler } from '../../../net/index.js';
import type { RoomDocuments } from '../../state/index.js';
import type { Reachability } from './reachability.js';
import type { Roster } from './roster.js';

/** The dependencies that the room's components have in common: this tab, and what it knows about the room. */
export type TabServices = {
  readonly self: NodeId;
  readonly identity: MeshIdentityProvider;
  readonly scheduler: Scheduler;
  readonly mesh: Mesh;
  /** Emits when anything in `Room.info()` or the document may have changed. */
  readonly changed: Listeners<[]>;
  readonly document: RoomDocuments;
  readonly roster: Roster;
  readonly reachability: Reachability;
};
