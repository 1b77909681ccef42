import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { type ComponentChild, h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openPhones } from '../../../testing/live/phones.js';
import { openPlayground, usePlaygroundBrowser } from '../../../testing/live/playground-page.js';
import { parseRecording } from '../../cluster/recordings/json-lines.js';
import type { RecordedRun } from '../../cluster/recordings/recorded-run.js';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import { enableRedaction } from '../../ui/redaction/redact.js';
import { stripMarkup } from '../../ui/text/sentence.js';
import { performAction } from '../actions/action.js';
import { adoptStrategy, revealNode } from '../byzantine/actions.js';
import { EventList } from '../events/EventsPanel.js';
import { listOutcomes } from '../history/outcomes.js';
import { Inspector } from '../inspector/Inspector.js';
import { buildRecording } from '../recordings/build-recording.js';
import { createRecordingStores } from '../recordings/recording-loader.js';
import { type Stores, StoresProvider } from '../stores/index.js';
import { explainLine } from './explain.js';
import { getOutcomeCode, listEventSteps, listOutcomeSteps } from './find-steps.js';

usePlaygroundBrowser();

function read(stores: Stores, children: ComponentChild): string {
  return renderToString(h(StoresProvider, { stores, children }))
    .replace(/<\/(p|li|h\d|dt|dd|summary|time)>/g, '\n')
    .replace(/<[^>]*>/g, '');
}

function readMessage(stores: Stores, message: TrackedMessage | undefined): string {
  stores.selection.inspect({ message: message ?? expect.fail('there is no such message') });
  return read(stores, h(Inspector, { isInDialog: false }));
}

function readEvent(stores: Stores, code: string): string {
  const item = stores.viewStore.panels.value.eventLog.findLast((each) => each.code === code);
  const steps = listEventSteps(stores, item ?? expect.fail(`there is no line ${code}`));
  stores.selection.inspect({ line: { code, steps, describe: () => '' } });
  return read(stores, h(Inspector, { isInDialog: false }));
}

/** Returns the Why? of the latest line of So far that matches. */
function readOutcome(stores: Stores, pattern: RegExp): string {
  const { event } =
    listOutcomes(stores).findLast(({ text }) => pattern.test(stripMarkup(text))) ??
    expect.fail(`no outcome matches ${pattern}`);
  const code = (event && getOutcomeCode(stores, event)) ?? expect.fail(`${pattern} has no rule`);
  const steps = event === null ? [] : listOutcomeSteps(stores, event, code);
  stores.selection.inspect({ line: { code, steps, describe: () => '' } });
  return read(stores, h(Inspector, { isInDialog: false }));
}

const readEvents = (stores: Stores) => read(stores, h(EventList, {}));
const findMessage = ({ viewStore }: Stores, matches: (message: TrackedMessage) => boolean) =>
  viewStore.panels.value.completed.find(matches);

/** Lets Lea win an election and repair two logs that differ from hers in different places. */
async function repairLogs() {
  location.hash = `#situation=${encodeURIComponent('Ada: 1 1\nJun: 1 2 2 2\nLea: 1 2 3')}`;
  const { now, pass } = await openPlayground(3);
  const { quorate, stores } = now();
  const [, jun = '', lea = ''] = quorate.status().voters;
  await Promise.all([quorate.step({ node: lea, fire: 'election' }), pass(500)]);
  await Promise.all([quorate.resume(), pass(15_000)]);
  await Promise.all([quorate.pause(), pass(500)]);
  return { stores, quorate, pass, jun, lea };
}

const mismatch = 'Lea says that entry 3 has term 3, but Jun’s entry 3 has term 2.';

test('a message says what its receiver did before its fields, and a refusal why it was sent', async () => {
  const { stores, jun } = await repairLogs();
  const request = findMessage(stores, ({ to, info }) => to === jun && info.kind === 'AppendEntries');
  const why = `Jun rejected Lea’s AppendEntries.\n${mismatch}\nConsistency check (Raft §5.3)`;
  expect(readMessage(stores, request).split('Fields')[0]).toContain(why);
  const refusal = readMessage(
    stores,
    findMessage(stores, ({ from, info }) => from === jun && info.answer === 'no'),
  );
  expect(refusal).toContain(`Why Jun refused\n${why}`);
  expect(refusal).toMatch(/Lea goes back to entry 3 for Jun.*Fields.*not in the paper\nconflictTerm/s);
  // The view state has dropped this one.
  expect(readMessage(stores, request && { ...request, id: 'forgotten' })).toContain(why);
});

