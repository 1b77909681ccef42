import { useState } from 'preact/hooks';
import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';

/**
 * Shows whether the user's node is Byzantine while the button is held down. Every student has this button, so
 * its presence reveals nothing.
 */
export function Secret() {
  const screen = useScreen();
  const text = runStrings.value.lies;
  const [isHeld, setHeld] = useState(false);
  const [hold, release] = [() => setHeld(true), () => setHeld(false)];
  const ways = (screen.app.room.value?.liars ?? [])
    .filter(({ node, ended }) => node === screen.self?.id && !ended)
    .map(({ strategy }) => text.strategies[strategy].name);
  const secret = ways.length === 0 ? text.youAreHonest : text.youLie(ways.join(', '));
  return (
    <button
      type="button"
      class="button secret"
      onPointerDown={hold}
      onPointerUp={release}
      onPointerLeave={release}
      onPointerCancel={release}
      onKeyDown={({ key }) => key === 'Enter' && hold()}
      onKeyUp={release}
      onBlur={release}
    >
      {isHeld ? secret : text.holdToRead}
    </button>
  );
}
