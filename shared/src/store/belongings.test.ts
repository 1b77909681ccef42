import fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { encodeValue } from '../wire/index.js';
import { Belongings } from './belongings.js';
import { ephemeralsMax, watchBytesMax, watchHeadBytes } from './bounds.js';
import {
  type Answer,
  CommandError,
  type CommandResult,
  createStore,
  decodeAnswer,
  decodeResult,
  encodeClaim,
  encodeEnvelope,
  encodeOpenSession,
  encodeOperation,
  isOwnCommand,
  isWatch,
  renewal,
  type Store,
  storeLimits,
} from './index.js';

/** A test client that acknowledges every event it receives. */
class Client {
  readonly name: string;
  readonly session: number;
  readonly #store: () => Store;
  #sequence = 0;
  heard = 0;
  events: (readonly [watch: number, index: number])[] = [];

  constructor(name: string, store: () => Store, nonce = 'nonce') {
    this.name = name;
    this.#store = store;
    const opened = this.#apply(encodeOpenSession(name, nonce));
    this.session = opened.kind === 'opened' ? opened.session : 0;
  }

  do(operation: Uint8Array): Answer {
    this.#sequence += 1;
    const answer = this.#apply(this.#envelope(this.#sequence, operation));
    return this.#hear(answer);
  }

  run(command: unknown): CommandResult {
    const answer = this.do(encodeOperation(command));
    if (answer.kind !== 'result') throw new Error(`no result: ${JSON.stringify(answer)}`);
    return decodeResult(answer.result);
  }

  look(operation: Uint8Array): Answer {
    return this.#hear(decodeAnswer(this.#store().query(this.#envelope(1, operation))));
  }

  #envelope(sequence: number, operation: Uint8Array): Uint8Array {
    const { name: client, session, heard } = this;
    return encodeEnvelope({ client, session, sequence, firstUnanswered: sequence, heard, operation });
  }

  #apply(command: Uint8Array): Answer {
    const store = this.#store();
    return decodeAnswer(store.apply(store.appliedIndex + 1, command));
  }

  #hear(answer: Answer): Answer {
    if (answer.kind !== 'result') return answer;
    for (const [number, watch, index] of answer.news?.events ?? []) {
      if (number <= this.heard) continue;
      this.heard = number;
      this.events.push([watch, index]);
    }
    return answer;
  }
}

let store: Store;
let ann: Client;
let bob: Client;

beforeEach(() => {
  store = createStore();
  ann = new Client('ann', () => store);
  bob = new Client('bob', () => store);
});

const create = (path: string, more: object = {}) => ({ op: 'create', path, value: 0, ...more });
const watch = (path: string, of = 'value', more: object = {}) => ({ op: 'watch', path, of, ...more });
const put = (path: string) => ({ op: 'put', path, value: 1 });
const remove = (path: string) => ({ op: 'delete', path });
const list = (path: string): unknown => ann.run({ op: 'list', path });
const indexOf = (result: CommandResult): number => ('index' in result ? result.index : 0);

/** Submits a server's claim that a session has been idle since its last command. */
function claim({ session }: Client, server = bob): void {
  const silent = store.expiring().find((each) => each.session === session);
  server.do(encodeClaim({ session, lastUse: silent?.lastUse ?? 1 }));
}

