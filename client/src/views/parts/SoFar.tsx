import { useEffect } from 'preact/hooks';
import { soFar } from '../../story/index.js';
import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { sayMoment } from '../stage/say-moment.js';
import { Button } from './Button.js';
import { Sentence } from './Sentence.js';

/** Shows a late joiner a one-time recap of the run. It is hidden while a poll is on screen. */
export function SoFar() {
  const screen = useScreen();
  const { missed } = screen;
  return missed.value !== null && screen.isLate && !screen.isAsked ? (
    <Headlines cameMs={missed.value.cameMs} />
  ) : null;
}

function Headlines(props: { readonly cameMs: number }) {
  const screen = useScreen();
  const text = runStrings.value.story;
  const moments = soFar(screen.store.now.value.story, props.cameMs);
  const seen = (): void => {
    screen.missed.value = null;
  };
  useEffect(() => {
    // Any click dismisses the recap, even before it has content.
    document.addEventListener('click', seen);
    return () => document.removeEventListener('click', seen);
  }, [screen]);
  if (moments.length === 0) return null;
  return (
    <section class="question late" aria-label={text.soFar}>
      <h2>{text.soFar}</h2>
      <ol>
        {moments.map((moment) => (
          <li key={moment.kind}>
            <Sentence text={sayMoment(screen, moment)} />
          </li>
        ))}
      </ol>
      <Button kind="main" onClick={seen}>
        {text.gotIt}
      </Button>
    </section>
  );
}
