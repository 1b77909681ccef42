/** Rooms of up to this many tabs form a full mesh, unless a URL parameter overrides the limit. */
export const maxFullMeshSize = 12;
/**
 * The minimum number of peer connections that a tab should have. With fewer, it could easily lose them all
 * and be cut off if the signaling server is unavailable.
 */
export const minLinksPerTab = 4;
/** An open link is released only after it has been unwanted for this many real ms. */
export const unusedLinkLingerMs = 10_000;
