import type { Member } from '@quorate/runtime/wire';

/** The member names used in a network check room. Phones identify the host by its name. */
export const networkCheckMemberNames = { host: 'Check: host', phone: 'Check: phone' } as const;

/**
 * Returns true if the room was opened for a network check rather than a lesson. Every member except `self`
 * must be the check's host or a spectator. Checking only the host's name would not do, because a student
 * could take that name.
 */
export function isNetworkCheckRoom(members: readonly Member[], self: string): boolean {
  const others = members.filter(({ nodeId }) => nodeId !== self);
  return (
    others.some(({ name }) => name === networkCheckMemberNames.host) &&
    others.every(({ name, watch }) => name === networkCheckMemberNames.host || watch)
  );
}
