import { defineText } from '../../ui/text/language.js';

/** Text for the shortcut help. */
export const shortcutText = defineText('shortcuts', {
  title: 'Keyboard shortcuts',
  togglePause: 'pause, resume',
  toggleProjector: 'toggle the projector view',
  roomCode: 'room code and QR code',
  switchTheme: 'dark, light',
  close: 'close',
  thisList: 'this list',
});
