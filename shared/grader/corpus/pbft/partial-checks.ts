/* The reference solution's safety checks, each combined with the ways of making it only some of the time. */
import type { Corpus, Edits, Mistake } from '../corpus.js';

/** Pieces of code, by description. */
type Variants = Readonly<Record<string, string>>;
/** Edits by description. `$VARIANT` in a replacement stands for the code of a variant. */
type Checks = Readonly<Record<string, Edits[number]>>;

const skip = (check: string): Edits[number] => [check, '(($VARIANT) || $&)'];
const restrict = (condition: string): Edits[number] => [condition, '(!($VARIANT) && $&)'];

/** Conditions on the replica's history, for the pre-prepare in the variable with this name. */
const byHistory = (name: string): Variants => ({
  'for executed numbers': `${name}.seq <= node.volatile.lastExecuted`,
  'for committed numbers behind a gap': `${name}.seq > node.volatile.lastExecuted && node.volatile.committed.has(${name}.seq)`,
  'for numbers that are only prepared': `node.volatile.prepared.has(${name}.seq) && !node.volatile.committed.has(${name}.seq)`,
  'for the request that it has prepared': `node.volatile.prepared.get(${name}.seq)?.prePrepare.digest === ${name}.digest`,
  'for the null request': `${name}.request === null`,
});

const byView: Variants = {
  'in later views': 'node.volatile.view > 0 && !node.volatile.isChangingView',
  'during a view change': 'node.volatile.isChangingView',
  'after an execution': 'node.volatile.lastExecuted > 0',
};

/** Conditions on the index `i` in the list `all`. */
const byPosition: Variants = {
  'for the first of several': 'i === 0 && all.length > 1',
  'in the middle': 'i > 0 && i < all.length - 1',
  'for the last of several': 'i > 0 && i === all.length - 1',
};

const certificateChecks: Checks = {
  'a certificate’s view': skip('prePrepare.view < viewChange.view'),
  'a certificate’s proposal': [
    'isValidPrePrepare(node, prePrepare) &&',
    '(($VARIANT) || isValidPrePrepare(node, prePrepare)) &&',
  ],
  'a certificate’s quorum': skip('isQuorum(node, [prePrepare, ...prepares])'),
};
const voteChecks: Checks = {
  'a certified vote’s signature': [
    '(vote) => node.verify(vote)',
    '(vote, i, all) => (($VARIANT) || node.verify(vote))',
  ],
  'a certified vote’s content': [
    /\(vote\) => (node.verify\(vote\)) && (matches\(vote, prePrepare\))/,
    '(vote, i, all) => $1 && (($VARIANT) || $2)',
  ],
};
const viewChangeChecks: Checks = {
  'a nested ViewChange’s view': [
    '(each) => each.view === view',
    '(each, i, all) => ($VARIANT) || each.view === view',
  ],
  'a nested ViewChange': ['(each) => isValidViewChange', '(each, i, all) => ($VARIANT) || isValidViewChange'],
};
const selectionChecks: Checks = {
  'a selected proposal': ['(each) => isValidPrePrepare', '(each, i, all) => ($VARIANT) || isValidPrePrepare'],
  'a selected request': [
    /\(each, i\)( =>\s+matches.*digest: )/,
    '(each, i, all)$1($VARIANT) ? each.digest : ',
  ],
};
const newViewChecks: Checks = {
  'a NewView’s signer': skip('newView.signer === primaryOf(node, view)'),
  'a NewView’s quorum': skip('isQuorum(node, viewChanges)'),
  'a selection’s length': [
    'prePrepares.length === requests.length',
    '((($VARIANT) && prePrepares.length < requests.length) || $&)',
  ],
};
const proposalChecks: Checks = {
  'a proposal’s signer': skip('signer === primaryOf(node, view)'),
  'a proposal’s digest': skip('digest === node.digest(request)'),
};
const commitChecks: Checks = {
  'the last Commit': ['matching(slot.commits).length', '$& + Number($VARIANT)'],
  'a Commit’s digest': ['matching(slot.commits).length', '(($VARIANT) ? slot.commits.size : $&)'],
};

function combine(test: string, report: RegExp, checks: Checks, variants: Variants): [string, Mistake][] {
  return Object.entries(checks).flatMap(([check, [from, to]]) =>
    Object.entries(variants).map(([variant, code]): [string, Mistake] => [
      `no check of ${check} ${variant}`,
      { edits: [[from, to.replace('$VARIANT', code)]], test, report },
    ]),
  );
}

const atBackup = (checks: Checks, variants: Variants) =>
  combine('backup-history', /without a valid NewView|for an old view/, checks, variants);
