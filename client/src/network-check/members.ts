import type { Member } from '@quorate/shared/wire';

/** The member names used in a network check room. Phones identify the host by its name. */
export const checkMemberNames = { host: 'Check: host', phone: 'Check: phone' } as const;

/**
 * Whether the room that `self` has joined is a network check. Every other member must be the check's host or
 * a watcher, so a student cannot disguise a real room by taking the host's name.
 */
export function isNetworkCheckRoom(members: readonly Member[], self: string): boolean {
  const others = members.filter(({ nodeId }) => nodeId !== self);
  return (
    others.some(({ name }) => name === checkMemberNames.host) &&
    others.every(({ name, watch }) => name === checkMemberNames.host || watch)
  );
}
