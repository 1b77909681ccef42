import process from 'node:process';
import type { SendBacklog } from './bounds/backlog.js';
import type { RefusalLog } from './bounds/logs.js';
import type { MessageRouter } from './message-router.js';
import type { RoomService } from './room-service.js';
import type { RoomRegistry } from './rooms/rooms.js';
import type { ServerCluster } from './server-cluster/cluster-messages.js';
import type { SocketServer } from './socket-server.js';

type MetricSources = {
  readonly io: SocketServer;
  readonly rooms: RoomRegistry;
  readonly cluster: ServerCluster;
  readonly roomService: RoomService;
  readonly router: MessageRouter;
  readonly backlog: SendBacklog;
  readonly refusals: RefusalLog;
};

type Metric = [name: string, help: string, value: number | ReadonlyMap<string, number>];

/**
 * Formats one metric, either a single value or one value per `reason` label. By Prometheus convention, a name
 * ending in `_total` is a counter.
 */
function formatMetric([name, help, value]: Metric): string[] {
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
export function formatMetrics(sources: MetricSources): string {
  const { io, rooms, cluster, roomService, router, backlog, refusals } = sources;
  const { relay } = router;
  const { user, system } = process.cpuUsage();
  const metrics: Metric[] = [
    ['quorate_rooms', 'Rooms in the server cluster, including recently emptied rooms.', rooms.size],
    ['quorate_members', 'Room members connected to this server.', rooms.localClaims().length],
    ['quorate_connections', 'Connections to this server.', io.engine.clientsCount],
    ['quorate_servers', 'Reachable servers in the cluster, including this one.', cluster.serverCount],
    [
      'quorate_redis_down',
      '1 while Redis is unreachable or refuses commands.',
      Number(cluster.isDisconnected),
    ],
    ['quorate_signals_relayed_total', 'Signals forwarded.', router.signalsRelayed],
    ['quorate_refusals_total', 'Refused requests, by reason.', refusals.counts],
    [
      'quorate_attempts_delayed_total',
      'Open and join attempts delayed by the per-address limit.',
      roomService.attempts.delayedCount,
    ],
    ['quorate_relay_packets_total', 'Relay packets forwarded.', relay.forwarded.packets],
    ['quorate_relay_bytes_total', 'Bytes of relay packets forwarded.', relay.forwarded.bytes],
    ['quorate_relay_dropped_total', 'Relay packets dropped, by reason.', relay.dropped],
    ['quorate_queued_bytes', 'Bytes queued for sending to clients.', backlog.bytes],
    ['process_cpu_seconds_total', 'User and system CPU time.', (user + system) / 1e6],
    ['process_resident_memory_bytes', 'Resident memory size in bytes.', process.memoryUsage.rss()],
  ];
  return metrics.flatMap(formatMetric).join('\n');
}
