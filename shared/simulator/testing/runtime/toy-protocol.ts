import {
  type AnyProtocol,
  assert,
  clientInstanceName,
  type Effect,
  emptyLogObservation,
  type Index,
  type NodeId,
  nextUint32,
  type Observation,
  type Process,
  type ProcessEvent,
  type Protocol,
  type RandomState,
  type RequestId,
  type Signed,
  seedRandom,
} from '@quorate/protocols/core';

/** A message of the toy protocol. `do` makes the receiver return exactly the given effects. */
export type ToyMessage =
  | { readonly type: 'say'; readonly text: string }
  | { readonly type: 'do'; readonly effects: readonly ToyEffect[] }
  | { readonly type: 'break'; readonly rule: string }
  | { readonly type: 'echo'; readonly left: number }
  | { readonly type: 'claim'; readonly claim: Signed<ToySignedStatement> }
  | {
      readonly type: 'ask';
      readonly kind: 'propose' | 'read';
      readonly request: RequestId;
      readonly operation: Uint8Array;
    }
  | { readonly type: 'answer'; readonly request: RequestId; readonly result: Uint8Array };

/** A signed statement that may contain another. */
export type ToySignedStatement = { readonly text: string; readonly inner: Signed<ToySignedStatement> | null };
export type ToyEffect = Effect<ToyMessage>;

/** Options of the toy protocol. `on` gives the effects to return for each event type. */
export type ToyOptions = {
  readonly on?: { readonly [event: string]: readonly ToyEffect[] };
};

/**
 * The state of a process of the test protocol. It records what has happened to the process, so that tests can
 * detect different histories by comparing states.
 */
export type ToyState = {
  readonly self: string;
  readonly on: { readonly [event: string]: readonly ToyEffect[] };
  readonly random: RandomState;
  readonly receivedCounts: { [from: string]: number };
  events: number;
  lastText: string;
  lastSample: number;
  lastIndex: Index;
  role: string;
  pending: { readonly index: Index; readonly request: RequestId }[];
};

type ToyEvent = ProcessEvent<ToyMessage>;

/**
 * A role name that makes the toy protocol's `observe` throw, to simulate a failed assertion in protocol code.
 */
const unshowable = 'unshowable';

function create({ self, options, seed }: { self: string; options: ToyOptions; seed: number }): ToyState {
  return {
    self,
    on: options.on ?? {},
    random: seedRandom(seed, 'toy'),
    receivedCounts: {},
    events: 0,
    lastText: '',
    lastSample: 0,
    lastIndex: 0,
    role: 'toy',
    pending: [],
  };
}

function step(state: ToyState, event: ToyEvent): ToyEffect[] {
  state.events += 1;
  state.lastSample = nextUint32(state.random);
  return [...react(state, event), ...(state.on[event.type] ?? [])];
}

function react(state: ToyState, event: ToyEvent): ToyEffect[] {
  switch (event.type) {
    case 'start':
      state.lastIndex = event.disk.snapshot?.index ?? 0;
      return [];
    case 'deliver':
      state.receivedCounts[event.from] = (state.receivedCounts[event.from] ?? 0) + 1;
      return onMessage(state, event.from, event.message);
    case 'propose':
    case 'read':
      return [
        send(
          state.self,
          { type: 'ask', kind: event.type, request: event.request, operation: event.operation },
          'server',
        ),
      ];
    case 'executed':
      return event.outcomes.flatMap(({ index, result }) => {
        state.lastIndex = Math.max(state.lastIndex, index);
        const pending = state.pending.find((one) => one.index === index);
        state.pending = state.pending.filter((one) => one.index !== index);
        return pending === undefined ? [] : [answer(state, pending.request, result)];
      });
    case 'queried':
      return [answer(state, event.query, event.result)];
    default:
      return [];
  }
}

function onMessage(state: ToyState, from: string, message: ToyMessage): ToyEffect[] {
  switch (message.type) {
    case 'say':
      state.lastText = message.text;
      if (message.text.startsWith('be ')) state.role = message.text.slice(3);
      return [];
    case 'do':
      return [...message.effects];
    case 'break':
      assert(false, message.rule);
      return [];
    case 'echo':
      return message.left === 0 ? [] : [send(from, { type: 'echo', left: message.left - 1 })];
    case 'claim':
      state.lastText = message.claim.body.text;
      return [];
    case 'ask':
      return ask(state, message);
    case 'answer':
      return [{ type: 'reply', request: message.request, result: message.result }];
  }
}