test('a message that is rewound into flight has no reason yet', async () => {
  const { stores, jun, pass } = await repairLogs();
  const request = findMessage(stores, ({ to, info }) => to === jun && info.kind === 'AppendEntries');
  stores.viewStore.past.show((request?.endMs ?? 0) - 5);
  await pass(500);
  expect(readMessage(stores, request)).toContain('What Jun does with it appears here once it is delivered.');
});

test('Events lists a rejection, and a merged line keeps each node’s own values', async () => {
  const { stores } = await repairLogs();
  expect(readEvents(stores)).toContain('Jun rejected Lea’s AppendEntries.Why?');
  const votes = readEvent(stores, 'note:vote-granted');
  expect(votes).toMatch(/Ada voted for Lea.\s[^\n]*Ada’s in term 1/);
  expect(votes).toMatch(/Jun voted for Lea.\s[^\n]*Jun’s in term 2/);
  expect(readOutcome(stores, /Jun dropped/)).toContain(
    'The leader’s entry 3 has term 3, but Jun’s had term 2.',
  );
});

test('a crash offers no Why?, and a message to the crashed node says why it was lost and sent', async () => {
  const { stores, quorate, pass, jun, lea } = await repairLogs();
  await Promise.all([quorate.step({ node: lea, fire: 'heartbeat' }), pass(500)]);
  await Promise.all([quorate.crash(jun), pass(500)]);
  expect(readEvents(stores)).toContain('Jun crashed. Its disk is intact.\n');
  const lost = findMessage(stores, ({ end }) => end === 'lost');
  expect(readMessage(stores, lost)).toMatch(
    /Jun went down before it could handle the message.\nA node sends this message under this rule:\nAppend and send/,
  );
});

test('a recording has the same reasons, and shows none that are malformed', async () => {
  const { stores: live, jun } = await repairLogs();
  const recorded = buildRecording(live);
  const open = async (run: RecordedRun) => {
    const stores = createRecordingStores(run);
    stores.viewStore.past.show(stores.viewStore.liveMs());
    await vi.advanceTimersByTimeAsync(500);
    const request = findMessage(stores, ({ to, info }) => to === jun && info.kind === 'AppendEntries');
    return `${readEvents(stores)} ${readMessage(stores, request)}`;
  };
  expect(await open(recorded)).toContain(mismatch);
  const reasons = [{ code: 'term-mismatch', prevLogIndex: 'evil' }, { code: '__proto__' }];
  const events = recorded.events.map((event) => ('reasons' in event ? { ...event, reasons } : event));
  const malformed = await open({ ...recorded, events });
  expect(malformed).toContain('No reason was recorded for this message.');
  expect(malformed).not.toMatch(/evil|rejected Lea’s|undefined/);
});

test('a word that a tab passes off as a node in a reason can be hidden', async () => {
  const { stores: live } = await repairLogs();
  const recorded = buildRecording(live);
  const events = recorded.events.map((event) => ('reasons' in event ? { ...event, from: 'idiot' } : event));
  const stores = createRecordingStores({ ...recorded, events });
  stores.viewStore.past.show(stores.viewStore.liveMs());
  await vi.advanceTimersByTimeAsync(500);
  expect(readEvents(stores)).toContain('idiot');
  enableRedaction(() => ['idiot']);
  onTestFinished(() => enableRedaction(() => undefined));
  expect(readEvents(stores)).not.toContain('idiot');
});

test('a recording of version 2.2 shows the fields, and the rule without values', async () => {
  const file = new URL('../../../testing/stored/2.2/runs/raft.jsonl.gz', import.meta.url);
  const stores = createRecordingStores(parseRecording(gunzipSync(readFileSync(file)).toString()).recorded);
  stores.viewStore.past.show(stores.viewStore.liveMs());
  await vi.advanceTimersByTimeAsync(500);
  const message = findMessage(
    stores,
    ({ end, info }) => end === 'delivered' && info.kind === 'AppendEntries',
  );
  expect(readMessage(stores, message)).toMatch(/No reason was recorded for this message.*prevLogIndex/s);
  expect(readOutcome(stores, /became the leader/)).toMatch(/were not recorded.\nWin with a majority/);
  expect(readEvents(stores)).toMatch(/committed entry.*Why\?/);
  expect(readEvent(stores, 'note:committed')).toMatch(
    /one of these rules:\nCommit with a majority.*Commit only the current term/s,
  );
});

