import { type NodeId, noRuleChanges } from '@quorate/protocols/core';
import { followsTable, getProtocolKind, requireControl } from '../../cluster/cluster.js';
import { getProtocolName } from '../../protocols/registry.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { type Action, controlRoom, controlRun } from '../../workbench/actions/action.js';
import { actionText } from '../../workbench/actions/action.text.js';
import { toggleRoomCode } from '../../workbench/actions/page-actions.js';
import { adoptStrategy, chooseMessages, followProtocol } from '../../workbench/byzantine/actions.js';
import { hasSharedWork, startRun, switchProtocol } from '../../workbench/frame/ProtocolMenu.js';
import { partitionNodes, restoreAllLinks } from '../../workbench/inspector/actions.js';
import { continueWithout } from '../../workbench/membership/actions.js';
import { membershipText } from '../../workbench/membership/text.js';
import { openRules } from '../../workbench/rules/actions.js';
import { type CounterexampleTopic, getCounterexampleUrl } from '../../workbench/rules/counterexample-link.js';
import { replaceRules } from '../../workbench/rules/describe-rules.js';
import { rulesText } from '../../workbench/rules/text.js';
import type { Stores } from '../../workbench/stores/index.js';
import { getCurrentGroup, getPresets } from '../../workbench/stores/room.js';
import { openLabs } from '../groups/actions.js';
import { lastOpenedSpare, openSpareInTab, reopenHolder } from '../spares/actions.js';
import type { Suggestion } from './choose-suggestion.js';
import type { Experiment } from './experiment.js';
import { identify } from './experiments.js';
import type { LeaderStep, LieStep, Repair, Step } from './steps.js';
import { lacksQuorum } from './table-facts.js';
import { isDown, isSpare, type TableState, type Voter } from './table-state.js';
import { tryNextText } from './text.js';

/** A suggestion, worded for one page. */
export type Presentation = {
  /** What to do. It is empty while the table awaits the outcome. */
  readonly instruction: string;
  readonly question: string;
  /** The button, if this page's user can take the step with one. */
  readonly action?: Action;
  /** Set if the action discards the group's work: the label of the button that confirms it. */
  readonly confirmation?: string;
  /** True if the page performs the action without a press. */
  readonly isAutomatic?: boolean;
  /** True if the table is busy with something of its own, so that the card asks for nothing. */
  readonly isQuiet?: boolean;
  /** True if the button starts to choose a node's messages, and so must stay in view while a friend chooses theirs. */
  readonly joinsPlay?: boolean;
};

type StepPresentation = Omit<Presentation, 'question'> & Partial<Pick<Presentation, 'question'>>;

/** Returns the words and the button with which this page shows a suggestion. */
export function presentSuggestion(stores: Stores, table: TableState, suggestion: Suggestion): Presentation {
  const text = tryNextText.value;
  const { question } = suggestion.experiment;
  const value = [...table.history.committed.values()].at(-1)?.text;
  return {
    question:
      question === 'loseLeader' && value !== undefined
        ? text.keepsValue(quoteUserText(value))
        : text.questions[question],
    ...presentStep(stores, table, suggestion),
  };
}

