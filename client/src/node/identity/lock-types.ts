/**
 * A lock on a node identity (a room and display name). It prevents two tabs of one browser from running the
 * same node.
 */
export type IdentityLock = {
  /** The fencing token: a number higher than that of every tab that held this lock before. */
  readonly generation: number;
  /** Releases the lock immediately. Further calls do nothing. */
  release(): void;
};

export type IdentityLockOptions = {
  readonly room: string;
  readonly name: string;
  /** Called about twice a second while waiting for a holder that does not respond and may be dead. */
  readonly onWaiting?: ((remainingMs: number) => void) | undefined;
  /** Called if another tab took over the lock while this tab was suspended. This tab must then stop. */
  readonly onSuperseded?: (() => void) | undefined;
};
