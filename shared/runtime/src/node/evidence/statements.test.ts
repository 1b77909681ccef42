import { describe, expect, it } from 'vitest';
import { maxStatementBytes, type SignedStatement, StatementStore } from './statements.js';

const statement = (text: string, from = 'n2'): SignedStatement => ({
  bytes: Uint8Array.from(text, (letter) => letter.charCodeAt(0)),
  signature: new Uint8Array(1),
  from,
});
const add = (statements: StatementStore, signer: string, slot: string, what: string) =>
  statements.add(signer, { slot, what }, () => statement(`${slot}=${what}`));

describe('StatementStore', () => {
  it('reports one conflict when a node signs two different values for the same subject', () => {
    const statements = new StatementStore();
    expect(add(statements, 'n1', 'a', 'x')).toBeNull();
    expect(add(statements, 'n1', 'a', 'x')).toBeNull();
    expect(add(statements, 'n1', 'b', 'y')).toBeNull();
    expect(add(statements, 'n3', 'a', 'y')).toBeNull();
    expect(add(statements, 'n1', 'a', 'y')).toMatchObject({
      signer: 'n1',
      slot: 'a',
      statements: [statement('a=x'), statement('a=y')],
    });
    expect(add(statements, 'n1', 'a', 'z')).toBeNull();
    expect(statements.isProven('n1', 'a')).toBe(true);
    expect(statements.isProven('n3', 'a')).toBe(false);
  });

  it("evicts a signer's oldest statements without affecting other signers", () => {
    const statements = new StatementStore();
    add(statements, 'n2', 'kept', 'x');
    for (let i = 0; i < 1_024; i++) add(statements, 'n1', `${i}`, 'x');
    expect(statements.get('n1', '0')?.what).toBe('x');
    add(statements, 'n1', 'one more', 'x');
    expect(['0', '1', 'one more'].map((slot) => statements.get('n1', slot)?.what)).toEqual([
      ...[undefined, 'x', 'x'],
    ]);
    expect(add(statements, 'n2', 'kept', 'y')).not.toBeNull();
  });

  it('reports at most eight conflicts per signer', () => {
    const statements = new StatementStore();
    const found = Array.from({ length: 20 }, (_, i) => {
      add(statements, 'n1', `${i}`, 'x');
      return add(statements, 'n1', `${i}`, 'y');
    });
    expect(found.filter((each) => each !== null)).toHaveLength(8);
    expect(statements.isProven('n1', 'another')).toBe(true);
  });

  it('does not store an oversized statement', () => {
    const statements = new StatementStore();
    const large = statement('x'.repeat(maxStatementBytes + 1));
    expect(statements.add('n1', { slot: 'a', what: 'x' }, () => large)).toBeNull();
    expect(statements.get('n1', 'a')).toBeUndefined();
    const fits = statement('x'.repeat(maxStatementBytes));
    statements.add('n1', { slot: 'a', what: 'x' }, () => fits);
    expect(statements.get('n1', 'a')?.statement).toBe(fits);
  });
});
