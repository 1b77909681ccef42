import type { AnyProtocol } from '@quorate/shared/core';
import { createCustomProtocol } from '@quorate/shared/programs';
import { customManifest } from '@quorate/shared/protocols/custom';
import { readLatestDraft } from '../../browser/drafts.js';
import { loadEngine } from '../../browser/sandbox-engine.js';

/** Returns the protocol that runs the user's own draft of an assignment. Code never comes from the page's URL. */
export async function loadDraftProtocol(assignment: string): Promise<AnyProtocol> {
  const engine = await loadEngine();
  const instances = await Promise.all(Array.from({ length: customManifest.voters.max }, engine.instantiate));
  return createCustomProtocol(assignment, readLatestDraft(assignment)?.source ?? null, instances);
}
