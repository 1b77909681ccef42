import { parseSentenceMarkup, type SentencePiece } from '../../ui/text/sentence.js';

export type TextPiece = SentencePiece | { readonly kind: 'term'; readonly text: string; readonly id: string };

/** Splits a lesson's text into plain text, names, commands and `[label](id)` links to the glossary. */
export function parseTerms(text: string): readonly TextPiece[] {
  // Names are user input, so only plain text is searched for links.
  return parseSentenceMarkup(text).flatMap((piece) =>
    piece.kind === 'plain' ? piece.text.split(/(\[[^\]]+\]\(\w+\))/).map(parsePiece) : piece,
  );
}

function parsePiece(text: string): TextPiece {
  const [, label, id] = /^\[([^\]]+)\]\((\w+)\)$/.exec(text) ?? [];
  return label === undefined || id === undefined
    ? { kind: 'plain', text: keepFormulasTogether(text) }
    : { kind: 'term', text: label, id };
}

/** Prevents line breaks within a formula such as `2f + 1`. */
export function keepFormulasTogether(text: string): string {
  return text.replace(/ ([+−=≥]) /g, '\u00a0$1\u00a0');
}

/** Replaces each glossary link with its label. */
export function stripTerms(text: string): string {
  return parseTerms(text)
    .map((piece) => piece.text)
    .join('');
}
