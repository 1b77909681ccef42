import type { Break } from '@quorate/shared/check';
import { commandsOf } from '../../story/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import { quote } from '../cover/written.js';
import type { Screen } from '../screen.js';
import { describeBreak } from './Safety.js';
import { violationOf } from './violation.js';

/** Returns the headline for an agreement violation: what conflicts, and which nodes are known to be Byzantine. Null without a violation. */
export function sayViolation(screen: Screen): { readonly text: string; readonly why: string } | null {
  const violation = violationOf(screen);
  if (violation === null) return null;
  const text = runStrings.value.safety.violation;
  const { rule, safety } = violation;
  const inWords =
    rule.kind === 'prepared' ? rule.breaks.flatMap((each) => describeConflict(screen, each) ?? []) : [];
  const conflict = inWords[0] ?? describeBreak(rule, screen);
  if (safety.leftOut.length === 0) return { text: text.title, why: conflict };
  const byzantine = namesOf(screen, safety.leftOut);
  const { voters } = screen.app.status.value;
  return {
    text: text.title,
    why: `${conflict} ${text.byzantine(byzantine, voters.length, safety.liarsTolerated)}`,
  };
}

/** Names the commands on both sides of a conflict. Returns null if the trace no longer has them. */
function describeConflict(screen: Screen, { subject, sides }: Break): string | null {
  const [view = 0, sequence = 0] = subject.split(' ').map(Number);
  const { proposals } = screen.store.panels.value.story;
  const [first, second] = sides
    .flatMap(({ nodes, value }) => {
      const commands = commandsOf(proposals, view, sequence, value);
      return commands === null ? [] : [{ nodes: namesOf(screen, nodes), commands: commands.map(quote) }];
    })
    .sort((a, b) => b.commands.length - a.commands.length);
  if (first === undefined || second === undefined) return null;
  return runStrings.value.safety.violation.conflict(sequence, first, second);
}

function namesOf(screen: Screen, nodes: readonly string[]): readonly string[] {
  return nodes
    .map((node) => screen.nameOf(node))
    .sort()
    .map(isolated);
}
