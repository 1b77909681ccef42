import type { AnyProtocol, Signed } from '@quorate/protocols/core';
import { createFakeCrypto, toyProtocol } from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import type { Crypto } from '../index.js';
import { deepCopyPlainData, MessageSigner, SignatureCache } from './message-signer.js';

/** Returns a distinct signature for each number. */
const signature = (number: number): Uint8Array => Uint8Array.of(number >> 8, number & 0xff);
const statementBytes = (size: number, first = 1): Uint8Array => new Uint8Array(size).fill(first, 0, 1);

describe('SignatureCache', () => {
  it('reports a hit only if both the signed bytes and the signature are identical', () => {
    const cache = new SignatureCache();
    cache.add(statementBytes(10), signature(1));
    expect(cache.has(statementBytes(10), signature(1))).toBe(true);
    expect(cache.has(statementBytes(10, 2), signature(1))).toBe(false);
    expect(cache.has(statementBytes(10), signature(2))).toBe(false);
  });

  it('caches statements of up to 4 KiB', () => {
    const cache = new SignatureCache();
    for (const size of [4_096, 4_097]) cache.add(statementBytes(size), signature(size));
    expect([4_096, 4_097].map((size) => cache.has(statementBytes(size), signature(size)))).toEqual([
      true,
      false,
    ]);
  });

  it('evicts the oldest entries once the cache exceeds 4 MiB', () => {
    const cache = new SignatureCache();
    const size = 4_096 - signature(0).length;
    const add = (number: number): void => cache.add(statementBytes(size), signature(number));
    const isCached = (number: number): boolean => cache.has(statementBytes(size), signature(number));
    for (let number = 0; number < 1_024; number++) add(number);
    for (let i = 0; i < 10; i++) add(0);
    expect([0, 1, 2].map(isCached)).toEqual([true, true, true]);
    add(1_024);
    add(1_025);
    // Statement 0 was added again, so it is no longer the oldest.
    expect([0, 1, 2, 3, 1_025].map(isCached)).toEqual([true, false, false, true, true]);
  });
});

describe('deepCopyPlainData', () => {
  it('returns an equal copy that is independent of the original', () => {
    const original = { list: [[1], { deep: 'a' }, null], bytes: Uint8Array.of(1), none: undefined, is: true };
    const copy = deepCopyPlainData(original);
    expect(copy).toEqual(original);
    const [numbers, inner] = original.list as [number[], { deep: string }];
    numbers.push(2);
    inner.deep = 'b';
    original.list.push(null);
    expect(copy).toMatchObject({ list: [[1], { deep: 'a' }, null] });
  });

  it('shares byte arrays instead of copying them', () => {
    const bytes = new Uint8Array(3);
    expect(deepCopyPlainData([bytes])[0]).toBe(bytes);
  });

  it('accepts objects without a prototype and rejects anything but plain data', () => {
    expect(deepCopyPlainData(Object.assign(Object.create(null), { a: 1 }))).toEqual({ a: 1 });
    for (const value of [new Map(), new Date(0), () => 0, Symbol('x')]) {
      for (const wrapped of [value, [value], { value }])
        expect(() => deepCopyPlainData(wrapped)).toThrow('plain data');
    }
  });
});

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
