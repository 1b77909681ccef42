import { useEffect, useState } from 'preact/hooks';
import { runStrings, strings, timeOfDay } from '../../strings/index.js';
import type { App, SetHomework as Homework, SavedHome } from '../app.js';
import { goalText } from '../exercise/Homework.js';
import { useScreen } from '../screen.js';
import { Button } from './Button.js';
import { copyText } from './copy-text.js';
import { Sentence } from './Sentence.js';
import { SetHomework } from './SetHomework.js';
import { useBriefly } from './useBriefly.js';

/** While all stands still: the way to a page of one's own that goes on from there. */
export function TakeHomeButton() {
  const screen = useScreen();
  return screen.isOn && screen.app.status.value.paused && mayTake(screen.app) ? <OpenButton /> : null;
}

/** The same on a phone, which says who one is there. It stays when the class goes on. */
export function TakeHomeLine() {
  const { app } = useScreen();
  const { home: text, animals } = runStrings.value;
  // Read first: nothing else tells of a new time that all stands still.
  const { paused } = app.status.value;
  const last = app.stills().at(-1);
  if (last === undefined || !mayTake(app)) return null;
  if (!paused) return <OpenButton />;
  return (
    <>
      <OpenButton />
      <p class="take-home-line">
        <strong>{text.youAre(last.ownAnimal(animals))}</strong> {text.stays}
      </p>
    </>
  );
}

/** What is left of a room that has ended: nobody has to ask for it. */
export function TakeHomeAtEnd() {
  const { app, isHost } = useScreen();
  // A node that comes back learns a moment later that its run stands still.
  const isThere = app.status.value.paused || app.stills().length > 0;
  if (!isThere || !mayTake(app)) return null;
  return (
    <section class="panel take-home-at-end">
      <TakeHome />
      {isHost && <p class="soft">{runStrings.value.home.stayOpen}</p>}
    </section>
  );
}

function mayTake({ watching, takeHome }: App): boolean {
  return !watching && takeHome !== null;
}

function OpenButton() {
  const screen = useScreen();
  const text = runStrings.value.home;
  return (
    <Button
      kind="quiet"
      title={text.openTitle}
      onClick={() => {
        screen.overlay.value = 'home';
      }}
    >
      {text.open}
    </Button>
  );
}

/** What such a page is, and once all nodes have told what they hold, the page. */
export function TakeHome() {
  const screen = useScreen();
  const { app, mayManage } = screen;
  const text = runStrings.value.home;
  const [saved, setSaved] = useState<SavedHome | null>(null);
  const [why, setWhy] = useState<string | null>(null);
  const [homework, setHomework] = useState<Homework | null>(null);
  const [still, setStill] = useState<string | null>(null);
  const [tries, setTries] = useState(0);
  const stills = app.stills();
  const last = app.status.value.paused ? undefined : stills.at(-1);
  const earlier = mayManage ? stills.slice(0, -1) : [];
  useEffect(() => {
    const { home, animals } = runStrings.peek();
    let isWanted = true;
    setSaved(null);
    setWhy(null);
    app.takeHome?.({ ...home, animals }, { homework, still }).then(
      (made) => isWanted && setSaved(made),
      (cause: unknown) => isWanted && setWhy(cause instanceof Error ? cause.message : String(cause)),
    );
    return () => {
      isWanted = false;
    };
  }, [app, homework, still, tries]);
  return (
    <div class="take-home">
      <h2>{text.title}</h2>
      <p>{last === undefined ? text.what : text.whatLast(timeOfDay(last.sinceMs))}</p>
      {earlier.length > 0 && (
        <label>
          {text.whichMoment}
          <select
            class="button"
            value={still ?? ''}
            onChange={({ currentTarget: { value } }) => setStill(value === '' ? null : value)}
          >
            <option value="">{text.thisMoment}</option>
            {earlier.toReversed().map(({ key, sinceMs }) => (
              <option key={key} value={key}>
                {timeOfDay(sinceMs, 'medium')}
              </option>
            ))}
          </select>
        </label>
      )}
      {why !== null && (
        <>
          <p class="trouble" role="alert">
            {why}
          </p>
          <div class="buttons">
            <Button onClick={() => setTries(tries + 1)}>{strings.value.problem.retry}</Button>
          </div>
        </>
      )}
      {saved === null && why === null && <p role="status">{text.working}</p>}
      {saved !== null && (
        <>
          {homework === null ? (
            <p>
              <strong class="you-are">{text.youAre(saved.name)}</strong> {text.names} {text.stays}
            </p>
          ) : (
            <p>
              {text.homework}: <Sentence text={goalText(homework.goal, screen)} />
            </p>
          )}
          {saved.away.length > 0 && <p class="why">{text.away(saved.away.join(', '))}</p>}
          <div class="buttons">
            <a class="button main" href={saved.file} download={saved.fileName}>
              {text.save}
            </a>
            {saved.link !== null && (
              <a class="button" href={saved.link} target="_blank" rel="noreferrer">
                {text.link}
              </a>
            )}
            {saved.link !== null && <CopyLink link={saved.link} />}
          </div>
          {mayManage && still === null && <SetHomework set={setHomework} />}
        </>
      )}
    </div>
  );
}

function CopyLink({ link }: { readonly link: string }) {
  const screen = useScreen();
  const [said, setSaid] = useBriefly();
  return (
    <Button
      onClick={() =>
        screen.act(async () => {
          await copyText(link);
          setSaid(strings.peek().common.copied);
        })
      }
    >
      {said ?? runStrings.value.home.copyLink}
    </Button>
  );
}
