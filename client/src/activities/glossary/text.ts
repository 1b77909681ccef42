import { defineProse } from '../../ui/text/prose.js';
import prose from './en.md';

type GlossaryEntry = { readonly term: string; readonly definition: string };

/** The terms that lessons link to, by id. */
export const glossaryText = defineProse<{ readonly [id: string]: GlossaryEntry }>(prose);
