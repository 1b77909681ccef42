import { testAssignment } from '../test/assignment-suite.js';

testAssignment('election', {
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
  },
  mistakes: {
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
      report: /n2 voted for n1 in term 1, restarted, and then voted for n3/,
    },
    'a term that is not persisted': {
      edits: [['onStart(node: Server) {', '$& node.durable.currentTerm = 0;']],
      test: 'two-candidates',
      report: /restarted.*currentTerm/,
    },
    'a vote that a heartbeat clears': {
      edits: [["node.volatile.role = 'follower';", '$& node.durable.votedFor = null;']],
      test: 'no-faults',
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
      test: 'message-faults',
      report: /same voter twice/,
    },
    'a vote from an earlier term': {
      edits: [['isCurrent && message.voteGranted', 'message.voteGranted']],
      test: 'message-faults',
      report: /vote from another term/,
    },
    'half of the votes as a majority': {
      edits: [['votes.size <=', 'votes.size <']],
      test: 'no-faults',
      report: /2 of the 3 votes.*peers.length \+ 1/,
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
      test: 'message-faults',
      report: /heartbeat with a lower term/,
    },
    'a follower that still counts votes': {
      edits: [
        ["if (role !== 'candidate') return;", "if (role === 'leader') return;"],
        ['isCurrent && message.voteGranted', 'message.voteGranted'],
      ],
      test: 'message-faults',
      report: /not a candidate in that term/,
    },
    'a candidate that never retries': {
      edits: [[/resetElectionTimer\(node\);\s+node.broadcast/, 'node.broadcast']],
      test: 'failover',
      report: /pending `election` timer/,
    },
    'heartbeats after stepping down': {
      edits: [["node.clearTimer('heartbeat');", '']],
      test: 'message-faults',
      report: /when the leader steps down/,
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
});
