/**
 * In rooms with more tabs than this, pages subscribe only to the trace events of servers, because sending
 * every node's events to every tab would cost too much. The exception is a lesson about gossip, which shows
 * how a message spreads through the whole room, and sends only a few.
 */
export const maxRoomSizeForClientTraces = 12;

/** Maximum length of the encoded picture in a group's report. */
export const maxPictureLength = 4_000;

/** Maximum length of a poll's choice, and of the reply to it, in characters. */
export const maxChoiceLength = 240;
export const maxReplyLength = 1_500;
