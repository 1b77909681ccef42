import type { ComponentChildren } from 'preact';
import { pieces } from '../../strings/index.js';

type Props = {
  readonly text: string;
  /** Renders a piece of user-written text. By default it is shown unchanged. */
  readonly quote?: (words: string) => ComponentChildren;
};

/** Renders a sentence, with node names and user-written text in bold. */
export function Sentence({ text, quote = (words) => words }: Props) {
  return (
    <>
      {pieces(text).map((piece, i) =>
        piece.look === 'plain' ? (
          <span key={i}>{piece.text}</span>
        ) : (
          <strong key={i}>{piece.look === 'quote' ? quote(piece.text) : piece.text}</strong>
        ),
      )}
    </>
  );
}
