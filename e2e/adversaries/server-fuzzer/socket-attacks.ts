import { nextBoolean, nextInt, nextUint32, pickRandom, type RandomState } from '@quorate/protocols/core';
import { TestMember } from '@quorate/runtime/testing/member.js';
import { type Credentials, signalingLimits, signalingVersion } from '@quorate/runtime/wire';
import { mutateBytes, mutateValue, randomBytes } from '@quorate/simulator/fuzz';
import { type AttackContext, type FuzzAttack, generateOneOf, generateSeveral } from './attack.js';
import { generateUnusualHeaders, sendRawHttpRequest } from './http-attacks.js';
import {
  buildEngineIoPath,
  type EngineIoPacket,
  type EngineIoSession,
  encodeWebSocketFrame,
  formatHttpRequest,
  PollingSession,
  WebSocketSession,
} from './transports.js';

type Transport = 'websocket' | 'polling';

const hello = `40{"version":${signalingVersion}}`;

/**
 * Event and property names that have a special meaning in socket.io, EventEmitter, `Object.prototype` or
 * Quorate's client.
 */
const reservedNames = [
  'error',
  'connect',
  'connect_error',
  'connection',
  'disconnect',
  'disconnecting',
  'newListener',
  'removeListener',
  'message',
  'close',
  'packet',
  '__proto__',
  'constructor',
  'toString',
  'batch',
  'syncRequest',
  'refused',
  'replaced',
  '',
  0,
];

/** A socket.io client that has completed the handshake. */
class Client {
  #nextId = 1;
  readonly key: TestMember;
  /** The id that the server has assigned to the connection. */
  connection: string | undefined;

  constructor(
    readonly session: EngineIoSession,
    private readonly context: AttackContext,
  ) {
    this.key = new TestMember('eve', String(nextUint32(context.random)));
  }

  static async connect(context: AttackContext, transport: Transport): Promise<Client | undefined> {
    const session = await (transport === 'polling' ? PollingSession : WebSocketSession).open(context.route);
    if (session === undefined) return undefined;
    const client = new Client(session, context);
    await session.send(hello);
    client.connection = /"sid":"([^"]+)"/.exec((await client.#receive('40{')) ?? '')?.[1];
    return client.connection === undefined ? undefined : client;
  }

  /**
   * Sends an event, whose arguments are JSON text. Resolves to the acknowledgement, or to undefined if the
   * session ends first.
   */
  async request(event: string | number, ...args: readonly string[]): Promise<string | undefined> {
    const id = this.#nextId++;
    await this.session.send(`42${id}[${[JSON.stringify(event), ...args].join()}]`);
    const answer = await this.#receive(`43${id}[`);
    if (answer !== undefined)
      this.context.count(`answer ${/"error":\{"code":"([^"]+)"/.exec(answer)?.[1] ?? 'ok'}`);
    return answer;
  }

  join(credentials: Credentials): Promise<string | undefined> {
    return this.request('join', JSON.stringify({ ...credentials, proof: this.key.prove(this.connection) }));
  }

  /** Sends packets without waiting for answers. Resolves to whether the session survived them. */
  async fire(packets: readonly EngineIoPacket[]): Promise<boolean> {
    await this.session.send(...packets);
    return (await this.request('ping', '{}')) !== undefined;
  }

  async #receive(prefix: string): Promise<string | undefined> {
    for (let packets = await this.session.receive(); packets; packets = await this.session.receive()) {
      const found = packets.find((packet) => packet.startsWith(prefix));
      if (found !== undefined || packets.includes('1')) return found;
    }
    return undefined;
  }
}

type Room = Credentials & { readonly peer: string };

function validRequests({ key, connection }: Client, { ticket, policy, peer }: Room) {
  return {
    open: { host: key.nodeId },
    apply: key.createApplication('fuzz-room-10', connection),
    join: { ticket, policy, proof: key.prove(connection) },
    policy: key.signPolicy(policy),
    signal: { to: peer, generation: 1, data: { kind: 'offer', sdp: 'v=0', list: [1, null] } },
    leave: {},
    ping: {},
  };
}

