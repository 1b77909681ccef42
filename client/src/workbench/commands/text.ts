import { defineText } from '../../ui/text/language.js';

/** Text for hiding a submitted word. */
export const submitText = defineText('submit', {
  hide: 'Hide this word',
  show: 'Unhide',
  hidden: 'Hidden on every screen',
});

/** Text for a burst of broadcasts. */
export const chatText = defineText('chat', {
  numbered: (count: number) => `Send ${count} messages`,
  numberedHint:
    'Broadcasts numbered messages in a burst. Do this on two nodes at once, then compare the delivery orders.',
});

/** Text for typing key-value commands. */
export const commandText = defineText('command', {
  value: 'Value',
  valueOrCommand: 'Value or command',
  send: 'Submit',
  helpLong:
    'put /class/a 42 · get /class/a · cas /class/a 42 43 · delete /class/a · list /class · sync: the next read sees all earlier writes · any other text: atomic broadcast, in log order',
  problems: {
    empty: 'Enter a word, or a command such as put /class/a 42.',
    path: 'Add a path, such as /class/a.',
    value: 'put needs a value: put /class/a 42.',
    cas: 'cas needs the old value and the new value: cas /class/a 42 43.',
    extra: 'Remove the text after the path.',
    number: 'This number has too many digits to store exactly. Put it in quotes: "123".',
  },
});
