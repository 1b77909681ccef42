// @module-tag seeded

import fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { encodeValue } from '../wire/index.js';
import { maxEphemeralEntries, maxWatchBytesPerSession, watchOverheadBytes } from './bounds.js';
import {
  CommandError,
  type CommandResult,
  createStore,
  decodeAnswer,
  decodeResult,
  encodeEnvelope,
  encodeOpenSession,
  encodeOperation,
  encodeSessionExpiryClaim,
  isEncodedWatchCommand,
  mayClientSubmitCommand,
  type Store,
  type StoreAnswer,
  sessionRenewalOperation,
  storeLimits,
} from './index.js';
import { SessionResources } from './session-resources.js';

/** A test client that acknowledges every event it receives. */
class Client {
  readonly name: string;
  readonly session: number;
  readonly #store: () => Store;
  #sequence = 0;
  lastEventSeen = 0;
  events: (readonly [watch: number, index: number])[] = [];

  constructor(name: string, store: () => Store, nonce = 'nonce') {
    this.name = name;
    this.#store = store;
    const opened = this.#apply(encodeOpenSession(name, nonce));
    this.session = opened.kind === 'opened' ? opened.session : 0;
  }

  do(operation: Uint8Array): StoreAnswer {
    this.#sequence += 1;
    const answer = this.#apply(this.#envelope(this.#sequence, operation));
    return this.#recordEvents(answer);
  }

  run(command: unknown): CommandResult {
    const answer = this.do(encodeOperation(command));
    if (answer.kind !== 'result') throw new Error(`no result: ${JSON.stringify(answer)}`);
    return decodeResult(answer.result);
  }

  read(operation: Uint8Array): StoreAnswer {
    return this.#recordEvents(decodeAnswer(this.#store().query(this.#envelope(1, operation))));
  }

  #envelope(sequence: number, operation: Uint8Array): Uint8Array {
    const { name: client, session, lastEventSeen } = this;
    return encodeEnvelope({ client, session, sequence, firstUnanswered: sequence, lastEventSeen, operation });
  }

  #apply(command: Uint8Array): StoreAnswer {
    const store = this.#store();
    return decodeAnswer(store.apply(store.appliedIndex + 1, command));
  }

  #recordEvents(answer: StoreAnswer): StoreAnswer {
    if (answer.kind !== 'result') return answer;
    for (const [number, watch, index] of answer.update?.events ?? []) {
      if (number <= this.lastEventSeen) continue;
      this.lastEventSeen = number;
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
  const expirable = store.expirableSessions().find((each) => each.session === session);
  server.do(encodeSessionExpiryClaim({ session, lastUse: expirable?.lastUse ?? 1 }));
}

