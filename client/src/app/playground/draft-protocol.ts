import { createCustomProtocol } from '@quorate/grader/programs';
import type { AnyProtocol } from '@quorate/protocols/core';
import { customManifest } from '@quorate/protocols/custom';
import { loadEngine } from '../../browser/sandbox-engine.js';

/** Returns the protocol that runs the user's compiled draft of an assignment. */
export async function loadDraftProtocol(assignment: string, script: string): Promise<AnyProtocol> {
  const engine = await loadEngine();
  const instances = await Promise.all(Array.from({ length: customManifest.voters.max }, engine.instantiate));
  return createCustomProtocol(assignment, { script }, instances);
}
