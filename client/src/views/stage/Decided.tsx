import { runStrings } from '../../strings/index.js';
import { WrittenWord } from '../cover/WrittenWord.js';
import { written } from '../cover/written.js';
import { whatDiffers } from '../parts/shorter.js';
import { tintOf } from '../protocols.js';
import { useScreen } from '../screen.js';
import { reignVar } from '../theme.js';

/** The number of recent commands to display. */
const shownMax = 12;

/** Lists the most recently committed commands in log order. */
export function Decided() {
  const screen = useScreen();
  const text = runStrings.value.story;
  const { decided } = screen.store.panels.value.story;
  const inOrder = [...decided.values()].sort((a, b) => a.index - b.index).slice(-shownMax);
  const texts = inOrder.map((word) => word.text);
  return (
    <section class="decided" aria-label={text.decidedSoFar}>
      <h3>
        {text.decidedSoFar} {decided.size > 0 && <small>{text.allWillRead(decided.size)}</small>}
      </h3>
      {inOrder.length === 0 ? (
        <p class="empty">{text.nothingDecided}</p>
      ) : (
        <ul class="words">
          {inOrder.map((word, place) => (
            <li
              key={word.index}
              style={{ order: -place, '--reign': reignVar(tintOf(screen.profile, word.reign)) }}
            >
              <strong title={written(word.text)}>
                <WrittenWord text={word.text} short={whatDiffers(word.text, texts)} isAgain />
              </strong>{' '}
              <small>{screen.nameOf(word.author)}</small>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