describe('the `create` command', () => {
  it('fails if the path already has a value', () => {
    expect(ann.run(create('/a'))).toMatchObject({ ok: true, path: '/a', version: 1 });
    expect(ann.run(create('/a'))).toMatchObject({ ok: false, reason: 'exists', value: 0, version: 1 });
  });

  it('fails if the path already holds the value `null`', () => {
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

  it('rejects a sequential path that would be too long with the sequence number appended', () => {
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

  it('fails with `quota-exceeded` when the session already has the maximum number of ephemeral entries', () => {
    for (let at = 0; at < maxEphemeralEntries; at += 1) ann.run(create(`/a/${at}`, { ephemeral: true }));
    expect(ann.run(create('/b', { ephemeral: true }))).toMatchObject({ ok: false, reason: 'quota-exceeded' });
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
    ann.do(sessionRenewalOperation);
    expect(ann.events).toEqual([[indexOf(set), indexOf(changed)]]);
    ann.do(sessionRenewalOperation);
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
    ann.do(sessionRenewalOperation);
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
    ann.do(sessionRenewalOperation);
    expect(ann.events).toEqual([]);
  });

  it('delivers its event along with the next answer that the client receives', () => {
    const [first, second] = [ann.run(watch('/a')), ann.run(watch('/b'))];
    bob.run(put('/b'));
    const answer = ann.read(encodeOperation({ op: 'get', path: '/b' }));
    expect(ann.events.map(([set]) => set)).toEqual([indexOf(second)]);
    expect(answer).toMatchObject({ update: { sessionMs: storeLimits.sessionMs.defaultValue } });
    ann.run(put('/a'));
    expect(ann.events.map(([set]) => set)).toEqual([indexOf(second), indexOf(first)]);
    expect(ann.do(sessionRenewalOperation)).toEqual({ kind: 'result', result: new Uint8Array() });
  });

  it('triggers a separate notification if no answer has delivered its event', () => {
    ann.run(watch('/a'));
    bob.run(watch('/a'));
    bob.run(put('/a'));
    expect(store.takeClientsToNotify()).toEqual(['ann']);
    expect(store.takeClientsToNotify()).toEqual([]);
  });

  it('is rejected when the session has too many watches', () => {
    const path = `/${'x'.repeat(64)}`.repeat(16);
    const set = (): void => void ann.run(watch(path));
    for (let at = 0; at < Math.floor(maxWatchBytesPerSession / (path.length + 46)); at += 1) set();
    expect(set).toThrow('too many watches');
    bob.run(put(path));
    ann.do(sessionRenewalOperation);
    ann.do(sessionRenewalOperation);
    expect(set).not.toThrow();
  });
});

describe('a session', () => {
  it('can expire only while it has watches or ephemeral entries', () => {
    expect(store.expirableSessions()).toEqual([]);
    ann.run(watch('/a'));
    const { session } = ann;
    const [expirable] = store.expirableSessions();
    expect(expirable).toEqual({
      session,
      client: 'ann',
      lastUse: 3,
      sessionMs: storeLimits.sessionMs.defaultValue,
    });
    ann.run(put('/a'));
    expect(store.expirableSessions()).toEqual([]);
    bob.do(encodeSessionExpiryClaim({ session, lastUse: 4 }));
    expect(ann.do(sessionRenewalOperation)).toMatchObject({ kind: 'result' });
  });

  it('deletes its ephemeral entries on expiry and fires the watches on them', () => {
    ann.run(create('/members/ann', { ephemeral: true }));
    ann.run(put('/kept'));
    bob.run(watch('/members', 'children'));
    claim(ann);
    expect(bob.run({ op: 'list', path: '/' })).toMatchObject({ paths: ['/kept'] });
    expect(bob.events).toHaveLength(1);
    expect([ann.do(sessionRenewalOperation), ann.read(sessionRenewalOperation)]).toEqual([
      { kind: 'session-expired' },
      { kind: 'session-expired' },
    ]);
  });

  it('does not expire if it was used after a server declared it timed out', () => {
    ann.run(create('/a', { ephemeral: true }));
    const [{ lastUse = 0 } = {}] = store.expirableSessions();
    ann.do(sessionRenewalOperation);
    bob.do(encodeSessionExpiryClaim({ session: ann.session, lastUse }));
    expect(list('/')).toMatchObject({ paths: ['/a'] });
  });

  it('expires once enough distinct servers have declared it timed out', () => {
    store = createStore(2);
    [ann, bob] = [new Client('ann', () => store), new Client('bob', () => store)];
    const eve = new Client('eve', () => store);
    ann.run(create('/a', { ephemeral: true }));
    claim(ann);
    claim(ann);
    expect(store.expirableSessions()).toHaveLength(1);
    ann.do(sessionRenewalOperation);
    claim(ann, eve);
    expect(store.expirableSessions()).toHaveLength(1);
    claim(ann);
    expect(store.expirableSessions()).toEqual([]);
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
    fc.constant(sessionRenewalOperation),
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
      .map(([session, lastUse]) => encodeSessionExpiryClaim({ session, lastUse })),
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
          const { name: client, session, lastEventSeen } = isAnn ? ann : bob;
          const sequence = first.appliedIndex + 100;
          const entry = encodeEnvelope({
            client,
            session,
            sequence,
            firstUnanswered: sequence,
            lastEventSeen,
            operation,
          });
          const index = first.appliedIndex + 1;
          expect(restored.apply(index, entry)).toEqual(first.apply(index, entry));
          expect(restored.expirableSessions()).toEqual(first.expirableSessions());
        }
        expect(restored.snapshot()).toEqual(first.snapshot());
      }),
      { numRuns: 300 },
    );
  });
});

