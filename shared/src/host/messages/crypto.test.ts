import { describe, expect, it } from 'vitest';
import type { Signed } from '../../core/index.js';
import {
  type Claim,
  honestCrypto,
  Lab,
  type LabOptions,
  type ToyMessage,
  toyProtocol,
} from '../../sim/testing/index.js';
import { encodeCanonical } from '../../wire/index.js';
import type { Crypto } from '../index.js';
import { outboxMessagesMax } from '../limits.js';

function claim(signer: string, text: string, inner: Signed<Claim> | null = null): Signed<Claim> {
  return { signer, instance: 'server', statement: 'claim', body: { text, inner }, signature: null };
}

const message = (signed: Signed<Claim>): ToyMessage => ({ type: 'claim', claim: signed });

/** Signs a statement with its signer's key, as the runtime would. */
function seal(part: Signed<Claim>, scope: readonly string[] = ['', 'run1', 'server']): Signed<Claim> {
  let signature = new Uint8Array();
  const bytes = encodeCanonical([...scope, part.signer, part.statement, part.body]);
  honestCrypto(part.signer).sign(bytes, (made) => {
    signature = new Uint8Array(made);
  });
  return { ...part, signature };
}

/**
 * Crypto that completes each call after the given delay, so that later calls can finish before earlier ones.
 */
function slowCrypto(...delaysMs: number[]): NonNullable<LabOptions['crypto']> {
  return (node, scheduler): Crypto => {
    const honest = honestCrypto(node);
    let calls = 0;
    const later = (callback: () => void): void => {
      scheduler.schedule(delaysMs[calls] ?? 1, callback);
      calls += 1;
    };
    return {
      sign: (bytes, done) => later(() => honest.sign(bytes, done)),
      verify: (...args) => later(() => honest.verify(...args)),
    };
  };
}

describe('signed statements', () => {
  it('signs nested statements on sending and verifies them on receipt', () => {
    const lab = new Lab({ nodes: 2 }).start();
    const nested = claim('n1', 'outer', claim('n1', 'inner'));
    lab.node(1).do([{ type: 'send', to: 'n2', message: message(nested) }]);
    lab.run(20);
    const [delivered] = lab.node(2).seen('deliver');
    expect(delivered?.message).toMatchObject({
      claim: {
        signature: expect.any(Uint8Array),
        body: { text: 'outer', inner: { signature: expect.any(Uint8Array) } },
      },
    });
    expect(lab.node(2).texts()).toEqual(['outer']);
  });

  it("signs a copy and leaves the sender's state unsigned", () => {
    const lab = new Lab({ nodes: 2 }).start();
    lab.node(1).do([{ type: 'send', to: 'n2', message: message(claim('n1', 'mine')) }]);
    lab.run(20);
    const effect = lab.node(1).steps.at(-1)?.effects[0];
    expect(effect).toMatchObject({ type: 'send', message: { claim: { signature: null } } });
    expect(lab.node(2).texts()).toEqual(['mine']);
  });

  it('signs a statement once when it is sent to several peers', () => {
    let signed = 0;
    const counting = (node: string): Crypto => {
      const honest = honestCrypto(node);
      return {
        ...honest,
        sign: (bytes, done) => {
          signed += 1;
          honest.sign(bytes, done);
        },
      };
    };
    const shared = message(claim('n1', 'to all'));
    const on = { timeout: ['n2', 'n3', 'n4'].map((to) => ({ type: 'send' as const, to, message: shared })) };
    const lab = new Lab({ nodes: 4, crypto: counting, toy: { on } }).start();
    lab.node(1).do([{ type: 'setTimer', timer: 't', afterMs: 1 }]);
    lab.run(20);
    expect([lab.node(2).texts(), lab.node(4).texts()]).toEqual([['to all'], ['to all']]);
    expect(signed).toBe(1);
  });

  it.each([
    ['without a signature', claim('n2', 'x')],
    ['with a modified body', { ...seal(claim('n2', 'x')), body: { text: 'y', inner: null } }],
    ['with a changed signer', { ...seal(claim('n2', 'x')), signer: 'n3' }],
    ['with a changed type', { ...seal(claim('n2', 'x')), statement: 'vow' }],
    ['with a changed instance', { ...seal(claim('n2', 'x')), instance: 'client' }],
    ['signed for another run', seal(claim('n2', 'x'), ['', 'run0', 'server'])],
    ['signed for another room', seal(claim('n2', 'x'), ['other', 'run1', 'server'])],
    ['signed for another instance', seal(claim('n2', 'x'), ['', 'run1', 'client'])],
    [
      'containing a forged statement',
      seal(claim('n2', 'x', { ...claim('n3', 'z'), signature: Uint8Array.of(1) })),
    ],
  ])('drops a statement %s and traces it as forged', (_what, forged) => {
    const lab = new Lab({ nodes: 3 }).start();
    lab.node(1).hear('n2', message(forged));
    lab.node(1).hear('n2', message(seal(claim('n2', 'honest'))));
    lab.run(20);
    expect(lab.node(1).texts()).toEqual(['honest']);
    expect(lab.node(1).traced('lost')).toMatchObject([{ reason: 'forged', from: 'n2' }]);
    expect(lab.node(1).failures).toEqual([]);
  });

  it('delivers a validly signed statement relayed from a third node', () => {
    const lab = new Lab({ nodes: 3 }).start();
    lab.node(1).hear('n2', message(seal(claim('n3', 'as n3 said'))));
    lab.run(20);
    expect(lab.node(1).texts()).toEqual(['as n3 said']);
  });

  it("signs a client's statement for the client instance when the server forwards it", () => {
    const lab = new Lab({ nodes: 2 }).start();
    const asked: Signed<Claim> = { ...claim('n1', 'asked'), instance: 'client' };
    lab.node(1).do([{ type: 'send', to: 'n2', message: message(asked) }]);
    lab.run(20);
    expect(lab.node(2).texts()).toEqual(['asked']);
    expect(lab.node(2).seen('deliver')[0]?.message).toMatchObject({
      claim: { signature: seal(asked, ['', 'run1', 'client']).signature },
    });
  });

  it("accepts a third node's valid statement nested inside another", () => {
    const lab = new Lab({ nodes: 3 }).start();
    const witnessed = claim('n1', 'as n3 says', seal(claim('n3', 'so it is')));
    lab.node(1).do([{ type: 'send', to: 'n2', message: message(witnessed) }]);
    lab.run(20);
    expect(lab.node(2).texts()).toEqual(['as n3 says']);
  });
});

