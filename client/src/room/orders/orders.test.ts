import type { RequestAnswer } from '@quorate/shared/host';
import { beforeEach, describe, expect, test } from 'vitest';
import { VirtualClock } from '../../mesh/virtual-network.js';
import type { Lab } from '../../node/index.js';
import type { Change } from '../document/changes.js';
import { SharedDocument } from '../document/shared-document.js';
import type { RoomVersion, Signer, Verify } from '../document/signed.js';
import type { SystemMessage } from '../news/messages.js';
import type { LieOrder, Order, OrderAction } from '../news/order.js';
import { Roster } from '../tabs/roster.js';
import { changed, code, open, person, verify } from '../testing/cast.js';
import type { Done } from '../tools/done.js';
import { Orders } from './orders.js';

const [host, ada, eve, mia] = [person(), person(), person(), person()];
/** A version in which Ada is a co-host. */
const base = changed(open(host), host, { kind: 'appoint', node: ada.node });

type Tab = {
  readonly orders: Orders;
  readonly document: SharedDocument;
  readonly done: string[];
  /** The messages that the tab has sent, in order. */
  readonly said: SystemMessage[];
};

let tabs: Map<string, Tab>;
/** The cluster's reply to a node's request. Null leaves the request pending. */
let agreement: RequestAnswer | 'crashed' | null;
let agree: (answer: RequestAnswer | 'crashed') => void;
beforeEach(() => {
  tabs = new Map();
  agreement = { ok: true, result: new Uint8Array() };
});

/** Opens a tab that is linked to all others. Messages are delivered immediately. */
function sit(signer: Signer, version: RoomVersion, check: Verify = verify): Tab {
  const self = signer.node;
  const [done, said]: [string[], SystemMessage[]] = [[], []];
  const lab: Pick<Lab, 'crash' | 'restart' | 'control' | 'request'> = {
    request: (run, kind, operation, answer) => {
      done.push(`${kind} ${run} ${operation.length}`);
      answer(agreement ?? 'crashed');
    },
    control: (run, action, answer) => {
      done.push(`${action.kind} ${run}`);
      agree = answer;
      if (agreement !== null) answer(agreement);
    },
    crash: () => done.push('crash'),
    restart: () => done.push('restart'),
  };
  const document = new SharedDocument({
    code,
    self,
    signer,
    verify: check,
    hostKey: null,
    kept: version,
    onVersion: (next, mustTell) => {
      if (!mustTell) return;
      for (const [node, other] of tabs) if (node !== self) other.document.offer(self, next.signed, false);
    },
    onRefused: () => undefined,
    onChange: () => undefined,
    dateMs: () => 3_000,
  });
  const roster = new Roster();
  for (const { node } of [host, ada, eve, mia]) roster.merge(record(node));
  const orders = new Orders({
    self,
    scheduler: new VirtualClock(),
    document,
    plane: {
      send: (to, message) => {
        said.push(message);
        if (message.type === 'order' || message.type === 'ordered')
          tabs.get(to)?.orders.receive(self, message);
        return 'sent';
      },
    },
    links: {
      isHere: (node) => tabs.has(node),
      withLink: (_, use, answered) => use(answered),
      askServers: () => undefined,
    },
    roster,
    lab: lab as Lab,
    take: (_from, _answer, done) => done(null),
    lie: (by, order, answer) => {
      done.push(`${order.kind} by ${by}`);
      answer(null);
    },
    run: () => null,
    onRestart: () => undefined,
  });
  const tab = { orders, document, done, said };
  tabs.set(self, tab);
  return tab;
}

const record = (id: string) => ({
  id,
  publicKey: null,
  name: id,
  joinedMs: 1,
  stamp: 1,
  watching: false,
  hidden: false,
  left: false,
  lab: 'running' as const,
  browser: '',
  answered: 0,
  replayed: null,
  enlarged: null,
  links: [],
});

const permit = (students: 'nothing' | 'own-node' | 'everything'): RoomVersion =>
  changed(base, host, { kind: 'permit', students });

const ask = (work: (done: Done) => void): string => {
  let answer = 'no answer';
  work((error) => {
    answer = error?.code ?? 'ok';
  });
  return answer;
};
const order = (by: Tab, { node }: Signer, action: OrderAction): string =>
  ask((done) => by.orders.order(node, action, done));
const change = (by: Tab, what: Change): string => ask((done) => by.orders.change(what, done));

describe('commands from a permitted tab', () => {
  test('has a change signed by the host, or by a co-host while the host is away', () => {
    const version = permit('everything');
    const student = sit(eve, version);
    expect(change(student, { kind: 'pace', pace: 0.5 })).toBe('unreachable');
    sit(ada, version);
    expect(change(student, { kind: 'pace', pace: 0.5 })).toBe('ok');
    expect(student.document.version).toMatchObject({ signer: ada.node, document: { pace: 0.5 } });
    sit(host, version).document.offer(ada.node, (student.document.version ?? version).signed, false);
    expect(change(student, { kind: 'pace', pace: 0.25 })).toBe('ok');
    expect(student.document.version).toMatchObject({ signer: host.node, document: { pace: 0.25 } });
  });

  test("crashes and then restarts another tab's node", () => {
    const other = sit(eve, base);
    const first = sit(host, base);
    expect([order(first, eve, 'crash'), order(first, eve, 'restart')]).toEqual(['ok', 'ok']);
    expect(other.done).toEqual(['crash', 'restart']);
  });
});