describe('create', () => {
  it('fails if the path already has a value', () => {
    expect(ann.run(create('/a'))).toMatchObject({ ok: true, path: '/a', version: 1 });
    expect(ann.run(create('/a'))).toMatchObject({ ok: false, reason: 'exists', value: 0, version: 1 });
  });

  it('fails if the existing value is null', () => {
    ann.run(create('/lock', { value: null }));
    expect(bob.run(create('/lock'))).toMatchObject({ ok: false, reason: 'exists' });
  });

  it('appends an increasing sequence number, even after earlier entries were deleted', () => {
    const names = [0, 1].map(() => {
      const made = bob.run(create('/queue/n-', { sequential: true }));
      bob.run(remove(made.path));
      return made.path;
    });
    expect(names).toEqual(['/queue/n-0000000003', '/queue/n-0000000005']);
  });

  it('rejects a sequential path that leaves no space for the number', () => {
    expect(() => encodeOperation(create(`/${'x'.repeat(54)}`, { sequential: true }))).not.toThrow();
    expect(() => encodeOperation(create(`/${'x'.repeat(55)}`, { sequential: true }))).toThrow(CommandError);
    expect(() => encodeOperation(create(`/${'x'.repeat(64)}`))).not.toThrow();
  });

  it("keeps an ephemeral entry's owner and timeout when another client changes it", () => {
    ann.run(create('/a', { ephemeral: true, sessionMs: 4_000 }));
    bob.run(put('/a'));
    const owner = { session: ann.session, client: 'ann', sessionMs: 4_000 };
    expect(bob.run({ op: 'get', path: '/a' })).toMatchObject({ value: 1, version: 2, owner });
  });

  it('fails with full when a session has the maximum number of ephemeral entries', () => {
    for (let at = 0; at < ephemeralsMax; at += 1) ann.run(create(`/a/${at}`, { ephemeral: true }));
    expect(ann.run(create('/b', { ephemeral: true }))).toMatchObject({ ok: false, reason: 'full' });
    ann.run(remove('/a/7'));
    expect(ann.run(create('/b', { ephemeral: true }))).toMatchObject({ ok: true });
  });

  it.each([{ sessionMs: 249 }, { sessionMs: 3_600_001 }, { sessionMs: '9' }, { ephemeral: 1 }])(
    'rejects invalid options: %j',
    (more) => {
      expect(() => encodeOperation(create('/a', more))).toThrow(CommandError);
    },
  );
});

describe('a watch', () => {
  it('returns the current value and fires once, on the first change', () => {
    bob.run(put('/a'));
    const set = ann.run(watch('/a'));
    expect(set).toMatchObject({ ok: true, of: 'value', value: 1, version: 1 });
    const changed = bob.run(put('/a'));
    bob.run(put('/a'));
    ann.do(renewal);
    expect(ann.events).toEqual([[indexOf(set), indexOf(changed)]]);
    ann.do(renewal);
    expect(ann.events).toHaveLength(1);
  });

  it.each<[string, string, string, object]>([
    ['a created value', 'value', '/b', put('/b')],
    ['a deleted value', 'value', '/a/b', remove('/a/b')],
    ['a created child', 'children', '/a', put('/a/c')],
    ['a deleted child', 'children', '/a', remove('/a/b')],
    ['a child created implicitly as a parent', 'children', '/', put('/x/y/z')],
    ['a child of a path that did not exist', 'children', '/x/y', put('/x/y/z')],
    ['a child removed with its last descendant', 'children', '/', remove('/a/b')],
  ])('fires for %s', (_what, of, path, change) => {
    bob.run(put('/a/b'));
    ann.run(watch(path, of));
    bob.run(change);
    ann.do(renewal);
    expect(ann.events).toHaveLength(1);
  });

  it.each<[string, string, string, object]>([
    ['a change to a descendant', 'value', '/a', put('/a/b')],
    ["a change to a child's value", 'children', '/a', put('/a/b')],
    ['a grandchild', 'children', '/a', put('/a/b/c')],
    ['a write whose condition failed', 'value', '/a/b', { ...put('/a/b'), ifVersion: 9 }],
    ['a delete of a missing path', 'value', '/c', remove('/c')],
    ['a delete of the watched path itself', 'children', '/a/b', remove('/a/b')],
  ])('does not fire for %s', (_what, of, path, change) => {
    bob.run(put('/a/b'));
    ann.run(watch(path, of));
    bob.run(change);
    ann.do(renewal);
    expect(ann.events).toEqual([]);
  });

  it('is reported, in order, in the next answer to a command or read', () => {
    const [first, second] = [ann.run(watch('/a')), ann.run(watch('/b'))];
    bob.run(put('/b'));
    const answer = ann.look(encodeOperation({ op: 'get', path: '/b' }));
    expect(ann.events.map(([set]) => set)).toEqual([indexOf(second)]);
    expect(answer).toMatchObject({ update: { sessionMs: storeLimits.sessionMs.byDefault } });
    ann.run(put('/a'));
    expect(ann.events.map(([set]) => set)).toEqual([indexOf(second), indexOf(first)]);
    expect(ann.do(renewal)).toEqual({ kind: 'result', result: new Uint8Array() });
  });

  it('lists only the clients that no answer has informed for notification', () => {
    ann.run(watch('/a'));
    bob.run(watch('/a'));
    bob.run(put('/a'));
    expect(store.takeUntold()).toEqual(['ann']);
    expect(store.takeUntold()).toEqual([]);
  });

  it('is rejected when the session has too many watches', () => {
    const path = `/${'x'.repeat(64)}`.repeat(16);
    const set = (): void => void ann.run(watch(path));
    for (let at = 0; at < Math.floor(watchBytesMax / (path.length + 46)); at += 1) set();
    expect(set).toThrow('too many watches');
    bob.run(put(path));
    ann.do(renewal);
    ann.do(renewal);
    expect(set).not.toThrow();
  });
});

