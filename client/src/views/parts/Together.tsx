import { computed } from '@preact/signals';
import { queuePaths } from '@quorate/shared/store';
import { useEffect } from 'preact/hooks';
import { runStrings } from '../../strings/index.js';
import { type Place, Queue } from '../model/queue.js';
import { type Screen, useScreen } from '../screen.js';
import { Button } from './Button.js';

type Queues = { readonly attendance: Queue; readonly chalk: Queue };

const queues = new WeakMap<Screen, Queues>();

/**
 * Returns a screen's queues. They are cached per screen, so that its entries survive switching to another
 * view.
 */
function queuesOf(screen: Screen): Queues {
  const known = queues.get(screen);
  if (known !== undefined) return known;
  const { quorate, status } = screen.app;
  const made = {
    attendance: new Queue(quorate, queuePaths.attendance),
    chalk: new Queue(quorate, queuePaths.chalk),
  };
  queues.set(screen, made);
  computed(() => status.value.pace).subscribe(() => {
    for (const queue of Object.values(made)) screen.actInBackground(() => queue.changePace());
  });
  return made;
}

/**
 * Demonstrates two ZooKeeper recipes on the replicated store: an attendance list and a lock. A closed tab's
 * entries expire automatically.
 */
export function Together() {
  const screen = useScreen();
  const text = runStrings.value.together;
  const { attendance, chalk } = queuesOf(screen);
  useFollowed(attendance);
  useFollowed(chalk);
  if (screen.kind !== 'log' || !screen.app.status.value.takesPart) return null;
  return (
    <section class="panel together" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
        <p>{text.hint}</p>
      </header>
      <div class="together-parts">
        <Attendance queue={attendance} />
        <Chalk queue={chalk} />
      </div>
    </section>
  );
}

/**
 * Follows a queue while the cluster view is shown, even if this tab has no entry. Following from every
 * student's screen would add too many log entries.
 */
function useFollowed(queue: Queue): void {
  const screen = useScreen();
  const isHeard = queue.places.value !== null;
  const follows = screen.view.value === 'stage' && screen.kind === 'log' && screen.sendOff() === null;
  useEffect(() => {
    if (follows && !isHeard) screen.actInBackground(() => queue.follow());
  }, [screen, queue, follows, isHeard]);
}

/** Leaves out removed tabs at once: their entries stay in the store until the cluster has expired their sessions. */
function placesOf(screen: Screen, queue: Queue): readonly Place[] | null {
  const removed = screen.app.room.value?.removed ?? [];
  return queue.places.value?.filter(({ owner }) => !removed.some(({ id }) => id === owner)) ?? null;
}

function Attendance({ queue }: { readonly queue: Queue }) {
  const screen = useScreen();
  const text = runStrings.value.together;
  const places = placesOf(screen, queue);
  return (
    <div>
      <Join queue={queue} join={text.here} leave={text.notHere} />
      {places !== null && (
        <>
          <p>{text.present(places.length)}</p>
          <ul class="names">
            {places.map(({ path, owner }) => (
              <li key={path}>{screen.nameOf(owner)}</li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

function Chalk({ queue }: { readonly queue: Queue }) {
  const screen = useScreen();
  const text = runStrings.value.together;
  const places = placesOf(screen, queue);
  const own = queue.own.value;
  const lost = queue.lost.value;
  const hasIt = own !== null && places?.[0]?.path === own.path;
  return (
    <div>
      <Join queue={queue} join={text.wantChalk} leave={hasIt ? text.passOn : text.unqueue} />
      {hasIt && (
        <p class="holds" role="status">
          {text.youHold(own.number)}
        </p>
      )}
      {lost !== null && lost.run === screen.app.status.value.run && (
        <p role="status">{text.youLost(lost.number)}</p>
      )}
      {places !== null && (
        <ol class="queue">
          {places.map(({ path, owner, number }, i) => (
            <li key={path} class={i === 0 ? 'first' : ''}>
              <span class="clip">{screen.nameOf(owner)}</span>
              <small>{i === 0 ? text.holds(number) : text.waits(number)}</small>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}

function Join(props: { readonly queue: Queue; readonly join: string; readonly leave: string }) {
  const screen = useScreen();
  const { queue } = props;
  const own = queue.own.value;
  const act = (): Promise<void> =>
    own === null ? queue.join(screen.self ?? { id: '', name: '' }) : queue.leave();
  return (
    <Button off={screen.sendOff()} onClick={() => screen.act(act)}>
      {own === null ? props.join : props.leave}
    </Button>
  );
}
