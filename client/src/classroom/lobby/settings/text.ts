import { defineText } from '../../../ui/text/language.js';

/** Text for the lobby's Settings dialog. */
export const roomSettingsText = defineText('roomSettings', {
  title: 'Settings',
  nextRun: 'Next run',
  network: 'Network',
  room: 'This room',
  studentsMay: 'Students may',
  students: {
    nothing: 'only submit commands',
    'own-node': 'crash or isolate their own node, or make it Byzantine in PBFT',
    everything: 'do everything',
  },
  editPresets: 'Preset words…',
  presetTopic: 'Topic',
  presetList: 'Words, separated by commas',
  allowTyping: 'Students may type their own',
  end: 'End the room…',
  endWarning:
    'This closes the room for everyone and can’t be undone. An unsaved recording is lost. You can still save poll results on the home page.',
  endYes: 'End room',
  endNo: 'Cancel',
});
