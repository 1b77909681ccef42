import { type Assignment, defineAssignment } from '../harness/assignment.js';
import type { AssignmentsText } from '../languages.js';
import {
  equivocate,
  favourOneNode,
  impersonate,
  reorderMessages,
  runWithoutFaults,
  staySilent,
} from './adversary.js';
import { BrachaChecker } from './checker.js';
import { formats } from './formats.js';
import { BrachaRules } from './rules.js';

const tests = [
  { id: 'no-faults', runs: 3, run: runWithoutFaults },
  { id: 'reordering', runs: 12, run: reorderMessages },
  { id: 'silence', runs: 12, run: staySilent },
  { id: 'impersonation', runs: 18, run: impersonate },
  { id: 'partial', runs: 18, run: favourOneNode },
  { id: 'equivocation', runs: 90, run: equivocate },
] as const;

export function createBrachaAssignment(texts: AssignmentsText): Assignment {
  const { title, summary, statement, hints } = texts.bracha;
  return defineAssignment({
    id: 'bracha',
    title,
    summary,
    statement,
    hints,
    formats,
    sampleRequests: [{ type: 'broadcast', value: 'pizza' }],
    createChecker: (nodes) => new BrachaChecker(nodes, texts),
    createRules: (node, nodes) => new BrachaRules(node, nodes, texts),
    tests: tests.map((test) => ({ ...test, title: texts.bracha.tests[test.id], nodeCounts: [4, 5, 7] })),
  });
}
