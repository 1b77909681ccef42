import { defineText } from '../../ui/text/language.js';

export const figureExportText = defineText('figureExport', {
  title: 'Export figure',
  simulated: 'The figure shows this step in a simulation, without your students’ names.',
  drawing: 'Drawing the figure…',
  failed: 'The figure could not be drawn. Open this page in a new tab, and try again.',
  invalid:
    'This figure’s link is damaged, or comes from another version of Quorate. Export the figure again.',
  save: 'Save as PNG',
  copy: 'Copy embed code',
  code: 'Embed code',
  loadsFrom: (host: string) =>
    `An embedded figure loads from ${host}, so your readers must be able to reach that address.`,
  needsSite: 'To embed a figure, export it from a Quorate site instead of the offline file.',
  hasCode: 'A run of your own code cannot be embedded, because a link contains no code.',
});
