import type { NodeId } from '@quorate/shared/core';
import type { Lies } from '../../story/index.js';
import { firstApart } from '../model/contents.js';
import type { Screen } from '../screen.js';
import { violationOf } from '../stage/violation.js';

/**
 * The scenarios that start with secret Byzantine nodes. Outside them, no button may hint at a secret node,
 * because the cluster view may be projected.
 */
const ofLiars: ReadonlySet<string | null> = new Set(['silent', 'conspiracy']);

/** Returns this tab's knowledge of the Byzantine nodes in the displayed run. Reads signals. */
export function knownLies(screen: Screen): Lies {
  const { run } = screen.app.status.value;
  const liars = screen.app.room.value?.liars ?? [];
  const secret = new Map<NodeId, readonly string[]>();
  for (const { node, strategy, revealed, ended } of liars)
    if (!revealed && !ended && ofLiars.has(screen.story.value))
      secret.set(node, [...(secret.get(node) ?? []), strategy]);
  const evidence = screen.app.evidence.value.filter((each) => each.run === run);
  return {
    secret,
    revealed: new Set(liars.flatMap(({ node, revealed }) => (revealed ? [node] : []))),
    proved: new Set(evidence.flatMap(({ kind, sender }) => (kind === 'signed' ? [sender] : []))),
    hearsay: evidence.flatMap((each) => {
      if (each.kind === 'signed') return [];
      const [first, second] = each.hearings;
      return [[each.sender, first.by, second.by] as const];
    }),
    areApart:
      firstApart(screen.store.now.value.stores, screen.nodes.value) !== null || violationOf(screen) !== null,
  };
}
