import type { Signed } from '@quorate/protocols/core';
import { encodeCanonical } from '@quorate/protocols/encoding';
import {
  createFakeCrypto,
  createStatement,
  RuntimeHarness,
  slowCrypto,
  type ToyMessage,
  type ToySignedStatement,
  toyProtocol,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import type { Crypto } from '../index.js';
import { maxOutboxMessages } from '../limits.js';

const message = (signed: Signed<ToySignedStatement>): ToyMessage => ({ type: 'claim', claim: signed });

/** Signs a statement with its signer's key, as the runtime would. */
function sign(
  part: Signed<ToySignedStatement>,
  scope: readonly string[] = ['', 'run1', 'server'],
): Signed<ToySignedStatement> {
  let signature = new Uint8Array();
  const bytes = encodeCanonical([...scope, part.signer, part.statement, part.body]);
  createFakeCrypto(part.signer).sign(bytes, (made) => {
    signature = new Uint8Array(made);
  });
  return { ...part, signature };
}

describe('signed statements', () => {
  it('signs nested statements on sending and verifies them on receipt', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const nested = createStatement('n1', 'outer', createStatement('n1', 'inner'));
    harness.n1.performEffects([{ type: 'send', to: 'n2', message: message(nested) }]);
    harness.run(20);
    const [delivered] = harness.n2.eventsOfType('deliver');
    expect(delivered?.message).toMatchObject({
      claim: {
        signature: expect.any(Uint8Array),
        body: { text: 'outer', inner: { signature: expect.any(Uint8Array) } },
      },
    });
    expect(harness.n2.texts()).toEqual(['outer']);
  });

  it('signs a copy of the message, so that the statement in the sender’s state stays unsigned', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.performEffects([{ type: 'send', to: 'n2', message: message(createStatement('n1', 'mine')) }]);
    harness.run(20);
    const effect = harness.n1.steps.at(-1)?.effects[0];
    expect(effect).toMatchObject({ type: 'send', message: { claim: { signature: null } } });
    expect(harness.n2.texts()).toEqual(['mine']);
  });

  it('signs a statement once when it is sent to several peers', () => {
    let signed = 0;
    const counting = (node: string): Crypto => {
      const realCrypto = createFakeCrypto(node);
      return {
        ...realCrypto,
        sign: (bytes, done) => {
          signed += 1;
          realCrypto.sign(bytes, done);
        },
      };
    };
    const shared = message(createStatement('n1', 'to all'));
    const on = { timeout: ['n2', 'n3', 'n4'].map((to) => ({ type: 'send' as const, to, message: shared })) };
    const harness = new RuntimeHarness({ nodes: 4, crypto: counting, toy: { on } }).start();
    harness.n1.performEffects([{ type: 'setTimer', timer: 't', afterMs: 1 }]);
    harness.run(20);
    expect([harness.n2.texts(), harness.node(4).texts()]).toEqual([['to all'], ['to all']]);
    expect(signed).toBe(1);
  });

  it.each([
    ['without a signature', createStatement('n2', 'x')],
    ['with a modified body', { ...sign(createStatement('n2', 'x')), body: { text: 'y', inner: null } }],
    ['with a changed signer', { ...sign(createStatement('n2', 'x')), signer: 'n3' }],
    ['with a changed type', { ...sign(createStatement('n2', 'x')), statement: 'vow' }],
    ['with a changed instance', { ...sign(createStatement('n2', 'x')), instance: 'client' }],
    ['signed for another run', sign(createStatement('n2', 'x'), ['', 'run0', 'server'])],
    ['signed for another room', sign(createStatement('n2', 'x'), ['other', 'run1', 'server'])],
    ['signed for another instance', sign(createStatement('n2', 'x'), ['', 'run1', 'client'])],
    [
      'containing a forged statement',
      sign(createStatement('n2', 'x', { ...createStatement('n3', 'z'), signature: Uint8Array.of(1) })),
    ],
  ])('drops a statement %s and records it as forged', (_what, forged) => {
    const harness = new RuntimeHarness({ nodes: 3 }).start();
    harness.n1.injectMessage('n2', message(forged));
    harness.n1.injectMessage('n2', message(sign(createStatement('n2', 'honest'))));
    harness.run(20);
    expect(harness.n1.texts()).toEqual(['honest']);
    expect(harness.n1.traced('lost')).toMatchObject([{ reason: 'forged', from: 'n2' }]);
    expect(harness.n1.failures).toEqual([]);
  });

  it('delivers a validly signed statement relayed from a third node', () => {
    const harness = new RuntimeHarness({ nodes: 3 }).start();
    harness.n1.injectMessage('n2', message(sign(createStatement('n3', 'as n3 said'))));
    harness.run(20);
    expect(harness.n1.texts()).toEqual(['as n3 said']);
  });

  it('signs a statement of the node’s client process even when its server process sends it', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const asked: Signed<ToySignedStatement> = { ...createStatement('n1', 'asked'), instance: 'client' };
    harness.n1.performEffects([{ type: 'send', to: 'n2', message: message(asked) }]);
    harness.run(20);
    expect(harness.n2.texts()).toEqual(['asked']);
    expect(harness.n2.eventsOfType('deliver')[0]?.message).toMatchObject({
      claim: { signature: sign(asked, ['', 'run1', 'client']).signature },
    });
  });

  it("accepts a third node's valid statement nested inside another", () => {
    const harness = new RuntimeHarness({ nodes: 3 }).start();
    const witnessed = createStatement('n1', 'as n3 says', sign(createStatement('n3', 'so it is')));
    harness.n1.performEffects([{ type: 'send', to: 'n2', message: message(witnessed) }]);
    harness.run(20);
    expect(harness.n2.texts()).toEqual(['as n3 says']);
  });
});

