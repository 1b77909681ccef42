import type { ClaimFields, ViolationClaims } from '../../../protocols/claim.js';
import { describeProblem } from '../../../protocols/custom/problem.js';
import { joinSentences } from '../../../ui/text/sentence.js';
import { describeUnsafeRules } from '../../rules/describe-rules.js';
import { describeFirstConflict, summarizeViolation } from '../../safety/describe-violation.js';
import { safetyText } from '../../safety/text.js';
import type { Sentences, Voice } from './sentences.js';

function describeLimit({ of, tolerated }: Pick<ClaimFields, 'of' | 'tolerated'>, { text }: Voice): string {
  const { limit, crashesOnly } = safetyText.value.violation;
  return tolerated === null ? crashesOnly(text.name) : limit(of, tolerated);
}

/** These sentences share their text with the Safety panel, so they need no table for each language. */
export const violationSentences: Sentences<ViolationClaims> = {
  'agreement-violated': ({ index }) => safetyText.value.violation.title(index),
  'agreement-broken': () => safetyText.value.violation.lasts,
  'invariant-violated': ({ verdict }, { text }) => summarizeViolation(text.invariants, verdict),
  'first-conflict': ({ verdict }, voice) => describeFirstConflict(verdict, voice),
  'values-differ': ({ shares }) => {
    const { violation, commands } = safetyText.value;
    const [one = '', value = '', other = '', otherValue = ''] = shares.flatMap(({ nodes, values }) => [
      ...nodes,
      commands(values),
    ]);
    return violation.conflict(one, value, other, otherValue);
  },
  'voted-for-both': (claim, voice) =>
    joinSentences(
      safetyText.value.violation.votedTwice(claim.nodes, claim.needed),
      describeLimit(claim, voice),
    ),
  lied: (claim, voice) => safetyText.value.violation.lied(claim.nodes, describeLimit(claim, voice)),
  'were-byzantine': (claim, voice) =>
    safetyText.value.violation.byzantine(claim.nodes, describeLimit(claim, voice)),
  'lost-disks': ({ nodes }) => `${safetyText.value.disk.lost(nodes)}.`,
  accused: ({ count, isSigned }) =>
    `${safetyText.value.accused[isSigned ? 'signed' : 'unsigned'](null, count)}.`,
  'unsafe-rules': ({ rules }) => describeUnsafeRules(rules),
  'program-problem': ({ problem }) => describeProblem(problem, []).text,
  'program-explanation': ({ problem }, { status, nameOf }) =>
    describeProblem(problem, status.voters.map(nameOf)).why,
};
