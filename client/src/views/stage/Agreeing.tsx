import type { Agreeing } from '../../story/index.js';
import { runStrings } from '../../strings/index.js';
import { WrittenWord } from '../cover/WrittenWord.js';
import { written } from '../cover/written.js';
import { QuorumBar } from '../parts/QuorumBar.js';
import { tintOf } from '../protocols.js';
import { quorumOf } from '../quorum.js';
import { useScreen } from '../screen.js';
import { reignVar } from '../theme.js';

/** Lists the PBFT commands that have not been executed yet, each with a bar that counts its prepares. */
export function AgreeingOn(props: { readonly words: readonly Agreeing[] }) {
  const screen = useScreen();
  const { needed } = quorumOf(screen);
  return (
    <ol class="agreeing">
      {props.words.map(({ word, reign, agree }) => (
        <li
          key={`${word.author} ${word.request}`}
          class="word open"
          title={written(word.text)}
          style={{ '--reign': reignVar(tintOf(screen.profile, reign)) }}
        >
          <strong class="clip">
            <WrittenWord text={word.text} />
          </strong>
          <small class="clip author">{screen.nameOf(word.author)}</small>
          <QuorumBar count={agree} of={needed} />
          <small>{runStrings.value.story.agree(Math.min(agree, needed), needed)}</small>
        </li>
      ))}
    </ol>
  );
}
