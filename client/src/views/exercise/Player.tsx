import { useState } from 'preact/hooks';
import { isolated, runStrings, strings } from '../../strings/index.js';
import type { AnswersDesk } from '../app.js';
import { Button } from '../parts/Button.js';
import { Sentence } from '../parts/Sentence.js';
import { useScreen } from '../screen.js';

/**
 * Shows or asks for the student's name. Each name gets its own variant of a challenge, so that students
 * cannot share solutions.
 */
export function Player({ lab }: { readonly lab: AnswersDesk }) {
  const screen = useScreen();
  const text = runStrings.value.exercises;
  const [name, setName] = useState('');
  if (lab.name !== '')
    return (
      <p class="player">
        <span>
          <Sentence text={text.classOf(isolated(lab.name))} />
        </span>
        <Button kind="quiet" onClick={() => screen.act(() => lab.playAs(''))}>
          {text.otherName}
        </Button>
      </p>
    );
  const begin = (): void => {
    if (name.trim() !== '') screen.act(() => lab.playAs(name));
  };
  // Not a form: a sandboxed frame without `allow-forms` fires no submit event.
  return (
    <div class="player">
      <label>
        {strings.value.front.name}
        <input
          value={name}
          maxLength={60}
          onInput={(event) => setName(event.currentTarget.value)}
          onKeyDown={({ key, isComposing }) => key === 'Enter' && !isComposing && begin()}
        />
      </label>
      <Button off={name.trim() === '' ? text.nameFirst : null} onClick={begin}>
        {text.playAs}
      </Button>
      <span>{text.ownBeginning}</span>
    </div>
  );
}
