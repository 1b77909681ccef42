import { describe, expect, it } from 'vitest';
import { chooseSessionId, createStore, encodeEnvelope, encodeOperation } from '../../store/index.js';
import { StoreWithTentativeCopy } from './stores.js';

const put = (sequence: number, value: number): Uint8Array =>
  encodeEnvelope({
    client: 'client',
    session: chooseSessionId(1, 1),
    sequence,
    firstUnanswered: 1,
    operation: encodeOperation({ op: 'put', path: '/a', value }),
  });
const open = { index: 1, command: put(9, 0) };
const one = { index: 2, command: put(1, 1) };
const other = { index: 2, command: put(1, 2) };

function digestAfter(
  ...entries: readonly { readonly index: number; readonly command: Uint8Array }[]
): string {
  const store = createStore();
  for (const { index, command } of entries) store.apply(index, command);
  return store.digest();
}

describe('StoreWithTentativeCopy', () => {
  it('returns the same result when an entry is executed tentatively as when it is committed', () => {
    const stores = new StoreWithTentativeCopy();
    stores.commit([open]);
    const { outcomes, digest } = stores.execute([one]);
    expect(digest).toBe(digestAfter(open, one));
    expect(stores.committed.digest()).toBe(digestAfter(open));
    expect(stores.commit([one])).toEqual(outcomes);
    expect(stores.committed.digest()).toBe(digest);
  });

  it('executes several uncommitted entries tentatively and then commits them one by one', () => {
    const stores = new StoreWithTentativeCopy();
    const two = { index: 3, command: put(2, 2) };
    for (const entry of [open, one]) stores.execute([entry]);
    const { digest } = stores.execute([two]);
    expect(digest).toBe(digestAfter(open, one, two));
    for (const entry of [open, one, two]) stores.commit([entry]);
    expect(stores.committed.digest()).toBe(digest);
  });

  it('rolls back a tentative entry and commits another in its place', () => {
    const stores = new StoreWithTentativeCopy();
    stores.commit([open]);
    stores.execute([one]);
    stores.rollback();
    stores.commit([other]);
    expect(stores.committed.digest()).toBe(digestAfter(open, other));
    expect(stores.execute([{ index: 3, command: put(2, 3) }]).digest).toBe(
      digestAfter(open, other, { index: 3, command: put(2, 3) }),
    );
  });

  it('throws if a committed entry differs from the tentative one', () => {
    const stores = new StoreWithTentativeCopy();
    stores.commit([open]);
    stores.execute([one]);
    expect(() => stores.commit([other])).toThrow('committed entries match the tentative ones');
  });

  it('continues tentative execution after later commits and after a snapshot', () => {
    const stores = new StoreWithTentativeCopy();
    stores.execute([open]);
    stores.commit([open, one]);
    expect(stores.execute([{ index: 3, command: put(2, 3) }]).digest).toBe(
      digestAfter(open, one, { index: 3, command: put(2, 3) }),
    );
    const restored = createStore();
    restored.restore(stores.committed.snapshot());
    stores.replace(restored);
    expect(stores.execute([{ index: 3, command: put(2, 4) }]).digest).toBe(
      digestAfter(open, one, { index: 3, command: put(2, 4) }),
    );
  });
});
