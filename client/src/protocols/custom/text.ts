import { defineSentences, formatEventField, getNodeNameFromField } from '../../ui/text/event-sentences.js';
import { defineText } from '../../ui/text/language.js';
import { summarizeNames } from '../../ui/text/lists.en.js';

export const customText = defineText('custom', {
  name: 'Custom protocol',
  description: 'Runs code that was written in the editor',
  fields: { outputs: 'latest outputs' },
  named: (name: string, id: string) => `${name} (${id})`,
  atLine: (explanation: string, line: number) => `${explanation} (line ${line})`,
  stopped: (names: readonly string[], error: string) => `${summarizeNames(names)} stopped: ${error}.`,
  causes: {
    'output-safety': 'the nodes involved are not necessarily at fault',
    'node-rules': 'a node is faulty if its own steps break a rule',
  },
  invariants: {
    'output-safety': { name: 'Output safety', description: 'The nodes’ outputs do not conflict.' },
    'node-rules': {
      name: 'Protocol conformance',
      description: 'Every node follows the assignment’s rules and formats.',
    },
  },
  events: defineSentences({
    'note:request': (me, d) =>
      `${me} received the request ${formatEventField(d, 'id')}: ${formatEventField(d, 'value')}`,
    'note:reply': (me, d) => `${me} replied to ${formatEventField(d, 'id')}: ${formatEventField(d, 'value')}`,
    'note:output': (me, d) => `${me} output ${formatEventField(d, 'value')}`,
    'note:log': (me, d) => `${me} logged: ${formatEventField(d, 'value')}`,
    'note:rule-violated': (me, d) => `${me} broke a rule: ${formatEventField(d, 'title.en')}.`,
    'note:program-failed': (me, d) => `${me} was stopped: ${formatEventField(d, 'title.en')}.`,
    'note:peer-flooding': (me, d, name) =>
      `${me} is dropping messages from ${getNodeNameFromField(d, 'from', name)}, because they cause too much work. Look for messages that trigger each other without end.`,
  }),
});
