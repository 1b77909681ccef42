import { homeText } from '../../../screens/home/text.js';
import { Button } from '../../../ui/Button.js';
import { networkCheckText } from './text.js';
import '../../../screens/home/home.css';

/** The start page of the network check, which offers to join a check by code or to host a new one. */
export function NetworkCheckStartPage() {
  const { title, what, entry } = networkCheckText.value;
  const { codeHint } = homeText.value;
  return (
    <main class="home">
      <h1>{title}</h1>
      <p class="intro">{what}</p>
      <div class="entry-forms">
        <form class="panel entry-form">
          <h2>{entry.phoneTitle}</h2>
          <p class="muted">{entry.phoneText}</p>
          <label for="check-code">{entry.code}</label>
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
          <Button kind="main">{entry.phoneButton}</Button>
        </form>
        <section class="panel entry-form">
          <h2>{entry.hostTitle}</h2>
          <p class="muted">{entry.hostText}</p>
          <a class="button" href="?host=1">
            {entry.hostButton}
          </a>
        </section>
      </div>
    </main>
  );
}
