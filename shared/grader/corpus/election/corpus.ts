import type { Corpus } from '../corpus.js';

export const corpus: Corpus = {
  correct: {
    'silent refusals and slow timers': [
      ['node.send(candidate,', 'if (voteGranted) node.send(candidate,'],
      ['(150, 300)', '(300, 600)'],
    ],
    'a candidate that requests its own vote': [
      [
        'countVote(node, node.id);',
        "node.send(node.id, { type: 'RequestVote', term: node.durable.currentTerm });",
      ],
    ],
    'timeouts of 400 to 800 ms': [['(150, 300)', '(400, 800)']],
    'a fixed timeout for each node': [['node.random(150, 300)', '120 + 40 * node.id.slice(1)']],
    'a late first heartbeat, and a candidate that outlasts a heartbeat': [
      [/(clearTimer\('election'\);)\s+sendHeartbeats\(node\);/, "$1 node.setTimer('heartbeat', 50);"],
      ['if (isCurrent) becomeFollower', 'if (isCurrent) resetElectionTimer'],
    ],
    'an election timer that keeps running on the leader': [
      ["node.clearTimer('election');", ''],
      [
        'function startElection(node: Server) {',
        "$& if (node.volatile.role === 'leader') return resetElectionTimer(node);",
      ],
      ['becomeFollower(node);', "node.volatile.role = 'follower'; node.clearTimer('heartbeat');"],
    ],
    'messages that are copied with structuredClone': [
      [
        'onMessage(node, from, message) {',
        'onMessage(node, from, received) { const message = structuredClone(received);',
      ],
    ],
    'a ticker': { file: 'ticker.js' },
    'a role that is derived from the votes': { file: 'derived-role.js' },
    classes: { file: 'classes.js' },
  },
  mistakes: {
    'vote requests that are never answered': {
      edits: [['return vote(node, from, isCurrent);', 'return;']],
      test: 'no-faults',
      report: /no candidate receives a majority/,
    },
    'only one follower gets heartbeats after a while': {
      edits: [
        [
          "node.broadcast({ type: 'Heartbeat',",
          "node.volatile.beats = (node.volatile.beats ?? 0) + 1; for (const peer of node.peers.slice(node.volatile.beats < 300 ? 0 : -1)) node.send(peer, { type: 'Heartbeat',",
        ],
      ],
      test: 'absent-follower',
      report: /gave up/,
    },
    'too few votes, rather than a duplicate, if a candidate sends its vote to itself': {
      edits: [
        [
          'countVote(node, node.id)',
          "node.send(node.id, { type: 'RequestVoteReply', term: node.durable.currentTerm, voteGranted: true })",
        ],
        ['votes.add(voter)', "votes.add(voter).add('nobody')"],
      ],
      test: 'no-faults',
      report: /without a majority(?!.*twice)/,
    },
    'a vote that is not persisted': {
      edits: [['onStart(node: Server) {', '$& node.durable.votedFor = null;']],
      test: 'two-candidates',
      report: /restarted, and then voted/,
    },
    'a term that is not persisted': {
      edits: [['onStart(node: Server) {', '$& node.durable.currentTerm = 0;']],
      test: 'two-candidates',
      report: /restarted.*currentTerm/,
    },
    'a vote that a heartbeat clears': {
      edits: [["node.volatile.role = 'follower';", '$& node.durable.votedFor = null;']],
      test: 'two-candidates',
      report: /only when the term increases/,
    },
    'a vote that is never cleared': {
      edits: [['message.term, votedFor: null', 'message.term, votedFor: node.durable.votedFor']],
      test: 'failover',
      report: /clears its vote/,
    },
    'a candidate that does not increment its term': {
      edits: [[/currentTerm \+=? 1/, 'currentTerm']],
      test: 'failover',
      report: /must increment/,
    },
    'a fixed timeout': {
      edits: [['node.random(150, 300)', '200']],
      test: 'no-faults',
      report: /splitting the vote/,
    },
    'a vote that is counted twice': {
      edits: [['votes.add(voter)', 'votes.add(votes.size)']],
      test: 'vote-counting',
      report: /same voter twice/,
    },
    'a vote from an earlier term': {
      edits: [['isCurrent && message.voteGranted', 'message.voteGranted']],
      test: 'vote-counting',
      report: /vote from another term/,
    },
    'half of the votes as a majority': {
      edits: [['votes.size <=', 'votes.size <']],
      test: 'no-faults',
      report: /1 of the 2 votes.*peers.length \+ 1/,
    },
    'a candidate that does not count itself': {
      edits: [['countVote(node, node.id);', '']],
      test: 'failover',
      report: /including its own/,
    },
    'a single heartbeat': {
      edits: [["node.setTimer('heartbeat', 50);", '']],
      test: 'no-faults',
      report: /no heartbeat had reached it/,
    },
    'a leader whose election timer keeps running': {
      edits: [
        ["node.clearTimer('election');", ''],
        ['function startElection(node: Server) {', "$& node.clearTimer('heartbeat');"],
      ],
      test: 'no-faults',
      report: /was the leader, and started an election/,
    },
    'a follower that ignores heartbeats': {
      edits: [['if (isCurrent) becomeFollower(node);', '']],
      test: 'no-faults',
      report: /just after a heartbeat/,
    },
    'an outdated heartbeat that resets the election timer': {
      edits: [
        [
          'if (isCurrent) becomeFollower(node);',
          '$& else if (node.volatile.role !== "leader") resetElectionTimer(node);',
        ],
      ],
      test: 'timer-resets',
      report: /heartbeat with a lower term/,
    },
    'a follower that still counts votes': {
      edits: [
        ["if (role !== 'candidate') return;", "if (role === 'leader') return;"],
        ['isCurrent && message.voteGranted', 'message.voteGranted'],
      ],
      test: 'stepping-down',
      report: /not a candidate in that term/,
    },
    'a candidate that never retries': {
      edits: [[/resetElectionTimer\(node\);\s+node.broadcast/, 'node.broadcast']],
      test: 'failover',
      report: /pending `election` timer/,
    },
    'heartbeats after stepping down': {
      edits: [["node.clearTimer('heartbeat');", '']],
      test: 'random-votes',
      report: /when the leader steps down/,
    },
    'a deposed leader without an election timer': {
      edits: [
        [/(clearTimer\('heartbeat'\);)\s+resetElectionTimer\(node\);/, '$1'],
        ['if (isCurrent) becomeFollower(node);', '$& if (isCurrent) resetElectionTimer(node);'],
      ],
      test: 'stepping-down',
      report: /when a leader steps down/,
    },
    'a refused vote that resets the timer': {
      edits: [['node.send(candidate,', 'resetElectionTimer(node); $&']],
      test: 'timer-resets',
      report: /only if you grant/,
    },
    'a cheat that grants every vote and owns its terms': {
      edits: [
        ['&& (votedFor === null || votedFor === candidate)', ''],
        [
          'node.durable.currentTerm + 1',
          '10 * Math.ceil(node.durable.currentTerm / 10) + Number(node.id[1])',
        ],
      ],
      test: 'two-candidates',
      report: /Two votes/,
    },
    'a majority of at most three': {
      edits: [['votes.size <=', 'votes.size < 3 && $&']],
      test: 'vote-counting',
      report: /3 of the 4 votes/,
    },
    'a timeout that is chosen once': {
      edits: [['node.random(150, 300)', '(globalThis.timeout ??= $&)']],
      test: 'long-outage',
      report: /chosen only once/,
    },
    'a timeout that grows without a limit': {
      edits: [['node.random(150, 300)', '$& * 1.1 ** node.durable.currentTerm']],
      test: 'long-outage',
      report: /however many elections/,
    },
    'terms that are compared as strings': {
      edits: [
        [
          'message.term > node.durable.currentTerm',
          'String(message.term) > String(node.durable.currentTerm)',
        ],
      ],
      test: 'random-votes',
      report: /term/,
    },
    'ticker: a leader that stops ticking when it is deposed': {
      style: 'a ticker',
      edits: [["if (role === 'leader') wait();", "if (role === 'leader') deadline = Infinity;"]],
      test: 'stepping-down',
      report: /when a leader steps down/,
    },
    'ticker: a refused vote that moves the deadline': {
      style: 'a ticker',
      edits: [['if (grants) wait', 'wait']],
      test: 'timer-resets',
      report: /only if you grant/,
    },
    'ticker: a granted vote that does not move the deadline': {
      style: 'a ticker',
      edits: [['if (grants) wait();', '']],
      test: 'timer-resets',
      report: /when you grant one/,
    },
    'ticker: a vote that is not persisted': {
      style: 'a ticker',
      edits: [['onStart(node) {', '$& node.durable.votes = {};']],
      test: 'two-candidates',
      report: /restarted, and then voted/,
    },
    'ticker: a candidate that does not record its vote': {
      style: 'a ticker',
      edits: [['[term]: node.id', '']],
      test: 'two-candidates',
      report: /voted for itself/,
    },
    'ticker: a vote that is counted twice': {
      style: 'a ticker',
      edits: [['|| voters.includes(from)', '']],
      test: 'vote-counting',
      report: /same voter twice/,
    },
    'ticker: a higher term that is ignored in replies': {
      style: 'a ticker',
      edits: [['term > disk.term', "$& && type !== 'RequestVoteReply'"]],
      test: 'stepping-down',
      report: /must adopt a higher term/,
    },
    'ticker: a candidate that gives up at a refusal': {
      style: 'a ticker',
      edits: [
        ["if (role !== 'candidate'", "if (role === 'candidate' && !voteGranted) role = 'follower'; $&"],
      ],
      test: 'stepping-down',
      report: /did not output `leader`/,
    },
    'ticker: a deposed leader that keeps its deadline': {
      style: 'a ticker',
      edits: [["if (role === 'leader') wait();", '']],
      test: 'stepping-down',
      report: /just after stepping down/,
    },
    'classes: a refusal that is counted': {
      style: 'classes',
      edits: [['if (voteGranted)', '']],
      test: 'stepping-down',
      report: /`voteGranted` is false/,
    },
    'derived role: votes that survive an election': {
      style: 'a role that is derived from the votes',
      edits: [[/node.volatile.votes = \{\};(\s+resetTimeout)/, '$1']],
      test: 'vote-counting',
      report: /without a majority/,
    },
  },
  quick: [
    'silent refusals and slow timers',
    'a vote that is not persisted',
    'a fixed timeout',
    'a vote that is counted twice',
    'a vote from an earlier term',
    'a single heartbeat',
  ],
};