describe('a session', () => {
  it('can expire only while it has watches or ephemeral entries', () => {
    expect(store.expiring()).toEqual([]);
    ann.run(watch('/a'));
    const { session } = ann;
    const [silent] = store.expiring();
    expect(silent).toEqual({
      session,
      client: 'ann',
      lastUse: 3,
      sessionMs: storeLimits.sessionMs.byDefault,
    });
    ann.run(put('/a'));
    expect(store.expiring()).toEqual([]);
    bob.do(encodeClaim({ session, lastUse: 4 }));
    expect(ann.do(renewal)).toMatchObject({ kind: 'result' });
  });

  it('deletes its ephemeral entries on expiry and fires the watches on them', () => {
    ann.run(create('/members/ann', { ephemeral: true }));
    ann.run(put('/kept'));
    bob.run(watch('/members', 'children'));
    claim(ann);
    expect(bob.run({ op: 'list', path: '/' })).toMatchObject({ paths: ['/kept'] });
    expect(bob.events).toHaveLength(1);
    expect([ann.do(renewal), ann.look(renewal)]).toEqual([
      { kind: 'session-expired' },
      { kind: 'session-expired' },
    ]);
  });

  it('ignores an expiry claim that predates its last command', () => {
    ann.run(create('/a', { ephemeral: true }));
    const [{ lastUse = 0 } = {}] = store.expiring();
    ann.do(renewal);
    bob.do(encodeClaim({ session: ann.session, lastUse }));
    expect(list('/')).toMatchObject({ paths: ['/a'] });
  });

  it('expires once enough distinct servers have claimed it', () => {
    store = createStore(2);
    [ann, bob] = [new Client('ann', () => store), new Client('bob', () => store)];
    const eve = new Client('eve', () => store);
    ann.run(create('/a', { ephemeral: true }));
    claim(ann);
    claim(ann);
    expect(store.expiring()).toHaveLength(1);
    ann.do(renewal);
    claim(ann, eve);
    expect(store.expiring()).toHaveLength(1);
    claim(ann);
    expect(store.expiring()).toEqual([]);
    expect(bob.run({ op: 'get', path: '/a' })).toMatchObject({ version: 0 });
  });

  it("loses its ephemeral entries when it is evicted by the client's newer sessions", () => {
    ann.run(create('/a', { ephemeral: true }));
    for (const nonce of ['b', 'c', 'd', 'e'])
      store.apply(store.appliedIndex + 1, encodeOpenSession('ann', nonce));
    expect(bob.run({ op: 'get', path: '/a' })).toMatchObject({ version: 0 });
  });
});

