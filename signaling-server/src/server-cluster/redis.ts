import { once } from 'node:events';
import { signalingVersion } from '@quorate/shared/wire';
import { createAdapter } from '@socket.io/redis-streams-adapter';
import { Redis } from 'ioredis';
import type { Logger } from 'pino';
import type { Server } from 'socket.io';

/** The Redis connection through which this server reaches the other servers. It reconnects automatically. */
export type RedisLink = {
  readonly isUp: () => boolean;
  /** Returns the number of bytes buffered for sending to Redis. */
  readonly queuedBytes: () => number;
  readonly close: () => void;
};

const clientOptions = {
  // The adapter retries a failed command immediately, so commands must wait for a reconnection instead of
  // failing.
  maxRetriesPerRequest: null,
  retryStrategy: () => 250,
  // Timeouts detect a frozen or unplugged Redis, which never closes its connections.
  socketTimeout: 8000,
  keepAlive: 5000,
  disconnectTimeout: 100,
} as const;

/**
 * Returns an error's code for logging. The full message is not logged, because it may contain network
 * addresses.
 */
function errorCode(error: Error): string {
  return 'code' in error ? String(error.code) : (/^[A-Z]{3,}/.exec(error.message)?.[0] ?? 'no answer');
}

/**
 * Connects to Redis and installs the Redis adapter on `io`. Rejects if Redis is unusable, because a server
 * that started without it would split the cluster's rooms. Errors and logs never include the URL, which may
 * contain a password.
 */
export async function connectRedis(io: Server, url: string, log: Logger): Promise<RedisLink> {
  if (!URL.canParse(url) || !/^rediss?:$/.test(new URL(url).protocol))
    throw new Error('The Redis URL must look like redis://:PASSWORD@HOST:6379.');
  const clients: Redis[] = [];
  let lastErrorCode: string | undefined;
  const report = (error: Error) => {
    if (errorCode(error) !== lastErrorCode) log.error({ code: errorCode(error) }, 'Redis connection failed');
    lastErrorCode = errorCode(error);
  };
  const isUp = () => clients.every(({ status }) => status === 'ready');

  let onError: (error: Error) => void = () => undefined;
  let subscribed: Promise<unknown> | undefined;

  /**
   * A Redis client that catches the errors of failed commands. The socket.io Redis adapter leaves them
   * unhandled, which would terminate the process.
   */
  class Client extends Redis {
    override duplicate(): Redis {
      return connect();
    }

    override sendCommand(...[command, stream]: Parameters<Redis['sendCommand']>): unknown {
      command.promise.catch((error: Error) => onError(error));
      if (command.name === 'subscribe') subscribed = command.promise;
      return super.sendCommand(command, stream);
    }
  }
  function connect(): Redis {
    const client = new Client(url, clientOptions);
    clients.push(client);
    client.on('error', (error) => onError(error));
    client.on('ready', () => {
      if (lastErrorCode === undefined || !isUp()) return;
      lastErrorCode = undefined;
      log.warn('Redis connection restored');
    });
    return client;
  }
  const close = () => {
    // Commands in flight are expected to fail now.
    onError = () => undefined;
    for (const client of clients) client.disconnect();
  };

  const redis = connect();
  try {
    await once(redis, 'ready');
    // Redis channels are shared across databases. Including the database number lets two clusters use one
    // Redis.
    const name = `quorate:${redis.options.db}:${signalingVersion}`;
    // Check the user's permissions now, so that a missing one fails at startup rather than during a class.
    await Promise.all([
      redis.publish(name, ''),
      redis.pubsub('NUMSUB', name),
      redis.xread('STREAMS', name, '$'),
    ]);
    io.adapter(
      createAdapter(redis, { streamName: name, channelPrefix: name, maxLen: 1000, blockTimeInMs: 2000 }),
    );
    await Promise.all(clients.slice(1).map((client) => once(client, 'ready')));
    await subscribed;
    onError = report;
    return { isUp, queuedBytes: () => redis.stream.writableLength, close };
  } catch (error) {
    close();
    const code = error instanceof Error ? errorCode(error) : 'unknown';
    throw new Error(
      `Cannot use Redis (${code}). Check that it is running and that the address and password in --redis are correct.`,
    );
  }
}
