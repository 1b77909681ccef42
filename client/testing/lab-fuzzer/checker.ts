import { decodeScene } from '../../src/activities/lab/by-hand/scene.js';
import { getAlias, type Message } from '../../src/activities/lab/by-hand/scripted-run.js';
import { findOutcome, getRound } from '../../src/activities/lab/progress.js';
import type { LabProgress } from '../../src/api/labs.js';
import { getModel } from './models.js';
import type { Claims } from './round-model.js';
import type { Page, Table } from './table.js';

/** Time for which a sentence about the present may be out of date. A page needs 4 s to notice a silent node. */
const staleMs = 10_000;

type Statements = ReturnType<Claims>;

function listFalse(subject: string, statements: Statements = {}): readonly string[] {
  return Object.entries(statements).flatMap(([statement, isTrue]) =>
    isTrue ? [] : `${subject}: "${statement}" is false`,
  );
}

/** Compares what a table's pages record and display with the oracle. */
export class Checker {
  /** The rounds that some page has shown as solved. */
  readonly #solved = new Set<number>();
  readonly #table: Table;
  /** The time since which each false sentence has been displayed. */
  #falseSinceMs = new Map<string, number>();

  constructor(table: Table) {
    this.#table = table;
    table.recordListeners.push(({ tab, driver: { progress: before } }, next) => {
      const isLatest = table.pages.every((page) => page.driver.progress.revision < next.revision);
      if (isLatest && next.revision === before.revision + 1) this.#checkRecord(tab.name, before, next);
    });
  }

  /** Checks the sentences that the pages display now. */
  checkPages(): void {
    const table = this.#table;
    const { room, nowMs } = table;
    const displayed = table.pages.flatMap((page) =>
      this.#listFalseSentences(page).map((sentence) => `on ${page.tab.name}’s page, ${sentence}`),
    );
    // During a stall, the news that would correct a sentence is still on its way.
    if (room.students.some((tab) => room.isStalled(tab))) this.#falseSinceMs.clear();
    this.#falseSinceMs = new Map(
      displayed.map((sentence) => [sentence, this.#falseSinceMs.get(sentence) ?? nowMs]),
    );
    for (const [sentence, sinceMs] of this.#falseSinceMs) if (nowMs - sinceMs > staleMs) table.fail(sentence);
  }

  #checkRecord(author: string, before: LabProgress, next: LabProgress): void {
    const table = this.#table;
    const { oracle, lab } = table;
    const { round, phase, goal, verdict, facts, setback } = next;
    const news = Object.entries(facts).filter(
      ([name, value]) => String(before.facts[name]) !== String(value) && String(value).length < 150,
    );
    const step = `${round}/${verdict ?? goal ?? setback?.cause ?? phase}`;
    table.note(`${author} records #${next.revision} ${step} ${news.map((fact) => fact.join('=')).join(' ')}`);
    oracle.attempt = next;
    if (before.phase === 'setUp') oracle.startedAtMs = table.nowMs;
    const model = getModel(getRound(lab, next));
    const claims = verdict === null ? model.goals?.[goal ?? '']?.claims : model.verdicts[verdict];
    const statements = {
      ...(goal === before.goal ? {} : claims?.(facts, oracle)),
      ...(facts['scene'] === before.facts['scene'] ? {} : checkScene(facts, oracle)),
      'a player was away': setback?.cause !== 'absent' || before.players.some((node) => oracle.wasAway(node)),
    };
    for (const failure of listFalse(step, statements)) table.fail(failure);
  }

  #listFalseSentences({ driver }: Page): readonly string[] {
    const { oracle, lab, pages, room } = this.#table;
    const { progress } = driver;
    const isSolved = (round: number) => findOutcome(lab, progress, round)?.isSolved === true;
    for (let round = 1; round <= lab.rounds.length; round++) if (isSolved(round)) this.#solved.add(round);
    oracle.attempt = progress;
    const remark = driver.goal?.remark?.(driver.context);
    const claims = remark ? getModel(getRound(lab, progress)).remarks?.[remark.name] : undefined;
    return [
      ...(remark
        ? listFalse(
            `${progress.round}/${remark.name} ${JSON.stringify(remark.facts)}`,
            claims?.(Object.assign({}, progress.facts, remark.facts), oracle) ?? {
              'has a text and a model': false,
            },
          )
        : []),
      ...driver
        .listUnconfirmed()
        .flatMap((node) => listFalse(node, { 'does not respond': !oracle.isResponding(node) })),
      ...driver
        .listReplaced()
        .flatMap((node) => listFalse(node, { 'has lost its disk': !oracle.hasDisk(node) })),
      // The only copy of a result may be on a phone that is away.
      ...listFalse('the progress', {
        'has every solved round': pages.length < room.students.length || [...this.#solved].every(isSolved),
      }),
    ];
  }
}

/** Checks the messages of a step by hand, from which its questions and answers are derived. */
const checkScene: Claims = ({ scene, nodes }, oracle) => {
  if (typeof scene !== 'string' || typeof nodes !== 'object') return {};
  const { turns } = decodeScene(scene);
  const getId = (alias: string) => nodes.find((_, i) => getAlias(i) === alias) ?? alias;
  const includes = (events: readonly Pick<Message, 'info'>[], { info }: Message) =>
    events.some((event) =>
      (['kind', 'epoch', 'entries', 'answer'] as const).every((key) => event.info[key] === info[key]),
    );
  const wasReceived = (message: Message) =>
    includes(
      oracle.list('delivered', getId(message.to)).filter(({ from }) => from === getId(message.from)),
      message,
    );
  const wasSent = (message: Message) => {
    const sender = getId(message.from);
    const events = [...oracle.list('held', sender), ...oracle.list('sent', sender)];
    return includes(
      events.filter(({ to }) => to === getId(message.to)),
      message,
    );
  };
  return {
    'the nodes received these messages': turns.every(({ received }) => received.every(wasReceived)),
    'the nodes gave these answers': turns.every(({ sent }) => sent.every(wasSent)),
  };
};
