import type { AnyProtocol } from '../core/index.js';
import { listProtocolNames } from '../manifest.js';
import { findProtocol } from '../registry.js';
import { standaloneDetector } from './detector/standalone.js';

/** Components that protocols build on. They can be simulated alone but not started in a room. */
const buildingBlocks: { readonly [name: string]: AnyProtocol } = { detector: standaloneDetector };

/**
 * Returns the protocol, or the protocol component such as the failure detector, that has this name. Returns
 * null if there is none.
 */
export function findSimulatedProtocol(name: string): AnyProtocol | null {
  return findProtocol(name) ?? (Object.hasOwn(buildingBlocks, name) ? (buildingBlocks[name] ?? null) : null);
}

/** Returns the names that `findSimulatedProtocol` accepts. */
export function listSimulatedProtocolNames(): readonly string[] {
  return [...listProtocolNames(), ...Object.keys(buildingBlocks)];
}
