import { formatCount } from '../ui/text/sentence.js';

/** English text for two dialogs: the keyboard shortcuts and the rejected changes to the room. */
export const dialogsEn = {
  keysHelp: {
    title: 'Keyboard shortcuts',
    list: [
      ['space', 'pause, resume'],
      ['c', 'focus the command box'],
      ['← →', 'previous, next node'],
      ['b n', 'previous event, back to now'],
      ['z', 'undo (playground only)'],
      ['w', 'toggle the projector view'],
      ['1 2 3', 'room, cluster, my node'],
      ['g', 'next group'],
      ['q', 'room code and QR code'],
      ['t', 'dark, light'],
      ['l', 'English, 한국어'],
      ['Esc', 'close'],
      ['?', 'this list'],
    ],
  },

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