describe('a store with session resources', () => {
  const paths = fc.constantFrom('/a', '/a/b', '/a/b/c', '/d');
  const operations = fc.oneof(
    fc.constant(renewal),
    paths.map((path) => encodeOperation(put(path))),
    paths.map((path) => encodeOperation(remove(path))),
    fc
      .tuple(paths, fc.boolean(), fc.boolean())
      .map(([path, sequential, ephemeral]) => encodeOperation(create(path, { sequential, ephemeral }))),
    fc
      .tuple(paths, fc.constantFrom('value', 'children'))
      .map(([path, of]) => encodeOperation(watch(path, of))),
    fc
      .tuple(fc.nat({ max: 3 }), fc.nat({ max: 40 }))
      .map(([session, lastUse]) => encodeClaim({ session, lastUse })),
  );
  const steps = fc.array(fc.tuple(fc.boolean(), operations), { maxLength: 30 });

  it('behaves identically after being restored from a snapshot', () => {
    fc.assert(
      fc.property(steps, steps, (before, after) => {
        store = createStore();
        [ann, bob] = [new Client('ann', () => store), new Client('bob', () => store)];
        for (const [isAnn, operation] of before) (isAnn ? ann : bob).do(operation);
        const first = store;
        const restored = createStore();
        restored.restore(first.snapshot());
        expect(restored.snapshot()).toEqual(first.snapshot());
        for (const [isAnn, operation] of after) {
          const { name: client, session, heard } = isAnn ? ann : bob;
          const sequence = first.appliedIndex + 100;
          const entry = encodeEnvelope({
            client,
            session,
            sequence,
            firstUnanswered: sequence,
            heard,
            operation,
          });
          const index = first.appliedIndex + 1;
          expect(restored.apply(index, entry)).toEqual(first.apply(index, entry));
          expect(restored.expiring()).toEqual(first.expiring());
        }
        expect(restored.snapshot()).toEqual(first.snapshot());
      }),
      { numRuns: 300 },
    );
  });
});

describe('ownership', () => {
  const by = (index: number) => ({ client: 'ann', session: 1, index });
  const exists = (path: string): boolean => {
    const found = bob.run({ op: 'get', path });
    return 'version' in found && found.version > 0;
  };

  it('limits the ephemeral entries of a session, and frees a slot on delete', () => {
    const belongings = new Belongings();
    const own = (path: string): boolean => belongings.own(path, by(1), undefined);
    expect(Array.from({ length: ephemeralsMax }, (_, i) => own(`/${i}`))).not.toContain(false);
    expect(own('/more')).toBe(false);
    belongings.disown('/0', 1);
    expect(own('/more')).toBe(true);
  });

  it('counts watches and unacknowledged events against the same limit', () => {
    const belongings = new Belongings();
    const placeOfSize = (bytes: number): string => 'x'.repeat(bytes - watchHeadBytes);
    belongings.watch('fired', by(1), undefined);
    belongings.fire('fired', 2);
    expect(belongings.watch(placeOfSize(watchBytesMax - watchHeadBytes + 1), by(3), undefined)).toBe(false);
    belongings.renew(1, 4, 1);
    expect(belongings.watch(placeOfSize(watchBytesMax), by(4), undefined)).toBe(true);
  });

  it('drops the watches and undelivered events of a released session', () => {
    const belongings = new Belongings();
    for (const [i, place] of ['fired', 'pending'].entries()) belongings.watch(place, by(i + 1), undefined);
    belongings.fire('fired', 3);
    belongings.release(1);
    expect([belongings.isWatched, belongings.takeUntold()]).toEqual([false, []]);
  });

  it('does not delete a recreated entry when its former owner expires', () => {
    for (const path of ['/a', '/b']) ann.run(create(path, { ephemeral: true }));
    bob.run(remove('/a'));
    bob.run(create('/a'));
    claim(ann);
    expect(['/a', '/b'].map(exists)).toEqual([true, false]);
  });

  it('does not take over an entry whose creation failed', () => {
    bob.run(create('/a'));
    ann.run(create('/a', { ephemeral: true }));
    expect(store.expiring()).toEqual([]);
  });

  it('removes the watches of an expired session, and keeps those of others', () => {
    for (const client of [ann, bob]) client.run(watch('/a'));
    ann.run(create('/b', { ephemeral: true }));
    claim(ann);
    expect(exists('/b')).toBe(false);
    bob.run(put('/a'));
    expect([bob.events.length, store.takeUntold()]).toEqual([1, []]);
  });

  it('deletes the entries of an expired session in path order, however they were created', () => {
    for (const path of ['/b', '/a']) ann.run(create(path, { ephemeral: true }));
    const [b, a] = ['/b', '/a'].map((path) => indexOf(bob.run(watch(path))));
    claim(ann);
    bob.do(renewal);
    expect(bob.events.map(([set]) => set)).toEqual([a, b]);
  });

  it('repeats an event until it is acknowledged, and not afterwards', () => {
    ann.run(watch('/a'));
    bob.run(put('/a'));
    const withEvent = { update: { events: [[1, 3, 4]] } };
    for (const answerTo of [() => ann.look(renewal), () => ann.do(renewal)]) {
      ann.heard = 0;
      expect(answerTo()).toMatchObject(withEvent);
    }
    expect(ann.look(renewal)).not.toHaveProperty('update');
  });

  it('is renewed neither by a read nor by another client that names the session', () => {
    ann.run(watch('/a'));
    const before = store.expiring();
    ann.look(renewal);
    const forged = encodeEnvelope({
      client: 'bob',
      session: ann.session,
      sequence: 9,
      firstUnanswered: 9,
      operation: renewal,
    });
    store.apply(store.appliedIndex + 1, forged);
    expect(store.expiring()).toEqual(before);
    expect(decodeAnswer(store.query(forged))).toEqual({ kind: 'session-expired' });
  });

  it('survives a snapshot with its claims, events and the order of its watches', () => {
    store = createStore(2);
    [ann, bob] = [new Client('ann', () => store), new Client('bob', () => store)];
    const eve = new Client('eve', () => store);
    ann.run(create('/lock', { ephemeral: true }));
    bob.run(watch('/a'));
    eve.run(watch('/', 'children'));
    bob.run(watch('/', 'children'));
    claim(ann);
    eve.run(watch('/b'));
    const snapshot = store.snapshot();
    store = createStore(2);
    store.restore(snapshot);
    claim(ann, new Client('zoe', () => store));
    expect(store.takeUntold()).toEqual(['eve', 'bob']);
  });

  it('returns the current children when a watch is set on them', () => {
    ann.run(put('/a/b'));
    expect(ann.run(watch('/a', 'children'))).toMatchObject({ paths: ['/a/b'] });
  });
});