/** Returns JSON text that stresses any code that traverses, copies or spreads it. */
function extremeJson(random: RandomState): string {
  const size = pickRandom(random, [17, 200, 5000, 10_000]);
  return generateOneOf(random, [
    () => `${'['.repeat(3 * size)}${']'.repeat(3 * size)}`,
    () => `${'{"a":'.repeat(size)}0${'}'.repeat(size)}`,
    () => `[${'{},'.repeat(2 * size)}{}]`,
    () => `[${'1e20,'.repeat(size)}1e999]`,
    () => `"${'\\ud800'.repeat(size)}"`,
    () => '{"__proto__":{"ok":true},"constructor":{"prototype":1},"toJSON":1,"toString":null}',
    () => '{"_placeholder":true,"num":0}',
    () => pickRandom(random, ['null', '0', '""', '[]']),
  ]);
}

function binaryEvent(random: RandomState, event: string, to: string): EngineIoPacket[] {
  const index = nextBoolean(random, 0.8)
    ? 0
    : pickRandom(random, ['0.5', '1', '-1', '"length"', '"__proto__"']);
  const size = pickRandom(random, [
    0,
    1,
    1000,
    signalingLimits.maxRelayPacketBytes,
    signalingLimits.maxRelayPacketBytes + 1,
  ]);
  return [`451-["${event}","${to}",{"_placeholder":true,"num":${index}}]`, new Uint8Array(size)];
}

function oddPackets(random: RandomState, client: Client, room: Room): EngineIoPacket[] {
  const [event, request] = pickRandom(random, Object.entries(validRequests(client, room)));
  const encode = (text: string) => new TextEncoder().encode(text);
  const type = () =>
    `${pickRandom(random, ['4', '4', '4', '0', '2', '3', '5', '6', 'b'])}${nextInt(random, 0, 7)}`;
  const prefix = () =>
    pickRandom(random, ['', '1-', '0-', '10-', '1e0-', '/,', '/admin,', '/__proto__,', '7', '9'.repeat(400)]);
  return generateOneOf<EngineIoPacket[]>(random, [
    () => [
      `${type()}${prefix()}${pickRandom(random, ['', `["${event}"]`, '["error"]', extremeJson(random)])}`,
    ],
    () => [
      Buffer.from(
        mutateBytes(random, encode(`421${JSON.stringify([event, request])}`), encode(hello)),
      ).toString(),
    ],
    () =>
      binaryEvent(random, pickRandom(random, [event, 'error', 'relay']), room.peer).slice(
        nextInt(random, 0, 1),
      ),
    () => [`43${nextInt(random, 0, 9)}[${extremeJson(random)}]`],
    () => [pickRandom(random, ['', '4', '42', '41', '2', '2probe', '3', '5', '6', hello])],
    () => [`42["ping","${'x'.repeat(signalingLimits.maxPacketBytes)}"]`],
    () => Array(nextInt(random, 30, 1000)).fill(`42${JSON.stringify([event, request])}`),
  ]);
}

/** One step of an attack. Resolves to whether the session is still open. */
type Step = (random: RandomState, client: Client, room: Room) => Promise<boolean>;

const steps: Readonly<Record<string, Step>> = {
  'reserved names': (random, client) => {
    const args = pickRandom(random, ['', '', ',null', `,${extremeJson(random)}`, ',0'.repeat(32_000)]);
    const name = nextBoolean(random, 0.3) ? 'error' : pickRandom(random, reservedNames);
    return client.fire([`42${pickRandom(random, ['', '0'])}[${JSON.stringify(name)}${args}]`]);
  },
  'mutated events': async (random, client, room) => {
    const requests = validRequests(client, room);
    const [event, request] = pickRandom(random, Object.entries(requests));
    const payload = nextBoolean(random, 0.3) ? request : mutateValue(random, request, requests);
    return (await client.request(event, JSON.stringify(payload))) !== undefined;
  },
  'signals and relay': async (random, client, { peer }) => {
    if (nextBoolean(random, 0.5)) return client.fire(binaryEvent(random, 'relay', peer));
    const signal = `{"to":"${peer}","generation":1,"data":${extremeJson(random)}}`;
    return (await client.request('signal', signal)) !== undefined;
  },
  'odd packets': (random, client, room) => client.fire(oddPackets(random, client, room)),
};

/** Opens a room with a second client, and lets `client` join it. */
async function enterRoom(context: AttackContext, client: Client): Promise<Room | undefined> {
  const peer = await Client.connect(context, 'websocket');
  const opened = await peer?.request('open', JSON.stringify({ host: peer.key.nodeId }));
  const code = /"ok":true,"code":"([^"]+)"/.exec(opened ?? '')?.[1];
  if (peer === undefined || code === undefined) return undefined;
  const hosted = peer.key.createRoom(code);
  const credentials = peer.key.admit(hosted.policy, client.key.applicant);
  await peer.join(hosted);
  await client.join(credentials);
  return { ...credentials, peer: peer.key.nodeId };
}

