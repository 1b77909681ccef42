import type { zabFigureText } from './text.js';

export const zabFigure: typeof zabFigureText.value = {
  epoch: (epoch) => `에포크 ${epoch}`,
  accepted: (epoch) => `${epoch} 수락`,
  elected: '선출됨',
  isolated: '고립됨',
};
