const count = (n: number, noun: string) => `${n} ${noun}${n === 1 ? '' : 's'}`;
const quote = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(', ');

export const harness = {
  stages: {
    'no-faults': 'No faults',
    'message-faults': 'Lost, duplicated and reordered messages',
    partitions: 'Network partitions',
    crashes: 'Crashes and restarts',
  },
  /** Replaces the node's name in the `programErrors` messages if the program fails before any node starts. */
  program: 'The program',
  programErrors: {
    syntax: (_node: string, message: string) => ({ title: 'Syntax error', explanation: message }),
    exception: (node: string, message: string) => ({
      title: 'Uncaught exception',
      explanation: `${node} threw ${message}`,
    }),
    time: (node: string, _message: string) => ({
      title: 'Time limit exceeded',
      explanation: `${node} was stopped because its code did not return. Look for an endless loop. To wait for something, set a timer and return.`,
    }),
    memory: (node: string, _message: string) => ({
      title: 'Out of memory',
      explanation: `${node} used all of its memory. Look for an array or string that keeps growing.`,
    }),
    recursion: (node: string, _message: string) => ({
      title: 'Stack overflow',
      explanation: `${node} nested too many calls. Look for a function that keeps calling itself.`,
    }),
    limit: (node: string, message: string) => ({
      title: 'Limit exceeded',
      explanation: `${node} was stopped. ${message}`,
    }),
  },
  flood: (timeMs: number) => ({
    title: 'Message flood',
    explanation: `The nodes used up a whole run's allowance of messages and timers in ${timeMs} ms. Look for messages that trigger each other without end, or for a very short timer.`,
  }),
  nodeFlood: (node: string) => ({
    title: 'Too much work',
    explanation: `${node} was stopped because it sent or computed too much. Look for a very short timer, a slow handler, or endless messages to itself.`,
  }),
  possiblePeerFault: 'The cause may be a peer’s messages rather than this node’s code.',
  noProgram: (node: string) => ({
    title: 'No code to run',
    explanation: `The browser of ${node} has no draft of this assignment. Write one in the editor first.`,
  }),
  tooMuchWork: (timeMs: number) => ({
    title: 'Too much computation',
    explanation: `The nodes used up a whole run's computation in ${timeMs} ms. Look for a slow handler, or for messages that trigger each other without end.`,
  }),
  largeStep: (node: string, limit: number) => ({
    title: 'Too much data',
    explanation: `One handler of ${node} produced more than ${limit} characters of messages, outputs and replies. Send fewer or smaller values.`,
  }),
  largeRun: (length: number) => ({
    title: 'Too much data',
    explanation: `The nodes produced ${length} characters of messages, outputs and replies, and the assignment's checks ran out of memory. Send fewer or smaller values.`,
  }),
  ownInvariant: (name: string, node: string) => ({
    title: 'Your own invariant was violated',
    explanation: `\`${name}\` returned false after a step of ${node}.`,
  }),
  wrongFormat: (node: string, method: string, error: string) => ({
    title: 'Wrong format',
    explanation: `${node} called \`node.${method}\` with ${error}`,
  }),
  unknownType: (type: string, types: readonly string[]) =>
    `the unknown type \`${type}\`. This assignment defines ${quote(types) || 'none'}.`,
  unknownTimer: (name: string, names: readonly string[]) =>
    `the unknown timer \`${name}\`. This assignment defines ${quote(names) || 'none'}.`,
  extraField: (field: string, format: string) =>
    `the extra field \`${field}\`. The format is exactly \`${format}\`.`,
  wrongField: (field: string, value: string, format: string) =>
    `a value whose \`${field}\` is \`${value}\`. The format is \`${format}\`.`,
  tooSmall: (field: string, value: string, min: string) =>
    `a value whose \`${field}\` is \`${value}\`, but it must be at least ${min}. Check where you compute or decrement it.`,
  reduced: (nodes: number, faults: number) =>
    `Smallest example found: ${count(nodes, 'node')} and ${faults === 0 ? 'no faults' : count(faults, 'fault')}.`,
  reducedWithScript: (nodes: number, faults: number, scripted: string) =>
    `Smallest example found: ${count(nodes, 'node')}${faults === 0 ? '' : ` and ${count(faults, 'fault')}`}. The test controls the messages from ${scripted}.`,
  cause: (timeMs: number, event: string, reason: string) => `Look at ${timeMs} ms, when ${event}. ${reason}`,
  causes: {
    extraElection: (node: string) => `There ${node} starts the first election that should not have happened.`,
    extraMessage: (node: string) => `There ${node} sends the first message that it should not have sent.`,
    extraReset: (node: string) => `It is the first event that must not postpone the timeout of ${node}.`,
    partialSend: (node: string) => `There ${node} sends the message, but not to every node.`,
    peerChoice: (node: string) => `There ${node} chooses a peer, and it never chooses the missing one.`,
    timeoutChoice: (node: string) => `There ${node} starts the timeout that has the wrong length.`,
    stoppedTimer: (node: string) => `After that event, ${node} has no timer running.`,
    noReaction: (node: string) => `${node} should have acted on that event, but never did.`,
    noTimeout: (node: string) => `${node} should have timed out after that event, but did not.`,
    noRepeat: (node: string) => `There ${node} sends the message, and then does not send it again in time.`,
    noHeartbeat: (node: string) =>
      `There ${node} sends its last heartbeat before the election. The next one was missing.`,
    noAnswer: (node: string) => `There ${node} makes its last attempt, which gets too few answers.`,
    noSuccess: (node: string) => `There ${node} starts an election, which gets too few votes.`,
    lateDelivery: (node: string) => `Only then does ${node} deliver the slowest item.`,
    messageLoop: (node: string) =>
      `Events of that kind used the most of the allowance, and trigger each other. There ${node} starts their longest chain.`,
    mostWork: (_node: string) => 'Events of that kind used the most of the allowance.',
    reported: (node: string) => `The test names that step of ${node} as the cause.`,
    lastStep: (node: string) => `It is the last step of ${node}. The cause may be earlier.`,
    unknown: (_node: string) =>
      'It is the last step of the run. The test does not say which step is the cause.',
  },
  events: {
    start: (node: string) => `${node} starts`,
    restart: (node: string) => `${node} restarts`,
    message: (node: string, type: string, from: string) => `${node} receives ${type} from ${from}`,
    timer: (node: string, name: string) => `${node}'s ${name} timer fires`,
    request: (node: string, type: string) => `${node} receives a client's ${type} request`,
    crash: (node: string) => `${node} crashes`,
    partition: (side: string) => `A partition separates ${side} from the others`,
    heal: 'The partition heals',
    earlyTimeout: (node: string, name: string) => `The test makes ${node}'s ${name} timer expire early`,
    drop: (type: string, from: string, to: string) => `${type} from ${from} to ${to} is lost`,
    duplicate: (type: string, from: string, to: string) => `${type} from ${from} to ${to} is duplicated`,
    delay: (type: string, from: string, to: string) => `${type} from ${from} to ${to} is delayed`,
    scripted: (type: string, from: string, to: string) => `${from}, run by the test, sends ${type} to ${to}`,
  },
};

export type HarnessText = typeof harness;
