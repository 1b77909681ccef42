import type { NodeId } from '@quorate/protocols/core';
import type {
  Listeners,
  Mesh,
  MeshIdentityProvider,
  Scheduler,
  SignatureVerifier,
} from '../../../net/index.js';
import type { RoomDocuments } from '../../state/index.js';
import type { Reachability } from './reachability.js';
import type { Roster } from './roster.js';

/**
 * The page environment that a room depends on, in a browser or a simulation. Asynchronous operations use
 * callbacks.
 */
export type PageEnvironment = {
  readonly scheduler: Scheduler;
  /**
   * Returns fractional ms since the Unix epoch. The clock is shared by all tabs on a machine, so it orders
   * their events.
   */
  readonly wallMs: () => number;
  /** Returns a random number in [0, 1). */
  readonly random: () => number;
  /** Returns true if the page is not visible. */
  readonly isHidden: () => boolean;
  /** Registers a listener for when the page is hidden or shown. */
  readonly onVisibility: (listener: () => void) => void;
  readonly verify: SignatureVerifier;
};

/** The dependencies that the room's components have in common: this tab, and what it knows about the room. */
export type TabServices = {
  readonly self: NodeId;
  readonly identity: MeshIdentityProvider;
  readonly page: PageEnvironment;
  readonly scheduler: Scheduler;
  readonly mesh: Mesh;
  /** Emits when anything in `Room.info()` or the document may have changed. */
  readonly changed: Listeners<[]>;
  readonly document: RoomDocuments;
  readonly roster: Roster;
  readonly reachability: Reachability;
};
