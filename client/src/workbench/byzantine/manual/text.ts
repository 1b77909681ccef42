import { defineText } from '../../../ui/text/language.js';
import { joinNames, summarizeNames } from '../../../ui/text/lists.en.js';
import { formatCount } from '../../../ui/text/sentence.js';

type Names = readonly string[];
/** The name of the node that is played, or null if it is the user's own. */
type Player = string | null;

const is = (player: Player): string => (player === null ? 'You are' : `${player} is`);
const its = (player: Player): string => (player === null ? 'your' : `${player}’s`);

/** Text for choosing a Byzantine node's messages. */
export const turnText = defineText('turn', {
  label: 'Choose the messages',
  role: (player: Player, isPrimary: boolean) =>
    `${is(player)} a Byzantine ${isPrimary ? 'primary' : 'backup'}.`,
  challenge: 'Can you make two nodes execute different values?',
  needsRequests: 'Clients sign their requests, so no node can invent one. You need two real ones.',
  friend: 'To lie together, make a second node choose its messages too.',
  submit: (values: Names) => `Submit ${joinNames(values)}`,
  propose: (player: Player) => `${is(player)} the primary. Who gets what?`,
  prepare: (player: Player) => `${is(player)} a backup. Who gets which vote?`,
  commit: (player: Player) => `Who gets ${its(player)} COMMIT?`,
  commitRule: (quorum: number) =>
    `A prepared node waits for ${formatCount(quorum, 'COMMIT')} before it executes, so that no view change can lose the value.`,
  commitPhase: 'the commit phase',
  viewChange: (player: Player, view: number) => `What does ${its(player)} VIEW-CHANGE for view ${view} say?`,
  certificate: (value: string | null): string =>
    value === null
      ? 'This node has prepared nothing, and cannot forge a certificate.'
      : `This node has a certificate for ${value}. Report it, or hide it?`,
  newView: (player: Player, view: number) => `${is(player)} the primary of view ${view}. Who gets what?`,
  newViewRule: 'Try a value that contradicts what the others have prepared.',
  to: (name: string) => `to ${name}`,
  has: {
    accepted: (value: string) => `accepted ${value}`,
    prepared: (value: string) => `prepared ${value}`,
    executed: (value: string) => `executed ${value}`,
  },
  report: 'report',
  hide: 'hide',
  send: 'Send',
  stop: 'Stop lying',
  nextRequest: 'Next request',
  nextView: 'View change',
  joinView: (view: number) => `Go to view ${view}`,
  timersWait: 'Timeouts are paused, so no view change starts by itself.',
  movedOn: (view: number) => `The correct nodes have moved on to view ${view}.`,
  timersRun: 'The timers are running. A backup asks for the next view when a request is overdue.',
  noViewChange: 'No correct node wants a view change.',
  nothingOverdue: (needed: number) =>
    `No request is overdue, and a node joins in only after ${formatCount(needed, 'VIEW-CHANGE')}.`,
  withholdRequest: 'To make a request overdue, press Next request and send nothing to anyone.',
  crashPrimary: 'To make a request overdue, select the primary and crash it. Then press Next request.',
  awaitsNewView: (view: number, primary: string) =>
    `View ${view} starts once ${primary} has a quorum of VIEW-CHANGEs and sends its NEW-VIEW.`,
  othersChoose: (names: Names) =>
    `${summarizeNames(names)} ${names.length > 1 ? 'are' : 'is'} choosing what to send.`,
  othersWait: 'The other nodes’ votes and timers wait meanwhile.',
  sentTogether: 'The cluster continues once everyone has chosen.',
  continueWithout: (names: Names) => `Continue without ${summarizeNames(names)}`,
});

/** Text that says what defeated a lie, or why it worked. Values arrive with their quotation marks. */
export const verdictText = defineText('turnVerdict', {
  otherRequest: 'another request',
  broken: 'Agreement is broken.',
  onlyOne: (value: string, sequence: number) => `Only ${value} is executed at sequence number ${sequence}.`,
  none: (sequence: number) => `No correct node has executed sequence number ${sequence}.`,
  rejected: 'The NEW-VIEW was rejected.',
  executed: (names: Names, value: string, quorum: number) =>
    `${summarizeNames(names)} executed ${value} with a quorum of ${formatCount(quorum, 'COMMIT')}.`,
  executedEarly: (names: Names, value: string, quorum: number) =>
    `${summarizeNames(names)} executed ${value} without COMMITs, as soon as a quorum of ${quorum} had voted for it.`,
  learned: (names: Names, value: string) =>
    `${summarizeNames(names)} learned from other nodes that ${value} is committed.`,
  committed: (names: Names, value: string) =>
    `At ${summarizeNames(names)}, ${value} is committed and waits for earlier sequence numbers.`,
  fewPrepares: (names: Names, value: string, count: number, quorum: number) =>
    `At ${summarizeNames(names)}, ${value} got ${formatCount(count, 'PREPARE')} and needs ${quorum - 1}, to make a quorum of ${quorum} with the primary.`,
  fewCommits: (names: Names, value: string, count: number, quorum: number) =>
    `At ${summarizeNames(names)}, ${value} is prepared, but got ${formatCount(count, 'COMMIT')} and needs ${quorum}.`,
  unproposed: (names: Names) => `${summarizeNames(names)} cannot vote without a PRE-PREPARE.`,
  uncounted: (names: Names, sender: string, phase: string, value: string, signed: string) =>
    `${summarizeNames(names)} did not count ${sender}’s ${phase} for ${value}: the primary had signed ${signed}.`,
  wrongNewView: (names: Names, required: string, given: string) =>
    `${summarizeNames(names)} checked the NEW-VIEW against the signed certificates. They require ${required}, not ${given}.`,
  free: (sequence: number) =>
    `No VIEW-CHANGE had a certificate, so sequence number ${sequence} is free again.`,
  proposedAgain: (value: string) => `A VIEW-CHANGE had a certificate for ${value}, so it is proposed again.`,
  hiddenInVain: (value: string) => `Hiding failed: another VIEW-CHANGE had the certificate for ${value}.`,
  sharedCorrectNode: (quorum: number, nodes: number) =>
    `Any two quorums of ${quorum} among ${nodes} share a correct node, which votes for one value per view.`,
  breakable: (quorum: number, nodes: number) =>
    `Another lie can work: two quorums of ${quorum} among ${nodes} need not share a correct node.`,
  whyNodes: (nodes: number, byzantine: number) =>
    `Why ${nodes} nodes? A quorum must form even if ${byzantine} ${byzantine === 1 ? 'stays' : 'stay'} silent. Among ${nodes - 1} it would be ${nodes - 1 - byzantine}, and two quorums could share only ${byzantine === 1 ? 'the Byzantine node' : 'Byzantine nodes'}.`,
  breakAcrossViews:
    'To exploit the missing commit phase, messages must be lost: only one correct node executes, and a view change misses it.',
  overlap: (quorum: number, nodes: number, shared: number, byzantine: number) =>
    `Two quorums of ${quorum} among ${nodes} may share only ${formatCount(shared, 'node')}, and ${byzantine} ${byzantine === 1 ? 'is' : 'are'} Byzantine. No correct node had to vote for both values.`,
  disjoint: (quorum: number, nodes: number) =>
    `Two quorums of ${quorum} among ${nodes} need not share a node, so no correct node had to vote for both values.`,
  unchecked: 'The backups accepted the NEW-VIEW without checking it against the signed certificates.',
  noCommitPhase: 'Without the commit phase, a node executed a value that the view change did not find.',
  otherFault: 'The run has had more faults than PBFT tolerates.',
});
