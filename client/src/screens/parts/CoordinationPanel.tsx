import { computed } from '@preact/signals';
import { reservedQueuePaths } from '@quorate/shared/store';
import { useEffect } from 'preact/hooks';
import { DistributedQueue, type QueueEntry } from '../../model/commands/queue.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { type Screen, useScreen } from '../screen.js';

type Queues = { readonly attendance: DistributedQueue; readonly lock: DistributedQueue };

const queues = new WeakMap<Screen, Queues>();

/**
 * Returns the two replicated queues that implement this panel's attendance list and distributed lock.
 * They are cached, so that this tab keeps its place in them when the user switches to another view.
 */
function queuesOf(screen: Screen): Queues {
  const known = queues.get(screen);
  if (known !== undefined) return known;
  const { quorate, status } = screen.app;
  const made = {
    attendance: new DistributedQueue(quorate, reservedQueuePaths.attendance),
    lock: new DistributedQueue(quorate, reservedQueuePaths.lock),
  };
  queues.set(screen, made);
  computed(() => status.value.pace).subscribe(() => {
    for (const queue of Object.values(made)) screen.actInBackground(() => queue.onSpeedChange());
  });
  return made;
}

/**
 * Demonstrates two ZooKeeper recipes on the replicated store: an attendance list and a lock. A closed tab's
 * entries expire automatically.
 */
export function CoordinationPanel() {
  const screen = useScreen();
  const text = runStrings.value.coordination;
  const { attendance, lock } = queuesOf(screen);
  useFollowed(attendance);
  useFollowed(lock);
  if (screen.kind !== 'log' || !screen.app.status.value.isMember) return null;
  return (
    <section class="panel coordination" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
        <p>{text.hint}</p>
      </header>
      <div class="coordination-parts">
        <Attendance queue={attendance} />
        <LockQueue queue={lock} />
      </div>
    </section>
  );
}

/**
 * Keeps a replicated queue up to date even if this tab has no entry in it.
 * Only the cluster view does this, because watches from every student's screen would add too many log
 * entries.
 */
function useFollowed(queue: DistributedQueue): void {
  const screen = useScreen();
  const isLoaded = queue.entries.value !== null;
  const follows =
    screen.view.value === 'cluster' && screen.kind === 'log' && screen.sendDisabledReason() === null;
  useEffect(() => {
    if (follows && !isLoaded) screen.actInBackground(() => queue.follow());
  }, [screen, queue, follows, isLoaded]);
}

/**
 * Returns a queue's entries without those of tabs that were removed from the room. Such entries stay in the
 * store until their sessions expire.
 */
function visibleEntriesOf(screen: Screen, queue: DistributedQueue): readonly QueueEntry[] | null {
  const removed = screen.app.room.value?.removed ?? [];
  return queue.entries.value?.filter(({ owner }) => !removed.some(({ id }) => id === owner)) ?? null;
}

function Attendance({ queue }: { readonly queue: DistributedQueue }) {
  const screen = useScreen();
  const text = runStrings.value.coordination;
  const entries = visibleEntriesOf(screen, queue);
  return (
    <div>
      <Join queue={queue} join={text.checkIn} leave={text.checkOut} />
      {entries !== null && (
        <>
          <p>{text.present(entries.length)}</p>
          <ul class="names">
            {entries.map(({ path, owner }) => (
              <li key={path}>{screen.nameOf(owner)}</li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

function LockQueue({ queue }: { readonly queue: DistributedQueue }) {
  const screen = useScreen();
  const text = runStrings.value.coordination;
  const entries = visibleEntriesOf(screen, queue);
  const own = queue.own.value;
  const lost = queue.lost.value;
  const holdsLock = own !== null && entries?.[0]?.path === own.path;
  return (
    <div>
      <Join queue={queue} join={text.requestLock} leave={holdsLock ? text.releaseLock : text.unqueue} />
      {holdsLock && (
        <p class="holds" role="status">
          {text.youHold(own.number)}
        </p>
      )}
      {lost !== null && lost.run === screen.app.status.value.run && (
        <p role="status">{text.youLost(lost.number)}</p>
      )}
      {entries !== null && (
        <ol class="queue">
          {entries.map(({ path, owner, number }, i) => (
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

function Join(props: { readonly queue: DistributedQueue; readonly join: string; readonly leave: string }) {
  const screen = useScreen();
  const { queue } = props;
  const own = queue.own.value;
  const act = (): Promise<void> =>
    own === null ? queue.join(screen.self ?? { id: '', name: '' }) : queue.leave();
  return (
    <Button disabledReason={screen.sendDisabledReason()} onClick={() => screen.act(act)}>
      {own === null ? props.join : props.leave}
    </Button>
  );
}
