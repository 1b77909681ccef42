import { useState } from 'preact/hooks';
import { type Goal, goalsFrom } from '../../story/index.js';
import { pieces, runStrings } from '../../strings/index.js';
import type { SetHomework as Homework } from '../app.js';
import { goalText } from '../exercise/Homework.js';
import { isThere } from '../model/waiting.js';
import { type Screen, useScreen } from '../screen.js';
import { Button } from './Button.js';

const noteLengthMax = 400;

/** For teachers: what everybody is to bring about from this moment on. */
export function SetHomework({ set }: { readonly set: (homework: Homework) => void }) {
  const screen = useScreen();
  const text = runStrings.value.home;
  const [chosen, choose] = useState(0);
  const [note, setNote] = useState('');
  const goals = goalsOf(screen);
  const goal = goals[chosen];
  if (goal === undefined) return null;
  return (
    <details>
      <summary>{text.set}</summary>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          set({ goal, note: note.trim() });
        }}
      >
        <p>{text.setHow}</p>
        <label>
          {text.setWhat}
          <select
            class="button"
            value={chosen}
            onChange={({ currentTarget }) => choose(Number(currentTarget.value))}
          >
            {goals.map((each, i) => (
              <option key={i} value={i}>
                {pieces(goalText(each, screen))
                  .map((piece) => piece.text)
                  .join('')}
              </option>
            ))}
          </select>
        </label>
        <label>
          {text.note}
          <input
            value={note}
            maxLength={noteLengthMax}
            onInput={({ currentTarget }) => setNote(currentTarget.value)}
          />
        </label>
        <Button>{text.set}</Button>
      </form>
    </details>
  );
}

function goalsOf(screen: Screen): readonly Goal[] {
  // Only who leads, or is voted for, gives words their places.
  if (screen.kind !== 'log') return [];
  return goalsFrom(screen.store.now.value.story, {
    ...screen.app.status.value,
    isThere: (node) => screen.tabs.some((tab) => tab.id === node && isThere(tab)),
  });
}