function presentStep(stores: Stores, table: TableState, suggestion: Suggestion): StepPresentation {
  const { step, experiment } = suggestion;
  const { cluster, room, roster } = stores;
  const { steps, buttons } = tryNextText.value;
  const name = (node: NodeId): string => markUpNodeName(roster.nameOf(node));
  const { values } = getPresets(room);
  const getValue = (index: number): string => values[index % values.length] ?? '';
  const kind = getProtocolKind(cluster);
  switch (step.kind) {
    case 'watch':
      return { instruction: '' };
    case 'wait': {
      const moving = identify(experiment) === 'raft/loseLeader' ? findMovingSpare(table) : undefined;
      if (moving === undefined) return { instruction: steps.wait };
      // The former leader steps down before its successor has won.
      if (table.leader === undefined) return { instruction: steps.takeOver(name(moving.id)) };
      return { instruction: steps.moving(name(moving.id)), question: steps.afterMoving };
    }
    case 'paused':
      return { ...tryNextText.value.paused, isQuiet: true };
    case 'setUp':
      return presentSetUp(stores, table, experiment, step.repairs);
    case 'heal':
      return { instruction: steps.heal, action: relabel(restoreAllLinks, buttons.heal) };
    case 'invite':
      return { instruction: steps.invite, action: inviteOnce(identify(experiment)) };
    case 'chooseLab':
      return { instruction: steps.chooseLab, action: openLabs };
    case 'openRules':
      return { instruction: steps.openRules, action: openRules };
    case 'explore':
      return presentChallenge(table, step.topic);
    case 'startOver':
      return presentNewRun(stores, table.protocol, steps.startOver, actionText.value.startOver);
    case 'switch':
      return presentNewRun(
        stores,
        step.protocol,
        steps.switch(getProtocolName(step.protocol)),
        buttons.switch,
      );
    case 'submit':
      return presentSubmit(stores, table, step);
    case 'race':
      return {
        instruction: steps.race(quoteUserText(getValue(1)), quoteUserText(getValue(2))),
        action: relabel(
          race(step.nodes.map((node, i) => [node, getValue(i + 1)])),
          actionText.value.submit[kind],
        ),
      };
    case 'partition':
      return {
        instruction: steps.partition(step.nodes.map(name)),
        action: relabel(partitionNodes(step.nodes), buttons.partition),
      };
    case 'crash':
    case 'play':
    case 'wipe':
      return presentOwnAction(stores, step.kind, step.nodes);
    case 'restart':
      return {
        instruction:
          step.nodes.join() === roster.self?.id ? steps.restart.own : steps.restart.any(step.nodes.map(name)),
        action: { label: () => buttons.restart, perform: () => repair(stores, table, step) },
      };
    case 'lie':
    case 'collude':
      return presentLie(stores, table, step);
    case 'promote':
    case 'openTab':
    case 'takeOver':
    case 'closeTab':
      return presentLeaderStep(stores, step);
    case 'return':
      return presentReturn(stores, table, suggestion, step);
  }
}

/** Presents a step that chooses the leader, or closes its tab. */
function presentLeaderStep({ roster }: Stores, step: LeaderStep): StepPresentation {
  const { steps, buttons } = tryNextText.value;
  const name = markUpNodeName(roster.nameOf(step.node));
  const isOwn = step.node === roster.self?.id;
  const perform = controlRun((control, run) => control.transferLeadership(step.node, run));
  switch (step.kind) {
    case 'promote':
      return { instruction: steps.promote(name), action: { label: () => buttons.promote, perform } };
    case 'openTab':
      return {
        instruction: steps.openTab(name),
        question: steps.afterOpening(name),
        action: relabel(openSpareInTab(roster.tab(step.node)), buttons.openTab),
      };
    case 'takeOver':
      return {
        instruction: steps.takeOver(name),
        ...(isOwn && { action: { label: () => buttons.takeOver, perform }, isAutomatic: true }),
      };
    case 'closeTab':
      if (isOwn) return { instruction: steps.closeTab.own };
      return { instruction: steps.closeTab[roster.tab(step.node)?.holder ? 'spare' : 'other'](name) };
  }
}

/** Returns a preset value, if possible the one with this index. */
function chooseValue({ room }: Stores, { history }: TableState, index: number): string {
  const { values } = getPresets(room);
  const logged = [...history.committed.values()].map(({ text }) => text);
  // Equal entries look like one entry that was stored twice, so this prefers the least recently used value.
  const [value = ''] = values
    .map((_, i) => values[(index + i) % values.length] ?? '')
    .sort((a, b) => logged.lastIndexOf(a) - logged.lastIndexOf(b));
  return value;
}

