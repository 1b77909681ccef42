import type { NodeId } from '@quorate/protocols/core';
import { type ManualPhase, manualPhases } from '@quorate/runtime/faults';
import type { StepByHand, Task, Viewer } from '../../../activities/lab/by-hand/task.js';
import type { RoundContext } from '../../../activities/lab/lab.js';
import { without } from '../../../activities/stage/nodes.js';
import { logs } from '../../../figure/parts/logs.js';
import { fitName, truncate } from '../../../figure/shapes.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { labelsText } from '../../../protocols/common/text.js';
import { findChosenRequest, listKnownPlayers } from '../../../workbench/byzantine/manual/players.js';
import { phaseNames } from '../../../workbench/byzantine/text.js';
import type { StillPicture } from '../../../workbench/picture/still-picture.js';
import { findCorrectVote } from './correct-replica.js';
import { getSlot, type SecretFacts } from './facts.js';
import { formatRequest } from './slot/SlotTables.js';
import {
  findRequest,
  listSenders,
  type RequestIndex,
  readSlotHistory,
  requestIndexes,
} from './slot/slot-messages.js';
import { taskText } from './task-text.js';
import { text } from './text.js';
import { hasRestarted } from './verdict.js';

/* In a group, every replica's task has the same buttons and accepts any choice, so the taps reveal no role. */

type Context = RoundContext<SecretFacts>;
type NameOf = Viewer['nameOf'];

export const briefing = createReplicaStep(null, (context, node, nameOf) => {
  const { secret } = taskText.value;
  const { facts } = context;
  return {
    sentence:
      facts.playerCount === 1
        ? secret.sentences.oneByzantine
        : secret.sentences.twoByzantine(nameOf(facts.primary)),
    picture: drawInbox(context, node, 0, nameOf),
    question: isAlone(context) ? secret.soloRole : secret.hideScreen,
    choices: { show: text.value.showRole },
    getFeedback: () => ({ text: describeRole(context, node, nameOf) }),
  };
});

export function createPhaseStep(phase: ManualPhase): StepByHand<Context> {
  return createReplicaStep(phase, (context, node, nameOf) => {
    const { secret } = taskText.value;
    const { stage, facts } = context;
    const isByzantine = listKnownPlayers(stage.cluster).includes(node);
    const isSender = listSenders(facts.replicas, phase).includes(node);
    // A replica that sends nothing in this phase makes a guess for each backup, so that every phone is busy.
    const recipients = without(facts.replicas, isSender ? node : facts.primary);
    const vote = findCorrectVote(readInbox(context, node), node, phase);
    const choices = listChoices(recipients, nameOf);
    const first =
      phase === 'PrePrepare' && !isByzantine && vote !== null ? secret.first(formatRequest(vote)) : '';
    return {
      sentence: secret.sentences[phase](nameOf(facts.primary)),
      note: [
        `${describeRole(context, node, nameOf)} ${first}`,
        ...listSent(context, node, manualPhases.indexOf(phase), nameOf),
      ].join('\n'),
      picture: drawInbox(context, node, manualPhases.indexOf(phase), nameOf),
      question: isSender
        ? secret.question(phaseNames[phase])
        : secret[phase === 'Prepare' ? 'guessVote' : 'guessProposal'],
      hint: secret.rules[phase],
      choices: Object.fromEntries(choices.map(({ label }, i) => [i, label])),
      getFeedback(choice) {
        const isRight = choices[Number(choice)]?.requests.every((request) => request === vote);
        const sent = describeRequest(context, node, vote, secret[isRight ? 'right' : 'corrected']);
        const outcome = isByzantine ? secret.asChosen : sent;
        return { text: `${isSender ? outcome : secret.guessed} ${secret.rules[phase]}` };
      },
      async apply(choice) {
        if (!isByzantine || !isSender) return;
        const choose = (to: NodeId, i: number) => {
          const request = choices[Number(choice)]?.requests[i] ?? null;
          return stage.control(({ byzantine }, run) => byzantine.choose(node, { phase, to, request }, run));
        };
        await Promise.all(recipients.map(choose));
      },
    };
  });
}

