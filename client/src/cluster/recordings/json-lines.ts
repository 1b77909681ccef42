import { maxCounter, OptionsError, type RunId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { SituationSchema } from '@quorate/runtime/situation';
import { parseTraceEvent } from '@quorate/runtime/trace';
import { quorateVersion } from '@quorate/runtime/util';
import * as v from 'valibot';
import type { RecordedRun } from './recorded-run.js';
import {
  formatVersion,
  oldestFormatVersion,
  plainFormatVersion,
  upgradeEntry,
  upgradeOptions,
} from './upgrade.js';

type RecordingEntry = RecordedRun['events'][number];

/** Maximum number of lines in a recording file. It is enough for a one-hour lesson run in slow motion. */
const maxRecordingLines = 200_000;
export const maxRecordingBytes = 100_000_000;

/**
 * The reason why a file cannot be opened as a recording. `line` is the 1-based number of the first invalid
 * line.
 */
export type RecordingParseProblem =
  | { readonly is: 'too-large' }
  | { readonly is: 'no-recording' }
  | { readonly is: 'web-page' }
  | { readonly is: 'older' }
  | { readonly is: 'newer'; readonly version: string }
  | { readonly is: 'bad-line'; readonly line: number; readonly why: string };

export class UnreadableRecordingError extends Error {
  override readonly name = 'UnreadableRecordingError';
  readonly problem: RecordingParseProblem;

  constructor(problem: RecordingParseProblem) {
    super(problem.is);
    this.problem = problem;
  }
}

const encoder = new TextEncoder();

const name = v.pipe(v.string(), v.maxLength(128));
const text = v.pipe(v.string(), v.maxLength(10_000));
const ms = v.pipe(v.number(), v.minValue(-maxCounter), v.maxValue(maxCounter));
const nodes = v.pipe(v.array(name), v.maxLength(256));

const AnyHeaderSchema = v.object({
  quorate: v.literal('run'),
  format: v.pipe(v.number(), v.integer()),
  version: name,
});
const HeaderSchema = v.object({
  version: name,
  run: name,
  protocol: name,
  options: v.unknown(),
  voters: nodes,
  situation: v.optional(
    v.pipe(
      v.object({ situation: SituationSchema, players: nodes }),
      v.check(({ situation, players }) => situation.nodes.length === players.length),
    ),
  ),
  names: v.record(name, name),
  byzantineNodes: nodes,
  lostDisks: v.optional(nodes),
  hiddenWords: v.pipe(v.array(text), v.maxLength(256)),
  failure: v.nullable(v.object({ invariant: name, description: text, reason: text, atMs: v.nullable(ms) })),
});
const PresenceSchema = v.object({ type: v.picklist(['gone', 'back']), node: name, wallMs: ms });

/** Serialises a run as JSON Lines: a header, followed by one line per event. */
export function serialiseRecording({ events, ...run }: RecordedRun): readonly string[] {
  const format = run.situation === undefined ? plainFormatVersion : formatVersion;
  const header = { quorate: 'run', format, ...run };
  return [header, ...events].map((each) => JSON.stringify(each));
}

/** Returns a run without as many of its oldest events as would make its file too large to open. */
export function fitRecording(run: RecordedRun): RecordedRun {
  const measure = (line: string): number => encoder.encode(line).length + 1;
  const [header = ''] = serialiseRecording({ ...run, events: [] });
  // The header takes one line, and the file ends with an empty one.
  const events = run.events.slice(2 - maxRecordingLines);
  let bytes = measure(header);
  const lastOmitted = events.findLastIndex((event) => {
    bytes += measure(JSON.stringify(event));
    return bytes > maxRecordingBytes;
  });
  return { ...run, events: events.slice(lastOmitted + 1) };
}

/** A parsed recording. `skippedLines` counts the events whose types only a newer version supports. */
export type ParsedRecording = { readonly recorded: RecordedRun; readonly skippedLines: number };

/** Parses and validates a JSON Lines recording. Throws an `UnreadableRecordingError` at the first problem. */
export function parseRecording(source: string): ParsedRecording {
  const lines = source.split('\n', maxRecordingLines + 1);
  if (lines.length > maxRecordingLines) throw new UnreadableRecordingError({ is: 'too-large' });
  const { format, ...header } = readHeader(lines[0] ?? '');
  const events: RecordingEntry[] = [];
  let skippedLines = 0;
  for (const [at, line] of lines.entries()) {
    if (at === 0 || line.trim() === '') continue;
    const value = parse(line);
    const read = parseEntry(upgradeEntry(format, value), header.run, at + 1);
    if (read === null) skippedLines += 1;
    else events.push(read);
  }
  return { recorded: { ...header, events: events.sort((a, b) => a.wallMs - b.wallMs) }, skippedLines };
}

function readHeader(line: string): Omit<RecordedRun, 'events'> & { readonly format: number } {
  const value = parse(line);
  const any = v.safeParse(AnyHeaderSchema, value);
  if (!any.success) throw new UnreadableRecordingError({ is: 'no-recording' });
  const { format, version } = any.output;
  if (format < oldestFormatVersion) throw new UnreadableRecordingError({ is: 'older' });
  if (format > formatVersion) throw new UnreadableRecordingError({ is: 'newer', version });
  const header = v.safeParse(HeaderSchema, value, { abortEarly: true });
  if (!header.success) throw badLine(1, `its ${v.getDotPath(header.issues[0]) ?? 'header'} is invalid`);
  const protocol = findManifest(header.output.protocol);
  if (protocol === null && version !== quorateVersion)
    throw new UnreadableRecordingError({ is: 'newer', version });
  if (protocol === null) throw badLine(1, `there is no protocol ${header.output.protocol}`);
  const options = upgradeOptions(format, header.output.options, protocol.parseOptions({}));
  try {
    return { ...header.output, format, options: protocol.parseOptions(options) };
  } catch (error) {
    if (error instanceof OptionsError) throw badLine(1, error.message);
    throw error;
  }
}

/** Validates the JSON value of one event line. Returns null if its type is unknown to this version. */
function parseEntry(value: unknown, run: RunId, at: number): RecordingEntry | null {
  if (value === undefined) throw badLine(at, 'it is not JSON');
  const presence = v.safeParse(PresenceSchema, value, { abortEarly: true });
  if (presence.success) return presence.output;
  const read = parseTraceEvent(value);
  if (read.kind === 'bad') throw badLine(at, read.why);
  if (read.event.run !== run) throw badLine(at, 'an event of another run');
  return read.kind === 'event' ? read.event : null;
}

function badLine(line: number, why: string): UnreadableRecordingError {
  return new UnreadableRecordingError({ is: 'bad-line', line, why });
}

/** Parses a line as JSON, or returns undefined if it is not valid JSON. */
function parse(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
