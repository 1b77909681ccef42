import { defineText } from '../../ui/text/language.js';

export const zabFigureText = defineText('zabFigure', {
  epoch: (epoch: number) => `epoch ${epoch}`,
  accepted: (epoch: number) => `accepted ${epoch}`,
  elected: 'elected',
  isolated: 'partitioned',
});
