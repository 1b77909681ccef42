import {
  type DiskContents,
  type DiskOp,
  type Effect,
  emptyDisk,
  isDeliveredBroadcast,
  type Process,
  type ProcessEvent,
} from '../src/core/index.js';
import { decodeValue, encodeValue } from '../src/wire/index.js';

type Body<Message> =
  ProcessEvent<Message> extends infer E ? (E extends { now: number } ? Omit<E, 'now'> : never) : never;

/**
 * Runs one protocol state machine (`Process`) in a unit test. Disk writes complete only when the test calls
 * `flush`.
 */
export class ProcessHarness<State, Message> {
  readonly #process: Process<State, Message, unknown>;
  readonly #init: Parameters<Process<State, Message, unknown>['create']>[0];
  #pending: { readonly write: number; readonly ops: readonly DiskOp[] }[] = [];
  #disk: DiskContents = emptyDisk;
  state: State;
  nowMs = 1_000;

  constructor(
    process: Process<State, Message, unknown>,
    init: { readonly options: unknown; readonly voters?: readonly string[]; readonly self?: string },
  ) {
    this.#process = process;
    this.#init = {
      self: init.self ?? 'a',
      run: 'run',
      voters: init.voters ?? ['a', 'b', 'c'],
      options: init.options,
      seed: 1,
    };
    this.state = process.create(this.#init);
  }

  /**
   * Starts the protocol state machine from its disk, completes its initial writes and connects the given
   * peers.
   */
  start(...peers: readonly string[]): Effect<Message>[] {
    const effects = [...this.step({ type: 'start', disk: this.#disk }), ...this.flush()];
    for (const peer of peers) effects.push(...this.step({ type: 'peerUp', peer }));
    return effects;
  }

  /**
   * Crashes the protocol state machine, which loses its memory and pending writes, and starts it again from
   * its disk.
   */
  restart(...peers: readonly string[]): Effect<Message>[] {
    this.#pending = [];
    this.state = this.#process.create(this.#init);
    return this.start(...peers);
  }

  step(body: Body<Message>): Effect<Message>[] {
    const event = { ...body, now: this.nowMs } as ProcessEvent<Message>;
    const effects = this.#process.step(this.state, event);
    for (const effect of effects) {
      if (effect.type === 'persist') this.#pending.push({ write: effect.write, ops: effect.ops });
    }
    return effects;
  }

  /** Completes all pending writes, including those that they trigger, and returns the resulting effects. */
  flush(): Effect<Message>[] {
    const effects: Effect<Message>[] = [];
    for (let next = this.#pending.shift(); next !== undefined; next = this.#pending.shift()) {
      for (const op of next.ops) this.#disk = applyDiskOp(this.#disk, op);
      effects.push(...this.step({ type: 'persisted', write: next.write }));
    }
    return effects;
  }

  deliver(from: string, message: Message): Effect<Message>[] {
    return this.step({ type: 'deliver', from, message });
  }

  propose(request: number, text: string): Effect<Message>[] {
    return this.step({ type: 'propose', request, operation: encodeTestPayload(text) });
  }

  /** Advances the clock by `afterMs` and then fires the timer. */
  fire(timer: string, afterMs: number): Effect<Message>[] {
    this.nowMs += afterMs;
    return this.step({ type: 'timeout', timer });
  }
}

export function encodeTestPayload(text: string): Uint8Array {
  return Uint8Array.from(text, (letter) => letter.charCodeAt(0));
}

/** Returns the messages in the effects as `[to, message]` pairs. */
export function extractSentMessages<Message>(
  effects: readonly Effect<Message>[],
): (readonly [to: string, message: Message])[] {
  return effects.flatMap((effect) => (effect.type === 'send' ? [[effect.to, effect.message] as const] : []));
}

/** Returns the broadcasts delivered in the effects, formatted as `origin/sequence payload`. */
export function extractDeliveredBroadcasts(effects: readonly Effect<unknown>[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.type !== 'indicate' || !isDeliveredBroadcast(effect.output)) return [];
    const { origin, sequence, payload } = effect.output;
    return [`${origin}/${sequence} ${String.fromCharCode(...payload)}`];
  });
}

/** Copies a value by encoding and decoding it, as a real disk would. */
function copy(value: unknown): unknown {
  return decodeValue(encodeValue(value));
}

function applyDiskOp({ values, log, snapshot }: DiskContents, op: DiskOp): DiskContents {
  switch (op.kind) {
    case 'set':
      return { values: { ...values, [op.key]: copy(op.value) }, log, snapshot };
    case 'append':
      return { values, log: [...log, { index: op.index, value: copy(op.value) }], snapshot };
    case 'compactTo':
      return { values, log: log.filter(({ index }) => index > op.index), snapshot };
    case 'truncateFrom':
      return { values, log: log.filter(({ index }) => index < op.index), snapshot };
  }
}
