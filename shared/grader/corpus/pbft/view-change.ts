import type { Corpus } from '../corpus.js';

export const viewChangeMistakes: Corpus['mistakes'] = {
  'a primary that sends no NewView': {
    edits: [["multicast(node, node.sign({ type: 'NewView', ...newView }));", 'return;']],
    test: 'new-primary',
    report: /NewView not sent/,
  },
  'a key that joins view and number without a separator': {
    edits: [
      ['state.log.clear();', ''],
      ['{ log } }', '{ log, view } }'],
      [/log\.(get|set)\(seq/g, "log.$1('' + view + seq"],
    ],
    test: 'large-numbers',
    report: /its own slot/,
  },
  'no certificates for executed numbers': {
    edits: [
      ['[...state.prepared.values()]', '$&.filter((each) => each.prePrepare.seq > state.lastExecuted)'],
    ],
    test: 'many-views',
    report: /left out/,
  },
  'certificates only for committed numbers': {
    edits: [
      ['[...state.prepared.values()]', '$&.filter((each) => state.committed.has(each.prePrepare.seq))'],
    ],
    test: 'many-views',
    report: /left out/,
  },
  'certificates are forgotten in a new view': {
    edits: [['state.log.clear();', '$& state.prepared.clear();']],
    test: 'many-views',
    report: /left out/,
  },
  'a certificate with unfiltered votes': {
    edits: [['{ prePrepare, prepares });', '{ prePrepare, prepares: [...slot.prepares.values()] });']],
    test: 'many-views',
    report: /different `digest`/,
  },
  'voting during a view change': {
    style: 'a polled message log',
    edits: [['if (this.active) this.order', 'this.order']],
    test: 'overtaken-views',
    report: /without a valid NewView/,
  },
  'voting in an old view': {
    edits: [['else if (message.view < node.volatile.view) return;', '']],
    test: 'overtaken-views',
    report: /old view/,
  },
  'messages for later views are dropped': {
    edits: [['node.volatile.early.push(message)', 'return']],
    test: 'overtaken-views',
    report: /not sent/,
  },
  'early messages are kept for one view only': {
    edits: [['state.early.splice(0)', '$&.filter(({ view }) => view === state.view)']],
    test: 'overtaken-views',
    report: /not sent/,
  },
  'early messages precede the NewView': {
    edits: [[/(for \(const prePrepare of newView.*)\s+(for .*)/, '$2 $1']],
    test: 'new-view',
    report: /contradicted/,
  },
  'the log survives a view change': {
    edits: [['state.log.clear();', '']],
    test: 'many-views',
    report: /not followed|not sent|not ordered|skipped/,
  },
  'no votes for executed numbers': {
    edits: [['of newView.prePrepares)', 'of newView.prePrepares.slice(state.lastExecuted))']],
    test: 'many-views',
    report: /not followed|not sent|Equivocation|skipped/,
  },
  'execution restarts in a new view': {
    edits: [['state.log.clear();', '$& state.lastExecuted = 0;']],
    test: 'many-views',
    report: /out of order/,
  },
  'executed requests are forgotten in a new view': {
    edits: [['state.log.clear();', '$& state.executed.clear();']],
    test: 'many-views',
    report: /executed twice/,
  },
  'waiting requests are not ordered': {
    edits: [['of state.waiting.values())', '$& if (!isPrimary(node))']],
    test: 'new-primary',
    report: /not ordered/,
  },
  'ordering before the NewView': {
    edits: [['if (!isChangingView) ', '']],
    test: 'new-primary',
    report: /without a valid NewView/,
  },
  'numbers restart in a new view': {
    style: 'a polled message log',
    edits: [['next: prePrepares.length + 1', 'next: 1']],
    test: 'new-primary',
    report: /Equivocation/,
  },
  'numbers continue from an earlier view': {
    style: 'a polled message log',
    edits: [['next: prePrepares.length + 1', 'next: Math.max(this.next, prePrepares.length + 1)']],
    test: 'new-primary',
    report: /skipped/,
  },
  'the primary trusts certificates': {
    edits: [['if (!isValidViewChange(node, viewChange)) return;', '']],
    test: 'new-primary',
    report: /certificate for number/,
  },
  'a certificate from the future': {
    edits: [['prePrepare.view < viewChange.view &&', '']],
    test: 'new-primary',
    report: /is not below/,
  },
  'a certificate from the new view': {
    edits: [['prePrepare.view < viewChange', 'prePrepare.view <= viewChange']],
    test: 'new-view',
    report: /is not below/,
  },
  'an unchecked proposal in a certificate': {
    edits: [['isValidPrePrepare(node, prePrepare) &&', '']],
    test: 'new-primary',
    report: /certificate for number/,
  },
  'unverified nested proposals': {
    edits: [['node.verify(prePrepare) &&', '']],
    test: 'new-primary',
    report: /`PrePrepare.* fails/,
  },
  'a certificate of any size': {
    edits: [
      [
        'isQuorum(node, [prePrepare, ...prepares])',
        'new Set([prePrepare, ...prepares].map((each) => each.signer)).size > prepares.length',
      ],
    ],
    test: 'new-primary',
    report: /and needs/,
  },
  'an early Prepare of the next primary counts': {
    edits: [
      [
        'node.volatile.early.push(message)',
        "node.volatile.early.push(message.type === 'Prepare' ? { ...message, isEarly: true } : message)",
      ],
      ['if (vote.signer !== primaryOf', 'if (vote.isEarly || vote.signer !== primaryOf'],
    ],
    test: 'overtaken-views',
    report: /whose vote is its/,
  },
  'the primary’s Prepare in a certificate': {
    style: 'a polled message log',
    edits: [['seen = [p.signer]', 'seen = []']],
    test: 'new-primary',
    report: /whose vote is its/,
  },
  'a repeated vote in a certificate': {
    style: 'a polled message log',
    edits: [['seen.push(v.signer);', '']],
    test: 'new-primary',
    report: /twice/,
  },
  'unverified votes in a certificate': {
    edits: [['node.verify(vote) && ', '']],
    test: 'new-primary',
    report: /`Prepare.* fails/,
  },
  'any view in a certificate’s votes': {
    edits: [
      [
        'node.verify(vote) && matches(vote, prePrepare)',
        'node.verify(vote) && matches({ ...vote, view: prePrepare.view }, prePrepare)',
      ],
    ],
    test: 'new-primary',
    report: /different `view`/,
  },
  'any seq in a certificate’s votes': {
    edits: [
      [
        'node.verify(vote) && matches(vote, prePrepare)',
        'node.verify(vote) && matches({ ...vote, seq: prePrepare.seq }, prePrepare)',
      ],
    ],
    test: 'new-primary',
    report: /different `seq`/,
  },
  'any digest in a certificate’s votes': {
    edits: [
      [
        'node.verify(vote) && matches(vote, prePrepare)',
        'node.verify(vote) && matches({ ...vote, digest: prePrepare.digest }, prePrepare)',
      ],
    ],
    test: 'new-primary',
    report: /different `digest`/,
  },
  'only the first certificate is checked': {
    edits: [['prepared.every(isValid)', 'prepared.slice(0, 1).every(isValid)']],
    test: 'new-primary',
    report: /certificate for number/,
  },
  'the lowest prepared view wins': {
    edits: [['b.view - a.view', 'a.view - b.view']],
    test: 'new-primary',
    report: /highest view/,
  },
  'the first certificate wins': {
    edits: [['.sort((a, b) => b.view - a.view)', '']],
    test: 'new-primary',
    report: /highest view/,
  },
  'views are compared as strings': {
    edits: [['b.view - a.view', '(String(b.view) > String(a.view) ? 1 : -1)']],
    test: 'new-primary',
    report: /highest view/,
  },
  'a request beats a later null': {
    edits: [['({ seq }) => seq === i + 1', '({ seq, request }) => request && seq === i + 1']],
    test: 'new-primary',
    report: /highest view/,
  },
  'gaps are closed up': {
    edits: [['selectRequests(viewChanges).map', 'selectRequests(viewChanges).filter(Boolean).map']],
    test: 'new-primary',
    report: /has length/,
  },
  'a second NewView': {
    edits: [['if (!state.isChangingView) return;', '']],
    test: 'new-primary',
    report: /Equivocation/,
  },
  'a NewView with later views': {
    edits: [
      [
        'isQuorum(node, current)) sendNewView(node, current)',
        'isQuorum(node, [...current, ...later])) sendNewView(node, [...current, ...later])',
      ],
    ],
    test: 'new-primary',
    report: /different `view`/,
  },
  'an unverified NewView': {
    edits: [['if (node.verify(message))', "if (message.type === 'NewView' || node.verify(message))"]],
    test: 'new-view',
    report: /`NewView.* fails/,
  },
  'a NewView from a backup': {
    edits: [['newView.signer === primaryOf(node, view) &&', '']],
    test: 'new-view',
    report: /primary is/,
  },
  'a NewView without a quorum': {
    edits: [['isQuorum(node, viewChanges) &&', '']],
    test: 'new-view',
    report: /and needs|twice/,
  },
  'a repeated ViewChange in a NewView': {
    edits: [['isQuorum(node, viewChanges)', 'viewChanges.length >= quorum(node)']],
    test: 'new-view',
    report: /twice/,
  },
  'a NewView with more than a quorum is rejected': {
    edits: [['isQuorum(node, viewChanges)', '$& && viewChanges.length === quorum(node)']],
    test: 'many-views',
    report: /not followed|not sent/,
  },
  'a ViewChange for another view': {
    edits: [['each.view === view', 'true']],
    test: 'new-view',
    report: /different `view`/,
  },
  'an unverified ViewChange in a NewView': {
    edits: [['node.verify(viewChange) && ', '']],
    test: 'new-view',
    report: /`ViewChange.* fails/,
  },
  'a backup trusts certificates': {
    edits: [['isValidViewChange(node, each)', 'node.verify(each)']],
    test: 'new-view',
    report: /certificate for number/,
  },
  'a known signer’s ViewChange is trusted': {
    edits: [['isValidViewChange(node, each)', 'node.volatile.viewChanges.has(each.signer) || $&']],
    test: 'new-view',
    report: /without a valid NewView/,
  },
  'a backup trusts the selection': {
    edits: [['node.digest(requests[i])', 'each.digest']],
    test: 'new-view',
    report: /highest view|must be `null`/,
  },
  'a gap may hold any request': {
    edits: [['node.digest(requests[i])', 'requests[i] ? $& : each.digest']],
    test: 'new-view',
    report: /must be `null`|request of its certificate/,
  },
  'a truncated selection': {
    edits: [['length === requests.length', 'length <= requests.length']],
    test: 'new-view',
    report: /has length/,
  },
  'unchecked proposals in a NewView': {
    edits: [['isValidPrePrepare(node, each)', 'true']],
    test: 'new-view',
    report: /without a valid NewView/,
  },
  'a view is entered twice': {
    edits: [['!isAhead(node, newView.view)', 'newView.view < state.view']],
    test: 'new-view',
    report: /Equivocation|not sent|not executed/,
  },
  'an overtaken NewView is accepted': {
    edits: [['!isAhead(node, newView.view)', '(!state.isChangingView && $&)']],
    test: 'overtaken-views',
    report: /old view/,
  },
  'a NewView needs the backup’s own ViewChange': {
    edits: [['!isAhead(node, newView.view)', '!state.isChangingView || $&']],
    test: 'overtaken-views',
    report: /not sent/,
  },
};
