import { findFacts } from '@quorate/shared/facts';
import type { TraceEvent } from '@quorate/shared/trace';
import type { RoomInfo, Safety, Status, TabInfo } from '../../api/types.js';
import { nothingSeen } from '../trace/observed.js';
import { ObservedRuns } from '../trace/observed-runs.js';
import { type JudgedRun, SafetyRuns } from '../trace/safety-runs.js';
import { Quorate } from './quorate.js';

/** The data of a finished run that `RecordedQuorate` exposes. */
export type ToldRun = JudgedRun & {
  /** Byzantine nodes, whose reports are excluded from invariant checks. */
  readonly liars: readonly string[];
  readonly names: { readonly [node: string]: string };
  readonly hiddenWords: readonly string[];
  readonly events: readonly TraceEvent[];
};

/** A read-only `window.quorate` for a recorded run. Queries work and actions fail. */
export class RecordedQuorate extends Quorate {
  readonly #run: ToldRun;
  readonly #safety = new SafetyRuns();
  readonly #status: Status;
  readonly #room: RoomInfo;

  constructor(run: ToldRun) {
    super();
    this.#run = run;
    this.#safety.takeEvents([], [run], () => run.events, 0);
    const runs = new ObservedRuns('', () => true);
    runs.takeEvents(run.events, [run.id]);
    const observed = runs.of(run.id);
    const asBegun = { voters: run.voters, incoming: [], learners: [] };
    this.#status = {
      ...super.status(),
      ...(observed?.fromOutside(null) ?? nothingSeen),
      ...(observed?.membership(run.voters) ?? asBegun),
      protocol: run.protocol,
      options: run.options,
      run: run.id,
      running: true,
      nodes: observed?.nodes() ?? {},
      paused: true,
      traced: run.events.length,
    };
    const { protocol: lastProtocol, hiddenWords, names } = run;
    this.#room = { ...emptyRoom, lastProtocol, hiddenWords, tabs: Object.entries(names).map(tabOf) };
  }

  override room(): RoomInfo {
    return this.#room;
  }

  override status(): Status {
    return this.#status;
  }

  override safety(): Safety | null {
    return findFacts(this.#run.protocol) === null ? null : this.#safety.verdict(this.#run, this.#run.liars);
  }

  override trace(since = 0): readonly TraceEvent[] {
    return this.#run.events.slice(since);
  }
}

const emptyRoom: RoomInfo = {
  code: '',
  host: false,
  coHost: false,
  mayDrive: false,
  students: 'nothing',
  words: null,
  hiddenWords: [],
  hostKey: null,
  trust: null,
  astray: false,
  version: 1,
  refused: [],
  unproven: [],
  server: 'offline',
  introductions: true,
  question: null,
  replayed: null,
  enlarged: null,
  lastProtocol: null,
  tabs: [],
  removed: [],
  unreached: [],
  liars: [],
};

/** Creates a `TabInfo` that is always present. The trace shows which nodes had gone by the end. */
function tabOf([id, name]: readonly [string, string]): TabInfo {
  return {
    id,
    name,
    self: false,
    host: false,
    coHost: false,
    watching: false,
    link: 'direct',
    presence: 'here',
    lab: 'running',
    hidden: false,
    browser: '',
    roundTripMs: null,
  };
}
