import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { scrollIntoView } from '../../ui/platform/scroll-into-view.js';
import { NodeName } from '../../ui/Sentence.js';
import { colourValue } from '../../workbench/colour-value.js';
import { parseTerms, type TextPiece } from './terms.js';
import { glossaryText } from './text.js';
import './glossary.css';

type Props = {
  readonly text: string;
  /** Precedes the text in its paragraph. */
  readonly children?: ComponentChildren;
};

/** Renders a paragraph whose glossary terms show their definition below it when they are pressed. */
export function TextWithTerms({ text, children }: Props) {
  const [openId, setOpenId] = useState<string | null>(null);
  const open = openId === null ? undefined : glossaryText.value[openId];
  const pieces = parseTerms(text);
  return (
    <>
      <p>
        {children}
        {pieces.map((piece, i) => {
          // Preact rewrites an empty text node in every render, and the browser then produces a frame.
          if (piece.kind === 'plain') {
            const end = piece.text.length - getTermPrefix(pieces, i + 1).length;
            return piece.text.slice(getTermSuffix(pieces, i - 1).length, end) || null;
          }
          if (piece.kind === 'quote') return <strong key={i}>{colourValue(piece.text)}</strong>;
          if (piece.kind !== 'term') return <NodeName key={i} name={piece.text} />;
          const isOpen = piece.id === openId;
          return (
            <span key={i} class="glossary-word">
              {getTermPrefix(pieces, i) || null}
              <button
                type="button"
                class="glossary-term"
                aria-expanded={isOpen}
                onClick={() => setOpenId(isOpen ? null : piece.id)}
              >
                {piece.text}
              </button>
              {getTermSuffix(pieces, i) || null}
            </span>
          );
        })}
      </p>
      {open !== undefined && (
        <p key={openId} ref={scrollIntoView} class="glossary-definition" role="note">
          <strong>{open.term}</strong>: {open.definition}
        </p>
      )}
    </>
  );
}

/** Returns the opening bracket that directly precedes the glossary term at `index`, or an empty string. */
function getTermPrefix(pieces: readonly TextPiece[], index: number): string {
  const [previous, term] = [pieces[index - 1], pieces[index]];
  // A piece without a space is already the suffix of any term before it.
  return term?.kind === 'term' && previous?.kind === 'plain' && /\s.*\($/s.test(previous.text) ? '(' : '';
}

/**
 * Returns the punctuation or Korean particle that directly follows the glossary term at `index`. Returns an
 * empty string if that piece is not a term.
 */
function getTermSuffix(pieces: readonly TextPiece[], index: number): string {
  const [term, next] = [pieces[index], pieces[index + 1]];
  return term?.kind === 'term' && next?.kind === 'plain' ? next.text.replace(/\s.*/s, '') : '';
}
