import { refuse } from '../problems.js';
import { limitLength, type NodeDraft, readEpoch } from '../syntax/draft.js';
import { isNothing } from '../syntax/keywords.js';
import { dropSeparators } from '../syntax/tokens.js';
import type { TypedAcceptor } from './paxos-fields.js';

const message = /^(?:p(\d+)|a(\d+)(\p{L}[\p{L}\d]*))$/u;

/** Returns whether a node's line lists the messages that it received, as in `p1 a1X p2`. */
export function hasTimeline({ fields }: NodeDraft): boolean {
  const [first] = fields.get('log')?.tokens ?? [];
  return first?.kind === 'word' && message.test(first.text);
}

/** Returns what an acceptor stores after its messages: `p2` is a Prepare, and `a2X` an Accept with the value X. */
export function readTimeline(
  { name, line, fields }: NodeDraft,
  keepsPromises: boolean,
  savesPromises: boolean,
): TypedAcceptor {
  for (const [fieldName, field] of fields)
    if (fieldName !== 'log') refuse(field.line, { kind: 'unexpected', text: field.keyword });
  let promised = 0;
  let accepted: TypedAcceptor['accepted'] = null;
  for (const token of dropSeparators(fields.get('log')?.tokens ?? [])) {
    const isRestart = /^(?:reboot|restart)$/i.test(token.text);
    if (isRestart && !savesPromises) promised = accepted?.ballot ?? 0;
    if (isRestart || isNothing(token)) continue;
    const [, prepare, accept = '', value] =
      message.exec(token.text) ?? refuse(line, { kind: 'unexpected', text: token.text });
    const ballot = readEpoch(prepare ?? accept, 1, line);
    if (value === undefined) promised = Math.max(promised, ballot);
    else if (ballot >= promised || !keepsPromises) {
      promised = ballot;
      accepted = { ballot, value: limitLength('value', value, line) };
    }
  }
  return { name, line, promised, accepted };
}
