import { defineText } from '../ui/text/language.js';
import { en } from './en.js';

/** The text that every page needs. */
export const strings = defineText('common', en);
