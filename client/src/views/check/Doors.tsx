import { checkStrings, strings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';

/** The start page of the network check, which offers to join a check by code or to host a new one. */
export function Doors() {
  const { title, what, doors } = checkStrings.value;
  const { codeHint } = strings.value.front;
  return (
    <main class="front">
      <h1>{title}</h1>
      <p class="what">{what}</p>
      <div class="doors">
        <form class="panel door">
          <h2>{doors.phoneTitle}</h2>
          <p class="soft">{doors.phoneText}</p>
          <label for="check-code">{doors.code}</label>
          <input
            id="check-code"
            name="room"
            class="mono"
            placeholder={codeHint}
            required
            autocomplete="off"
            autocapitalize="off"
            spellcheck={false}
          />
          <Button kind="main">{doors.phoneButton}</Button>
        </form>
        <section class="panel door">
          <h2>{doors.hostTitle}</h2>
          <p class="soft">{doors.hostText}</p>
          <a class="button" href="?host=1">
            {doors.hostButton}
          </a>
        </section>
      </div>
    </main>
  );
}