describe('the watches and ephemeral entries of a session', () => {
  const origin = (index: number) => ({ client: 'ann', session: 1, index });
  const exists = (path: string): boolean => {
    const found = bob.run({ op: 'get', path });
    return 'version' in found && found.version > 0;
  };

  it('a session can own only a limited number of ephemeral entries, and deleting one frees a slot', () => {
    const resources = new SessionResources();
    const own = (path: string): boolean => resources.addEphemeral(path, origin(1), undefined);
    expect(Array.from({ length: maxEphemeralEntries }, (_, i) => own(`/${i}`))).not.toContain(false);
    expect(own('/more')).toBe(false);
    resources.removeEphemeral('/0', 1);
    expect(own('/more')).toBe(true);
  });

  it('watches and unacknowledged watch events count towards the same size limit', () => {
    const resources = new SessionResources();
    const keyOfSize = (bytes: number): string => 'x'.repeat(bytes - watchOverheadBytes);
    resources.watch('fired', origin(1), undefined);
    resources.fire('fired', 2);
    expect(
      resources.watch(keyOfSize(maxWatchBytesPerSession - watchOverheadBytes + 1), origin(3), undefined),
    ).toBe(false);
    resources.renew(1, 4, 1);
    expect(resources.watch(keyOfSize(maxWatchBytesPerSession), origin(4), undefined)).toBe(true);
  });

  it('ending a session drops its watches and undelivered watch events', () => {
    const resources = new SessionResources();
    for (const [i, place] of ['fired', 'pending'].entries()) resources.watch(place, origin(i + 1), undefined);
    resources.fire('fired', 3);
    resources.release(1);
    expect([resources.hasWatches, resources.takeClientsToNotify()]).toEqual([false, []]);
  });

  it('an entry that was deleted and created again survives the expiry of its former owner', () => {
    for (const path of ['/a', '/b']) ann.run(create(path, { ephemeral: true }));
    bob.run(remove('/a'));
    bob.run(create('/a'));
    claim(ann);
    expect(['/a', '/b'].map(exists)).toEqual([true, false]);
  });

  it('a session does not become the owner of an existing entry that it failed to create', () => {
    bob.run(create('/a'));
    ann.run(create('/a', { ephemeral: true }));
    expect(store.expirableSessions()).toEqual([]);
  });

  it('expiring a session removes its watches and keeps those of other sessions', () => {
    for (const client of [ann, bob]) client.run(watch('/a'));
    ann.run(create('/b', { ephemeral: true }));
    claim(ann);
    expect(exists('/b')).toBe(false);
    bob.run(put('/a'));
    expect([bob.events.length, store.takeClientsToNotify()]).toEqual([1, []]);
  });

  it('expiring a session deletes its entries in path order, not in creation order', () => {
    for (const path of ['/b', '/a']) ann.run(create(path, { ephemeral: true }));
    const [b, a] = ['/b', '/a'].map((path) => indexOf(bob.run(watch(path))));
    claim(ann);
    bob.do(sessionRenewalOperation);
    expect(bob.events.map(([set]) => set)).toEqual([a, b]);
  });

  it('a watch event is sent again until the client acknowledges it', () => {
    ann.run(watch('/a'));
    bob.run(put('/a'));
    const withEvent = { update: { events: [[1, 3, 4]] } };
    for (const answerTo of [() => ann.read(sessionRenewalOperation), () => ann.do(sessionRenewalOperation)]) {
      ann.lastEventSeen = 0;
      expect(answerTo()).toMatchObject(withEvent);
    }
    expect(ann.read(sessionRenewalOperation)).not.toHaveProperty('update');
  });

  it('a session is not kept alive by a read, or by another client that uses its id', () => {
    ann.run(watch('/a'));
    const before = store.expirableSessions();
    ann.read(sessionRenewalOperation);
    const forged = encodeEnvelope({
      client: 'bob',
      session: ann.session,
      sequence: 9,
      firstUnanswered: 9,
      operation: sessionRenewalOperation,
    });
    store.apply(store.appliedIndex + 1, forged);
    expect(store.expirableSessions()).toEqual(before);
    expect(decodeAnswer(store.query(forged))).toEqual({ kind: 'session-expired' });
  });

  it("a snapshot preserves a session's expiry state, its watch events and the order of its watches", () => {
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
    expect(store.takeClientsToNotify()).toEqual(['eve', 'bob']);
  });

  it("setting a watch on a path's children returns the current children", () => {
    ann.run(put('/a/b'));
    expect(ann.run(watch('/a', 'children'))).toMatchObject({ paths: ['/a/b'] });
  });
});