const atPrimary = (checks: Checks, variants: Variants) =>
  combine('primary-history', /Invalid message/, checks, variants);
const inLaterView = (report: RegExp, checks: Checks, variants: Variants) =>
  combine('later-view', report, checks, variants);

export const partialCheckMistakes: Corpus['mistakes'] = Object.fromEntries([
  ...atPrimary({ ...certificateChecks, ...voteChecks }, { 'in later views': 'prePrepare.view > 0' }),
  ...atPrimary(voteChecks, { ...byHistory('prePrepare'), ...byPosition }),
  ...atPrimary(
    { 'a ViewChange': restrict('!isValidViewChange(node, viewChange)') },
    { ...byView, 'from a known signer': 'known !== undefined', 'for view 1': 'viewChange.view === 1' },
  ),
  ...atPrimary(
    { 'a certificate': ['every(isValid)', 'every((each, i) => ($VARIANT) || isValid(each))'] },
    { 'late in a long list': 'i >= 8' },
  ),
  ...inLaterView(
    /before/,
    { 'a signature': skip('node.verify(message)') },
    {
      'for an early Commit':
        "message.type === 'Commit' && isAhead(node, message.view) && message.digest !== ''",
      'for a Prepare during a view change':
        "message.type === 'Prepare' && node.volatile.isChangingView && message.digest !== ''",
    },
  ),
  ...atBackup(certificateChecks, byHistory('prePrepare')),
  ...atBackup(
    { 'a certificate': ['every(isValid)', 'every((each, i, all) => ($VARIANT) || isValid(each))'] },
    byPosition,
  ),
  ...atBackup(viewChangeChecks, {
    ...byPosition,
    ...byView,
    'from the new primary': 'each.signer === newView.signer',
    'without certificates': 'each.prepared.length === 0',
  }),
  ...atBackup(
    {
      'a nested ViewChange': ['(each) => isValidViewChange', '(each, i) => ($VARIANT) || isValidViewChange'],
    },
    {
      'beyond the quorum': 'i >= quorum(node)',
      'in its own name': 'each.signer === node.id',
      'with its own signature':
        'each.signature === node.volatile.viewChanges.get(node.id)?.signature && each.signer === node.id',
    },
  ),
  ...atBackup(selectionChecks, { ...byHistory('each'), ...byPosition, ...byView }),
  ...atBackup(newViewChecks, { ...byView, 'for view 1': 'view === 1' }),
  ...inLaterView(/without a valid PrePrepare/, proposalChecks, {
    'in later views': 'view > 0',
    'for a waiting request': 'node.volatile.waiting.has(digest)',
    'for an executed request': 'node.volatile.executed.has(digest)',
    'for the null request': 'request === null',
  }),
  ...inLaterView(
    /without a valid PrePrepare/,
    { 'a request’s signature': skip('node.verify(request)') },
    {
      'in later views': 'view > 0',
      'in its own name': 'request.signer === node.id',
      'in the primary’s name': 'request.signer === signer',
    },
  ),
  ...inLaterView(
    /Equivocation/,
    { 'an earlier proposal': restrict('slot.prePrepare !== null') },
    byHistory('slot.prePrepare?'),
  ),
  ...inLaterView(
    /before being prepared/,
    { 'the last Prepare': ['prepares.length <', 'prepares.length + Number($VARIANT) <'] },
    byHistory('prePrepare'),
  ),
  ...inLaterView(
    /before being prepared/,
    { 'a Prepare’s signer': skip('vote.signer !== primaryOf(node, vote.view)') },
    byHistory('slot.prePrepare?'),
  ),
  ...inLaterView(/before commitment/, commitChecks, {
    'in later views': 'view > 0',
    'at a new primary': 'view > 0 && isPrimary(node)',
    'for the null request': 'prePrepare.request === null',
  }),
  ...inLaterView(
    /old view|not sent/,
    { 'a message’s view': restrict('message.view < node.volatile.view') },
    byView,
  ),
  ...inLaterView(
    /Equivocation|old view/,
    { 'a NewView’s view': restrict('!isAhead(node, newView.view)') },
    { 'after an execution': 'state.lastExecuted > 0' },
  ),
  ...combine(
    'large-numbers',
    /executed twice/,
    { 'a repeat': restrict('state.executed.has(digest)') },
    { 'after 16 requests': '![...state.executed].slice(-16).includes(digest)' },
  ),
  [
    'certificates only for the last 16 numbers',
    { edits: [['[...state.prepared.values()]', '$&.slice(-16)']], test: 'large-numbers', report: /left out/ },
  ],
]);
