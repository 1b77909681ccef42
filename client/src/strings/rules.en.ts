/** What host and co-hosts set for the whole room, in English. */
export const rulesEn = {
  studentsMay: 'Students may',
  students: {
    nothing: 'touch no node',
    'own-node': 'crash their own node, and under PBFT have it lie',
    everything: 'do everything',
  },
  setWords: 'Words to say…',
  wordsAbout: 'What about',
  wordsReady: 'Ready words, with commas between them',
  wordsTyping: 'Everybody may write others',
  end: 'End the room…',
  endSure: 'This closes the room for everybody. It can’t be undone.',
  endYes: 'End it for good',
  endNo: 'Keep it',
};