describe('an expiry claim', () => {
  it.each([
    ['another operation', ['retire', 1, 3]],
    ['a session that is not a number', ['expire', '1', 3]],
    ['an index that is not a number', ['expire', 1, '3']],
  ])('with %s ends no session', (_, fields) => {
    ann.run(watch('/a'));
    expect(bob.do(encodeValue(fields))).toMatchObject({ kind: 'result' });
    expect(store.expiring()).toMatchObject([{ session: 1, lastUse: 3 }]);
  });

  it("is ignored if it names an index after the session's last command", () => {
    ann.run(watch('/a'));
    bob.do(encodeClaim({ session: ann.session, lastUse: 99 }));
    expect(store.expiring()).toHaveLength(1);
  });

  it('counts once per server, however many sessions that server opens', () => {
    store = createStore(2);
    [ann, bob] = [new Client('ann', () => store), new Client('bob', () => store)];
    ann.run(watch('/a'));
    claim(ann);
    claim(ann, new Client('bob', () => store, 'another nonce'));
    expect(store.expiring()).toHaveLength(1);
  });

  it('is outdated by a retransmitted command, which shows that the client is alive', () => {
    ann.run(watch('/a'));
    const { name: client, session } = ann;
    store.apply(4, encodeEnvelope({ client, session, sequence: 1, firstUnanswered: 1, operation: renewal }));
    bob.do(encodeClaim({ session, lastUse: 3 }));
    expect(store.expiring()).toMatchObject([{ lastUse: 4 }]);
  });

  it('that is truncated ends no session', () => {
    ann.run(watch('/a'));
    bob.do(encodeClaim({ session: 1, lastUse: 3 }).subarray(0, -1));
    expect(store.expiring()).toHaveLength(1);
  });

  it('is accepted only from a client that may make one', () => {
    const entry = (operation: Uint8Array) =>
      encodeEnvelope({ client: 'ann', session: 1, sequence: 1, firstUnanswered: 1, operation });
    const claimed = entry(encodeClaim({ session: 2, lastUse: 3 }));
    expect([true, false].map((mayClaim) => isOwnCommand('ann', claimed, mayClaim))).toEqual([true, false]);
    for (const other of [entry(renewal), encodeOpenSession('ann', 'n'), Uint8Array.of(0xc1)])
      expect(isOwnCommand('ann', other, false)).toBe(true);
  });
});

it('recognises a watch without decoding it', () => {
  expect([watch('/a'), put('/a'), create('/a')].map((command) => isWatch(encodeOperation(command)))).toEqual([
    true,
    false,
    false,
  ]);
});
