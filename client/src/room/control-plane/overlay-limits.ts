/** Maximum payload size of one room broadcast, in bytes. */
export const maxBroadcastBytes = 64 * 1024;

/** Maximum number of broadcasts queued while there is no neighbour. The oldest is dropped first. */
export const maxQueuedBroadcasts = 64;
