import { useState } from 'preact/hooks';
import { runStrings, strings } from '../../strings/index.js';
import type { AnswersDesk } from '../app.js';
import { Button } from '../parts/Button.js';
import { copyText } from '../parts/copy-text.js';
import { useBriefly } from '../parts/useBriefly.js';
import { useScreen } from '../screen.js';
import { Player } from './Player.js';

/** For a teacher who wants to know: what was done, and why it worked. Whose class it was has to be known first. */
export function HandIn({ lab }: { readonly lab: AnswersDesk }) {
  const text = runStrings.value.exercises;
  return (
    <details class="hand-in">
      <summary>{text.handIn}</summary>
      {lab.name === '' ? (
        <>
          <p>{text.ownFirst}</p>
          <Player lab={lab} />
        </>
      ) : (
        <Why lab={lab} />
      )}
    </details>
  );
}

function Why({ lab }: { readonly lab: AnswersDesk }) {
  const screen = useScreen();
  const text = runStrings.value.exercises;
  const [why, setWhy] = useState('');
  const [said, setSaid] = useBriefly();
  const off = why.trim() === '' ? text.handInFirst : null;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (off !== null) return;
        screen.act(async () => {
          await copyText(lab.handIn(why));
          setSaid(strings.peek().common.copied);
        });
      }}
    >
      <label>
        {text.why}
        <textarea
          rows={2}
          maxLength={400}
          value={why}
          onInput={(event) => setWhy(event.currentTarget.value)}
        />
      </label>
      <Button off={off}>{said ?? text.copy}</Button>
    </form>
  );
}
