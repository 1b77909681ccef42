import { describe, expect, it } from 'vitest';
import { findManifest, runnableProtocols } from './manifest.js';
import { findProtocol } from './registry.js';

describe('the protocol registry', () => {
  it('finds a matching protocol for every manifest, and returns null for an unknown name', () => {
    for (const name of runnableProtocols()) {
      expect(findProtocol(name)?.name).toBe(name);
      expect(findProtocol(name)).toMatchObject(findManifest(name) ?? {});
    }
    expect(runnableProtocols()).toContain('raft');
    expect(findProtocol('paxoss')).toBeNull();
  });
});