/** Returns the ways to treat the recipients alike, and then to split them. An equivocation also takes only one tap. */
function listChoices(recipients: readonly NodeId[], nameOf: NameOf) {
  const alike = [...requestIndexes, null].map((request) => ({
    label: text.value.everyone(formatRequest(request)),
    requests: recipients.map(() => request),
  }));
  const splits = recipients.map((node) => {
    const name = fitName(nameOf(node), without(recipients, node).map(nameOf), 50);
    return {
      label: text.value.split(name, formatRequest(0), formatRequest(1)),
      requests: recipients.map((to): RequestIndex => (to === node ? 0 : 1)),
    };
  });
  return [...alike, ...splits];
}

export const discussion = createTableStep((context, observer, nameOf) => {
  const { secret } = taskText.value;
  const executed = readInbox(context, observer).executed[context.facts.replicas.indexOf(observer)] ?? null;
  const isCorrect = listCorrect(context).includes(observer);
  return {
    sentence: isAlone(context) ? secret.sentences.nowYouAre(nameOf(observer)) : secret.sentences.discuss,
    note: [
      isCorrect ? describeRequest(context, observer, executed, secret.executed) : secret.listen,
      ...listSent(context, observer, manualPhases.length, nameOf),
    ].join('\n'),
    question: secret.clue,
    choices: {},
  };
});

export const accusation = createTableStep((context, observer, nameOf) => {
  const { secret } = taskText.value;
  const { replicas, playerCount, primary } = context.facts;
  const suspects = replicas
    .slice(playerCount - 1)
    .map((node) => [`r${replicas.indexOf(node)}`, truncate(nameOf(node), 50)]);
  return {
    sentence: playerCount === 1 ? secret.sentences.who : secret.sentences.whoColludes(nameOf(primary)),
    question: isAlone(context) ? secret.soloAccuse(nameOf(observer)) : secret.accuse,
    choices: { ...Object.fromEntries(suspects), unknown: text.value.cannotKnow },
    getFeedback: () => ({ text: secret.noProof }),
    isPublic: true,
  };
});

/** Returns a step with a task for each replica. A learner who is alone plays only the Byzantine senders. */
function createReplicaStep(
  phase: ManualPhase | null,
  createTask: (context: Context, node: NodeId, nameOf: NameOf) => Task,
): StepByHand<Context> {
  return {
    listDeciders: ({ facts }) => facts.replicas,
    listTasks(context, { self, nameOf }) {
      const { replicas } = context.facts;
      const players = without(replicas, ...listCorrect(context));
      const solo =
        phase === null
          ? players.slice(0, 1)
          : players.filter((node) => listSenders(replicas, phase).includes(node));
      const nodes = isAlone(context) ? solo : replicas.filter((node) => node === self);
      return nodes.map((node) => createTask(context, node, nameOf));
    },
    describe: (context, viewer) => ({
      ...describeForSpectator(context, viewer),
      ...(isAlone(context) && phase !== null && { sentence: taskText.value.secret.rules[phase] }),
    }),
  };
}

/** Returns a step with a task for every member. A learner who is alone sees what a correct replica has received. */
function createTableStep(
  createTask: (context: Context, observer: NodeId, nameOf: NameOf) => Omit<Task, 'picture'>,
): StepByHand<Context> {
  return {
    listDeciders: ({ players }) => players,
    listTasks(context, { self, nameOf }) {
      const observer = isAlone(context) ? listCorrect(context).at(-1) : self;
      if (!observer) return [];
      const picture = context.facts.replicas.includes(observer)
        ? drawInbox(context, observer, manualPhases.length, nameOf)
        : drawReplicas(context, nameOf);
      return [{ ...createTask(context, observer, nameOf), picture }];
    },
    describe: describeForSpectator,
  };
}

function describeForSpectator(context: Context, { self, nameOf }: Viewer) {
  return {
    sentence: taskText.value.secret.sentences[self === null ? 'spectator' : 'client'],
    picture: drawReplicas(context, nameOf),
  };
}

