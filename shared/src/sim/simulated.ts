import type { AnyProtocol } from '../core/index.js';
import { runnableProtocols } from '../facts.js';
import { findProtocol } from '../registry.js';
import { detectorAlone } from './detector/alone.js';

/** Components that protocols build on. They can be simulated alone but not started in a room. */
const foundations: { readonly [name: string]: AnyProtocol } = { detector: detectorAlone };

/** Returns the protocol or building block with this name, or null. */
export function findSimulated(name: string): AnyProtocol | null {
  return findProtocol(name) ?? (Object.hasOwn(foundations, name) ? (foundations[name] ?? null) : null);
}

/** Returns the names that `findSimulatedProtocol` accepts. */
export function simulated(): readonly string[] {
  return [...runnableProtocols(), ...Object.keys(foundations)];
}
