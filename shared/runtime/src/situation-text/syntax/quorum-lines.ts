import type { QuorumOption } from '@quorate/protocols/core';
import { refuse } from '../problems.js';
import { Vocabulary } from './keywords.js';

/** A quorum's size as it was typed. */
export type TypedQuorum = {
  readonly option: QuorumOption;
  readonly line: number;
  readonly label: string;
  /** Null for the standard size. */
  readonly size: number | null;
  /** The number of nodes in `2 of 4`, or null if it is left out. */
  readonly of: number | null;
};

const spellPhase = (phase: number, names: string): string =>
  `q${phase}, |q${phase}|, phase ${phase} quorum, phase ${phase} quorum size, quorum ${phase}, ` +
  `quorum of phase ${phase}, quorum for phase ${phase}, ${phase}단계 정족수, ${phase}단계 쿼럼, ${names}`;

export const quorumLabels = new Vocabulary<QuorumOption>({
  quorumSize: 'quorum, quorums, quorum size, 정족수, 정족수 크기, 쿼럼, 쿼럼 크기',
  phase1QuorumSize: spellPhase(1, 'prepare quorum, promise quorum'),
  phase2QuorumSize: spellPhase(2, 'accept quorum'),
});

const item = /^([^:=]+?)\s*[:=]\s*(.*)$|^(.+?)\s+(\d.*)$/;
const count = /^(\d+)\s*(?:(?:of|out of|\/)\s*(\d+))?\s*(?:nodes?|servers?|replicas?|acceptors?|개)?\.?$/i;
const standard = /^(?:(?:a )?majority|standard|default|2f ?\+ ?1|과반수?|기본값?)\.?$/i;
const shortLabel = /^q\d$/i;

/** Returns whether Q1 and Q2 are nodes or questions in a text, as a Q3 shows. */
export function hasNumberedQs(text: string): boolean {
  return /\bq[03]\b/i.test(text);
}

/** Reads a line such as `quorum: 2` or `q1 = 1, q2 = 3`. Returns null if the line is something else. */
export function readQuorumLine(text: string, line: number, allowsShortLabels: boolean): TypedQuorum[] | null {
  const [withoutComment = ''] = text.normalize('NFKC').split(/#|\/\/|%/);
  const quorums: TypedQuorum[] = [];
  for (const part of withoutComment.split(/[,;]| and /).map((each) => each.trim())) {
    if (part === '') continue;
    const [, label = '', value = ''] = item.exec(part)?.filter((group) => group !== undefined) ?? [];
    const option = quorumLabels.find(label);
    const [, size, of] = count.exec(value) ?? [];
    const isValid = size !== undefined || standard.test(value);
    if (option === undefined || (shortLabel.test(label) && !(allowsShortLabels && isValid)))
      return quorums.length === 0 ? null : refuse(line, { kind: 'unexpected', text: part });
    if (!isValid) refuse(line, { kind: 'missingNumber', text: label });
    quorums.push({ option, line, label, size: size ? Number(size) : null, of: of ? Number(of) : null });
  }
  return quorums.length === 0 ? null : quorums;
}