function presentSubmit(
  stores: Stores,
  table: TableState,
  step: Extract<Step, { kind: 'submit' }>,
): StepPresentation {
  const { cluster, commands, roster } = stores;
  const { steps } = tryNextText.value;
  const kind = getProtocolKind(cluster);
  const value = chooseValue(stores, table, step.value);
  const isOthers = step.node !== undefined && step.node !== roster.self?.id;
  const instruction = steps.submit[kind](quoteUserText(value));
  const canSend = commands.sendDisabledReason() === null;
  if (!canSend && table.aloneOn !== null) return { instruction };
  if (isOthers || !canSend)
    return {
      instruction: steps.askToSubmit(
        step.node === undefined ? null : markUpNodeName(roster.nameOf(step.node)),
        quoteUserText(value),
      ),
    };
  const action: Action = {
    label: () => actionText.value.submit[kind],
    perform: () => commands.sendMessage(value),
  };
  return { instruction, action };
}

/** Returns the spare that a lone visitor has opened in its own tab, until it leads. */
function findMovingSpare({ aloneOn, voters, leader }: TableState): Voter | undefined {
  if (aloneOn !== 'laptop') return undefined;
  return voters
    .filter((voter) => isSpare(voter) && !isDown(voter) && voter !== leader)
    .find(({ id, tab, state }) => id === tab || (state === 'starting' && id === lastOpenedSpare.value));
}

function presentReturn(
  { cluster, roster }: Stores,
  table: TableState,
  { experiment, isSpoiled }: Suggestion,
  step: Extract<Step, { kind: 'return' }>,
): StepPresentation {
  const { steps, buttons } = tryNextText.value;
  const name = (node: NodeId): string => markUpNodeName(roster.nameOf(node));
  const person = { id: step.node, name: roster.nameOf(step.node) };
  const instruction = steps.return(name(step.node));
  const words =
    step.spares.length > 0
      ? { instruction, question: steps.lostSpares(step.spares.map(name)) }
      : isSpoiled
        ? offerQuietly(experiment, tryNextText.value.needsPerson(name(step.node)))
        : { instruction };
  if (roster.self?.holder === step.node)
    return {
      ...words,
      instruction: steps.reopen(name(step.node)),
      action: relabel(reopenHolder(person), buttons.reopen),
    };
  if (!step.isOptional) return words;
  const erases = lacksQuorum(table) || !followsTable(cluster);
  return {
    ...words,
    action: relabel(continueWithout(person), buttons.goOn),
    ...(erases && { confirmation: membershipText.value.startWithout(person.name) }),
  };
}

/** Returns words that name the next experiment without asking for it. */
function offerQuietly({ question }: Experiment, note: string): StepPresentation {
  const text = tryNextText.value;
  return { instruction: text.later(text.questions[question]), question: note, isQuiet: true };
}

function presentSetUp(
  stores: Stores,
  table: TableState,
  experiment: Experiment,
  repairs: readonly Repair[],
): StepPresentation {
  const text = tryNextText.value;
  const kinds = repairs.map(({ kind }) => kind);
  const [only] = kinds;
  const perform = async (): Promise<void> => {
    for (const each of repairs) await repair(stores, table, each);
  };
  return {
    ...offerQuietly(experiment, text.setUp[only && kinds.length === 1 ? only : 'several']),
    action: { label: () => text.buttons.setUp, perform },
    ...((only === 'startOver' || only === 'restoreRules') &&
      hasSharedWork(stores) && { confirmation: text.buttons.erase }),
  };
}

async function repair(stores: Stores, { protocol }: TableState, step: Repair): Promise<unknown> {
  switch (step.kind) {
    case 'heal':
      return restoreAllLinks.perform(stores, null);
    case 'startOver':
      return switchProtocol(protocol).perform(stores, null);
    case 'restoreRules':
      return startRun(stores, protocol, replaceRules(stores.cluster.status.value.options, noRuleChanges));
    case 'restart':
      return Promise.all(step.nodes.map((node) => requireControl(stores.cluster).restart(node)));
    case 'stopLying':
      return Promise.all(step.nodes.map((node) => followProtocol(node).perform(stores, null)));
  }
}

