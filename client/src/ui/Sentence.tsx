import type { ComponentChildren } from 'preact';
import { parseSentenceMarkup } from './text/sentence.js';

type Props = {
  readonly text: string;
  /** Renders a piece of user-written text. By default it is shown unchanged. */
  readonly quote?: (quoted: string) => ComponentChildren;
};

/** Renders a sentence, with node names and user-written text in bold. */
export function Sentence({ text, quote = (quoted) => quoted }: Props) {
  return (
    <>
      {parseSentenceMarkup(text).map((piece, i) =>
        piece.kind === 'plain' ? (
          <span key={i}>{piece.text}</span>
        ) : (
          <strong key={i}>{piece.kind === 'quote' ? quote(piece.text) : piece.text}</strong>
        ),
      )}
    </>
  );
}
