import type { Corpus, Style } from '../corpus.js';
import { deferredSends } from '../corpus.js';
import { normalCaseMistakes } from './normal-case.js';
import { partialCheckMistakes } from './partial-checks.js';
import { timerMistakes } from './timers.js';
import { viewChangeMistakes } from './view-change.js';

/** Solutions that end after a stage. */
export const partialSolutions: Record<string, Style> = {
  'normal-case': { file: 'normal-case.js' },
  equivocation: {
    file: 'normal-case.js',
    edits: [
      [
        'slot.proposal = m;',
        `if (slot.proposal || m.seq < 1 || m.seq > 50 || m.digest !== node.digest(m.request)) return;
        if (m.request && !node.verify(m.request)) return; $&`,
      ],
      ['} else slot', "} else if (m.type === 'Commit' || m.signer !== 'n1') slot"],
      ['let lastExecuted', 'const done = new Set(); $&'],
      [
        'request.operation });',
        'request && !done.has(digest) ? request.operation : null }); done.add(digest);',
      ],
    ],
  },
};

export const corpus: Corpus = {
  correct: {
    'a polled message log': { file: 'message-log.js' },
    'a slow ticker': { file: 'message-log.js', edits: [["'tick', 20", "'tick', 50"]] },
    'the longest timeout': [['initialTimeoutMs = 1000', 'initialTimeoutMs = 2000']],
    'queued messages and the shortest timeout': [
      ['initialTimeoutMs = 1000', 'initialTimeoutMs = 500'],
      ...deferredSends,
    ],
    'handling a message before sending it': [
      [/(node.broadcast\(message\);)\s+(handle\(node, message\);)/, '$2 $1'],
    ],
    'a timer that keeps running in the new view': [
      [
        /(state.log.clear\(\);\s+)stopTimer/,
        '$1if (state.waiting.size === 0 || isPrimary(node) || !hasMoved) stopTimer',
      ],
      ['state.view = newView.view;', 'const hasMoved = state.view === newView.view; $&'],
    ],
    'ignoring a signer of conflicting votes': [
      ['const highWatermark', 'const firstDigests = {}, disputed = new Set(); $&'],
      [
        'const slot = slotAt(node, vote.seq);',
        `$& const key = [vote.type, vote.view, vote.seq, vote.signer].join();
        if ((firstDigests[key] ??= vote.digest) !== vote.digest) disputed.add(key);
        if (disputed.has(key)) return void slot[vote.type === 'Commit' ? 'commits' : 'prepares'].delete(vote.signer);`,
      ],
    ],
    'rejecting several certificates for one number': [
      [
        'viewChange.prepared.every(isValid)',
        '$& && new Set(viewChange.prepared.map(({ prePrepare }) => prePrepare.seq)).size === viewChange.prepared.length',
      ],
    ],
    'a timer for a request inside a PrePrepare': [
      ['initialTimeoutMs = 1000', 'initialTimeoutMs = 500'],
      ['if (isPrimary(node)) return;', '$& if (prePrepare.request) onRequest(node, prePrepare.request);'],
    ],
    'rejecting a NewView that contradicts a committed number': [
      [
        'prePrepares.length === requests.length',
        '$& && [...node.volatile.committed].every(([seq, { digest }]) => prePrepares[seq - 1]?.digest === digest)',
      ],
    ],
    'relaying requests to everyone': [
      ['node.send(primaryOf(node, node.volatile.view), request)', 'node.broadcast(request)'],
    ],
  },
  mistakes: { ...normalCaseMistakes, ...viewChangeMistakes, ...timerMistakes, ...partialCheckMistakes },
  quick: [
    'no signature check',
    'the lowest prepared view wins',
    'no check of a selected request for executed numbers',
  ],
};