describe('asynchronous crypto', () => {
  const sendAll = (lab: Lab, ...messages: ToyMessage[]): void => {
    lab.node(1).do(messages.map((one) => ({ type: 'send', to: 'n2', message: one })));
  };
  const plain: ToyMessage = { type: 'say', text: 'plain' };

  it('sends signed messages to a peer in order without delaying unsigned ones', () => {
    const lab = new Lab({ nodes: 2, crypto: slowCrypto(40, 5) }).start();
    sendAll(lab, message(claim('n1', 'first')), message(claim('n1', 'second')), plain);
    lab.run(20);
    expect(lab.node(2).texts()).toEqual(['plain']);
    lab.run(200);
    expect(lab.node(2).texts()).toEqual(['plain', 'first', 'second']);
  });

  it("delivers a peer's signed messages in order without delaying unsigned ones", () => {
    const lab = new Lab({ nodes: 1, crypto: slowCrypto(40, 5) }).start();
    for (const text of ['first', 'second']) lab.node(1).hear('n2', message(seal(claim('n2', text))));
    lab.node(1).hear('n2', plain);
    lab.node(1).hear('n2', { type: 'say', text: 'as plain' });
    lab.node(1).hear('n3', { type: 'say', text: 'from n3' });
    lab.run(20);
    expect(lab.node(1).texts()).toEqual(['plain', 'as plain', 'from n3']);
    lab.run(100);
    expect(lab.node(1).texts().slice(3)).toEqual(['first', 'second']);
  });

  it('sends and delivers nothing after the run has stopped', () => {
    const lab = new Lab({ nodes: 2, crypto: slowCrypto(40) }).start();
    lab.node(1).hear('n2', message(seal(claim('n2', 'late'))));
    sendAll(lab, message(claim('n1', 'late')));
    lab.node(1).host.stopRun('run1');
    lab.run(200);
    expect([lab.node(1).texts(), lab.node(2).texts()]).toEqual([[], []]);
  });
});

describe('limits on signed messages', () => {
  const nested = message(claim('n1', 'outer', claim('n1', 'inner')));

  it('treats a message with more statements than the protocol allows as forged', () => {
    for (const [partsMax, texts] of [
      [1, []],
      [2, ['outer']],
    ] as const) {
      const signed = { partsOf: () => [], ...toyProtocol.signed, partsMax: () => partsMax };
      const lab = new Lab({ nodes: 2 }).start();
      for (const node of lab.nodes) lab.startRun(node, { protocol: { ...toyProtocol, signed } });
      lab.run(20);
      lab.node(1).do([{ type: 'send', to: 'n2', message: nested }]);
      lab.run(20);
      expect(lab.node(2).texts()).toEqual(texts);
    }
  });

  it('drops and traces a message when too many are waiting to be signed', () => {
    const crypto = (node: string): Crypto => ({ ...honestCrypto(node), sign: () => undefined });
    const lab = new Lab({ nodes: 2, crypto }).start();
    const send = { type: 'send', to: 'n2', message: message(claim('n1', 'one')) } as const;
    lab.node(1).do(Array.from({ length: outboxMessagesMax / 2 + 1 }, () => send));
    lab.run(20);
    expect(lab.node(1).traced('lost')).toMatchObject([{ to: 'n2', reason: 'overflow' }]);
  });
});
