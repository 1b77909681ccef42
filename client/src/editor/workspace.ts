import { computed, type ReadonlySignal, signal } from '@preact/signals';
import {
  type AssignmentDescription,
  courseFragmentPrefix,
  decodeReplayFragment,
  describeCourseAssignment,
  encodeCourseFragment,
  encodeReplayFragment,
  listStages,
  listTests,
  type Replay,
  type RunSpec,
  replayFragmentPrefix,
  type Stage,
  type Violation,
} from '@quorate/grader/assignments';
import { programLimits } from '@quorate/grader/sdk';
import { decodeText, hasUndecodedBytes } from '@quorate/runtime/text';
import { loadParticipantName, placeholderName } from '../classroom/home/enter-room.js';
import { playedDrafts, startingProgram } from '../storage/code.js';
import { defaultTabCount, formatRoute, type Route, type RouteParams } from '../ui/platform/routes.js';
import { saveFile } from '../ui/platform/save.js';
import { assignmentLanguage, assignments, normaliseLineEndings, readSolution } from './assignments.js';
import { type Course, type LoadedCourse, listEarlierDrafts } from './course.js';
import { DraftFile } from './draft-file.js';
import { sendToOpenCluster } from './programs/open-cluster.js';
import { hasPassed, markPassed } from './progress.js';
import { runJob } from './runner/run-job.js';
import { TestRun } from './runner/test-run.js';
import { loadStarter, readStarter } from './starters.js';
import type { EditorText } from './text.js';

/** The tabs beside the code. On a phone, the code is a tab too. */
export type Pane = 'statement' | 'code' | 'tests' | 'api';

/** The state of the editor's page: one stage of one assignment, the displayed code and its test results. */
export class Workspace {
  readonly assignment: ReadonlySignal<AssignmentDescription>;
  readonly stage: ReadonlySignal<Stage>;
  readonly draft: DraftFile;
  /** Null for a built-in assignment. */
  readonly course: Course | null;
  /** Why the course's assignment in the URL could not be opened. */
  readonly courseError: Violation | null;
  /** The drafts for other versions of the assignment. Tests run one only after the user has copied it. */
  readonly earlierDrafts: ReturnType<typeof listEarlierDrafts>;
  /** The reference solution, if there is one. */
  readonly solution: string | null;
  /** Where the displayed code comes from. Only the draft can be edited. */
  readonly origin = signal<'draft' | 'reference' | 'link'>('draft');
  readonly source: ReadonlySignal<string>;
  readonly testRun = new TestRun();
  readonly pane = signal<Pane>('statement');
  readonly notice = signal<keyof EditorText['notices'] | null>(null);
  readonly syntaxError = signal<{ readonly source: string; readonly violation: Violation } | null>(null);
  /** The line of the tested source that the user last asked to see. */
  readonly requestedLine = signal<{ readonly line: number } | null>(null);
  readonly #link: Replay | null;

