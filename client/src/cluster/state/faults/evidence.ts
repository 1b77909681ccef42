import { getOwn } from '@quorate/protocols/core';
import type { EquivocationEvidence, Json } from '../../../api/types.js';

/**
 * One field of two conflicting messages, for display side by side. `differs` is true if the values are
 * different.
 */
export type EvidenceRow = {
  readonly name: string;
  readonly values: readonly [string, string];
  readonly differs: boolean;
};

/**
 * Returns the distinct nodes that are accused of equivocation. If any evidence is signed, unsigned evidence
 * is ignored.
 */
export function getAccusedNodes(pieces: readonly EquivocationEvidence[]): {
  readonly kind: EquivocationEvidence['kind'];
  readonly nodes: readonly string[];
} {
  const kind = pieces.some((piece) => piece.kind === 'signed') ? 'signed' : 'unsigned';
  const senders = pieces.filter((piece) => piece.kind === kind).map(({ sender }) => sender);
  return { kind, nodes: [...new Set(senders)] };
}

/**
 * Builds the table rows that compare an equivocating node's two conflicting messages field by field. Unsigned
 * evidence yields a single row.
 */
export function buildEvidenceRows(evidence: EquivocationEvidence): readonly EvidenceRow[] {
  if (evidence.kind === 'unsigned') {
    const [first, second] = evidence.claims;
    return [row('', first.value, second.value)];
  }
  const [first, second] = evidence.statements.map(({ decoded }) => fieldsOf(decoded.body));
  const names = new Set([...Object.keys(first ?? {}), ...Object.keys(second ?? {})]);
  return [...names].map((name) => row(name, textOf(getOwn(first, name)), textOf(getOwn(second, name))));
}

/**
 * Parses a label that says where a node equivocated, such as `prepare 0/6` (view 0, sequence number 6), into
 * its kind and two numbers. A missing number is 0.
 */
export function parseEquivocationPosition(slot: string): {
  readonly kind: string;
  readonly a: number;
  readonly b: number;
} {
  const [kind = slot, numbers = ''] = slot.split(' ');
  const [a = 0, b = 0] = numbers.split('/').map(Number);
  return { kind, a, b };
}

function row(name: string, first: string, second: string): EvidenceRow {
  return { name, values: [first, second], differs: first !== second };
}

function fieldsOf(body: Json): { readonly [name: string]: Json } {
  const isRecord = typeof body === 'object' && body !== null && !Array.isArray(body);
  return isRecord ? Object.fromEntries(Object.entries(body)) : { '': body };
}

function textOf(value: Json | undefined): string {
  if (value === undefined) return '';
  return typeof value === 'string' ? value : JSON.stringify(value);
}
