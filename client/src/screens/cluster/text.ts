import { defineText } from '../../ui/text/language.js';

/** The names of the panels beside the cluster diagram. */
export const panelsText = defineText('panels', {
  choose: 'Panel',
  history: 'Replicated log',
  /** The title of the panel that shows every node's state, for each kind of protocol. */
  nodes: { log: 'Logs by node', decision: 'Acceptors', broadcast: 'Deliveries', custom: 'State and outputs' },
  messages: 'Messages',
  events: 'Events',
});
