import type { Corpus } from '../corpus.js';

export const timerMistakes: Corpus['mistakes'] = {
  'no timer': { edits: [[/node.setTimer.*/, '']], test: 'silent-primaries', report: /never executed/ },
  'a short timeout': {
    edits: [['initialTimeoutMs = 1000', 'initialTimeoutMs = 300']],
    test: 'request-timer',
    report: /at most/,
  },
  'the timer is never stopped': {
    edits: [['if (digest === oldest) stopTimer(node);', '']],
    test: 'request-timer',
    report: /without a reason/,
  },
  'the timer is not restarted under load': {
    edits: [['digest === oldest', 'waiting.size === 1']],
    test: 'request-timer',
    report: /at most/,
  },
  'any execution restarts the timer': {
    edits: [['if (digest === oldest) ', '']],
    test: 'request-timer',
    report: /not suspected/,
  },
  'any request restarts the timer': {
    edits: [['if (node.volatile.isTimerRunning) return;', '']],
    test: 'request-timer',
    report: /not suspected/,
  },
  'no timer for the next request': {
    edits: [['waiting.size > 0 &&', 'false &&']],
    test: 'request-timer',
    report: /not suspected/,
  },
  'a proposal stops the timer': {
    edits: [['slot.prePrepare = prePrepare;', '$& if (node.volatile.waiting.has(digest)) stopTimer(node);']],
    test: 'request-timer',
    report: /not suspected(?!.*restart).*no timer running/,
  },
  'an executed request starts the timer': {
    edits: [['executed.has(digest) || waiting', 'waiting']],
    test: 'request-timer',
    report: /not waiting/,
  },
  'a lone replica runs ahead': {
    edits: [['if (isQuorum(node, [...current, ...later])) ', '']],
    test: 'request-timer',
    report: /may start only/,
  },
  'no timer during a view change': {
    edits: [['isQuorum(node, [...current, ...later])', 'false']],
    test: 'view-timer',
    report: /not abandoned/,
  },
  'later views do not start the timer': {
    edits: [['[...current, ...later]', 'current']],
    test: 'view-timer',
    report: /higher view count/,
  },
  'each ViewChange restarts the timer': {
    edits: [['...later])) startTimer(node);', '...later])) { stopTimer(node); startTimer(node); }']],
    test: 'view-timer',
    report: /not abandoned/,
  },
  'an invalid NewView stops the timer': {
    edits: [['if (!isAhead(node, newView.view)', 'if (state.isChangingView) stopTimer(node); $&']],
    test: 'view-timer',
    report: /not abandoned/,
  },
  'no timer in a new view': {
    edits: [['of state.waiting.values())', '$& if (isPrimary(node))']],
    test: 'view-timer',
    report: /not suspected/,
  },
  'a new view inherits the deadlines': {
    style: 'a polled message log',
    edits: [['entry.due = this', 'if (entry.due < this.node.now()) $&']],
    test: 'view-timer',
    report: /at most/,
  },
  'a primary forgets the requests that it has ordered': {
    edits: [['const seq = assigned', 'node.volatile.waiting.delete(node.digest(request)); $&']],
    test: 'view-timer',
    report: /not suspected/,
  },
  'waiting requests are identified by id': {
    style: 'a polled message log',
    edits: [
      [
        'delete this.pending[digest];',
        'for (const key in this.pending) if (this.pending[key].request.id === request?.id) delete this.pending[key];',
      ],
    ],
    test: 'request-timer',
    report: /not suspected/,
  },
  'a constant timeout': { edits: [['state.timeoutMs *= 2;', '']], test: 'view-timer', report: /not doubled/ },
  'linear backoff': {
    edits: [['timeoutMs *= 2', 'timeoutMs += initialTimeoutMs']],
    test: 'timeout-lengths',
    report: /Double T with every/,
  },
  'a null request resets the timeout': {
    edits: [['state.lastExecuted = seq;', '$& if (request === null) state.timeoutMs = initialTimeoutMs;']],
    test: 'timeout-lengths',
    report: /does not reset/,
  },
  'a repeated request resets the timeout': {
    edits: [['state.lastExecuted = seq;', '$& if (request !== null) state.timeoutMs = initialTimeoutMs;']],
    test: 'timeout-lengths',
    report: /does not reset/,
  },
  'the first request restarts the timer of a view change': {
    edits: [
      [
        'if (!isChangingView) requestOrder(node, request);',
        '$& else if (waiting.size === 1) { stopTimer(node); startTimer(node); }',
      ],
    ],
    test: 'timeout-lengths',
    report: /must not restart/,
  },
  'a NewView resets the timeout': {
    edits: [['state.log.clear();', '$& state.timeoutMs = initialTimeoutMs;']],
    test: 'view-timer',
    report: /not doubled/,
  },
  'the timeout is never reset': {
    edits: [['node.volatile.timeoutMs = initialTimeoutMs;', '']],
    test: 'view-timer',
    report: /not suspected/,
  },
  'the timer runs on in an idle view': {
    edits: [[/(state.log.clear\(\);)\s+stopTimer\(node\);/, '$1']],
    test: 'joining',
    report: /not waiting/,
  },
  'the request timer runs on after joining': {
    edits: [[/(\*= 2;)\s+stopTimer\(node\);/, '$1']],
    test: 'joining',
    report: /may start only/,
  },
  'joining f replicas': {
    edits: [['later.length >', 'later.length >=']],
    test: 'joining',
    report: /without a reason/,
  },
  'joining only a quorum': {
    edits: [['later.length > maxFaulty(node)', 'later.length >= quorum(node)']],
    test: 'joining',
    report: /not joined/,
  },
  'joining the highest view': {
    edits: [['Math.min(...later', 'Math.max(...later']],
    test: 'joining',
    report: /without a reason/,
  },
  'joining the latest message’s view': {
    edits: [['Math.min(...later.map(({ view }) => view))', 'viewChange.view']],
    test: 'joining',
    report: /without a reason/,
  },
  'joining only equal views': {
    edits: [['view > state.view);', 'view > state.view && view === viewChange.view);']],
    test: 'joining',
    report: /not joined/,
  },
  'a late ViewChange replaces a newer one': {
    edits: [['known.view >= viewChange.view', 'known.view === viewChange.view']],
    test: 'joining',
    report: /not joined/,
  },
  'one replica counts once per view': {
    edits: [
      [/viewChanges.get\(viewChange.signer/, 'viewChanges.get(viewChange.signature'],
      ['viewChanges.set(viewChange.signer', 'viewChanges.set(viewChange.signature'],
    ],
    test: 'joining',
    report: /without a reason/,
  },
};
