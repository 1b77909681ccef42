import { useState } from 'preact/hooks';
import { runStrings, strings } from '../../strings/index.js';
import type { AnswersDesk } from '../app.js';
import { Button } from '../parts/Button.js';
import { CopyField } from '../parts/CopyField.js';
import { copyText } from '../parts/copy-text.js';
import { useBriefly } from '../parts/useBriefly.js';
import { useScreen } from '../screen.js';
import { Player } from './Player.js';

/**
 * Lets a student copy their moves and an explanation to send to the teacher. The student must enter a name
 * first.
 */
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
  const [hasFailed, setFailed] = useState(false);
  const off = why.trim() === '' ? text.handInFirst : null;
  const copy = async (): Promise<void> => {
    const isCopied = await copyText(lab.handIn(why));
    setFailed(!isCopied);
    setSaid(isCopied ? strings.peek().common.copied : null);
  };
  // Not a form: a sandboxed frame without `allow-forms` fires no submit event.
  return (
    <div class="hand-in-line">
      <label>
        {text.why}
        <textarea
          rows={2}
          maxLength={400}
          value={why}
          onInput={(event) => setWhy(event.currentTarget.value)}
        />
      </label>
      <Button off={off} onClick={() => screen.act(copy)}>
        {said ?? text.copy}
      </Button>
      {off === null && <CopyField label={text.line} text={lab.handIn(why)} hasFailed={hasFailed} />}
    </div>
  );
}
