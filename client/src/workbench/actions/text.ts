import { defineText } from '../../ui/text/language.js';

/** Text for the shortcut help. */
export const shortcutText = defineText('shortcuts', {
  title: 'Keyboard shortcuts',
  togglePause: 'pause, resume',
  adjacentNode: 'previous, next node',
  stepBack: 'previous event',
  goToNow: 'back to now',
  toggleProjector: 'toggle the projector view',
  roomCode: 'room code and QR code',
  switchTheme: 'dark, light',
  close: 'close',
  thisList: 'this list',
});