describe('Byzantine commands', () => {
  const spec = { strategies: ['silent'], plan: 1, club: [] } as const;
  const lie: LieOrder = { kind: 'lie', run: 'r', spec, amends: false };

  test('lets only the host and co-hosts target another node, even if students have full permissions', () => {
    const version = permit('everything');
    const [liar, first, second, student] = [eve, host, ada, mia].map((who) => sit(who, version));
    if (!liar || !first || !second || !student) throw new Error('expected four tabs');
    expect(order(first, eve, lie)).toBe('ok');
    expect(order(second, eve, { kind: 'reveal', run: 'r' })).toBe('ok');
    expect(liar.done).toEqual([`lie by ${host.node}`, `reveal by ${ada.node}`]);
    expect(order(student, eve, lie)).toBe('not-host');
    expect(order(student, mia, lie)).toBe('ok');
    expect(student.done).toEqual([`lie by ${mia.node}`]);
    // The command reached only its target.
    expect([first.done, second.done]).toEqual([[], []]);
  });

  test("rejects a student's command to their own node when students have no permissions", () => {
    const student = sit(eve, permit('nothing'));
    expect(order(student, eve, lie)).toBe('not-allowed');
    expect(student.done).toEqual([]);
  });
});

describe('requests to a group from outside it', () => {
  const transfer = (to: string) =>
    ({ kind: 'control', run: 'r', action: { kind: 'transferLeadership', to } }) as const;

  test('sends a control request through a member and returns its result', () => {
    const other = sit(eve, base);
    const first = sit(host, base);
    expect(order(first, eve, transfer(eve.node))).toBe('ok');
    expect(other.done).toEqual(['transferLeadership r']);
    agreement = { ok: false, error: 'not-transferred' };
    expect(order(first, eve, transfer(eve.node))).toBe('not-transferred');
  });

  test('submits a store command through a member', () => {
    const other = sit(eve, base);
    const read = { kind: 'read', operation: new Uint8Array(7) } as const;
    expect(order(sit(host, base), eve, { kind: 'control', run: 'r', action: read })).toBe('ok');
    expect(other.done).toEqual(['read r 7']);
  });

  test('rejects a request from a tab that may not control the cluster', () => {
    sit(eve, base);
    expect(order(sit(mia, base), eve, transfer(mia.node))).toBe('not-host');
  });

  test('does not delay a crash behind a request that the group cannot complete', () => {
    const other = sit(eve, base);
    const first = sit(host, base);
    agreement = null;
    let said = '';
    first.orders.order(eve.node, transfer(eve.node), (error) => {
      said = error?.code ?? 'ok';
    });
    expect(order(first, eve, 'crash')).toBe('ok');
    expect([other.done, said]).toEqual([['transferLeadership r', 'crash'], '']);
    agree('crashed');
    expect(said).toBe('crashed');
  });
});

describe('the receiving tab', () => {
  /** Returns the reply to a command from `sender` that bypasses the sender's own permission check. */
  const answerTo = (decider: Tab, giver: Signer, given: Order): string => {
    decider.orders.receive(giver.node, { type: 'order', id: 5, order: given });
    const answer = decider.said.at(-1);
    return answer?.type === 'ordered' ? (answer.error?.code ?? 'ok') : 'no answer';
  };
  const crash: Order = { type: 'node', action: 'crash' };

  test("checks the sender's permissions again", () => {
    const decider = sit(host, base);
    const orders: Order[] = [
      crash,
      { type: 'change', change: { kind: 'pace', pace: 0.5 } },
      { type: 'change', change: { kind: 'end' } },
    ];
    for (const given of orders) expect(answerTo(decider, eve, given)).toBe('not-host');
    expect(decider.done).toEqual([]);
    expect(decider.document.version).toBe(base);
    expect(answerTo(decider, ada, crash)).toBe('ok');
  });

  test('checks a command against the document version that arrived just before it, once that is verified', () => {
    const checks: (() => void)[] = [];
    const decider = sit(host, base, (...given) => checks.push(() => verify(...given)));
    decider.document.offer(eve.node, permit('everything').signed);
    expect(answerTo(decider, eve, crash)).toBe('no answer');
    expect(answerTo(decider, eve, { type: 'change', change: { kind: 'pace', pace: 0.5 } })).toBe('no answer');
    for (let check = checks.shift(); check !== undefined; check = checks.shift()) check();
    expect(decider.said.flatMap((each) => (each.type === 'ordered' ? [each.error] : []))).toEqual([
      null,
      null,
    ]);
  });

  test("rejects a student's Byzantine commands and lets them reveal only their own node", () => {
    const decider = sit(host, base);
    const revealed = (node: string): Order => ({
      type: 'change',
      change: { kind: 'reveal', run: 'r', node, strategies: ['silent'] },
    });
    const spec = { strategies: ['silent'], plan: 1, club: [] } as const;
    for (const given of [
      { type: 'node', action: { kind: 'lie', run: 'r', spec, amends: false } },
      { type: 'node', action: { kind: 'reveal', run: 'r' } },
      revealed(ada.node),
    ] as const)
      expect(answerTo(decider, eve, given)).toBe('not-host');
    // The student is permitted, but there is no such run.
    expect(answerTo(decider, eve, revealed(eve.node))).toBe('not-running');
    expect(decider.done).toEqual([]);
  });

  test('limits the commands in progress per sender', () => {
    const decider = sit(host, base);
    agreement = null;
    const slow: Order = {
      type: 'node',
      action: { kind: 'control', run: 'r', action: { kind: 'transferLeadership', to: ada.node } },
    };
    for (let i = 0; i < 64; i += 1) expect(answerTo(decider, ada, slow)).toBe('no answer');
    expect(answerTo(decider, ada, slow)).toBe('busy');
    expect(answerTo(decider, eve, { type: 'answer', answer: { serial: 1, choice: 0 } })).toBe('ok');
    agree('crashed');
    expect(answerTo(decider, ada, crash)).toBe('ok');
  });
});
