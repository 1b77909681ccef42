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
      {parseSentenceMarkup(text).map((piece, i) => {
        if (piece.kind === 'plain') return <span key={i}>{piece.text}</span>;
        if (piece.kind === 'quote') return <strong key={i}>{quote(piece.text)}</strong>;
        return <NodeName key={i} name={piece.text} />;
      })}
    </>
  );
}

/** A longer name may not fit on one line of a phone. */
const maxUnbrokenLength = 12;

/** A node's name in a sentence. It stays on one line, even if it has a space. */
export function NodeName({ name }: { readonly name: string }) {
  return (
    <strong style={name.length > maxUnbrokenLength ? undefined : { whiteSpace: 'nowrap' }}>{name}</strong>
  );
}
