/**
 * Maximum number of voters (nodes that count towards a quorum) in a run. It does not limit the number of
 * other nodes.
 */
export const maxVoters = 9;
/** The reasons why a scenario can pause a run. */
export const pauseReasons = ['commands'] as const;

/**
 * In rooms with more tabs than this, pages subscribe only to the trace events of servers, because sending
 * every node's events to every tab would cost too much. The exception is a lesson about gossip, which shows
 * how a message spreads through the whole room, and sends only a few.
 */
export const maxRoomSizeForClientTraces = 12;

/** Maximum length of the encoded picture in a group's report. */
export const maxPictureLength = 4_000;
