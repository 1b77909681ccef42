import process from 'node:process';
import type { Backlog } from './bounds/backlog.js';
import type { Refusals } from './bounds/refusals.js';
import type { Campus } from './campus/notes.js';
import type { IoServer } from './io.js';
import type { Lobby } from './lobby.js';
import type { Post } from './post.js';
import type { Rooms } from './rooms/rooms.js';

type Parts = {
  readonly io: IoServer;
  readonly rooms: Rooms;
  readonly campus: Campus;
  readonly lobby: Lobby;
  readonly post: Post;
  readonly backlog: Backlog;
  readonly refusals: Refusals;
};

/**
 * Formats one metric, either a single value or one value per `reason` label. By Prometheus convention, a name
 * ending in `_total` is a counter.
 */
function metric(name: string, help: string, value: number | ReadonlyMap<string, number>): string[] {
  return [
    `# HELP ${name} ${help}`,
    `# TYPE ${name} ${name.endsWith('_total') ? 'counter' : 'gauge'}`,
    ...(typeof value === 'number'
      ? [`${name} ${value}`]
      : [...value].map(([reason, count]) => `${name}{reason="${reason}"} ${count}`)),
  ];
}

/**
 * Returns the server's metrics in the Prometheus text format. They contain only counts and nothing that
 * identifies a user.
 */
export function metricsOf({ io, rooms, campus, lobby, post, backlog, refusals }: Parts): string {
  const { relay } = post;
  const { user, system } = process.cpuUsage();
  return [
    ...metric('quorate_rooms', 'Rooms in the server cluster, including recently emptied rooms.', rooms.size),
    ...metric('quorate_members', 'Room members connected to this server.', rooms.ownClaims().length),
    ...metric('quorate_connections', 'Connections to this server.', io.engine.clientsCount),
    ...metric('quorate_servers', 'Reachable servers in the cluster, including this one.', campus.serverCount),
    ...metric('quorate_redis_down', '1 while Redis is unreachable.', Number(campus.isCutOff)),
    ...metric('quorate_signals_relayed_total', 'Signals forwarded.', post.signalsRelayed),
    ...metric('quorate_refusals_total', 'Refused requests, by reason.', refusals.counts),
    ...metric(
      'quorate_attempts_slowed_total',
      'Open and join attempts delayed by the per-address limit.',
      lobby.attempts.slowed,
    ),
    ...metric('quorate_relay_packets_total', 'Relay packets forwarded.', relay.passed.packets),
    ...metric('quorate_relay_bytes_total', 'Bytes of relay packets forwarded.', relay.passed.bytes),
    ...metric('quorate_relay_dropped_total', 'Relay packets dropped, by reason.', relay.dropped),
    ...metric('quorate_waiting_bytes', 'Bytes queued for sending to clients.', backlog.bytes),
    ...metric('process_cpu_seconds_total', 'User and system CPU time.', (user + system) / 1e6),
    ...metric('process_resident_memory_bytes', 'Resident memory size in bytes.', process.memoryUsage.rss()),
  ].join('\n');
}
