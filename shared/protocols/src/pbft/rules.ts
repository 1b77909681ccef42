import type { ReasonOf, RuleTable } from '../core/index.js';

const tally = { count: 'number', needed: 'number' } as const;
const proposal = { sequence: 'number', digest: 'digest' } as const;
/** `accepted` is the digest of the PRE-PREPARE that the replica has accepted for the sequence number. */
const mismatch = { ...proposal, accepted: 'digest' } as const;
const views = { view: 'number', ownView: 'number' } as const;
/** `count` is the number of VIEW-CHANGE messages (V), and `proposals` the number of pre-prepares (O). */
const newView = { view: 'number', count: 'number', proposals: 'number' } as const;

/**
 * The rules of PBFT (section 4 of the paper), followed by those of its extensions. Every command causes O(n²) votes,
 * so the reasons of routine votes carry few values.
 */
export const pbftRules = {
  quorums: { group: 'always', source: ['pbft', '3'], reasons: {} },
  'primary-by-view': {
    group: 'always',
    source: ['pbft', '4'],
    reasons: {
      'in-view': { outcome: 'acted', values: { view: 'number', primary: 'node' } },
      'not-from-primary': {
        outcome: 'rejected',
        values: { view: 'number', signer: 'node', primary: 'node' },
      },
    },
    events: ['role:primary', 'role:backup'],
  },
  'check-signatures': { group: 'always', source: ['pbft', '2, 4.2'], reasons: {} },
  'current-view-only': {
    group: 'always',
    source: ['pbft', '4.2, 4.4'],
    reasons: {
      'old-view': { outcome: 'ignored', values: views },
      'future-view': { outcome: 'ignored', values: views },
      'early-pre-prepare': { outcome: 'held', values: { view: 'number' } },
      'view-started': { outcome: 'ignored', values: views },
    },
  },
  watermarks: {
    group: 'always',
    source: ['pbft', '4.2, 4.3'],
    reasons: {
      'below-watermark': { outcome: 'ignored', values: { sequence: 'number', low: 'number' } },
      'above-watermark': { outcome: 'ignored', values: { sequence: 'number', high: 'number' } },
    },
  },

  'send-to-primary': {
    group: 'client',
    source: ['pbft', '4.1'],
    sends: ['Request'],
    reasons: {
      'request-queued': { outcome: 'accepted', values: { client: 'node' } },
      'request-relayed': { outcome: 'accepted', values: { primary: 'node' } },
      'request-ordered': { outcome: 'held', values: { client: 'node' } },
      'request-kept': { outcome: 'held', values: { client: 'node', isActive: 'flag' } },
    },
    events: ['note:submitted', 'note:request-queued', 'retried'],
  },
  'matching-replies': {
    group: 'client',
    source: ['pbft', '4.1'],
    reasons: {
      'few-replies': { outcome: 'held', values: tally },
      'replies-differ': { outcome: 'held', values: tally },
      'result-accepted': { outcome: 'accepted', values: { count: 'number' } },
      'late-reply': { outcome: 'ignored', values: {} },
    },
  },

  'assign-sequence-number': {
    group: 'normalCase',
    source: ['pbft', '4.2'],
    sends: ['PrePrepare'],
    reasons: { proposed: { outcome: 'acted', values: proposal } },
    events: ['slot:pre-prepared'],
  },
  'accept-pre-prepare': {
    group: 'normalCase',
    source: ['pbft', '4.2'],
    sends: ['Prepare'],
    reasons: {
      'pre-prepared': { outcome: 'accepted', values: proposal },
      'conflicting-pre-prepare': { outcome: 'rejected', values: mismatch },
      'wrong-digest': { outcome: 'rejected', values: { sequence: 'number' } },
      'repeated-pre-prepare': { outcome: 'ignored', values: { sequence: 'number' } },
    },
    events: ['slot:pre-prepared', 'note:conflicting-pre-prepare', 'note:wrong-digest'],
  },
  'matching-votes': {
    group: 'normalCase',
    source: ['pbft', '4.2'],
    reasons: {
      'prepare-mismatch': { outcome: 'rejected', values: mismatch },
      'commit-mismatch': { outcome: 'rejected', values: mismatch },
      'early-vote': { outcome: 'held', values: { view: 'number', sequence: 'number' } },
      'repeated-vote': { outcome: 'ignored', values: {} },
      'superseded-vote': { outcome: 'ignored', values: { view: 'number', laterView: 'number' } },
    },
    events: ['equivocation'],
  },
  'prepare-quorum': {
    group: 'normalCase',
    source: ['pbft', '4.2'],
    sends: ['Commit'],
    // Both counts include the PRE-PREPARE, which is the primary's vote.
    reasons: {
      'few-prepares': { outcome: 'held', values: tally },
      prepared: { outcome: 'accepted', values: { ...proposal, count: 'number' } },
      'late-prepare': { outcome: 'ignored', values: {} },
      'prepare-from-primary': { outcome: 'rejected', values: { view: 'number', primary: 'node' } },
    },
    events: ['slot:prepared'],
  },
  'commit-phase': {
    group: 'normalCase',
    source: ['pbft', '4.2'],
    reasons: {
      'not-prepared': { outcome: 'held', values: {} },
      'few-commits': { outcome: 'held', values: tally },
      committed: { outcome: 'accepted', values: { ...proposal, count: 'number' } },
      'commit-skipped': { outcome: 'acted', values: proposal },
      'late-commit': { outcome: 'ignored', values: {} },
    },
    events: ['slot:executed'],
  },
  'execute-in-order': {
    group: 'normalCase',
    source: ['pbft', '4.2'],
    sends: ['Reply'],
    reasons: {
      executed: { outcome: 'acted', values: { sequence: 'number' } },
      'earlier-first': { outcome: 'held', values: { sequence: 'number', next: 'number' } },
    },
  },
  'execute-once': {
    group: 'normalCase',
    source: ['pbft', '4.1, 4.2'],
    reasons: {
      'reply-repeated': { outcome: 'accepted', values: {} },
      'request-executed': { outcome: 'ignored', values: { client: 'node' } },
      'request-outdated': { outcome: 'ignored', values: { client: 'node' } },
    },
    events: ['deduplicated'],
  },

  'stable-checkpoint': {
    group: 'checkpoints',
    source: ['pbft', '4.3'],
    sends: ['Checkpoint'],
    reasons: {
      'checkpoint-counted': { outcome: 'accepted', values: { sequence: 'number', ...tally } },
      'checkpoint-proven': { outcome: 'accepted', values: { sequence: 'number', needed: 'number' } },
      'checkpoint-stable': { outcome: 'acted', values: { sequence: 'number', count: 'number' } },
      'late-checkpoint': { outcome: 'ignored', values: { low: 'number' } },
      'unusable-checkpoint': { outcome: 'ignored', values: {} },
    },
    events: ['snapshot:taken', 'note:checkpoint-stable', 'note:state-diverged'],
  },
  'transfer-state': {
    group: 'checkpoints',
    source: ['pbft', '4.3, 4.4'],
    sends: ['Fetch', 'State'],
    reasons: {
      'state-offered': { outcome: 'accepted', values: { sequence: 'number' } },
      'state-unavailable': { outcome: 'ignored', values: { sequence: 'number' } },
      'state-accepted': { outcome: 'accepted', values: { sequence: 'number', needed: 'number' } },
      'state-unproven': { outcome: 'rejected', values: { sequence: 'number', needed: 'number' } },
      'state-unwanted': { outcome: 'ignored', values: { sequence: 'number', isBusy: 'flag' } },
    },
    events: [
      'note:state-requested',
      'note:state-sent',
      'note:state-refused',
      'snapshot:sent',
      'snapshot:installed',
      'snapshot:rejected',
    ],
  },

  'suspect-primary': {
    group: 'viewChange',
    source: ['pbft', '4.4'],
    sends: ['ViewChange'],
    reasons: { 'request-not-executed': { outcome: 'acted', values: { view: 'number' } } },
    events: ['note:view-change'],
  },
  'report-prepared': {
    group: 'viewChange',
    source: ['pbft', '4.4'],
    reasons: { 'view-change-invalid': { outcome: 'rejected', values: { view: 'number', signer: 'node' } } },
    events: ['note:view-change-refused'],
  },
  'send-new-view': {
    group: 'viewChange',
    source: ['pbft', '4.4'],
    sends: ['NewView'],
    reasons: {
      'few-view-changes': { outcome: 'held', values: { view: 'number', ...tally } },
      'few-usable-view-changes': { outcome: 'held', values: { view: 'number', needed: 'number' } },
      'new-view-sent': { outcome: 'accepted', values: newView },
    },
    events: ['note:view-entered'],
  },
  'check-new-view': {
    group: 'viewChange',
    source: ['pbft', '4.4'],
    reasons: {
      'new-view-accepted': { outcome: 'accepted', values: newView },
      'new-view-unchecked': { outcome: 'accepted', values: { view: 'number' } },
      'new-view-incomplete': { outcome: 'ignored', values: { view: 'number', signer: 'node' } },
      'new-view-unproven': { outcome: 'rejected', values: { view: 'number', ...tally } },
      // `digest` is null if the proposal is missing or malformed, and `expected` is null if it is one too many.
      'new-view-wrong': {
        outcome: 'rejected',
        values: { view: 'number', sequence: 'number', digest: 'digest?', expected: 'digest?' },
      },
      'new-view-refused': { outcome: 'acted', values: { view: 'number' } },
    },
    events: ['note:view-entered', 'note:new-view-incomplete', 'note:new-view-refused', 'note:view-change'],
  },
  'fetch-requests': {
    group: 'viewChange',
    source: ['pbft', '4.4'],
    sends: ['Batch'],
    reasons: { 'batch-received': { outcome: 'accepted', values: { digest: 'digest' } } },
    events: ['note:batch-missing'],
  },
  'await-new-view': {
    group: 'viewChange',
    source: ['pbft', '4.5.2'],
    reasons: {
      'new-view-awaited': { outcome: 'held', values: { view: 'number', count: 'number', primary: 'node' } },
      'no-new-view': { outcome: 'acted', values: { view: 'number' } },
    },
    events: ['note:view-change'],
  },
  'join-view-change': {
    group: 'viewChange',
    source: ['pbft', '4.5.2'],
    sends: ['ViewChange'],
    reasons: {
      'few-have-left': { outcome: 'held', values: { ownView: 'number', ...tally } },
      'others-left': { outcome: 'accepted', values: { view: 'number', count: 'number' } },
    },
    events: ['note:view-change'],
  },

  retransmit: {
    group: 'extensions',
    source: null,
    sends: ['Status'],
    reasons: {
      status: { outcome: 'accepted', values: {} },
      'status-too-soon': { outcome: 'ignored', values: {} },
    },
  },
  'persist-state': {
    group: 'extensions',
    source: null,
    reasons: { 'own-vote-unsaved': { outcome: 'held', values: {} } },
    events: ['started', 'restarted', 'disk-lost'],
  },
  'learn-commits': {
    group: 'extensions',
    source: null,
    sends: ['CommitReport'],
    reasons: {
      'few-witnesses': { outcome: 'held', values: { sequence: 'number', ...tally, isReport: 'flag' } },
      learned: { outcome: 'accepted', values: { ...proposal, count: 'number', isReport: 'flag' } },
      'nothing-to-learn': { outcome: 'ignored', values: {} },
    },
    events: ['slot:learned'],
  },
  'leave-stalled-view': {
    group: 'extensions',
    source: null,
    reasons: { 'batch-not-committed': { outcome: 'acted', values: { view: 'number' } } },
    events: ['note:view-change'],
  },
  'limit-requests': {
    group: 'extensions',
    source: null,
    reasons: { 'queue-full': { outcome: 'rejected', values: { client: 'node' } } },
    events: ['note:request-refused'],
  },
  'check-messages': {
    group: 'extensions',
    source: null,
    reasons: {
      'not-permitted': { outcome: 'ignored', values: {} },
      'own-message': { outcome: 'ignored', values: {} },
      'view-too-high': { outcome: 'ignored', values: views },
    },
  },
} as const satisfies RuleTable;

export type PbftReason = ReasonOf<typeof pbftRules>;
