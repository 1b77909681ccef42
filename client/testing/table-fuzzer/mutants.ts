import type { SourceEdit } from '@quorate/simulator/mutants/mutant.js';
import type { SceneName } from './mutant-scenes.js';
import type { TableRule } from './rules.js';

/** A deliberate bug in the product. Its edit replaces one expression, in a file relative to the repository's root. */
export type TableMutant = SourceEdit & { readonly bug: string; readonly scene: SceneName };

const room = 'client/src/room';
const raft = 'shared/protocols/src/raft';
const upkeep = `${room}/upkeep/run-upkeep`;
const restartForLeaver = {
  file: upkeep,
  find: 'lacksVoters && !canChangeVoters(run)',
  replace: 'left.length > 0',
};

/** The mutants that each rule must catch. A rule with exceptions has one beside each of them. */
export const tableMutants: Record<TableRule, readonly [TableMutant, ...TableMutant[]]> = {
  'no-offline-press': [
    {
      bug: 'a press needs no witness',
      scene: 'press without Wi-Fi',
      file: `${room}/state/replication/change-author`,
      find: '!witnesses.isSoleSigner()',
      replace: 'false',
    },
  ],
  'no-going-back': [
    {
      bug: 'a reloaded page ignores its stored group document',
      scene: 'reload in a lab',
      file: `${room}/state/replication/group-replica`,
      find: 'version.document.assignment === key.assignment',
      replace: 'false',
    },
  ],
  'log-kept': [
    { bug: 'Raft starts again when someone leaves', scene: 'departure', ...restartForLeaver },
    { bug: 'Raft starts again when a second person leaves', scene: 'second departure', ...restartForLeaver },
    {
      bug: 'Raft starts again when someone leaves after a return',
      scene: 'departure after a return',
      ...restartForLeaver,
    },
    {
      bug: 'Raft starts again when someone arrives',
      scene: 'arrival',
      ...restartForLeaver,
      replace: 'lacksVoters',
    },
    {
      bug: 'Raft starts again without an absent person, although it has a quorum',
      scene: 'dismissal',
      file: `${room}/api/groups`,
      find: '!hasQuorum && canRestart',
      replace: 'canRestart',
    },
    {
      bug: 'a run that nobody has chosen names no reason',
      scene: 'arrival',
      file: upkeep,
      find: 'this.#reconfigure(plan)',
      replace: 'this.#perform((done) => startGroupRun(room, document, {}, done, () => true))',
    },
  ],
  'hand-over-ends': [
    {
      bug: 'a removed server is never retired',
      scene: 'hand-over',
      file: upkeep,
      find: 'areSameNodes(voters, committed)',
      replace: 'false',
    },
  ],
  'hand-over-complete': [
    {
      bug: 'a hand-over does not wait for the membership change',
      scene: 'hand-over',
      file: `${room}/api/groups`,
      find: '!listPeople(room).every(isOwn)',
      replace: 'false',
    },
  ],
  'removed-stays-quiet': [
    {
      bug: 'a server ignores the removal that its page reports',
      scene: 'unheard removal',
      file: `${raft}/election`,
      find: '!isAddedAfter(state, removal)',
      replace: 'false',
    },
  ],
  'everyone-seated': [
    {
      bug: 'a latecomer is never seated',
      scene: 'arrival',
      file: `${room}/upkeep/group-upkeep`,
      find: 'seats.length > 0',
      replace: 'false',
    },
  ],
  'pages-agree': [
    {
      bug: 'a page ignores the other members’ group documents',
      scene: 'arrival',
      file: `${room}/state/replication/group-replica`,
      find: 'isController(this.combine(version), version.signer)',
      replace: 'false',
    },
  ],
  'action-kept': [
    {
      bug: 'an answer replaces the answers to other questions',
      scene: 'answers',
      file: `${room}/state/document/member-record`,
      find: '[...others, ...byGroup.values()]',
      replace: '[...byGroup.values()]',
    },
    {
      bug: 'an arrival brings back the assigned protocol',
      scene: 'arrival after a switch',
      file: `${room}/upkeep/runs/new-run`,
      find: '{ protocol, options, turnover, voterCount: voters.length, ...(situation && { situation }) }',
      replace: '{ turnover }',
    },
  ],
  'solved-kept': [
    {
      bug: 'only the current round’s result is kept',
      scene: 'reload in a lab',
      file: `${room}/state/document/group-document`,
      find: '[...solved, ...group.results]',
      replace: 'group.results.filter(({ round }) => round === group.lab?.round)',
    },
  ],
  'has-run': [
    {
      bug: 'nobody starts the first run',
      scene: 'start',
      file: upkeep,
      find: 'document.runs.length === 0',
      replace: 'false',
    },
  ],
  'everyone-votes': [
    {
      bug: 'a latecomer stays a client',
      scene: 'arrival',
      file: upkeep,
      find: '!hasFixedSize(run) && canJoin(node)',
      replace: 'false',
    },
  ],
  'voters-run': [
    {
      bug: 'a leaver stays a voter of Raft',
      scene: 'departure',
      file: upkeep,
      find: 'listPeople(room)',
      replace: 'run.voters',
    },
  ],
  'change-ends': [
    {
      bug: 'the leader never leaves joint consensus',
      scene: 'departure',
      file: `${raft}/extensions/membership`,
      find: 'leaveJoint(step, leader, configuration.incoming)',
      replace: 'undefined',
    },
  ],
  'table-size': [
    {
      bug: 'a large table gets a spare',
      scene: 'arrival',
      file: upkeep,
      find: 'countSpares(run.protocol, people.length)',
      replace: '1',
    },
  ],
  commits: [
    {
      bug: 'a leader ignores the clients’ requests',
      scene: 'write and read',
      file: `${raft}/raft`,
      find: 'onClientRequests(step, role, message)',
      replace: 'onClientRequests(step, role, { ...message, requests: [] })',
    },
  ],
  'commit-kept': [
    {
      bug: 'a write is acknowledged but not stored',
      scene: 'write and read',
      file: 'shared/runtime/src/store/contents',
      find: 'this.tree.put(path, value, origin.client)',
      replace: '1',
    },
  ],
  'leave-predicts': [
    {
      bug: 'Leave says that the log needs every voter',
      scene: 'departure from fixed members',
      file: 'client/src/api/hand-over',
      find: 'hasQuorum(status, stays)',
      replace: 'status.voters.every(stays)',
    },
  ],
  'return-is-free': [
    {
      bug: 'the leader resigns after adding a server',
      scene: 'hand-over and return',
      file: `${raft}/extensions/membership`,
      find: "respondToAdminRequest(step, change.requesters, 'done')",
      replace:
        "respondToAdminRequest(step, change.requesters, 'done'), change.newcomers?.length && handOverLeadership(step, leader)",
    },
  ],
  'nobody-indispensable': [
    {
      bug: 'a membership change waits for every voter',
      scene: 'arrival without one',
      file: upkeep,
      find: 'findVoterSetWithoutMajority(membership, (node) => room.isUp(node)) !== null',
      replace: '!voters.every((node) => room.isUp(node))',
    },
  ],
};