describe('asynchronous crypto', () => {
  const sendAll = (harness: RuntimeHarness, ...messages: ToyMessage[]): void => {
    harness.n1.performEffects(messages.map((one) => ({ type: 'send', to: 'n2', message: one })));
  };
  const plain: ToyMessage = { type: 'say', text: 'plain' };

  it('sends signed messages to a peer in order without delaying unsigned ones', () => {
    const harness = new RuntimeHarness({ nodes: 2, crypto: slowCrypto([40, 5]) }).start();
    sendAll(
      harness,
      message(createStatement('n1', 'first')),
      message(createStatement('n1', 'second')),
      plain,
    );
    harness.run(20);
    expect(harness.n2.texts()).toEqual(['plain']);
    harness.run(200);
    expect(harness.n2.texts()).toEqual(['plain', 'first', 'second']);
  });

  it("delivers a peer's signed messages in order without delaying unsigned ones", () => {
    const harness = new RuntimeHarness({ nodes: 1, crypto: slowCrypto([40, 5]) }).start();
    for (const text of ['first', 'second'])
      harness.n1.injectMessage('n2', message(sign(createStatement('n2', text))));
    harness.n1.injectMessage('n2', plain);
    harness.n1.injectMessage('n2', { type: 'say', text: 'as plain' });
    harness.n1.injectMessage('n3', { type: 'say', text: 'from n3' });
    harness.run(20);
    expect(harness.n1.texts()).toEqual(['plain', 'as plain', 'from n3']);
    harness.run(100);
    expect(harness.n1.texts().slice(3)).toEqual(['first', 'second']);
  });

  it('sends and delivers nothing after the run has stopped', () => {
    const harness = new RuntimeHarness({ nodes: 2, crypto: slowCrypto([40]) }).start();
    harness.n1.injectMessage('n2', message(sign(createStatement('n2', 'late'))));
    sendAll(harness, message(createStatement('n1', 'late')));
    harness.n1.runtime.stopRun('run1');
    harness.run(200);
    expect([harness.n1.texts(), harness.n2.texts()]).toEqual([[], []]);
  });
});

describe('limits on signed messages', () => {
  const nested = message(createStatement('n1', 'outer', createStatement('n1', 'inner')));

  it('treats a message as forged if it has more signed statements than the protocol allows', () => {
    for (const [maxParts, texts] of [
      [1, []],
      [2, ['outer']],
    ] as const) {
      const signed = { statementsIn: () => [], ...toyProtocol.signed, maxStatements: () => maxParts };
      const harness = new RuntimeHarness({ nodes: 2 }).start();
      for (const node of harness.nodes) harness.startRun(node, { protocol: { ...toyProtocol, signed } });
      harness.run(20);
      harness.n1.performEffects([{ type: 'send', to: 'n2', message: nested }]);
      harness.run(20);
      expect(harness.n2.texts()).toEqual(texts);
    }
  });

  it('drops and traces a message when too many are waiting to be signed', () => {
    const crypto = (node: string): Crypto => ({ ...createFakeCrypto(node), sign: () => undefined });
    const harness = new RuntimeHarness({ nodes: 2, crypto }).start();
    const send = { type: 'send', to: 'n2', message: message(createStatement('n1', 'one')) } as const;
    harness.n1.performEffects(Array.from({ length: maxOutboxMessages / 2 + 1 }, () => send));
    harness.run(20);
    expect(harness.n1.traced('lost')).toMatchObject([{ to: 'n2', reason: 'overflow' }]);
  });
});
