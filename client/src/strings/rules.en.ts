/**
 * English text for the room settings that the host and co-hosts control: permissions, preset words and ending
 * the room.
 */
export const rulesEn = {
  studentsMay: 'Students may',
  students: {
    nothing: 'not control any node',
    'own-node': 'crash their own node, or make it Byzantine in PBFT',
    everything: 'do everything',
  },
  setWords: 'Preset words…',
  wordsAbout: 'Topic',
  wordsReady: 'Words, separated by commas',
  wordsTyping: 'Students may type their own',
  end: 'End the room…',
  endSure: 'This closes the room for everyone and can’t be undone.',
  endYes: 'End room',
  endNo: 'Cancel',
};
