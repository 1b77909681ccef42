import { chooseSessionId, decodeLogCommand, encodeEnvelope } from '@quorate/protocols/commands';
import {
  type AnyProtocol,
  clientInstanceName,
  type NodeId,
  nextBoolean,
  nextInt,
  pickRandom,
  type RandomState,
  seedRandom,
} from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { decodeFrame, encodeFrame, type Frame } from '@quorate/runtime/wire';
import type { VirtualNode } from '../cluster/node.js';
import {
  generateMalformedBytes,
  isValidationError,
  mutateBytes,
  mutateValue,
  randomBytes,
} from '../fuzz/index.js';
import { type SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import { ServerImpostor, signMessagePartsAs } from './impostor.js';
import { sampleExponential } from './sampling.js';

const guestId: NodeId = 'guest';
/** Number of recently sent frames that the hostile client keeps as input for random mutation. */
const maxCorpusSize = 30;
const maxCommandBytes = 64 * 1024;
/** Offset added to forged request ids. It is higher than any request id that a correct client reaches. */
const unusedRequestOffset = 1_000_000;

type Message = Extract<Frame, { kind: 'message' }>;

/**
 * Simulates a malicious client. It submits arbitrary operations, altered messages, random bytes and forged
 * snapshots. In a consensus protocol it also poses as a server (`ServerImpostor`).
 */
export class HostileClient {
  private readonly cluster: SeedCluster;
  private readonly protocol: AnyProtocol;
  private readonly random: RandomState;
  /** The client-only node through which the attacker sends requests. Null if the protocol has no clients. */
  private readonly guest: VirtualNode | null;
  private readonly corpus: Uint8Array[] = [encodeValue(['no frame yet'])];
  private readonly sentMessages: Message[] = [];
  private readonly impostor: ServerImpostor | null = null;
  private active = true;
  private transfers = 0;

  constructor(cluster: SeedCluster, protocol: AnyProtocol, seed: number) {
    this.cluster = cluster;
    this.protocol = protocol;
    this.random = seedRandom(seed, 'hostile client');
    const hasClient = protocol.instances.client !== undefined;
    this.guest = hasClient ? cluster.addGuest(guestId, (to, frame) => this.send(to, frame)) : null;
    this.repeat(this.random, () => this.attack());
    // Every participant of a broadcast is a server, and is trusted.
    if (protocol.kind === 'broadcast') return;
    const random = seedRandom(seed, 'impostor');
    this.impostor = new ServerImpostor(cluster, protocol, guestId, random);
    this.repeat(random, () => this.impostor?.attack());
  }

  private repeat(random: RandomState, attack: () => void): void {
    const meanMs = pickRandom(random, [10, 50, 200]);
    const attackLater = (): void =>
      void this.cluster.scheduler.schedule(sampleExponential(random, meanMs), () => {
        if (!this.active) return;
        attack();
        attackLater();
      });
    attackLater();
  }

  stop(): void {
    this.active = false;
  }

  private attack(): void {
    const to = pickRandom(this.random, this.cluster.nodes);
    switch (nextInt(this.random, 0, 3)) {
      case 0:
        return this.inject(to, this.garbage());
      case 1:
        return this.announce(to);
      default: {
        const target = this.guest !== null && nextBoolean(this.random, 0.7) ? this.guest : to;
        // A broadcast protocol treats payloads as opaque, so there is nothing to attack.
        if (this.protocol.kind !== 'log') return;
        if (this.protocol.voters.canChange && nextBoolean(this.random, 0.2)) return this.requestTakeover();
        const kind = nextBoolean(this.random, 0.7) ? 'propose' : 'read';
        return target.request(kind, hostileOperation(this.random), simulatedRunId, () => undefined);
      }
    }
  }

  /** Attempts an administrator-only request: to make one node the only voter, or to transfer leadership. */
  private requestTakeover(): void {
    const { id } = pickRandom(this.random, this.cluster.nodes);
    const action = pickRandom(this.random, [
      { kind: 'reconfigure', voters: [id] },
      { kind: 'transferLeadership', to: id },
    ] as const);
    this.guest?.control(action, simulatedRunId, () => undefined);
  }

  /**
   * Sends a forged snapshot to `node`. It uses the attacker's own id, because real links authenticate the
   * sender.
   */
  private announce(node: VirtualNode): void {
    const frame = this.snapshot();
    if (frame !== null) node.receive(guestId, frame);
  }

  private inject(node: VirtualNode, frame: Uint8Array | null): void {
    const from = nextBoolean(this.random, 0.5) ? guestId : pickRandom(this.random, this.cluster.nodes).id;
    if (frame !== null) node.receive(from, frame);
  }

  /** Sends a frame that the attacker's protocol client produced, or a randomly mutated version of it. */
  private send(to: NodeId, frame: Uint8Array): void {
    const { network } = this.cluster;
    this.corpus.push(frame);
    if (this.corpus.length > maxCorpusSize) this.corpus.shift();
    const message = decodeFrame(frame);
    if (message.kind !== 'message') return network.send(guestId, to, frame);
    this.sentMessages.push(message);
    if (this.sentMessages.length > maxCorpusSize) this.sentMessages.shift();
    const isChanged = this.active && nextBoolean(this.random, 0.5);
    network.send(guestId, to, isChanged ? encodeFrame(this.mutate(message)) : frame);
  }

  /** Returns a mutated message that still parses, or the original if five attempts find none. */
  private mutate(message: Message): Message {
    for (let tries = 0; tries < 5; tries++) {
      const as = nextBoolean(this.random, 0.2) ? pickRandom(this.random, this.cluster.nodes).id : guestId;
      const body = nextBoolean(this.random, 0.5)
        ? mutateValue(this.random, message.body, pickRandom(this.random, this.sentMessages).body)
        : this.withOtherCommands(message.body, as);
      const read = this.read({ ...message, body });
      if (read !== null) return { ...message, body: signMessagePartsAs(guestId, this.protocol, read) };
    }
    return message;
  }

  /**
   * Returns a copy of a client message with every command replaced by a malicious one. The copy appears to
   * come from the node `as`. A forged request gets an unused id, so that this node cannot mistake the answer
   * for its own.
   */
  private withOtherCommands(value: unknown, as: NodeId): unknown {
    if (value instanceof Uint8Array) {
      const owner = pickRandom(this.random, this.cluster.nodes);
      const inTheNameOf = nextBoolean(this.random, 0.5) ? guestId : owner.id;
      return otherCommand(this.random, value, inTheNameOf, sessionOf(owner));
    }
    if (value === guestId) return as;
    if (Array.isArray(value)) return value.map((held) => this.withOtherCommands(held, as));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, held]) => [
        name,
        name === 'request' && typeof held === 'number' && as !== guestId
          ? held + unusedRequestOffset
          : this.withOtherCommands(held, as),
      ]),
    );
  }

  /** Returns fuzzed bytes, or null if they happen to be a valid message. */
  private garbage(): Uint8Array | null {
    const bytes = generateMalformedBytes(this.random, this.corpus, 1);
    try {
      const frame = decodeFrame(bytes);
      return frame.kind === 'message' && this.read(frame) !== null ? null : bytes;
    } catch (error) {
      if (isValidationError(error)) return bytes;
      throw error;
    }
  }

  /**
   * Returns a frame with a forged snapshot of random bytes. Its header is copied from one of the attacker's
   * earlier messages, so the result is null until one has been sent.
   */
  private snapshot(): Uint8Array | null {
    const messages = this.sentMessages.filter(({ to }) => to === 'server');
    if (messages.length === 0) return null;
    this.transfers += 1;
    const data = randomBytes(this.random, 50);
    return encodeFrame({
      kind: 'snapshotChunk',
      run: simulatedRunId,
      to: 'server',
      transfer: this.transfers,
      offset: 0,
      total: data.length,
      data,
      announcement: pickRandom(this.random, messages).body,
    });
  }

  private read({ body, to }: Message): unknown {
    try {
      return this.protocol.parseMessage(body, to);
    } catch (error) {
      if (isValidationError(error)) return null;
      throw error;
    }
  }
}