function describeRole(context: Context, node: NodeId, nameOf: NameOf): string {
  const { secret } = taskText.value;
  const role = node === context.facts.primary ? text.value.primary : text.value.backup;
  const correct = listCorrect(context);
  if (correct.includes(node)) return secret.correct(role);
  const [partner] = without(context.facts.replicas, node, ...correct);
  const [first = '', second = ''] = correct.map(nameOf);
  return partner === undefined
    ? secret.byzantine(role)
    : secret.colluding(role, nameOf(partner), first, second);
}

/** Says what a replica has sent or executed. After a reload, a missing request is unknown rather than nothing. */
function describeRequest(
  context: Context,
  node: NodeId,
  request: RequestIndex | null,
  describe: (request: string) => string,
): string {
  return request === null && hasRestarted(context, node)
    ? taskText.value.secret.reloaded
    : describe(formatRequest(request));
}

/** Returns a line for each of the first `phaseCount` phases in which a node was a sender. */
function listSent(context: Context, node: NodeId, phaseCount: number, nameOf: NameOf): readonly string[] {
  const inbox = readInbox(context, node);
  const play = context.stage.cluster.byzantineNodes.value.find(
    (each) => each.node === node && each.play,
  )?.play;
  const findSent = (phase: ManualPhase, to: NodeId) =>
    play === undefined ? findCorrectVote(inbox, node, phase) : findChosenRequest(play, phase, to);
  const isKnown = (phase: ManualPhase) =>
    play !== undefined || findSent(phase, node) !== null || !hasRestarted(context, node);
  return manualPhases
    .slice(0, phaseCount)
    .filter((phase) => listSenders(inbox.replicas, phase).includes(node) && isKnown(phase))
    .map((phase) => {
      const sent = without(inbox.replicas, node).map(
        (to) => `${nameOf(to)} ${formatRequest(findSent(phase, to))}`,
      );
      return taskText.value.secret.sent(phaseNames[phase], sent.join(', '));
    });
}

/** Draws what everyone knows about the replicas. */
function drawReplicas({ facts }: Context, nameOf: NameOf, self?: NodeId): StillPicture {
  const nodes = facts.replicas.map((id) => ({
    id,
    name: nameOf(id),
    isSelf: id === self,
    isLeader: id === facts.primary,
    role: { text: text.value[id === facts.primary ? 'primary' : 'backup'] },
  }));
  return { nodes, arrows: [], logs: { heading: labelsText.value.headings.sequence } };
}

/** Draws the messages of the first `phaseCount` phases at one replica, by sender. */
function drawInbox(context: Context, node: NodeId, phaseCount: number, nameOf: NameOf): StillPicture {
  const inbox = readInbox(context, node);
  const rows = without(inbox.replicas, node).map((from) => ({
    name: truncate(nameOf(from), 64),
    cells: manualPhases.map((phase, i) => {
      const request = findRequest(inbox, phase, from, node);
      if (i >= phaseCount || request === null) return {};
      return {
        text: formatRequest(request),
        tone: getValueTone(request === 0 ? 'pizza' : 'tea'),
        isCommitted: true,
      };
    }),
  }));
  const columns = manualPhases.map((phase) => phaseNames[phase]);
  return {
    ...drawReplicas(context, nameOf, node),
    logs: logs({ rows, columns, heading: text.value.from, legend: text.value.inbox, nameWidth: 70 }),
  };
}

function readInbox({ stage, facts }: Context, node: NodeId) {
  return readSlotHistory(
    stage.events().filter((event) => event.node === node),
    facts.replicas,
    getSlot(facts),
  );
}

/** Returns the replicas that this page does not know to be Byzantine. */
function listCorrect({ stage, facts }: Context): readonly NodeId[] {
  return without(facts.replicas, ...listKnownPlayers(stage.cluster));
}

function isAlone({ stage }: Context): boolean {
  return stage.cluster.hasSharedClock;
}
