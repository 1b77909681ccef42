import { describe, expect, it } from 'vitest';
import { affectsLink, FaultError, FaultTable, parseFault } from './index.js';

describe('parseFault', () => {
  it('fills in defaults for omitted fields', () => {
    expect(parseFault({ kind: 'drop', from: 'a', to: '*' })).toEqual({
      kind: 'drop',
      from: 'a',
      to: '*',
      rate: 1,
    });
    expect(parseFault({ kind: 'delay', from: 'a', to: 'b' })).toEqual({
      kind: 'delay',
      from: 'a',
      to: 'b',
      ms: 100,
      rate: 1,
    });
    expect(parseFault({ kind: 'cut', from: 'a', to: 'b' })).toEqual({ kind: 'cut', from: 'a', to: 'b' });
  });

  it.each([
    ['an unknown kind', { kind: 'melt', from: 'a', to: 'b' }, 'kind'],
    ['a rate above 1', { kind: 'drop', from: 'a', to: 'b', rate: 1.5 }, 'rate'],
    ['a negative delay', { kind: 'delay', from: 'a', to: 'b', ms: -1 }, 'ms'],
    ['a missing node', { kind: 'cut', from: 'a' }, 'to'],
    ['an unknown field', { kind: 'cut', from: 'a', to: 'b', rate: 1 }, 'rate'],
    ['an empty node id', { kind: 'cut', from: '', to: 'b' }, 'from'],
    ['a non-object', 'cut', 'fault'],
  ])('rejects %s with an error that names the field and the expected form', (_name, given, field) => {
    expect(() => parseFault(given)).toThrow(FaultError);
    expect(() => parseFault(given)).toThrow(new RegExp(`^${field}: .*Give \\{kind:`));
  });

  it('names every field of a clock fault in its error message', () => {
    for (const field of Object.keys(parseFault({ kind: 'clock', node: 'a' })))
      expect(() => parseFault({})).toThrow(field);
  });

  it('applies a link fault in one direction only, and treats * as any node', () => {
    const oneWay = parseFault({ kind: 'cut', from: 'a', to: 'b' });
    expect(affectsLink(oneWay, 'a', 'b')).toBe(true);
    expect(affectsLink(oneWay, 'b', 'a')).toBe(false);
    const all = parseFault({ kind: 'cut', from: '*', to: 'b' });
    expect(affectsLink(all, 'c', 'b')).toBe(true);
    expect(affectsLink(all, 'b', 'c')).toBe(false);
  });
});

describe('FaultTable', () => {
  const drop = { id: 'f1', fault: parseFault({ kind: 'drop', from: 'a', to: '*' }) };
  const cut = { id: 'f2', fault: parseFault({ kind: 'cut', from: 'a', to: 'b' }) };

  it('returns the faults on a link in the order in which they were set', () => {
    const table = new FaultTable();
    table.replace([drop, cut]);
    expect(table.faultsOnLink('a', 'b')).toEqual([drop, cut]);
    expect(table.faultsOnLink('a', 'c')).toEqual([drop]);
    expect(table.faultsOnLink('b', 'a')).toEqual([]);
    expect(table.find('cut', 'a', 'b')).toBe(cut);
    expect(table.find('cut', 'a', 'c')).toBeUndefined();
  });

  it('invalidates cached lookups when the faults are replaced', () => {
    const table = new FaultTable();
    table.replace([drop]);
    table.faultsOnLink('a', 'b');
    table.replace([cut]);
    expect(table.faultsOnLink('a', 'b')).toEqual([cut]);
    table.replace([]);
    expect(table.faultsOnLink('a', 'b')).toEqual([]);
  });

  it('keeps a fault’s count of affected messages when other faults are added or removed', () => {
    const table = new FaultTable();
    table.replace([drop, cut]);
    table.recordHit(drop);
    table.recordHit(drop);
    table.recordHit(cut);
    expect(table.counts()).toEqual({ f1: 2, f2: 1 });
    table.replace([drop]);
    expect(table.counts()).toEqual({ f1: 2 });
  });
});
