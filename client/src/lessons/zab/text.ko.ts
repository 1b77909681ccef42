import type { zabFigureText } from './text.js';

export const zabFigure: typeof zabFigureText.value = {
  epoch: (epoch) => `에포크 ${epoch}`,
  elected: '선출됨',
  isolated: '고립됨',
};
