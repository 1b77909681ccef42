import { adaWins } from './ada-wins.js';
import { halfTheClass } from './half-the-class.js';
import { lastInTurn } from './last-in-turn.js';
import { lostWord } from './lost-word.js';
import { nobodyWins } from './nobody-wins.js';
import { oldNews } from './old-news.js';
import { rescueRed } from './rescue-red.js';
import { savePizza } from './save-pizza.js';
import { threeHadIt } from './three-had-it.js';
import { twoTruths } from './two-truths.js';

/** All challenges, easiest first. The keys are the ids used in URLs, answer lines and UI strings. */
export const exercises = {
  halfTheClass: halfTheClass,
  adaWins: adaWins,
  nobodyWins: nobodyWins,
  lostWord: lostWord,
  savePizza: savePizza,
  rescueRed: rescueRed,
  lastInTurn: lastInTurn,
  oldNews: oldNews,
  threeHadIt: threeHadIt,
  twoTruths: twoTruths,
} as const;
export type ExerciseName = keyof typeof exercises;
export const exerciseNames = Object.keys(exercises) as readonly ExerciseName[];
