export const pbft = {
  title: 'PBFT',
  summary: 'Execute requests in the same order on all correct replicas, even if the primary is Byzantine.',
  statement: [
    'Implement §4.2, §4.4 and §4.5.2 of “Practical Byzantine Fault Tolerance” (Castro and Liskov, 1999), without checkpoints.',
    {
      title: 'Replicas and views',
      items: [
        'Of n replicas, up to `f = Math.floor((n - 1) / 3)` are Byzantine.',
        'A quorum is `q = Math.floor((n + f) / 2) + 1` replicas. That is the paper’s 2f + 1 if n = 3f + 1.',
        'Replicas start in view 0. The primary of view v is `"n" + (v % n + 1)`, and the others are backups.',
      ],
    },
    {
      title: 'Messages and signatures',
      items: [
        'Sign each of your messages, without extra fields, and send it to all other replicas. `node.sign(message)` returns a copy with `signer` and `signature`.',
        '`node.verify(message)` checks that signature, but not those of nested messages.',
        'Count distinct signers, including yourself. Do not count by `from`.',
        'An invalid message must have no effect at all, even on later messages from its sender.',
        'Keep messages that arrive early. Take each step within 50 ms of its becoming possible.',
      ],
    },
    {
      title: 'What the tests do',
      items: [
        'They use 4, 5 and 7 replicas.',
        'Byzantine replicas can send any message whose fields have the listed types, and relay those of others.',
        'Messages can be delayed, reordered and duplicated, but are never lost.',
        'No replica restarts, so keep your state in `node.volatile`, in plain objects or maps. In a live cluster, a replica that restarts or misses messages counts towards f.',
      ],
    },
  ],
  stages: {
    'normal-case': {
      title: 'The normal case',
      goal: 'Order and execute requests in view 0, with `PrePrepare`, `Prepare` and `Commit`. The primary is correct, but backups may be Byzantine. You need no timers.',
      statement: [
        {
          title: 'Requests',
          items: [
            'A replica that receives `submit` acts as the client. It sends a `Request` with that `id` and `operation`, and also handles it itself.',
            'Identify a request by `node.digest(request)` of the signed `Request`, because a Byzantine client can reuse any id.',
            'Backups may relay requests to the primary.',
            'In a live cluster, call `node.reply(id)` when you execute your own request. The tests do not check replies.',
          ],
        },
        {
          title: 'Ordering',
          items: [
            'The primary gives each new request the next sequence number `seq`, from 1 up to the high watermark of 50. It sends `PrePrepare` without waiting for earlier requests.',
            'A backup accepts a `PrePrepare` for its current view that the view’s primary has signed, and sends `Prepare`. The primary sends no `Prepare`.',
            'A replica is prepared when it has that `PrePrepare` and matching `Prepare` messages (same `view`, `seq` and `digest`) from q − 1 backups. It then sends `Commit`.',
          ],
        },
        {
          title: 'Execution',
          items: [
            'A number is committed at a prepared replica that has q matching `Commit` messages. You may also commit with those messages and the `PrePrepare` alone.',
            "Execute committed numbers in order, each once and without gaps, with `node.output({ type: 'executed', seq, operation })`.",
          ],
        },
        {
          title: 'Conflicting votes',
          items: [
            'A Byzantine replica may sign two `Prepare` or two `Commit` messages with the same `view` and `seq` but different digests.',
            'Never count a vote for another digest.',
            'You may count that signer’s matching vote once, or ignore it.',
          ],
        },
      ],
    },
    equivocation: {
      title: 'A Byzantine primary',
      goal: 'Stay safe when the primary equivocates, forges requests or orders a request twice. The cluster may stop making progress, because it cannot replace the primary yet.',
      statement: [
        {
          title: 'A valid `PrePrepare`',
          items: [
            'The primary of its view has signed it.',
            '`seq` is from 1 to 50.',
            '`request` is correctly signed, or `null`.',
            '`digest` is `node.digest(request)`.',
          ],
        },
        {
          title: 'Rules',
          items: [
            'Accept only a valid `PrePrepare`, and at most one per view and number.',
            'Never count a `Prepare` of the view’s primary.',
            'If a committed request is `null` or was executed under an earlier number, output `operation: null` for this number.',
          ],
        },
      ],
    },
    'view-change': {
      title: 'The view change',
      goal: 'Replace a faulty primary with `ViewChange` and `NewView`, so that every committed request keeps its sequence number. The new primary may be Byzantine too.',
      statement: [
        {
          title: 'Leaving a view',
          items: [
            'A replica moves to view v by sending `ViewChange` for v. It then sends nothing new for lower views.',
            'There are only two reasons to move. The first is that your timer expires: move to the next view.',
            'The second is that f + 1 other replicas have sent `ViewChange` for views above yours. Move at once to the lowest of those views, or to the highest that f + 1 have reached.',
            'It is enough to keep each signer’s valid `ViewChange` for the highest view.',
          ],
        },
        {
          title: 'Certificates in a `ViewChange` for v',
          items: [
            '`prepared` holds one certificate for every number that the replica has ever prepared, executed or not. It is the one from the highest such view.',
            'A certificate is a valid `PrePrepare` of a view below v, with at least q − 1 `Prepare` messages.',
            'They must all match it, and all be correctly signed by different backups of that view. Two from one signer make the certificate invalid.',
            'One invalid certificate makes the whole `ViewChange` invalid.',
            'You may accept or reject a `ViewChange` with several valid certificates for one number. The tests never send one.',
          ],
        },
        {
          title: 'The new primary',
          items: [
            'The primary of v waits until it has moved to v and has valid `ViewChange` messages for v from q replicas. It sends them in one `NewView`, and enters v.',
            '`prePrepares` lists, in order, a signed `PrePrepare` of view v for each number from 1 to the highest in those certificates.',
            'Each has the request of that number’s certificate with the highest view, or `null` if there is none.',
            'The primary then continues from the next number, starting with the unexecuted requests that are not in that list.',
          ],
        },
        {
          title: 'A valid `NewView`',
          items: [
            'The primary of v has signed it.',
            'It has at least q `ViewChange` messages. All are valid, for v and from different signers.',
            '`prePrepares` is valid, and exactly as described above.',
          ],
        },
        {
          title: 'Entering a view',
          items: [
            'On a valid `NewView`, a backup enters v, unless it has already entered v or moved beyond it. It need not have sent `ViewChange`.',
            'All replicas prepare and commit `prePrepares` as usual, including executed numbers.',
            'Any other `PrePrepare`, `Prepare` or `Commit` of v waits until the replica has entered v and accepted that list.',
          ],
        },
        {
          title: 'The timer',
          items: [
            'One timer with any name is enough. Stop it whenever you move.',
            'It runs for T, which is initially between 500 and 2,000 ms. Changing T does not affect a running timer.',
            'Double T whenever you send a `ViewChange`.',
            'Restore the initial T only when you execute a request that is neither `null` nor a repeat.',
          ],
        },
        {
          title: 'The timer between moving to v and entering v',
          items: [
            'Start it when you first have `ViewChange` messages for v or higher from q replicas, including yourself.',
            'Nothing else starts or restarts it.',
          ],
        },
        {
          title: 'The timer in a view that you have entered',
          items: [
            'It runs while any `Request` that you have received is unexecuted. Stop it when none is left.',
            'Restart it only when you enter a view or execute the oldest of those requests.',
            'A request that you have seen only inside a `PrePrepare` may start the timer, but need not.',
            'The primary may do without this timer.',
          ],
        },
        'Without checkpoints, a `NewView` outgrows the size limit for messages after about 20 requests with 4 replicas, or 8 with 7. The tests stay below that limit.',
      ],
    },
  },
  hints: [
    'Keep a slot for each view and sequence number, with the accepted `PrePrepare` and the votes by signer. Create it on the first message of any type.',
    'After every change to a slot, check whether it is prepared and then whether it is committed. Compare digests when you count, because votes can arrive before the `PrePrepare`.',
    'Keep whole signed messages, unchanged. When a slot becomes prepared, save its certificate in a map that survives view changes.',
    'Write one validation function each for `PrePrepare`, `ViewChange` and `NewView`, and let each call the previous ones. The primary and the backups can share the function that selects a new view’s requests.',
  ],
  tests: {
    'no-faults': 'No faults',
    requests: 'Forged and repeated requests',
    votes: 'Votes that must not count',
    reordering: 'Messages in any order',
    'byzantine-backups': 'Byzantine backups',
    'pre-prepares': 'Invalid and conflicting proposals',
    'exactly-once': 'A request is ordered twice',
    equivocation: 'The primary equivocates',
    'silent-primaries': 'Primaries stop responding',
    'request-timer': 'When to suspect the primary',
    'view-timer': 'View changes that fail',
    'timeout-lengths': 'Each timeout is twice the last',
    joining: 'Joining a view change',
    'new-primary': 'The new primary checks certificates',
    'new-view': 'A backup checks the new primary',
    'overtaken-views': 'Messages of past and future views',
    'large-numbers': 'Views and numbers above 9',
    'many-views': 'Requests survive many views',
    'later-view': 'Votes and proposals after a view change',
    'primary-history': 'False certificates for known numbers',
    'backup-history': 'An invalid NewView for known numbers',
    'byzantine-primaries': 'Byzantine primaries and a slow network',
  },
  /** Sentences that say why a message is invalid. */
  flaws: {
    signature: (message: string, signer: string) =>
      `${message} names ${signer} as its signer, but fails \`node.verify\`.`,
    notPrimary: (message: string, signer: string, primary: string) =>
      `${message} is signed by ${signer}, but that view’s primary is ${primary}.`,
    digest: (message: string) => `The \`digest\` of ${message} is not \`node.digest(request)\`.`,
    watermark: (message: string, max: number) =>
      `The sequence number of ${message} is not between 1 and ${max}.`,
    primaryPrepare: (message: string, signer: string) =>
      `${message} is signed by the primary, ${signer}, whose vote is its \`PrePrepare\`.`,
    mismatch: (message: string, signer: string, field: string, other: string) =>
      `${signer}’s ${message} has a different \`${field}\` from ${other}.`,
    repeated: (message: string, signer: string) => `It contains ${signer}’s ${message} twice.`,
    tooFew: (type: string, count: number, needed: number) =>
      `It has ${count} \`${type}\` and needs ${needed}.`,
    certificate: (signer: string, seq: number, flaw: string) =>
      `${signer}’s certificate for number ${seq} is invalid. ${flaw}`,
    certificateView: (view: number, newView: number) => `Its view, ${view}, is not below ${newView}.`,
    length: (length: number, max: number) =>
      `\`prePrepares\` has length ${length}, but needs one entry for each number up to the highest in the certificates, ${max}.`,
    position: (message: string, expected: string) =>
      `\`prePrepares\` has ${message} in place of ${expected}.`,
    notNull: (seq: number) =>
      `Number ${seq} has no certificate in \`viewChanges\`, so its request must be \`null\`.`,
    notHighest: (seq: number, view: number) =>
      `Number ${seq} must have the request of its certificate with the highest view, ${view}.`,
  },
  /** Sentences that add the likely cause to a violation. */
  causes: {
    invalid: (type: string, flaw: string) => `It received a \`${type}\` that it must not use. ${flaw}`,
    severalInvalid: (type: string, flaw: string) =>
      `It received several \`${type}\` that it must not use, and may have used any of them. This is the latest: ${flaw}`,
    counting: 'Count only valid votes, and each signer once, separately for each view, number and digest.',
    quorum: (n: number, quorum: number) => `With ${n} replicas, a quorum is q = ${quorum}, not 2f + 1.`,
    notDoubled:
      'Double T with every `ViewChange` that you send. Executing a null or repeated request does not reset it.',
    restarted:
      'Double T only once per view. A later `Request` must not restart or stop a running timer, even during a view change, and neither must a null or repeated execution.',
    idle: 'It is not waiting for any request, so its timer must be stopped.',
    shortWait: (ms: number) =>
      `Its timer can have run for at most ${ms} ms. Restart the timer when the oldest request is executed and when the view changes.`,
    noQuorum: (view: number, quorum: number) =>
      `Its timer may start only when ${quorum} replicas have sent \`ViewChange\` for view ${view} or higher.`,
    skipped: (view: number) => `A timeout leads only to the next view, ${view}.`,
  },
  invalid: (node: string, message: string, flaw: string) => ({
    title: 'Invalid message',
    explanation: `${node} sent an invalid ${message}. ${flaw}`,
  }),
  forgery: (node: string, message: string, signer: string) => ({
    title: 'Forged message',
    explanation: `${node} sent ${message} in the name of ${signer}, but never received it. Sign your own messages, and keep those of others unchanged.`,
  }),
  inventedRequest: (node: string) => ({
    title: 'Invented request',
    explanation: `${node} signed a \`Request\` whose \`id\` and \`operation\` it did not receive in a \`submit\`. Do not sign another client’s request again.`,
  }),
  equivocation: (node: string, message: string) => ({
    title: 'Equivocation',
    explanation: `${node} signed two different versions of ${message}. A correct replica keeps to the first, whatever it receives later. A new primary continues after the last number in its \`NewView\`.`,
  }),
  oldView: (node: string, message: string, view: number) => ({
    title: 'Message for an old view',
    explanation: `${node} sent ${message} after moving to view ${view}. A replica never takes part in a view that it has left.`,
  }),
  notEntered: (node: string, message: string, cause: string) => ({
    title: 'View entered without a valid NewView',
    explanation: `${node} sent ${message}, but has no valid \`NewView\` for that view. ${cause}`,
  }),
  contradictsNewView: (node: string, message: string) => ({
    title: 'NewView contradicted',
    explanation: `${node} sent ${message}, but the \`NewView\` gives that number to another request. Accept \`prePrepares\` before any other message of the view, and continue after its last number.`,
  }),
  wrongNumber: (node: string, message: string, next: number, cause: string) => ({
    title: 'Sequence number skipped',
    explanation: `${node} sent ${message}, but the next number in that view is ${next}. Nothing after a gap can be executed. ${cause}`,
  }),
  orderedTwice: (node: string, first: number, second: number) => ({
    title: 'Request ordered twice',
    explanation: `${node} gave one request the numbers ${first} and ${second} in the same view. A \`Request\` can arrive again, even after its execution.`,
  }),
  noPrePrepare: (node: string, message: string, cause: string) => ({
    title: 'Vote without a valid PrePrepare',
    explanation: `${node} sent ${message}, but has no valid \`PrePrepare\` with that view, number and digest. ${cause}`,
  }),
  earlyCommit: (node: string, message: string, count: number, needed: number, cause: string) => ({
    title: 'Commit before being prepared',
    explanation: `${node} sent ${message} with ${count} of the ${needed} matching \`Prepare\` that it needs from backups. ${cause}`,
  }),
  earlyExecution: (node: string, seq: number, count: number, needed: number, cause: string) => ({
    title: 'Execution before commitment',
    explanation: `${node} executed number ${seq} with ${count} of the ${needed} \`Commit\` that must match a valid \`PrePrepare\`. ${cause}`,
  }),
  outOfOrder: (node: string, seq: number, next: number) => ({
    title: 'Execution out of order',
    explanation: `${node} executed number ${seq} when ${next} was next. Output every number once and in order, across views, even if its operation is \`null\`.`,
  }),
  executedTwice: (node: string, first: number, second: number) => ({
    title: 'Request executed twice',
    explanation: `${node} executed the same request as numbers ${first} and ${second}. Remember the executed digests, and output \`operation: null\` for a repeat.`,
  }),
  wrongOperation: (node: string, seq: number, actual: string, expected: string) => ({
    title: 'Wrong operation executed',
    explanation: `${node} output ${actual} for number ${seq}, but the committed operation is ${expected}. Execute the request with the committed digest. It is a repeat only if that digest was executed before.`,
  }),
  missingCertificate: (node: string, seq: number, view: number) => ({
    title: 'Certificate left out',
    explanation: `${node} prepared number ${seq} in view ${view}, but its \`ViewChange\` lacks that certificate. Keep each number’s latest certificate, even after execution and across views.`,
  }),
  earlyViewChange: (node: string, view: number, count: number, needed: number, cause: string) => ({
    title: 'View change without a reason',
    explanation: `${node} moved to view ${view} without a proper timeout, when ${count} of the required f + 1 = ${needed} other replicas had reached it. ${cause}`,
  }),
  disagreement: (seq: number, first: string, firstValue: string, second: string, secondValue: string) => ({
    title: 'Agreement violated',
    explanation: `For number ${seq}, ${first} executed ${firstValue}, but ${second} executed ${secondValue}.`,
  }),
  noRequest: (node: string) => ({
    title: 'Request not sent',
    explanation: `${node} received \`submit\`, but did not send a signed \`Request\` with its \`id\` and \`operation\`.`,
  }),
  notMulticast: (node: string, message: string, peer: string) => ({
    title: 'Message not sent to all',
    explanation: `${node} did not send its ${message} to ${peer}. Every other replica needs it.`,
  }),
  notOrdered: (node: string, view: number, operation: string) => ({
    title: 'Request not ordered',
    explanation: `${node} is the primary of view ${view}, but sent no \`PrePrepare\` in it for the request ${operation}. Order every unexecuted request with a new digest, including your own and those from before this view.`,
  }),
  noPrepare: (node: string, message: string) => ({
    title: 'Prepare not sent',
    explanation: `${node} received a valid ${message}, but sent no \`Prepare\`. It must do so even if the message arrived early, follows an invalid one or repeats a request. Each pair of view and number needs its own slot.`,
  }),
  newViewIgnored: (node: string, view: number, seq: number) => ({
    title: 'NewView not followed',
    explanation: `${node} received a valid \`NewView\` for view ${view}, but sent no \`Prepare\` for its number ${seq}. Check that it accepts the message, and prepares null requests and executed numbers too.`,
  }),
  noCommit: (node: string, message: string, count: number) => ({
    title: 'Commit not sent',
    explanation: `${node} has ${message} and the ${count} matching \`Prepare\` that it needs, but sent no \`Commit\`. Count a backup’s own vote and votes that arrived early, and vote again in each view.`,
  }),
  noExecution: (node: string, seq: number, count: number) => ({
    title: 'Committed request not executed',
    explanation: `${node} is prepared for number ${seq} and has the ${count} matching \`Commit\` that it needs, but did not output it. Count its own vote and early ones, continue after a gap is filled, and output \`null\` operations too.`,
  }),
  notJoined: (node: string, view: number, count: number) => ({
    title: 'View change not joined',
    explanation: `${node} stayed in view ${view}, although f + 1 = ${count} replicas sent a valid \`ViewChange\` for higher views. Those views need not be the same.`,
  }),
  noNewView: (node: string, view: number, count: number) => ({
    title: 'NewView not sent',
    explanation: `${node} is the primary of view ${view} and has the ${count} valid \`ViewChange\` that it needs, including its own, but sent no \`NewView\`.`,
  }),
  noRequestTimeout: (node: string, view: number, ms: number, hasKeptTimer: boolean) => ({
    title: 'Primary not suspected',
    explanation: `${node} waited ${ms} ms for a request in view ${view} without sending \`ViewChange\`. ${hasKeptTimer ? 'The timer runs until that request is executed, and other requests and messages must neither stop nor restart it. Executing another request restores T’s initial value, but does not restart the timer.' : 'For some or all of that time, it had no timer running. Start the timer whenever a request is waiting, also in a new view. Stop it only when every request is executed, not when one is pre-prepared, prepared or committed.'}`,
  }),
  noViewTimeout: (node: string, view: number, ms: number) => ({
    title: 'Failed view change not abandoned',
    explanation: `${node} has had a quorum of \`ViewChange\` for view ${view} or higher for ${ms} ms without a valid \`NewView\`, but did not move on. Replicas that are already in a higher view count towards this quorum. Start the timer when it is complete, and do not let later messages restart or stop it.`,
  }),
  noBackoff: (node: string, waits: string) => ({
    title: 'Timeout not doubled',
    explanation: `${node} waited ${waits} ms in successive views that executed nothing. On a slow network, no view would last long enough. Double T each time, and reset it only on executing a new request.`,
  }),
  wrongTimeout: (node: string, view: number, ms: number, previousMs: number, cause: string) => ({
    title: 'Wrong timeout',
    explanation: `${node} waited ${previousMs} ms in view ${view - 1}, so it should wait about ${2 * previousMs} ms in view ${view}, but it waited ${ms} ms. ${cause}`,
  }),
  noProgress: (node: string, operation: string) => ({
    title: 'Request never executed',
    explanation: `No replica executed ${node}’s request ${operation}. Check that the backups time out and replace a primary that makes no progress, and the next one too if necessary.`,
  }),
};

export type PbftText = typeof pbft;