test('a refusal that a breakpoint has held still says why it was sent', async () => {
  location.hash = `#situation=${encodeURIComponent('Ada: 1 1\nJun: 1 2\nLea: 1 2')}`;
  const { now, pass } = await openPlayground(3);
  const { quorate, stores } = now();
  const [ada = '', jun = ''] = quorate.status().voters;
  const hold = { action: 'hold', nodes: [jun], on: { event: 'send' } } as const;
  await Promise.all([quorate.breakpoints.add(hold), pass(500)]);
  await Promise.all([quorate.step({ node: ada, fire: 'election' }), pass(500)]);
  await Promise.all([quorate.resume(), pass(1_500)]);
  expect(stores.viewStore.panels.value.held.size).toBeGreaterThan(0);
  await Promise.all([quorate.breakpoints.clear(), pass(2_000)]);
  const refusal = findMessage(stores, ({ from, info }) => from === jun && info.answer === 'no');
  expect(readMessage(stores, refusal)).toContain('Why Jun refused');
});

test.each([
  ['raft', /has \d votes/, /committed up to entry \d/],
  ['multi-paxos', /promises/, /chosen/],
  ['zab', /epoch \d/, /committed/],
  ['pbft', /view \d/, /committed “tea”/],
])(
  'under %s, a phone explains an election and a commit from So far',
  async (protocol, elected, committed) => {
    const { student, pass } = await openPhones(protocol, 1 / 4);
    student.stores.commands.sendMessage('tea');
    await pass(4_000);
    const readReason = (line: RegExp) => readOutcome(student.stores, line).split('§')[0];
    expect(readReason(/became the/)).toMatch(elected);
    expect(readReason(/“tea”/)).toMatch(committed);
  },
);

test('under Multi-Paxos, each slot that one Accepted gets chosen has its values', async () => {
  const { leader, student, pass } = await openPhones('multi-paxos', 1 / 4);
  // Commands that wait for a new leader are proposed together.
  leader.stores.commands.act(() => leader.tab.quorate.crash());
  await pass(100);
  for (const value of ['tea', 'soup', 'rice']) student.stores.commands.sendMessage(value);
  await pass(15_000);
  expect(readOutcome(student.stores, /rice|3 commands/)).toMatch(/slots \d to \d are chosen.\s3 acceptors/);
});

test('under Paxos, each line of So far has the values of its ballot', async () => {
  const { student, pass } = await openPhones('paxos', 1 / 4);
  student.stores.commands.sendMessage('tea');
  await pass(4_000);
  for (const line of [/sent Prepare/, /proposed/, /chosen/])
    expect(readOutcome(student.stores, line).split('§')[0]).toMatch(/ballot \d|“tea”/i);
});

test('a lie in So far says how a replica rejected the votes that it caused', async () => {
  const { leader, student, pass } = await openPhones('pbft', 1 / 4);
  performAction(adoptStrategy(leader.id, 'equivocating'), leader.stores);
  await pass(1_000);
  for (const value of ['tea', 'soup']) student.stores.commands.sendMessage(value);
  await pass(4_000);
  expect(readOutcome(student.stores, /conflicting proposals/).split('§')[0]).toMatch(/“tea”|“soup”/);
  expect(readOutcome(student.stores, /“tea” is committed/).split('§')[0]).toContain('committed “tea”');
});

test('a line that is no step of the protocol says what caused it', async () => {
  const { student, pass } = await openPhones('raft', 1 / 4);
  student.stores.commands.sendMessage('tea');
  await pass(2_000);
  const submitted = readEvent(student.stores, 'note:submitted');
  expect(submitted).toMatch(/submitted this command.*Only the leader takes requests/s);
  expect(submitted).not.toContain('not recorded');
  expect(readEvent(student.stores, 'started')).toContain('no earlier vote or promise');
});

test('a follower’s line is explained by the leader’s term, and not by its timer', async () => {
  const { student } = await openPhones('raft', 1 / 4);
  const follows = readEvent(student.stores, 'role:follower');
  expect(follows).toContain('only the leader of term 1');
  expect(follows).not.toContain('restarted its election timer');
});

test('under ZAB, each follower’s synchronization has values', async () => {
  const { stores } = (await openPhones('zab', 1 / 4)).student;
  const lines = stores.viewStore.panels.value.eventLog.filter(({ code }) => code === 'note:synchronizes');
  expect(lines).toHaveLength(3);
  for (const { code, steps = [] } of lines) expect(explainLine(stores, code, steps)[0]?.reason).toBeTruthy();
});

