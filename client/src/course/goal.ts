import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { idOf, type TakenHome } from '../solo/taken-home.js';
import {
  electionOf,
  type Goal,
  hear,
  isSameRequest,
  type Moment,
  noStory,
  type Setback,
  type Story,
  type Word,
} from '../story/index.js';
import { type Deed, isChange } from './course.js';
import type { Play } from './play.js';

/** What a class has come to. `lost`: it can't come to the goal any more. */
export type Standing = 'open' | 'reached' | 'lost';

type Leads = Extract<Moment, { readonly kind: 'leads' }>;

/** Looks whether a class that went on at home has come to what was set as homework, and what has kept it from that. */
export class GoalWatch {
  readonly #goal: Goal;
  readonly #home: TakenHome;
  readonly #play: Play;
  readonly #setbacks: Setback[] = [];
  #standing: Standing = 'open';
  #story: Story = noStory;
  /** What the goal's word meant when the class was taken home. */
  #words: readonly Word[] | null = null;
  #last: TraceEvent | null = null;

  /** What was so when the class was taken home does not count, and neither does any other run. */
  constructor(goal: Goal, home: TakenHome, play: Play) {
    this.#goal = goal;
    this.#home = home;
    this.#play = play;
  }

  /** The oldest first. */
  get setbacks(): readonly Setback[] {
    return this.#setbacks;
  }

  /** Hears what the nodes have told since the last time. */
  look(): Standing {
    const told = this.#play.told.happened;
    for (const event of told.slice(this.#last === null ? 0 : told.lastIndexOf(this.#last) + 1)) {
      if (this.#standing !== 'open' || event.run !== this.#home.run.id) continue;
      const before = this.#story;
      this.#story = hear(before, event, { atMs: event.atMs, seenMs: event.wallMs });
      if (event.wallMs > this.#home.dateMs && before.moments !== this.#story.moments) this.#judge(before);
    }
    this.#last = told.at(-1) ?? null;
    return this.#standing;
  }

  #judge(before: Story): void {
    const goal = this.#goal;
    const news = this.#story.moments.filter((moment) => !before.moments.includes(moment));
    if (goal.kind === 'leads') {
      const isOld = ({ node, reign }: Leads): boolean =>
        before.moments.some((each) => each.kind === 'leads' && each.node === node && each.reign === reign);
      for (const moment of news)
        if (moment.kind === 'leads' && !isOld(moment)) this.#judgeLeader(goal.node, moment, before);
      return;
    }
    // To say it once more is not to save it.
    this.#words ??= [...before.waiting.values()].filter(({ text }) => text === goal.word);
    const isMeant = (word: Word): boolean => this.#words?.some((each) => isSameRequest(each, word)) === true;
    const decided = [...this.#story.decided.values()].find(isMeant);
    const struck = news.flatMap((moment) => (moment.kind === 'struck' ? [moment.word] : [])).find(isMeant);
    const [kind, word] = [decided === undefined ? 'struck' : 'decided', decided ?? struck] as const;
    if (word === undefined) return;
    if (kind === goal.kind) this.#standing = 'reached';
    else {
      this.#standing = 'lost';
      this.#setbacks.push({ kind, word });
    }
  }

  #judgeLeader(wanted: NodeId, moment: Leads, before: Story): void {
    const { node, reign } = moment;
    const rival = node === wanted ? this.#rivalOf(moment, before) : undefined;
    if (node !== wanted) this.#setbacks.push({ kind: 'leads', node, reign });
    else if (rival !== undefined) this.#setbacks.push({ kind: 'luck', node, reign, rival });
    else this.#standing = 'reached';
  }

  /** Somebody who might as well have won: nothing that was done has treated the two differently. */
  #rivalOf({ node, seenMs }: Leads, { moments }: Story): NodeId | undefined {
    const { deeds, lesson, nowMs } = this.#play;
    const begunMs = lesson.host.room.page.wallMs() - nowMs;
    const all = deeds.filter((deed) => isChange(deed) && begunMs + deed.atMs <= seenMs);
    const ledMs = moments.findLast((moment) => moment.kind === 'leads')?.seenMs ?? 0;
    // To crash one leader after the other is to roll dice.
    const done = all.filter(({ action, atMs }) => !lives.has(action) || begunMs + atMs >= ledMs);
    const { protocol, voters } = this.#home.run;
    if (done.length > 0 && electionOf(protocol) !== 'first') return undefined;
    const isAlike = (other: NodeId): boolean => doneTo(other, done) === doneTo(node, done);
    return voters.find((other) => other !== node && this.#isUp(other, all) && isAlike(other));
  }

  /** By what was done: a node that crashes may not tell so any more. */
  #isUp(node: NodeId, deeds: readonly Deed[]): boolean {
    const was = this.#home.nodes.find((each) => idOf(each) === node)?.was ?? 'closed';
    const last = deeds.findLast(
      ({ action, given }) => action === 'calm' || (lives.has(action) && given[0] === node),
    );
    return was !== 'closed' && (last === undefined ? was === 'here' : last.action !== 'crash');
  }
}

const lives: ReadonlySet<string> = new Set(['crash', 'restart']);

/** When deeds have named a node, and how often: equal for nodes that they have treated alike. */
function doneTo(node: NodeId, deeds: readonly Deed[]): string {
  return deeds
    .flatMap(({ atMs, action, given }) =>
      JSON.stringify(given)
        .split(node)
        .slice(1)
        .map(() => `${atMs} ${action}`),
    )
    .sort()
    .join();
}
