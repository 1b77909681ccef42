import type { AnyProtocol, Signed } from '@quorate/protocols/core';
import { createFakeCrypto, toyProtocol } from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import type { Crypto } from '../index.js';
import { MessageSigner } from './message-signer.js';

type Statement = Signed<number>;
/** A protocol whose messages are lists of statements. */
const protocol: AnyProtocol = {
  ...toyProtocol,
  signed: { statementsIn: (message) => message as Statement[] },
};

/** Creates a signer for `self` that records whose signatures it verifies. */
function signingOf(self: string, maxParts = 100) {
  const verified: string[] = [];
  const realCrypto = createFakeCrypto(self);
  const crypto: Crypto = {
    ...realCrypto,
    verify: (signer, bytes, signature, done) => {
      verified.push(signer);
      realCrypto.verify(signer, bytes, signature, done);
    },
  };
  const signing = new MessageSigner({ crypto, self, room: '', run: 'run1', protocol, maxParts });
  const check = (message: readonly Statement[]): boolean | null => {
    let answer: boolean | null = null;
    signing.check(message)?.((valid) => {
      answer = valid;
    });
    return answer;
  };
  return { signing, verified, check };
}

function statement(signer: string, body: number): Statement {
  return { signer, instance: 'server', statement: 'number', body, signature: null };
}

/** Signs the statements as their signers' runtimes would. */
function signAll(statements: readonly Statement[]): Statement[] {
  return statements.map((each) => {
    let signed: unknown = null;
    signingOf(each.signer).signing.sign([each], (made) => {
      signed = made;
    });
    const [made] = signed as Statement[];
    if (made === undefined) throw new Error('signing produced no statement');
    return made;
  });
}

const many = (count: number): Statement[] =>
  signAll(Array.from({ length: count }, (_, i) => statement(`n${i}`, i)));
const forged = (signer: string): Statement => ({ ...statement(signer, 0), signature: Uint8Array.of(1) });

describe('verifying a message with many signatures', () => {
  it('verifies every signature, the outermost first', () => {
    const { check, verified } = signingOf('me');
    expect(check(many(40))).toBe(true);
    expect(verified).toEqual(Array.from({ length: 40 }, (_, i) => `n${i}`));
  });

  it('stops if the outermost signature is invalid', () => {
    const { check, verified } = signingOf('me');
    expect(check([forged('forger'), ...many(40)])).toBe(false);
    expect(verified).toEqual(['forger']);
  });

  it('verifies signatures in batches, and stops after the first batch that contains an invalid one', () => {
    const { check, verified } = signingOf('me');
    const [outer, ...inner] = many(90);
    if (outer === undefined) throw new Error('there are ninety');
    expect(check([outer, forged('forger'), ...inner])).toBe(false);
    expect(verified).toHaveLength(17);
  });

  it('verifies nothing if the message has too many statements', () => {
    const { check, verified } = signingOf('me', 10);
    expect(check(many(11))).toBe(false);
    expect(verified).toEqual([]);
    expect(check(many(10))).toBe(true);
  });
});

describe('signing an outgoing message', () => {
  it("signs only this node's unsigned statements", () => {
    const { signing } = signingOf('me');
    const [mine] = signAll([statement('me', 1)]);
    const [own, others] = [statement('me', 2), statement('n1', 3)];
    const done = mine ?? own;
    expect([[own], [others], [done], [others, own]].map((each) => signing.needsSigning(each))).toEqual([
      ...[true, false, false, true],
    ]);
    let signed: unknown = null;
    signing.sign([done, others, own], (made) => {
      signed = made;
    });
    expect(signed).toEqual([done, others, { ...own, signature: expect.any(Uint8Array) }]);
  });

  it('signs a message only once, however often it is sent', () => {
    const waiting: (() => void)[] = [];
    const realCrypto = createFakeCrypto('me');
    const crypto: Crypto = { ...realCrypto, sign: (...args) => waiting.push(() => realCrypto.sign(...args)) };
    const signing = new MessageSigner({ crypto, self: 'me', room: '', run: 'run1', protocol, maxParts: 9 });
    const own = statement('me', 1);
    const [message, other] = [[own], [own, statement('n1', 2)]];
    const made: unknown[] = [];
    for (const each of [message, other]) signing.sign(each, (signed) => made.push(signed));
    expect([waiting.length, made]).toEqual([1, []]);
    waiting[0]?.();
    expect(made).toMatchObject([
      [{ signature: expect.any(Uint8Array) }],
      [{ signature: expect.any(Uint8Array) }, {}],
    ]);
    for (const each of [message, other]) signing.sign(each, (signed) => made.push(signed));
    expect([made[2] === made[0], made[3] === made[1], waiting.length]).toEqual([true, true, 1]);
  });

  it('returns a value unchanged if it contains no statements to sign', () => {
    const none = { ...protocol, signed: { statementsIn: () => [] } };
    const options = { crypto: createFakeCrypto('me'), self: 'me', room: '', run: 'run1', maxParts: 9 };
    const signing = new MessageSigner({ ...options, protocol: none });
    const made: unknown[] = [];
    for (const message of ['text', 7, null]) signing.sign(message, (signed) => made.push(signed));
    expect(made).toEqual(['text', 7, null]);
  });
});

describe('a repeated statement', () => {
  it('is verified only once, even in different messages', () => {
    const { check, verified } = signingOf('me');
    const [first, second, third] = many(3);
    if (first === undefined || second === undefined || third === undefined)
      throw new Error('there are three');
    expect([check([first]), check([second, first]), check([third, first, second])]).toEqual([
      true,
      true,
      true,
    ]);
    expect(verified).toEqual(['n0', 'n1', 'n2']);
  });

  it('skips signature verification if this node signed it', () => {
    const { signing, check, verified } = signingOf('me');
    let signed: unknown = null;
    signing.sign([statement('me', 1)], (made) => {
      signed = made;
    });
    expect(check(signed as Statement[])).toBe(true);
    expect(verified).toEqual([]);
  });

  it('is rejected if its body or signer has changed', () => {
    const { check } = signingOf('me');
    const [first] = many(1);
    if (first === undefined) throw new Error('there is one');
    expect(check([first])).toBe(true);
    expect(check([{ ...first, body: 7 }])).toBe(false);
    expect(check([{ ...first, signer: 'n1' }])).toBe(false);
  });

  it('is rejected again if it was invalid before', () => {
    const { check } = signingOf('me');
    expect([check([forged('n1')]), check([forged('n1')])]).toEqual([false, false]);
  });
});
