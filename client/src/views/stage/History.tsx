import { useMemo } from 'preact/hooks';
import { agreeingOn, type Branch, historyOf, type Piece } from '../../story/index.js';
import { runStrings } from '../../strings/index.js';
import { WrittenWord } from '../cover/WrittenWord.js';
import { written } from '../cover/written.js';
import { Check } from '../parts/icons.js';
import { whatDiffers } from '../parts/shorter.js';
import { tintOf } from '../protocols.js';
import { useScreen } from '../screen.js';
import { reignVar } from '../theme.js';
import { AgreeingOn } from './Agreeing.js';

/** The number of recent log segments to display. */
const piecesMax = 16;
/** Maximum number of slices drawn for a run of internal entries. */
const slicesMax = 3;

/** Draws all nodes' logs as a single log that forks where they diverge. */
export function History() {
  const screen = useScreen();
  const text = runStrings.value.story;
  const { story } = screen.store.panels.value;
  const nodes = screen.nodes.value;
  const { beginning, branches } = useMemo(() => historyOf(story, nodes), [story, nodes.join()]);
  const agreeing = agreeingOn(story);
  const all = [beginning, ...branches.map(({ pieces }) => pieces)];
  const isEmpty = agreeing.length === 0 && !all.some((pieces) => pieces.some(isWord));
  return (
    <section class={branches.length > 1 ? 'history forks' : 'history'} aria-label={text.history}>
      {isEmpty ? (
        <p class="empty">{text.nothingWritten}</p>
      ) : (
        <>
          <Pieces pieces={beginning} />
          {branches.length > 1 && <Fork ways={branches.length} />}
          {branches.length > 0 && (
            <ul class="branches">
              {branches.map((branch) => (
                <li key={branch.at[0] ?? ''}>
                  <Pieces pieces={branch.pieces} />
                  <Where branch={branch} />
                </li>
              ))}
            </ul>
          )}
          {agreeing.length > 0 && <AgreeingOn words={agreeing} />}
        </>
      )}
    </section>
  );
}

function isWord({ kind }: Piece): boolean {
  return kind === 'word';
}

/** Draws commands as blocks, which are solid once committed, and internal entries as thin slices. */
function Pieces(props: { readonly pieces: readonly Piece[] }) {
  const screen = useScreen();
  const text = runStrings.value.story;
  const texts = props.pieces.flatMap((piece) => (piece.kind === 'word' ? piece.word.text : []));
  return (
    <ol class="pieces">
      {props.pieces.slice(-piecesMax).map((piece, place) => {
        // Lay out the newest segment first, from the end of the line, so that older ones wrap onto a hidden
        // line.
        const order = -place;
        if (piece.kind === 'wordless') {
          return (
            <li key={piece.first} class="wordless" style={{ order }} title={text.wordless(piece.count)}>
              {Array.from({ length: Math.min(slicesMax, piece.count) }, (_, i) => (
                <i key={i} />
              ))}
            </li>
          );
        }
        const { word, isDecided } = piece;
        const isOwn = !screen.isWall && word.author === screen.self?.id;
        return (
          <li
            key={word.index}
            class={`word ${isDecided ? 'solid' : 'open'} ${isOwn ? 'own' : ''}`}
            style={{ order, '--reign': reignVar(tintOf(screen.profile, word.reign)) }}
            title={written(word.text)}
          >
            <strong class="clip">
              <WrittenWord text={word.text} short={whatDiffers(word.text, texts)} />
            </strong>
            <small class="clip author">{screen.nameOf(word.author)}</small>
            {isDecided && <Check />}
          </li>
        );
      })}
    </ol>
  );
}

/** Draws curves from the common prefix to each branch, assuming rows of equal height. */
function Fork({ ways }: { readonly ways: number }) {
  const middle = ways * 5;
  return (
    <svg class="fork" viewBox={`0 0 10 ${ways * 10}`} preserveAspectRatio="none" aria-hidden="true">
      {Array.from({ length: ways }, (_, i) => i * 10 + 5).map((y) => (
        <path key={y} d={`M0 ${middle}C6 ${middle} 3 ${y} 10 ${y}`} />
      ))}
    </svg>
  );
}

/** Shows whether a branch is committed and which nodes store it. */
function Where({ branch }: { readonly branch: Branch }) {
  const screen = useScreen();
  const text = runStrings.value.story;
  const { story } = screen.store.panels.value;
  const isUp = (node: string): boolean => story.members.get(node)?.isUp === true;
  const names = (nodes: readonly string[]): readonly string[] => nodes.map((node) => screen.nameOf(node));
  const last = branch.pieces.findLast((piece) => piece.kind === 'word');
  const state = last?.kind !== 'word' ? text.goesOn : last.isDecided ? text.isDecided : text.stillWaits;
  const soon = last?.kind === 'word' && last.isDecided ? branch.behind.filter(isUp) : [];
  const down = branch.at.filter((node) => !isUp(node));
  const parts = [
    text.at(names(branch.at.filter(isUp))),
    down.length === 0 ? '' : text.onDisk(names(down)),
    soon.length === 0 ? '' : text.soon(names(soon)),
  ];
  return (
    <p class="where">
      <strong>{state}</strong> {parts.filter((part) => part !== '').join('; ')}
    </p>
  );
}