  constructor(route: Route<'editor'>, hash: string, { course, error }: LoadedCourse) {
    this.course = course;
    this.courseError = error;
    const hasLink = hash.startsWith(replayFragmentPrefix);
    const decoded = hasLink ? decodeReplayFragment(hash) : null;
    const id = course?.key ?? decoded?.assignment ?? route.assignment;
    this.assignment = computed(() =>
      course === null
        ? findOrFirst(assignments.value, id)
        : { ...describeCourseAssignment(course.definition, assignmentLanguage.value), id: course.key },
    );
    const assignment = this.assignment.value;
    const stages = listStages(assignment);
    this.solution = readSolution(assignment.id);
    const showsSolution = route.view === 'reference' && this.solution !== null;
    // The last stage has every test that a link or the reference solution may need.
    const unfinished = stages.find(
      (stage) => !hasLink && !showsSolution && !hasPassed(assignment.id, stage.id),
    );
    const stageId = route.stage ?? (unfinished ?? stages.at(-1))?.id ?? null;
    this.stage = computed(() => findOrFirst(listStages(this.assignment.value), stageId));
    this.draft = new DraftFile(assignment.id, course?.definition.starter ?? readStarter(assignment.id));
    this.earlierDrafts = listEarlierDrafts(assignment.id).filter(
      ({ source }) => source !== this.draft.starterCode.value,
    );
    this.#link =
      decoded !== null && error === null && id === assignment.id && canReplay(assignment, decoded.spec)
        ? decoded
        : null;
    const readOnlySource = normaliseLineEndings(this.#link?.source ?? this.solution ?? '');
    this.source = computed(() => (this.origin.value === 'draft' ? this.draft.source.value : readOnlySource));
    if (error !== null) return;
    if (this.#link !== null) {
      this.origin.value = 'link';
      this.pane.value = 'tests';
    } else if (hasLink) this.notice.value = decoded === null ? 'damagedLink' : 'unknownTest';
    else if (course === null && hash.startsWith(courseFragmentPrefix)) this.notice.value = 'damagedLink';
    else if (id && id !== assignment.id) this.notice.value = 'unknownAssignment';
    else if (showsSolution) {
      this.origin.value = 'reference';
      this.pane.value = 'code';
    }
  }

  /** Translates the starter code and the explanations of failed tests into the page's language. */
  async translate(): Promise<void> {
    const language = assignmentLanguage.peek();
    const starter = await this.#loadStarter(language);
    if (language !== assignmentLanguage.peek()) return;
    const { isResultStale, testRun } = this;
    this.draft.setStarter(starter);
    testRun.translate(isResultStale ? testRun.source.value : this.source.value);
  }

  async #loadStarter(language: string): Promise<string> {
    const current = this.draft.starterCode.peek();
    if (this.course !== null) return current;
    try {
      return await loadStarter(this.assignment.peek().id, language);
    } catch (cause) {
      console.warn('The starter code could not be loaded in this language:', cause);
      return current;
    }
  }

  /** Returns a URL of the editor for this assignment. */
  formatUrl(route: RouteParams<'editor'> = {}): string {
    return this.course === null
      ? formatRoute('editor', { assignment: this.assignment.value.id, ...route })
      : formatRoute('editor', route) + this.course.fragment;
  }

  /** The assignment's id as the user knows it, which names an exported file. */
  get name(): string {
    return this.course?.definition.id ?? this.assignment.value.id;
  }

  /** The tests of the current stage, which include those of the earlier stages. */
  get tests() {
    return listTests(this.assignment.value, this.stage.value.id);
  }

  /** Whether the code has changed since the tests were started. */
  get isResultStale(): boolean {
    return this.testRun.status.value !== 'idle' && this.testRun.source.value !== this.source.value;
  }