function eventAttack(transport: Transport, step: Step): FuzzAttack {
  return async (context) => {
    const { random, count } = context;
    const client = await Client.connect(context, transport);
    if (client === undefined) return;
    const entered = nextBoolean(random, 0.6) ? await enterRoom(context, client) : undefined;
    const room = entered ?? { ...client.key.createRoom('fuzz-room-10'), peer: 'a'.repeat(26) };
    for (let i = 0; i < 8; i++) {
      count(`${transport} events ${entered ? 'in a room' : 'outside a room'}`);
      if (!(await step(random, client, room))) return;
    }
    // An abandoned polling session has to time out.
    if (nextBoolean(random, 0.8)) await client.session.send('1');
  };
}

const oddFrames: FuzzAttack = async (context) => {
  const { random } = context;
  const session = await WebSocketSession.open(context.route);
  if (session === undefined) return;
  const auth = `{"version":${signalingVersion},"a":${extremeJson(random)}}`;
  await session.send(pickRandom(random, [hello, hello, `40${auth}`, `40${extremeJson(random)}`]));
  const next = () =>
    generateOneOf<Uint8Array>(random, [
      () =>
        encodeWebSocketFrame(
          pickRandom(random, [0x00, 0x01, 0x02, 0x80, 0x81, 0x82, 0x88, 0x89, 0x8a]),
          randomBytes(random, 130),
        ),
      () => encodeWebSocketFrame(nextInt(random, 0, 0xff), '42["ping",{}]'),
      () => Buffer.concat(Array(500).fill(encodeWebSocketFrame(pickRandom(random, [0x00, 0x89]), 'x'))),
      () => Uint8Array.of(0x81, 0xff, ...randomBytes(random, 12)),
    ]);
  await session.connection.write(Buffer.concat(generateSeveral(random, 1, 6, next)));
  await session.receive();
  if (nextBoolean(random, 0.5)) session.connection.reset();
};

/**
 * An attack that sends concurrent long-polling GETs, POSTs and WebSocket upgrades for one engine.io session,
 * to provoke race conditions.
 */
const sessionRaces: FuzzAttack = async (context) => {
  const { random, route } = context;
  const session = await PollingSession.open(route);
  if (session === undefined) return;
  await session.send(hello);
  const url = buildEngineIoPath('polling', session.sid);
  const raw = async (method: string, headers: readonly string[], body = '') => {
    (await sendRawHttpRequest(context, formatHttpRequest(method, url, headers) + body)).reset();
  };
  const upgrade = async () => {
    const packets = generateSeveral(random, 1, 3, () =>
      pickRandom(random, ['2probe', '2probe', '5', '5', '1', '42["ping",{}]']),
    );
    const upgraded = await WebSocketSession.open(route, session.sid);
    await upgraded?.send(...packets);
    await upgraded?.receive();
  };
  const actions: (() => Promise<unknown>)[] = [
    upgrade,
    () => session.receive(),
    // The answers are long enough to be compressed.
    () => session.send(...Array<string>(20).fill('421["unknown"]')),
    () => raw('GET', ['Host: localhost', `Accept-Encoding: ${pickRandom(random, ['gzip', 'deflate'])}`]),
    () => raw(pickRandom(random, ['GET', 'POST', 'PUT', 'HEAD', 'OPTIONS']), generateUnusualHeaders(random)),
    () => raw('POST', ['Host: localhost', 'Content-Length: 100'], '42["pi'),
    () =>
      raw(
        'POST',
        ['Host: localhost', 'Transfer-Encoding: chunked'],
        `9000\r\n${'x'.repeat(0x9000)}\r\n`.repeat(3),
      ),
  ];
  await Promise.race(generateSeveral(random, 2, 4, () => generateOneOf(random, actions)));
  await Promise.all([
    ...generateSeveral(random, 1, 3, () => generateOneOf(random, actions)),
    session.send('1'),
  ]);
};

export const socketAttacks: Readonly<Record<string, FuzzAttack>> = {
  ...Object.fromEntries(
    (['websocket', 'polling'] as const).flatMap((transport) =>
      Object.entries(steps).map(([name, step]) => [
        `${name} over ${transport}`,
        eventAttack(transport, step),
      ]),
    ),
  ),
  'odd WebSocket frames': oddFrames,
  'session races': sessionRaces,
};