describe("a server's claim that a session has timed out", () => {
  it.each([
    ['another operation', ['retire', 1, 3]],
    ['a session that is not a number', ['expire', '1', 3]],
    ['an index that is not a number', ['expire', 1, '3']],
  ])('ends no session if it has %s', (_, fields) => {
    ann.run(watch('/a'));
    expect(bob.do(encodeValue(fields))).toMatchObject({ kind: 'result' });
    expect(store.expirableSessions()).toMatchObject([{ session: 1, lastUse: 3 }]);
  });

  it("is ignored if it gives the wrong log index for the session's last command", () => {
    ann.run(watch('/a'));
    bob.do(encodeSessionExpiryClaim({ session: ann.session, lastUse: 99 }));
    expect(store.expirableSessions()).toHaveLength(1);
  });

  it('counts once per server, however many sessions that server opens', () => {
    store = createStore(2);
    [ann, bob] = [new Client('ann', () => store), new Client('bob', () => store)];
    ann.run(watch('/a'));
    claim(ann);
    claim(ann, new Client('bob', () => store, 'another nonce'));
    expect(store.expirableSessions()).toHaveLength(1);
  });

  it('is ignored after the client retransmits a command, which shows that the client is alive', () => {
    ann.run(watch('/a'));
    const { name: client, session } = ann;
    store.apply(
      4,
      encodeEnvelope({
        client,
        session,
        sequence: 1,
        firstUnanswered: 1,
        operation: sessionRenewalOperation,
      }),
    );
    bob.do(encodeSessionExpiryClaim({ session, lastUse: 3 }));
    expect(store.expirableSessions()).toMatchObject([{ lastUse: 4 }]);
  });

  it('ends no session if its bytes are truncated', () => {
    ann.run(watch('/a'));
    bob.do(encodeSessionExpiryClaim({ session: 1, lastUse: 3 }).subarray(0, -1));
    expect(store.expirableSessions()).toHaveLength(1);
  });

  it('is accepted only from a sender that is authorised to expire sessions', () => {
    const entry = (operation: Uint8Array) =>
      encodeEnvelope({ client: 'ann', session: 1, sequence: 1, firstUnanswered: 1, operation });
    const claimed = entry(encodeSessionExpiryClaim({ session: 2, lastUse: 3 }));
    expect([true, false].map((mayClaim) => mayClientSubmitCommand('ann', claimed, mayClaim))).toEqual([
      true,
      false,
    ]);
    for (const other of [entry(sessionRenewalOperation), encodeOpenSession('ann', 'n'), Uint8Array.of(0xc1)])
      expect(mayClientSubmitCommand('ann', other, false)).toBe(true);
  });
});

it('recognises an encoded `watch` command without decoding it', () => {
  expect(
    [watch('/a'), put('/a'), create('/a')].map((command) => isEncodedWatchCommand(encodeOperation(command))),
  ).toEqual([true, false, false]);
});
