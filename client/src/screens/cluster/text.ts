import { defineText } from '../../ui/text/language.js';

/** Labels for the buttons that switch panes and open the built-in side panels. */
export const panelsText = defineText('panels', {
  viewSwitch: 'View',
  messages: 'Messages',
  events: 'Events',
});

/** Labels for the switch between showing one merged replicated log and each node's own log. */
export const resultsText = defineText('results', {
  title: 'Log',
  history: 'Replicated log',
  nodes: 'Logs by node',
  deliveries: 'Deliveries',
});
