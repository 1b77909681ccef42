import { defineText } from '../../ui/text/language.js';

export const zabFigureText = defineText('zabFigure', {
  epoch: (epoch: number) => `epoch ${epoch}`,
  elected: 'elected',
  isolated: 'partitioned',
});