function presentLie(stores: Stores, table: TableState, step: LieStep): StepPresentation {
  const { kind, nodes, relieves } = step;
  const value = chooseValue(stores, table, step.value ?? 0);
  return presentNodeStep(stores, kind, nodes, quoteUserText(value), (own) => async () => {
    if (relieves !== undefined) await followProtocol(relieves).perform(stores, null);
    for (const node of own)
      await adoptStrategy(node, kind === 'lie' ? 'equivocating' : 'colluding').perform(stores, null);
    const isComplete = own.length === nodes.length && step.value !== null;
    if (isComplete && stores.commands.sendDisabledReason() === null) stores.commands.sendMessage(value);
  });
}

function presentChallenge(
  { protocol }: TableState,
  topic: CounterexampleTopic | undefined,
): StepPresentation {
  const { explore } = tryNextText.value.steps;
  if (topic === undefined) return { instruction: explore.messages };
  const showMe: Action = {
    label: () => `${rulesText.value.showMe} ↗`,
    // Leaving this page would crash its node.
    perform: () => window.open(getCounterexampleUrl(protocol, topic), '_blank', 'noopener'),
  };
  return {
    instruction: topic === 'empty-disk' ? explore.disks : explore.rule,
    ...(topic !== 'joint-consensus' && { action: showMe }),
  };
}

const nodeActions = {
  crash: (node: NodeId) => controlRun((control) => control.crash(node)),
  play: (node: NodeId) => chooseMessages(node).perform,
  wipe: (node: NodeId) => controlRun((control) => control.restart(node, { emptyDisk: true })),
};

function presentOwnAction(
  stores: Stores,
  kind: keyof typeof nodeActions,
  nodes: readonly NodeId[],
): StepPresentation {
  const presentation = presentNodeStep(stores, kind, nodes, '', (own) => async () => {
    for (const node of own) await nodeActions[kind](node)(stores, null);
  });
  return { ...presentation, joinsPlay: kind === 'play' && presentation.action !== undefined };
}

/** People break their own nodes, so that everyone at the table has a part. Any member acts for a spare. */
function presentNodeStep(
  { room, roster }: Stores,
  kind: 'crash' | 'play' | 'wipe' | LieStep['kind'],
  nodes: readonly NodeId[],
  value: string,
  actFor: (own: readonly NodeId[]) => Action['perform'],
): StepPresentation {
  const { steps, buttons } = tryNextText.value;
  const names = nodes.map((node) => markUpNodeName(roster.nameOf(node)));
  const isMember = getCurrentGroup(room)?.own === true;
  const own = nodes.filter((node) => node === roster.self?.id || (isMember && roster.tab(node)?.holder));
  const areSpares = nodes.some((node) => roster.tab(node)?.holder);
  if (own.length === 0) return { instruction: steps[kind][areSpares ? 'spares' : 'others'](names, value) };
  return {
    instruction: areSpares ? steps[kind].spares(names, value) : steps[kind].own(value),
    action: { label: () => buttons[kind], perform: actFor(own) },
  };
}

function presentNewRun(
  stores: Stores,
  protocol: string,
  instruction: string,
  label: string,
): StepPresentation {
  return {
    instruction,
    action: relabel(switchProtocol(protocol), label),
    ...(hasSharedWork(stores) && { confirmation: tryNextText.value.buttons.erase }),
  };
}

function inviteOnce(id: string): Action {
  return {
    label: () => actionText.value.invite,
    perform: controlRoom(({ groups }, stores) => {
      toggleRoomCode.perform(stores);
      return groups.finishExperiments([id]);
    }),
  };
}

/** Makes several nodes propose a value each. */
function race(proposals: readonly (readonly [NodeId, string])[]): Pick<Action, 'perform'> {
  return {
    perform: controlRun((control, run) =>
      Promise.all(proposals.map(([node, value]) => control.propose(node, value, run))),
    ),
  };
}

/** Returns an action under a label that fits the card, and without the style or state of its usual button. */
function relabel({ perform, isAvailable, disabledReason }: Omit<Action, 'label'>, label: string): Action {
  return {
    label: () => label,
    perform,
    ...(isAvailable && { isAvailable }),
    ...(disabledReason && { disabledReason }),
  };
}