  /** Replays the link's failure if the code is from a link, and otherwise runs the stage's tests. */
  async run(): Promise<void> {
    const origin = this.origin.value;
    if (origin === 'link' && this.#link !== null) {
      await this.#start([this.#link.spec.test], this.#link.spec);
      return;
    }
    const isPassing = await this.#start(
      this.tests.map(({ id }) => id),
      null,
    );
    if (!isPassing || origin !== 'draft') return;
    for (const { id } of listStages(this.assignment.value)) {
      markPassed(this.assignment.value.id, id);
      if (id === this.stage.value.id) break;
    }
  }

  async runOneTest(test: string): Promise<void> {
    await this.#start([test], null);
  }

  /** Compiles the draft without running it. Resolves to the script, or displays the error and resolves to null. */
  async compileDraft(abort: AbortSignal): Promise<string | null> {
    const source = this.draft.source.value;
    let script: string | null = null;
    const violation = await runJob({ source, task: null }, abort, (message) => {
      if (message.kind === 'compiled') script = message.script;
    });
    if (!abort.aborted) this.syntaxError.value = violation && { source, violation };
    return script;
  }

  /**
   * Compiles the draft and opens it in the playground. It is compiled here because the playground could not
   * interrupt a compiler that hangs.
   */
  async play(): Promise<void> {
    const assignment = this.assignment.value.id;
    const script = await this.#prepareDraft();
    if (script !== null && playedDrafts.at(assignment).trySave(script))
      location.assign(formatRoute('playground', { tabs: defaultTabCount, play: assignment }));
    else this.notice.value = 'notPlayable';
  }

  /** Runs the draft in the free cluster that this browser has open, or else opens one for it. */
  async runOnRealTabs(): Promise<void> {
    this.notice.value = null;
    const program = { assignment: this.assignment.value.id, source: this.draft.source.value };
    const isReady = (await this.#prepareDraft()) !== null;
    const name = loadParticipantName() || placeholderName;
    if (isReady && (await sendToOpenCluster(program))) this.notice.value = 'sent';
    else if (isReady && startingProgram.trySave(program))
      location.assign(formatRoute('host', { name, start: 'cluster', play: program.assignment }));
    else this.notice.value = 'notPlayable';
  }

  /** Compiles and stores the draft. Resolves to its script, or to null if either fails. */
  async #prepareDraft(): Promise<string | null> {
    const script = await this.compileDraft(new AbortController().signal);
    // Unedited starter code has not been stored.
    this.draft.edit(this.draft.source.value);
    return this.draft.isSaved.value ? script : null;
  }

  /** Replaces the draft and displays it. */
  replaceDraft(source: string): void {
    const { versions } = this.draft;
    const earlier = versions.value;
    if (!this.draft.replace(source)) {
      this.notice.value = 'notReplaced';
      return;
    }
    this.notice.value = versions.value === earlier ? null : 'replaced';
    this.origin.value = 'draft';
    history.replaceState(null, '', this.formatUrl({ stage: this.stage.value.id }));
  }

  /** Opens a course's assignment file, or replaces the draft with a program. */
  async importFile(file: File, isAssignment = false): Promise<void> {
    try {
      // A character takes at most three bytes, so a file that is cut off here is still too long.
      const bytes = await file.slice(0, 4 * programLimits.sourceLength).arrayBuffer();
      const source = normaliseLineEndings(decodeText(bytes));
      if (source.length > programLimits.sourceLength || source.includes('\0'))
        this.notice.value = 'notSource';
      else if (isAssignment || looksLikeAssignment(source)) {
        if (hasUndecodedBytes(source)) this.notice.value = 'notUtf8';
        else location.assign(formatRoute('editor', {}) + encodeCourseFragment(source));
      } else if (this.#isNamedForOtherAssignment(file)) this.notice.value = 'otherAssignment';
      else {
        this.replaceDraft(source);
        if (this.draft.source.value === source) this.draft.markInFile();
        // The program is still usable, because the lost characters are usually in its comments.
        if (hasUndecodedBytes(source) && this.notice.value !== 'notReplaced') this.notice.value = 'notUtf8';
      }
    } catch (cause) {
      console.warn('The file could not be imported:', cause);
      this.notice.value = 'unreadableFile';
    }
  }

  /** Downloads the code that the editor shows. */
  exportFile(): void {
    const isDraft = this.origin.value === 'draft';
    const file = new Blob([this.source.value], { type: 'application/octet-stream' });
    saveFile(`${this.name}.${isDraft ? 'js' : 'ts'}`, file);
    if (isDraft) this.draft.markInFile();
  }

  formatReplayLink(spec: RunSpec): string {
    const replay = {
      assignment: this.name,
      course: this.course?.source,
      source: this.testRun.source.value,
      spec,
    };
    return new URL(encodeReplayFragment(replay), new URL(this.formatUrl(), location.href)).href;
  }

  /** Recognises the names of exported files, including a browser's numbered copies such as `raft (1).ts`. */
  #isNamedForOtherAssignment({ name }: File): boolean {
    const stem = name.replace(/ ?(\(\d+\))?\.[jt]s$/, '');
    return stem !== this.name && assignments.value.some(({ id }) => id === stem);
  }

  #start(tests: readonly string[], replay: RunSpec | null): Promise<boolean> {
    this.pane.value = 'tests';
    this.notice.value = null;
    const assignment = this.course === null ? this.name : { source: this.course.source };
    return this.testRun.start(this.source.value, { assignment, tests, replay });
  }
}

function findOrFirst<Item extends { readonly id: string }>(items: readonly Item[], id: string | null): Item {
  const item = items.find((each) => each.id === id) ?? items[0];
  if (item === undefined) throw new RangeError('the list is empty');
  return item;
}

function canReplay({ tests }: AssignmentDescription, spec: RunSpec): boolean {
  return tests.some((test) => test.id === spec.test && test.nodeCounts.includes(spec.nodeCount));
}

/** Keeps an assignment file that was dropped or imported from replacing a draft. */
function looksLikeAssignment(source: string): boolean {
  return /\bstatement\b/.test(source) && /\bnodeCounts\b/.test(source);
}
