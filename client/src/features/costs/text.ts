import { defineText } from '../../ui/text/language.js';
import { formatCount } from '../../ui/text/sentence.js';

/** Text for the panel that compares the cost of one command across protocols. */
export const costsText = defineText('costs', {
  button: 'Costs',
  title: 'Cost per command',
  hint: 'commands, sent one at a time. Heartbeats are not counted.',
  count: (commands: number) => `Measure ${commands}`,
  counting: (done: number, of: number) => `${done} of ${of}…`,
  incomplete: 'The nodes could not report every event. Lower the speed and measure again.',
  disturbed:
    'Other entries interfered, so measure again. Presence and locks keep renewing their sessions: if they are in use, start a new run and measure first.',
  empty: 'Nothing measured yet.',
  perCommand: 'cost per command',
  of: (protocol: string, nodes: number) => `${protocol}, ${formatCount(nodes, 'node')}`,
  elsewhere: 'via another node',
  simulated: 'simulated',
  messages: 'messages',
  bytes: 'bytes',
  writes: 'disk writes',
  bytesHint: 'A real room sends more bytes because its node IDs are longer.',
  delays: 'message delays',
  delaysHint: 'The longest chain of messages in which each depends on the previous one',
});
