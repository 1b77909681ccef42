import { defineText } from '../../ui/text/language.js';

export const raftFigureText = defineText('raftFigure', {
  role: (role: string, term: number) => `${role}, term ${term}`,
  lastEntry: (index: number, term: number) => `last: index ${index}, term ${term}`,
  granted: 'vote granted',
  refused: 'vote refused',
});