test('a lie is named in Events, and in the Why? of its messages', async () => {
  const { leader, student, pass } = await openPhones('pbft', 1 / 4);
  const { stores } = student;
  student.stores.commands.sendMessage('soup');
  await pass(2_000);
  performAction(adoptStrategy(leader.id, 'equivocating'), leader.stores);
  await pass(1_000);
  student.stores.commands.sendMessage('tea');
  await pass(4_000);
  for (const value of ['soup', 'tea'])
    expect(readEvents(stores)).toContain(`accepted the PRE-PREPARE of “${value}” for sequence number 2.`);
  expect(readEvents(stores)).toContain('a quorum of 3 agrees on “tea”.');
  expect(readOutcome(stores, /conflicting proposals/)).toContain('one sequence number to two requests');
  const proposal = readMessage(
    stores,
    stores.viewStore.panels.value.completed.findLast(
      ({ from, info }) => from === leader.id && info.kind === 'PrePrepare',
    ),
  );
  expect(proposal).toMatch(/^×PRE-PREPARE\n/);
  expect(proposal).toContain(`The sender, ${stores.roster.nameOf(leader.id)}, is Byzantine`);
});

test('the primary’s own PRE-PREPARE follows from the primary’s rule', async () => {
  const { leader, student, pass } = await openPhones('pbft', 1 / 4);
  const { stores } = student;
  stores.commands.sendMessage('tea');
  await pass(2_000);
  const line =
    stores.viewStore.panels.value.eventLog.find(({ code }) => code === 'slot:pre-prepared') ??
    expect.fail('nothing was proposed');
  const steps = listEventSteps(stores, { ...line, data: { ...line.data, nodes: leader.id } });
  expect(explainLine(stores, line.code, steps)).toMatchObject([
    { node: leader.id, rule: { id: 'assign-sequence-number' } },
  ]);
});

test('a rule that the run has switched off says so', async () => {
  const { sim, quorate, student, pass } = await openPhones('raft', 1 / 4);
  expect(readEvent(student.stores, 'note:vote-granted')).not.toContain('Switched off');
  await sim.waitFor(quorate.stop());
  await sim.waitFor(
    quorate.start({ protocol: 'raft', options: { unsafeDisabledRules: ['election-restriction'] } }),
  );
  await pass(8_000);
  expect(readEvent(student.stores, 'note:vote-granted').match(/§[\d.]+\) Switched off/g)).toEqual([
    '§5.4.1) Switched off',
  ]);
});

test('a lab that withholds the reasons also hides the lines about rejections', async () => {
  const { stores } = await repairLogs();
  stores.viewStore.withholdsReasons.value = true;
  expect(readEvents(stores)).toContain('Lea became the leader');
  expect(readEvents(stores)).not.toMatch(/Why\?|rejected Lea’s/);
});

test('Why? is hidden on a student’s phone until a poll is revealed', async () => {
  const { sim, quorate, student, pass } = await openPhones('raft');
  const { stores } = student;
  expect(readEvents(stores)).toContain('Why?');
  await sim.waitFor(quorate.polls.open({ topic: 'own', about: ['Who?'], choices: ['Ada', 'Jun'] }));
  await pass(2_000);
  expect(readEvents(stores)).not.toContain('Why?');
  const message = findMessage(stores, ({ reasons }) => reasons !== undefined);
  for (const shown of [readMessage(stores, message), readEvent(stores, 'role:leader')]) {
    expect(shown).toContain('The reason is hidden');
    expect(shown).not.toContain('§');
  }
  await sim.waitFor(quorate.polls.close());
  await sim.waitFor(quorate.polls.reveal(null));
  await pass(2_000);
  expect(readMessage(stores, message)).toContain('§');
});

test('a secret Byzantine node is explained like any other, even on its own phone, until it is revealed', async () => {
  const { student, other, pass } = await openPhones('pbft', 1 / 4);
  performAction(adoptStrategy(student.id, 'forge-votes', true), student.stores);
  await pass(1_000);
  other.stores.commands.sendMessage('tea');
  await pass(4_000);
  const readProposal = ({ stores }: typeof student) =>
    readMessage(
      stores,
      findMessage(stores, ({ to, info }) => to === student.id && info.kind === 'PrePrepare'),
    ).split('Fields')[0];
  const name = other.stores.roster.nameOf(student.id);
  expect(readProposal(student)).toContain('“tea”');
  expect(readProposal(student)).not.toContain('is Byzantine');
  expect(readProposal(student)).toBe(readProposal(other));
  // A line for each receiver would leave only the forger unnamed.
  expect(readEvents(other.stores).match(/[^\n]*forged[^\n]*/g)).toEqual([
    expect.stringMatching(/^A node dropped a message with a forged signature/),
  ]);
  expect(readEvent(other.stores, 'forged')).not.toContain(name);
  expect(
    readMessage(
      other.stores,
      findMessage(other.stores, ({ reason }) => reason === 'forged'),
    ),
  ).toMatch(/was forged.*PBFT §/s);
  expect(readEvent(other.stores, 'slot:prepared')).toContain('“tea”');
  performAction(revealNode(student.id), student.stores);
  await pass(2_000);
  expect(readProposal(other)).toContain(`${name} is Byzantine`);
});
