import type { AnyProtocolManifest } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import type { RunEntry } from '../document/document.js';

/**
 * Returns the description (manifest) of a run's protocol. Returns null if this page does not support the
 * protocol or its options, for example because the host runs a newer version.
 */
export function findSupportedProtocolManifest(run: RunEntry): AnyProtocolManifest | null {
  try {
    const protocol = findManifest(run.protocol);
    protocol?.parseOptions(run.options);
    if (protocol !== null) return protocol;
    console.error(`Unknown protocol ${run.protocol}: this page is older than the host's, so reload it.`);
  } catch (cause) {
    console.error(`Cannot parse the options of run ${run.id}:`, cause);
  }
  return null;
}
