import { defineText } from '../../ui/text/language.js';

export const pictureText = defineText('picture', {
  nodes: 'Cluster',
  logs: 'Logs',
  asTable: 'Cluster as a table',
  columns: ['Node', 'State', 'Log'],
  uncommitted: (entry: string) => `${entry} (uncommitted)`,
  overwritten: (entry: string) => `${entry} (overwritten)`,
  conflicting: (entry: string) => `${entry} (conflicting)`,
  client: 'client',
  spare: 'spare',
  heldBy: (name: string) => `in ${name}’s tab`,
  ownTab: 'in its own tab',
  starting: 'starting',
  linking: 'The nodes are connecting to each other.',
  reconnecting: 'reconnecting',
  forged: (label: string) => `forged ${label}\n(rejected)`,
  faults: { cut: 'links cut', delay: 'slow links', drop: 'lossy links', duplicate: 'duplicates' },
  link: (a: string, b: string, fault?: 'cut' | 'slow') =>
    `Link between ${a} and ${b}${fault ? `, ${fault}` : ''}`,
  diverged: 'store differs',
  slowClock: 'slow clock',
  fastClock: 'fast clock',
});