/** Returns a valid or malformed store operation that writes only to paths that other clients do not use. */
function hostileOperation(random: RandomState): Uint8Array {
  const path = pickRandom(random, [
    '/chat/guest',
    '/guest',
    '/guest/a',
    `/guest/${'x'.repeat(nextInt(random, 1, 300))}`,
  ]);
  const value = pickRandom(random, [
    1,
    'text',
    { from: 'guest', messages: 'hi' },
    { from: '', messages: [[[null]]] },
    [{}],
  ]);
  const operations = [
    encodeValue({ op: 'put', path, value }),
    encodeValue({ op: 'list', path }),
    encodeValue({ op: 'cas', path, from: value, to: path }),
    encodeValue({ op: 'delete', path }),
  ];
  const kind = nextInt(random, 0, 9);
  if (kind === 0) return new Uint8Array(nextInt(random, 0, maxCommandBytes));
  if (kind < 4) return pickRandom(random, operations);
  return mutateBytes(random, pickRandom(random, operations), pickRandom(random, operations));
}

/** Returns the session id of a node's client, which any node could read from the log, or null. */
function sessionOf({ runtime }: VirtualNode): number | null {
  const session = runtime?.run(simulatedRunId)?.instance(clientInstanceName)?.observe().detail['session'];
  return typeof session === 'number' ? session : null;
}

/**
 * Returns a malicious replacement for a command. Sometimes it uses another client's session, in an attempt to
 * use up that session's sequence numbers.
 */
function otherCommand(
  random: RandomState,
  command: Uint8Array,
  client: NodeId,
  session: number | null,
): Uint8Array {
  // Often use another client's session, which must ignore the command.
  if (nextBoolean(random, 0.3)) return inAnotherSession(random, command, client, session);
  return pickRandom(random, [
    () => encodePlain(pickRandom(random, ['/chat/', '', '/'])),
    () => randomBytes(random, 40),
    () => inAnotherSession(random, command, guestId, chooseSessionId(1, nextInt(random, 0, 9))),
    () => mutateBytes(random, command, hostileOperation(random)),
  ])();
}

function inAnotherSession(
  random: RandomState,
  command: Uint8Array,
  client: NodeId,
  session: number | null,
): Uint8Array {
  const read = decodeLogCommand(command);
  if (read === null || session === null) return command;
  // The last value would use up all of the session's sequence numbers.
  const sequence = pickRandom(random, [1, 2, 2 ** 50]);
  return encodeEnvelope({ ...read, client, session, sequence, firstUnanswered: sequence });
}

function encodePlain(text: string): Uint8Array {
  return Uint8Array.from(text, (letter) => letter.charCodeAt(0));
}
