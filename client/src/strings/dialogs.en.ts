import { formatCount } from '../ui/text/sentence.js';

/** English text for the dialog that lists the rejected changes to the room. */
export const dialogsEn = {
  refusedTitle: 'Rejected changes',
  refusedKinds: {
    forged: (who: string) => `${who} sent a forged change to the room.`,
    'other-host': (who: string) => `${who} sent a room that belongs to another host.`,
    older: (who: string) => `${who} resent an outdated version of the room.`,
    conflict: (who: string) => `Your change was not applied, because ${who} made a conflicting change first.`,
    lost: (who: string) => `One of your earlier changes is missing from ${who}’s copy of the room.`,
  } as { readonly [kind: string]: (who: string) => string },
  times: (n: number) => formatCount(n, 'time'),
};
