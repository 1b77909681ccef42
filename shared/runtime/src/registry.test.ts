import { findManifest, listProtocolNames } from '@quorate/protocols/manifest';
import { describe, expect, it } from 'vitest';
import { findProtocol } from './registry.js';

describe('the protocol registry', () => {
  it('finds a matching protocol for every manifest, and returns null for an unknown name', () => {
    for (const name of listProtocolNames()) {
      expect(findProtocol(name)?.name).toBe(name);
      expect(findProtocol(name)).toMatchObject(findManifest(name) ?? {});
    }
    expect(listProtocolNames()).toContain('raft');
    expect(findProtocol('paxoss')).toBeNull();
  });
});