function ask(
  state: ToyState,
  { kind, request, operation }: Extract<ToyMessage, { type: 'ask' }>,
): ToyEffect[] {
  if (kind === 'read') return [{ type: 'query', query: request, operation, atIndex: state.lastIndex }];
  state.lastIndex += 1;
  state.pending.push({ index: state.lastIndex, request });
  return [{ type: 'commit', entries: [{ index: state.lastIndex, epoch: 1, command: operation }] }];
}

function send(to: string, message: ToyMessage, instance?: string): ToyEffect {
  return instance === undefined ? { type: 'send', to, message } : { type: 'send', to, message, instance };
}

function answer(state: ToyState, request: RequestId, result: Uint8Array): ToyEffect {
  return send(state.self, { type: 'answer', request, result }, clientInstanceName);
}

function observe(state: ToyState): Observation {
  assert(state.role !== unshowable, 'a toy can be shown');
  return {
    role: state.role,
    epoch: 1,
    leader: null,
    firstIndex: 1,
    lastIndex: state.lastIndex,
    commitIndex: state.lastIndex,
    appliedIndex: state.lastIndex,
    logEpochs: [],
    detail: { events: state.events },
  };
}

export const toyProcess: Process<ToyState, ToyMessage, ToyOptions> = { create, step, observe };

const messageTypes = new Set(['say', 'do', 'break', 'echo', 'claim', 'ask', 'answer']);

function parseMessage(body: unknown): ToyMessage {
  const isMessage =
    typeof body === 'object' && body !== null && 'type' in body && messageTypes.has(String(body.type));
  if (!isMessage) throw new TypeError('no message of the toy protocol');
  return body as ToyMessage;
}

function signedParts(message: ToyMessage): Signed<unknown>[] {
  const parts: Signed<unknown>[] = [];
  for (let claim = message.type === 'claim' ? message.claim : null; claim !== null; claim = claim.body.inner)
    parts.push(claim);
  return parts;
}

/** A test protocol whose processes return whatever effects a test requests, for testing the runtime. */
export const toyProtocol: Protocol<ToyState, ToyState, ToyMessage, ToyOptions> = {
  name: 'best-effort',
  kind: 'log',
  instances: {
    server: { process: toyProcess, runsAt: 'servers' },
    client: { process: toyProcess, runsAt: 'all' },
  },
  voters: {
    min: 1,
    max: 9,
    canChange: false,
  },
  parseOptions: (given) => given as ToyOptions,
  freeClusterOptions: () => ({}),
  parseMessage,
  senderOf: () => 'participant',
  signed: { statementsIn: signedParts },
  describe: (message) => ({
    kind: message.type,
    epoch: 1,
    entries: 0,
    summary: message.type === 'say' ? { text: message.text } : {},
  }),
  faultModel: {},
  invariants: { evidenceNotes: ['a-vote'] },
};

type DetectorState = { readonly others: readonly NodeId[] };

const shown: Observation = { ...emptyLogObservation, role: 'toy', detail: {} };

const suspicion = (type: string, node: NodeId): ToyEffect => ({ type: 'indicate', output: { type, node } });

/**
 * A failure detector for tests that suspects a node whenever the link to it is down. A test can force any
 * output, even an invalid one, by sending it the output's type as a text message.
 */
const toyDetector: Process<DetectorState, ToyMessage, ToyOptions> = {
  create: ({ self, voters }) => ({ others: voters.filter((node) => node !== self) }),
  step: ({ others }, event) => {
    switch (event.type) {
      case 'start':
        return others.map((node) => suspicion('suspect', node));
      case 'peerUp':
        return [suspicion('trust', event.peer)];
      case 'peerDown':
        return [suspicion('suspect', event.peer)];
      case 'deliver':
        return event.message.type === 'say' ? [suspicion(event.message.text, event.from)] : [];
      default:
        return [];
    }
  },
  observe: () => shown,
};

/** A trivial broadcast that outputs every text it receives. */
const toyBroadcast: Process<object, ToyMessage, ToyOptions> = {
  create: () => ({}),
  step: (_state, event) =>
    event.type === 'deliver' && event.message.type === 'say'
      ? [{ type: 'indicate', output: event.message.text }]
      : [],
  observe: () => shown,
};

/** A test protocol with four processes. Its server uses a failure detector. */
export const layeredToyProtocol: AnyProtocol = {
  ...toyProtocol,
  parseMessage: (body, to) => {
    const message = toyProtocol.parseMessage(body, to);
    if (to === 'detector' && message.type !== 'say') throw new TypeError('no message for a detector');
    return message;
  },
  instances: {
    detector: { process: toyDetector, runsAt: 'servers' },
    broadcast: { process: toyBroadcast, runsAt: 'all' },
    server: { ...toyProtocol.instances.server, detectors: ['detector'] },
    client: { process: toyProcess, runsAt: 'all' },
  },
};
