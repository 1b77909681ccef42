import { useState } from 'preact/hooks';
import type { QuestionInput } from '../../api/types.js';
import { questionsFor } from '../../story/index.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';
import { Sentence } from '../parts/Sentence.js';
import { useScreen } from '../screen.js';
import { letterOf, wordsOfQuestion } from './question-words.js';
import { sceneOf } from './scene.js';

/** Maximum number of choices in a custom poll. */
const choicesMax = 6;

/**
 * Creates a warm-up poll for before the first run. It checks that every phone works and that the back row can
 * read the projector.
 */
function warmUp(choices: readonly string[]): QuestionInput {
  const word = choices[Math.floor(Math.random() * choices.length)] ?? '';
  return { topic: 'warm-up', about: [word], choices };
}

/** A form that lists the applicable built-in polls and lets the host write a custom one. */
export function AskOwn() {
  const screen = useScreen();
  const text = runStrings.value.questions;
  const [about, setAbout] = useState('');
  const [choices, setChoices] = useState<readonly string[]>(['', '']);
  const given = choices.map((choice) => choice.trim()).filter((choice) => choice !== '');
  const isWhole = about.trim() !== '' && given.length >= 2;
  const ask = (question: Parameters<typeof screen.app.quorate.questions.ask>[0]): void => {
    screen.overlay.value = null;
    screen.act(() => screen.app.quorate.questions.ask(question));
  };
  return (
    <form
      class="ask-own"
      onSubmit={(event) => {
        event.preventDefault();
        if (isWhole) ask({ topic: 'own', about: [about.trim()], choices: given });
      }}
    >
      <h2>{text.put}</h2>
      <ul class="ready">
        {!screen.isOn && (
          <li>
            <Button onClick={() => ask(warmUp(screen.words.ready))}>
              {wordsOfQuestion(screen, warmUp(screen.words.ready)).ask}
            </Button>
          </li>
        )}
        {questionsFor(sceneOf(screen)).map((question) => (
          <li key={question.topic}>
            <Button onClick={() => ask(question)}>
              <Sentence text={wordsOfQuestion(screen, question).ask} />
            </Button>
          </li>
        ))}
      </ul>
      <label>
        {text.ownQuestion}
        <input value={about} maxLength={200} onInput={(event) => setAbout(event.currentTarget.value)} />
      </label>
      {choices.map((choice, i) => (
        <label key={letterOf(i)}>
          {text.ownChoice(letterOf(i))}
          <input
            value={choice}
            maxLength={80}
            onInput={(event) =>
              setChoices(choices.map((each, place) => (place === i ? event.currentTarget.value : each)))
            }
          />
        </label>
      ))}
      <div class="buttons">
        {choices.length < choicesMax && (
          <Button kind="quiet" onClick={() => setChoices([...choices, ''])}>
            {text.ownMore}
          </Button>
        )}
        <Button kind="main" off={isWhole ? null : text.ownMissing}>
          {text.put}
        </Button>
      </div>
    </form>
  );
}
