import type { Member } from '@quorate/shared/wire';

/** The member names used in a network check room. Phones identify the host by its name. */
export const networkCheckMemberNames = { host: 'Check: host', phone: 'Check: phone' } as const;

/**
 * Whether the room that the tab `self` has joined exists only for a network check. Every other member must be
 * the check's host or a spectator, so a student cannot make a real room look like a check by taking the
 * host's name.
 */
export function isNetworkCheckRoom(members: readonly Member[], self: string): boolean {
  const others = members.filter(({ nodeId }) => nodeId !== self);
  return (
    others.some(({ name }) => name === networkCheckMemberNames.host) &&
    others.every(({ name, watch }) => name === networkCheckMemberNames.host || watch)
  );
}
