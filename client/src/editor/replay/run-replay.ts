import { computed, signal } from '@preact/signals';
import {
  compareStates,
  getFocusIndex,
  listEventsToFocus,
  type Recording,
  type RunEvent,
  type StepEvent,
} from '@quorate/grader/assignments';
import { stringifyState } from '@quorate/grader/sdk';
import { type MessagePath, traceMessages } from './space-time.js';

/** A source line that made a call in the current step, or that sent the message which the step handles. */
export type LineMark = { readonly line: number; readonly kind: 'call' | 'cause' };

export const replayViews = ['spaceTime', 'cluster', 'console'] as const;

/** A position within the recorded events of a run. It starts at a failure's cause, or else at the last event. */
export class RunReplay {
  readonly index = signal(0);
  readonly view = signal<(typeof replayViews)[number]>('spaceTime');
  /**
   * Which events to list and step through: `all`, `key` (omits routine steps such as heartbeats), or a node
   * ID.
   */
  readonly filter = signal('all');
  readonly event = computed(() => this.recording.events[this.index.value]);
  readonly #matches = computed(() =>
    this.recording.events.map((event) => matchesFilter(event, this.filter.value)),
  );
  /** The current event's index if the filter excludes it. `listed` stays the same while this is null. */
  readonly #extra = computed(() => (this.#matches.value[this.index.value] ? null : this.index.value));
  /** The events that match the filter, and always the current and the last one. */
  readonly listed = computed(() =>
    this.recording.events
      .map((event, index) => ({ event, index }))
      .filter(
        ({ index }, _, all) =>
          this.#matches.value[index] || index === this.#extra.value || index === all.length - 1,
      ),
  );
  /** The lines that the listed events logged. */
  readonly logs = computed(() =>
    this.listed.value.flatMap(({ event, index }) =>
      event.kind === 'step'
        ? event.actions
            .filter((action) => action.kind === 'log')
            .map(({ text }) => ({ index, timeMs: event.timeMs, node: event.node, text }))
        : [],
    ),
  );
  /** The place of the current event in `listed`. */
  readonly position = computed(() => this.listed.value.findIndex(({ index }) => index === this.index.value));
  /** The lines of the current step, most relevant first. */
  readonly marks = computed((): LineMark[] => {
    const event = this.event.value;
    if (event?.kind !== 'step') return [];
    const { failure } = this.recording;
    if (failure?.cause?.index === this.index.value) {
      // The violation's own line is marked as an error. The step's other calls are not to blame.
      const line = failure.violation.callerLine;
      return line === undefined ? [] : [{ line, kind: 'call' }];
    }
    const calls = [...event.actions.filter(({ kind }) => kind === 'send'), ...event.actions];
    const marks = [...new Set(calls.map(({ line }) => line))].flatMap((line): LineMark[] =>
      line === undefined ? [] : [{ line, kind: 'call' }],
    );
    return event.sent?.line === undefined ? marks : [...marks, { line: event.sent.line, kind: 'cause' }];
  });
  readonly messages: readonly MessagePath[];
  /** False if the program keeps no state. */
  readonly hasState: boolean;

  /** The displayed part of the run. It ends at a failure's cause, unless `showsLaterEvents` is set. */
  readonly recording: Recording;
  /** The index of the event that shows the failure, or of the last event. */
  readonly focus: number;

  constructor(
    readonly whole: Recording,
    showsLaterEvents = false,
  ) {
    const run = { cause: whole.failure?.cause ?? null, events: whole.events };
    this.focus = getFocusIndex(run);
    const recording = showsLaterEvents ? whole : { ...whole, events: listEventsToFocus(run) };
    this.recording = recording;
    this.index.value = this.focus;
    this.messages = traceMessages(recording.events);
    this.hasState = recording.events.some(
      (event) => event.kind === 'step' && compareStates(null, event.after).length > 0,
    );
  }

  /** The number of recorded events that follow the displayed part. */
  get laterCount(): number {
    return this.whole.events.length - this.recording.events.length;
  }

  select(index: number): void {
    this.index.value = index;
  }

  /** Moves by a number of listed events, and stops at either end. */
  move(distance: number): void {
    const listed = this.listed.value;
    const target = listed[Math.max(0, Math.min(listed.length - 1, this.position.value + distance))];
    if (target !== undefined) this.select(target.index);
  }

  /** Returns the index of the event that sent the message which a step handles, or -1 if it was not recorded. */
  findSender(step: StepEvent): number {
    const index = this.recording.events.indexOf(step);
    return this.messages.find(({ receivedAt }) => receivedAt === index)?.sentAt ?? -1;
  }

  /** Moves to the last earlier step that set a field of a node's state, or else to the node's first recorded step. */
  selectPreviousChange(node: string, field: string): void {
    const earlier = this.recording.events.slice(0, this.index.value);
    const isOwn = (event: RunEvent): event is StepEvent => event.kind === 'step' && event.node === node;
    const change = earlier.findLastIndex(
      (event) =>
        isOwn(event) &&
        compareStates(event.before, event.after).some(({ name, hasChanged }) => name === field && hasChanged),
    );
    const index = Math.max(change, earlier.findIndex(isOwn));
    if (index >= 0) this.select(index);
  }
}

function matchesFilter(event: RunEvent, filter: string): boolean {
  if (filter === 'all') return true;
  if (filter === 'key') return event.kind !== 'step' || isKeyStep(event);
  if ('node' in event) return event.node === filter;
  return !('from' in event) || event.from === filter || event.to === filter;
}

/** Returns false for a step such as a heartbeat, which changes no state and reports nothing. */
function isKeyStep({ input, actions, before, after }: StepEvent): boolean {
  return (
    input.kind === 'start' ||
    input.kind === 'request' ||
    actions.some(({ kind }) => kind === 'output' || kind === 'reply' || kind === 'log') ||
    stringifyState(before) !== stringifyState(after)
  );
}
