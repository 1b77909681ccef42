import { valueText } from '@quorate/shared/store';
import { useEffect, useState } from 'preact/hooks';
import type { Choice } from '../../api/types.js';
import { isolated, runStrings } from '../../strings/index.js';
import { isQuestionPending } from '../ask/pending.js';
import { WrittenWord } from '../cover/WrittenWord.js';
import { written } from '../cover/written.js';
import { holdersIn, tallyIn } from '../model/summaries.js';
import { waitsFor } from '../model/waiting.js';
import { quorumOf } from '../quorum.js';
import { type Said, type Screen, useScreen } from '../screen.js';
import { sayCommitted } from '../stage/say-committed.js';
import { Button } from './Button.js';
import { Check } from './icons.js';
import { ownIsland } from './own-island.js';
import { Sentence } from './Sentence.js';

/**
 * Maximum length of a custom message. Longer ones would be truncated and indistinguishable in the cluster
 * view.
 */
const wordLengthMax = 32;

/** Buttons that submit the preset messages, plus a text field if this tab may type its own. */
export function SayWords() {
  const screen = useScreen();
  useSession(screen);
  const { ready } = screen.words;
  const said = screen.saidShown?.text;
  return (
    <div class="say">
      <div class="say-ready">
        {ready.map((word) => (
          <Button key={word} pressed={word === said} off={screen.sendOff()} onClick={() => screen.say(word)}>
            {written(word)}
          </Button>
        ))}
      </div>
      {screen.mayType && <OwnWord />}
    </div>
  );
}

/**
 * Opens a client session in advance. A minority partition could not open one, so this tab's commands would
 * then never appear in a log.
 */
function useSession(screen: Screen): void {
  const run = screen.kind === 'log' && screen.sendOff() === null ? screen.run : undefined;
  useEffect(() => {
    if (run === undefined) return;
    screen.app.quorate
      .openSession()
      .catch((cause: unknown) => console.warn('Could not open a session in advance; the first command will open it:', cause));
  }, [screen, run]);
}

/** A text field that submits a custom message from this tab's node. */
export function OwnWord() {
  const screen = useScreen();
  const text = runStrings.value.say;
  const [word, setWord] = useState('');
  const off = screen.sendOff();
  return (
    <form
      class="say-own"
      onSubmit={(event) => {
        event.preventDefault();
        if (off !== null || word.trim() === '') return;
        screen.say(word.trim());
        setWord('');
      }}
    >
      <input
        value={word}
        maxLength={wordLengthMax}
        placeholder={text.own}
        aria-label={text.own}
        autocomplete="off"
        onInput={(event) => setWord(event.currentTarget.value)}
      />
      <Button off={off}>{text.at(screen.self?.name ?? runStrings.value.common.you)}</Button>
    </form>
  );
}

/**
 * Shows the status of the last message submitted from this tab. It is always rendered, so that the layout
 * does not shift.
 */
export function Became() {
  const screen = useScreen();
  const said = screen.saidShown;
  const { title, why, isDone } = said === null ? nothingSaid(screen) : becomes(screen, said);
  return (
    <div class="panel became" role="status">
      <p class="became-title">
        <Sentence text={title} /> {isDone && <Check />}
      </p>
      <p class="soft">
        <Sentence text={why} />
      </p>
    </div>
  );
}

/**
 * A one-line version of the message status panel for narrow spaces. It is always rendered, so that the layout
 * does not shift.
 */
export function BecameLine() {
  const screen = useScreen();
  const said = screen.saidShown;
  const { title, why } = said === null ? { title: '', why: '' } : becomes(screen, said);
  return (
    <p class="became-line soft" role="status">
      <Sentence text={`${title} ${why}`} />
    </p>
  );
}

type Becomes = { readonly title: string; readonly why: string; readonly isDone: boolean };

function nothingSaid(screen: Screen): Becomes {
  return { title: '', why: screen.sendOff() ?? runStrings.value.say.hint, isDone: false };
}

/** Describes the outcome of a submitted message, or why it is still waiting. */
export function becomes(screen: Screen, { text: said, outcome }: Said): Becomes {
  const { say: text, propose } = runStrings.value;
  const status = screen.app.status.value;
  const word = isolated(written(said));
  switch (outcome.type) {
    case 'waiting':
      return screen.kind === 'log'
        ? { title: text.waits(word), why: waitsWhy(screen, said), isDone: false }
        : { title: propose.waits(written(said)), why: '', isDone: false };
    case 'error':
      return { title: text.failed(word), why: outcome.message, isDone: false };
    case 'chosen':
      return { title: choiceText(screen, said, outcome.choice), why: text.chosenWhy, isDone: true };
    case 'said': {
      if (screen.kind === 'broadcast') {
        const why = isQuestionPending(screen) ? '' : (text.promises[status.protocol ?? ''] ?? '');
        return { title: text.said(word), why, isDone: false };
      }
      const { voters, needed } = quorumOf(screen);
      // A quorum has stored every committed entry, even if the nodes' latest summaries are older.
      const holders = Math.max(needed, holdersIn(status.nodes, voters, outcome.sequence));
      return { title: text.decided(word), why: sayCommitted(screen, holders), isDone: true };
    }
  }
}

function waitsWhy(screen: Screen, said: string): string {
  const { waitsWhy, noAnswer, answerComes } = runStrings.value.say;
  const last = screen.store.now.value.story.moments.at(-1);
  const isDecided =
    last?.kind === 'decided' && last.word.author === screen.self?.id && last.word.text === said;
  if (isDecided && screen.app.status.value.stoppedAt === 'commit') return answerComes;
  const { voters, needed } = quorumOf(screen);
  const waits = waitsFor(screen.app.status.value, screen.tabs);
  return waits === 'on-its-way' ? noAnswer(needed, voters.length) : waitsWhy[waits];
}

/** Describes the chosen value and its proposer to a user who proposed `own`. */
function choiceText(screen: Screen, own: string, choice: Choice): string {
  const text = runStrings.value.propose;
  const value = valueText(choice.value);
  if (choice.by === screen.self?.id) return text.own(written(value));
  const by = isolated(screen.nameOf(choice.by));
  return value === own ? text.same(written(value), by) : text.another(written(own), written(value), by);
}

/** Lists the committed messages, each with the number of users whose latest message it is. */
export function DecidedSoFar() {
  const screen = useScreen();
  const { say } = runStrings.value;
  const { nodes, voters } = screen.app.status.value;
  // During a partition, use only the summaries from this tab's side.
  const own = ownIsland(screen)?.nodes ?? Object.keys(nodes);
  // Any tab can be an observer and report any tally, so only voters count.
  const reports = Object.entries(nodes).filter(([id]) => own.includes(id) && voters.includes(id));
  const isRunning = (node: string): boolean =>
    screen.tabs.some(({ id, presence, lab }) => id === node && presence === 'here' && lab !== 'crashed');
  const told = tallyIn(Object.fromEntries(reports), isRunning);
  const tally = told?.tally ?? [];
  return (
    <section class="panel so-far" aria-label={say.lastWords}>
      <h2>{say.lastWords}</h2>
      {told !== null && tally.length > 0 && (
        <p class="soft">
          <Sentence text={say.toldBy(isolated(screen.nameOf(told.teller)))} />
        </p>
      )}
      {tally.length === 0 && <p class="soft">{say.nothing}</p>}
      <ul>
        {tally.map(([word, count]) => (
          <li key={word}>
            <strong>
              <WrittenWord text={word} />
            </strong>{' '}
            {count}
          </li>
        ))}
      </ul>
    </section>
  );
}
