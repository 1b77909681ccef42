import { computed } from '@preact/signals';
import { reservedQueuePaths } from '@quorate/shared/store';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import * as v from 'valibot';
import type { ClientApi } from '../../api/types.js';
import { getProtocolKind } from '../../cluster/cluster.js';
import type { RoomSignals } from '../../room/index.js';
import { type Stores, useRoster, useStores } from '../../stores/index.js';
import { getRoomInfo } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { DistributedQueue, type QueueEntry } from './queue.js';
import { coordinationText } from './text.js';
import './coordination.css';

type Queues = { readonly attendance: DistributedQueue; readonly lock: DistributedQueue };

const queues = new WeakMap<ClientApi, Queues>();

/**
 * Returns the two replicated queues that implement this panel's attendance list and distributed lock.
 * They are cached, so that this tab keeps its place in them when the user switches to another view.
 */
function queuesOf({ cluster, commands, roster }: Stores<'cluster' | 'commands' | 'roster'>): Queues {
  const client = commands.client();
  const known = queues.get(client);
  if (known !== undefined) return known;
  const { status } = cluster;
  const restoredNode = cluster.rewind === null ? null : (roster.self?.id ?? null);
  const made = {
    attendance: new DistributedQueue(client, reservedQueuePaths.attendance, restoredNode),
    lock: new DistributedQueue(client, reservedQueuePaths.lock, restoredNode),
  };
  queues.set(client, made);
  computed(() => status.value.speed).subscribe(() => {
    for (const queue of Object.values(made)) commands.actInBackground(() => queue.onSpeedChange());
  });
  return made;
}

/**
 * Demonstrates two ZooKeeper recipes on the replicated store: an attendance list and a lock. A closed tab's
 * entries expire automatically.
 */
export function CoordinationPanel() {
  const { self } = useRoster();
  return self === undefined ? null : <Recipes key={self.id} />;
}

function Recipes() {
  const stores = useStores();
  const { cluster } = stores;
  const { attendance, lock } = queuesOf(stores);
  useFollowed(attendance);
  useFollowed(lock);
  if (getProtocolKind(cluster) !== 'log' || !cluster.status.value.isMember) return null;
  return (
    <Layout>
      <Attendance queue={attendance} />
      <LockQueue queue={lock} />
    </Layout>
  );
}

function Layout({ children }: { readonly children: ComponentChildren }) {
  const text = coordinationText.value;
  return (
    <section class="panel coordination" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
        <p>{text.hint}</p>
      </header>
      <div class="coordination-parts">{children}</div>
    </section>
  );
}

const TicketsSchema = v.array(v.object({ owner: v.string(), number: v.number() }));
const ProjectedQueuesSchema = v.object({ attendance: TicketsSchema, lock: TicketsSchema });
type Tickets = Readonly<v.InferOutput<typeof TicketsSchema>>;
/** Maximum number of entries of each queue that are sent to the projector. */
const maxProjected = { attendance: 128, lock: 6 };

/** Returns the queues for the projector, which runs no node and so cannot read the store itself. */
export function getProjectedQueues(stores: Stores): v.InferOutput<typeof ProjectedQueuesSchema> {
  const list = (name: keyof Queues) =>
    (visibleEntriesOf(stores.room, queuesOf(stores)[name]) ?? [])
      .slice(0, maxProjected[name])
      .map(({ owner, number }) => ({ owner, number }));
  return { attendance: list('attendance'), lock: list('lock') };
}

export function ProjectedQueues({ data }: { readonly data: unknown }) {
  if (!v.is(ProjectedQueuesSchema, data)) return null;
  return (
    <Layout>
      <div>
        {data.lock.length === 0 && <p>{coordinationText.value.lockIsFree}</p>}
        <LockHolders entries={data.lock} />
      </div>
      <div>
        <Attendees entries={data.attendance} />
      </div>
    </Layout>
  );
}

/**
 * Keeps a replicated queue up to date even if this tab has no entry in it.
 * Only the cluster view does this, because watches from every student's screen would add too many log
 * entries.
 */
function useFollowed(queue: DistributedQueue): void {
  const { cluster, commands, navigation } = useStores();
  const isLoaded = queue.entries.value !== null;
  const follows =
    navigation.view.value === 'cluster' &&
    getProtocolKind(cluster) === 'log' &&
    commands.sendDisabledReason() === null;
  useEffect(() => {
    if (follows && !isLoaded) commands.actInBackground(() => queue.follow());
  }, [cluster, queue, follows, isLoaded]);
}

/**
 * Returns a queue's entries without those of tabs that were removed from the room. Such entries stay in the
 * store until their sessions expire.
 */
function visibleEntriesOf(room: RoomSignals | null, queue: DistributedQueue): readonly QueueEntry[] | null {
  const removed = getRoomInfo(room)?.removed ?? [];
  return queue.entries.value?.filter(({ owner }) => !removed.some(({ id }) => id === owner)) ?? null;
}

function Attendance({ queue }: { readonly queue: DistributedQueue }) {
  const { room } = useStores();
  const text = coordinationText.value;
  const entries = visibleEntriesOf(room, queue);
  return (
    <div>
      <Join queue={queue} join={text.checkIn} leave={text.checkOut} />
      {entries !== null && <Attendees entries={entries} />}
    </div>
  );
}

function Attendees({ entries }: { readonly entries: Tickets }) {
  const roster = useRoster();
  return (
    <>
      <p>{coordinationText.value.present(entries.length)}</p>
      <ul class="names">
        {entries.map(({ owner, number }) => (
          <li key={number}>{roster.nameOf(owner)}</li>
        ))}
      </ul>
    </>
  );
}

function LockQueue({ queue }: { readonly queue: DistributedQueue }) {
  const { cluster, room } = useStores();
  const text = coordinationText.value;
  const entries = visibleEntriesOf(room, queue);
  const own = queue.own.value;
  const lost = queue.lost.value;
  const holdsLock = own !== null && entries?.[0]?.path === own.path;
  return (
    <div>
      <Join queue={queue} join={text.requestLock} leave={holdsLock ? text.releaseLock : text.unqueue} />
      {holdsLock && (
        <p class="lock-holder" role="status">
          {text.youHold(own.number)}
        </p>
      )}
      {lost !== null && lost.run === cluster.status.value.run && (
        <p role="status">{text.youLost(lost.number)}</p>
      )}
      {entries !== null && <LockHolders entries={entries} />}
    </div>
  );
}

/** Lists the tab that holds the lock, followed by those that wait for it. */
function LockHolders({ entries }: { readonly entries: Tickets }) {
  const roster = useRoster();
  const text = coordinationText.value;
  return (
    <ol class="queue">
      {entries.map(({ owner, number }, i) => (
        <li key={number} class={i === 0 ? 'first' : ''}>
          <span class="clip">{roster.nameOf(owner)}</span>
          <small>{i === 0 ? text.holds(number) : text.waits(number)}</small>
        </li>
      ))}
    </ol>
  );
}

function Join(props: { readonly queue: DistributedQueue; readonly join: string; readonly leave: string }) {
  const { roster, commands } = useStores();
  const { queue } = props;
  const own = queue.own.value;
  const act = (): Promise<void> =>
    own === null ? queue.join(roster.self ?? { id: '', name: '' }) : queue.leave();
  return (
    <Button disabledReason={commands.sendDisabledReason()} onClick={() => commands.act(act)}>
      {own === null ? props.join : props.leave}
    </Button>
  );
}
