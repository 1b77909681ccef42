import type { ReadonlySignal } from '@preact/signals';
import { type ComponentChildren, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Cluster } from '../cluster/cluster.js';
import type { RoomSignals } from '../room/index.js';
import { CommandStore } from './commands.js';
import type { RoomConnection } from './connection.js';
import { NavigationStore } from './navigation.js';
import { Roster } from './roster.js';
import { SelectionStore } from './selection.js';
import { TimelineStore } from './timeline.js';
import { loadedReducers, type TraceReducers, ViewStore } from './view-store.js';

type AllStores = {
  readonly cluster: Cluster;
  /** The room whose tabs form the cluster, or null if there is none, as in a recording. */
  readonly room: RoomSignals | null;
  /** This tab's connection to a room that other devices can join, or null on a standalone page. */
  readonly connection: RoomConnection | null;
  readonly viewStore: ViewStore;
  readonly roster: Roster;
  readonly commands: CommandStore;
  readonly navigation: NavigationStore;
  readonly selection: SelectionStore;
  readonly timeline: TimelineStore;
};

/**
 * The named stores, or by default all of them. A function that needs several lists them in its parameter's
 * type, such as `Stores<'cluster' | 'roster'>`. A component calls each store's hook.
 */
export type Stores<Name extends keyof AllStores = keyof AllStores> = Pick<AllStores, Name>;

/** Creates the UI state for one cluster. */
export function createStores(
  { cluster, room, connection }: Stores<'cluster' | 'room' | 'connection'>,
  reducers: ReadonlySignal<TraceReducers | null> = loadedReducers,
): Stores {
  const viewStore = new ViewStore(cluster, room, reducers);
  const roster = new Roster(cluster, room, viewStore);
  const commands = new CommandStore(cluster, room, viewStore, roster);
  const navigation = new NavigationStore(cluster, room);
  const selection = new SelectionStore(cluster, room, viewStore, roster, navigation);
  const timeline = new TimelineStore(cluster, room, viewStore, commands);
  return { cluster, room, connection, viewStore, roster, commands, navigation, selection, timeline };
}

/** Returns the provider of a new context, and a hook that reads it and throws outside that provider. */
function createStoreContext<Name extends keyof AllStores>(name: Name) {
  const context = createContext<AllStores[Name] | undefined>(undefined);
  const useStore = (): AllStores[Name] => {
    const store = useContext(context);
    if (store === undefined) throw new Error(`No StoresProvider supplies the ${name}.`);
    return store;
  };
  return [context.Provider, useStore] as const;
}

const [ClusterProvider, useCluster] = createStoreContext('cluster');
const [RoomProvider, useRoom] = createStoreContext('room');
const [ConnectionProvider, useConnection] = createStoreContext('connection');
const [ViewStoreProvider, useViewStore] = createStoreContext('viewStore');
const [RosterProvider, useRoster] = createStoreContext('roster');
const [CommandsProvider, useCommands] = createStoreContext('commands');
const [NavigationProvider, useNavigation] = createStoreContext('navigation');
const [SelectionProvider, useSelection] = createStoreContext('selection');
const [TimelineProvider, useTimeline] = createStoreContext('timeline');

export {
  useCluster,
  useCommands,
  useConnection,
  useNavigation,
  useRoom,
  useRoster,
  useSelection,
  useTimeline,
  useViewStore,
};

/** Makes each store available to its hook. */
export function StoresProvider(props: { readonly stores: Stores; readonly children: ComponentChildren }) {
  const { stores } = props;
  return (
    <ClusterProvider value={stores.cluster}>
      <RoomProvider value={stores.room}>
        <ConnectionProvider value={stores.connection}>
          <ViewStoreProvider value={stores.viewStore}>
            <RosterProvider value={stores.roster}>
              <CommandsProvider value={stores.commands}>
                <NavigationProvider value={stores.navigation}>
                  <SelectionProvider value={stores.selection}>
                    <TimelineProvider value={stores.timeline}>{props.children}</TimelineProvider>
                  </SelectionProvider>
                </NavigationProvider>
              </CommandsProvider>
            </RosterProvider>
          </ViewStoreProvider>
        </ConnectionProvider>
      </RoomProvider>
    </ClusterProvider>
  );
}

/** Returns all stores, for code that passes them on to slots and actions. */
export function useStores(): Stores {
  return {
    cluster: useCluster(),
    room: useRoom(),
    connection: useConnection(),
    viewStore: useViewStore(),
    roster: useRoster(),
    commands: useCommands(),
    navigation: useNavigation(),
    selection: useSelection(),
    timeline: useTimeline(),
  };
}
