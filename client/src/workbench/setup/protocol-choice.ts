import { signal } from '@preact/signals';
import { defaultProtocolName, getFreeClusterOptions } from '@quorate/shared/manifest';
import type { Json } from '../../api/types.js';
import type { RoomSignals } from '../../room/index.js';
import type { Stores } from '../stores/index.js';
import { getRoomInfo } from '../stores/room.js';

type Options = { readonly [name: string]: Json };

const picked = signal<string | null>(null);
/** The options for the next run of each protocol whose options the user has changed. */
const pickedOptions = signal<{ readonly [protocol: string]: Options }>({});

/** The protocol to run next: the one picked since the page was opened, or else the one that ran last. */
export function getChosenProtocol(room: RoomSignals | null): string {
  return picked.value ?? getRoomInfo(room)?.lastProtocol ?? defaultProtocolName;
}

/** Returns the protocol that is running or, if none is, the one to run next. */
export function getLobbyProtocol({ cluster, room }: Stores<'cluster' | 'room'>): string {
  return cluster.status.value.protocol ?? getChosenProtocol(room);
}

export function chooseProtocol(name: string): void {
  picked.value = name;
}

/** Up to this many nodes, a gossip node's neighbours are most of the room, so pushing to all would be flooding. */
const maxSmallRoomNodes = 9;
const usualGroupSize = 4;

/**
 * Leaves almost five seconds at the default speed to close a sender's tab. The last copy is still acknowledged before
 * its retransmission is due.
 */
const staggerMs = 120;
/** With the defaults, a broadcast could take minutes at the default speed to bypass a cut link or to cross a healed one. */
const quickRepair = { reliable: { syncEveryMs: 200 }, gossip: { repairMs: 100, ihaveTimeoutMs: 150 } };

/** Returns the options with which the lobby starts a protocol on this many nodes. */
export function getChosenOptions(protocol: string, nodes = usualGroupSize): Options {
  const isSmall = nodes <= maxSmallRoomNodes;
  if (protocol === 'best-effort') return { staggerMs };
  if (protocol === 'reliable') return { staggerMs, ...(isSmall && quickRepair.reliable) };
  if (protocol === 'gossip')
    return isSmall
      ? { staggerMs: staggerMs / 2, fanOutMax: nodes <= 3 ? 1 : 2, ...quickRepair.gossip }
      : { staggerMs };
  return pickedOptions.value[protocol] ?? getFreeClusterOptions(protocol);
}

/** Changes some of the options for a protocol's next run. */
export function chooseOptions(protocol: string, options: Options): void {
  pickedOptions.value = { ...pickedOptions.value, [protocol]: { ...getChosenOptions(protocol), ...options } };
}
