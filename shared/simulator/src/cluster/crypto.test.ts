import { describe, expect, it } from 'vitest';
import { createIdealisedCrypto } from './crypto.js';

const bytes = Uint8Array.of(1, 2, 3);

function signed(node: string, what: Uint8Array): Uint8Array {
  let made = new Uint8Array();
  createIdealisedCrypto(node).sign(what, (signature) => {
    made = new Uint8Array(signature);
  });
  return made;
}

function isValid(signer: string, what: Uint8Array, signature: Uint8Array): boolean {
  let valid = false;
  createIdealisedCrypto('checker').verify(signer, what, signature, (answer) => {
    valid = answer;
  });
  return valid;
}

describe('idealised signatures', () => {
  it('verify only for the same signer and the same bytes', () => {
    const signature = signed('a', bytes);
    expect(isValid('a', bytes, signature)).toBe(true);
    expect(isValid('b', bytes, signature)).toBe(false);
    expect(isValid('a', Uint8Array.of(1, 2, 4), signature)).toBe(false);
    expect(isValid('a', bytes.subarray(0, 2), signature)).toBe(false);
    expect(isValid('a', bytes, signature.subarray(0, 4))).toBe(false);
  });
});
