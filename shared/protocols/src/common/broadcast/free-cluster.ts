/** The largest room with quick repair. In it a gossip node's neighbours are most nodes, so pushing to all would be flooding. */
export const maxSmallRoomNodes = 9;

/**
 * The interval between a sender's copies in a free cluster. It leaves almost five seconds at the default speed to close
 * the sender's tab. The last copy is still acknowledged before its retransmission is due.
 */
export const freeClusterStaggerMs = 120;
