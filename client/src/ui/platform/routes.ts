import * as v from 'valibot';

/*
 * The URL of every page. Any code may build a link with `formatRoute`, but only `app` chooses the page for a route.
 * A fragment holds a page's own state, such as a playground's run, and is encoded by that page.
 */

/** Whether this page is the single file that works without a server. */
export const isOfflineFile = import.meta.env.MODE === 'file';

export const defaultTabCount = 5;
export const maxTabCount = 40;

/** The folder of an HTML file, relative to the home page. */
type Folder = '' | 'playground/' | 'editor/' | 'check/';

const text = v.string();
const optionalText = v.nullish(text, null);

/** Returns the schema of a parameter that counts as empty if it is missing. */
function optional<Value>(parse: (given: string) => Value) {
  return v.optional(v.pipe(text, v.transform(parse)), '');
}

/** Returns a parser for an integer from 1 to `max`. Any other value gives `fallback`. */
function count<Fallback>(fallback: Fallback, max = Number.MAX_SAFE_INTEGER) {
  return (given: string) => (/^[1-9]\d*$/.test(given) && Number(given) <= max ? Number(given) : fallback);
}

const optionalCount = optional(count(undefined));
const parseTabs = count(defaultTabCount, maxTabCount);
/** The id of a step or a round, or its number in version 2.2. See `resolveId`. */
const partId = optional((given) => given || null);

/** Parses a choice for each step or question, as in `predict-tie.again-yes`. */
function parseChoices(given: string): { readonly [part: string]: string } {
  const pairs = given.split('.').map((each) => each.split('-'));
  return Object.fromEntries(pairs.filter((pair) => pair.length === 2));
}

/** A quiz's answers. Version 2.2 wrote them in the order of the questions, as in `yes.no`. */
const answers = optional((given): readonly string[] | { readonly [question: string]: string } =>
  /^[a-z]+(?:\.[a-z]+){0,9}$/.test(given) ? given.split('.') : parseChoices(given),
);

/**
 * Returns the room code in a text, without the punctuation or Korean particle that a sentence puts around it. Returns
 * a text without a code unchanged.
 */
export function trimRoomCode(given: string): string {
  return /\b[a-z]{3,8}[\s_-]+[a-z]{3,8}[\s_-]*\d\d(?!\d)/i.exec(given)?.[0] ?? given;
}

/** Returns the host's key without what follows it in a sentence. It keeps every character that a key can contain. */
export function trimHostKey(given: string): string {
  return given.replace(/[^a-z2-7].*/s, '');
}

const roomCode = v.pipe(text, v.transform(trimRoomCode));
const roomOptions = {
  /** The fingerprint of the host's key, from an invitation link. */
  key: v.nullish(v.pipe(text, v.transform(trimHostKey)), null),
  /** The largest room in which every tab links to every other. Tests lower it to get a partial mesh. */
  mesh: optionalCount,
};

/**
 * Defines a route. A URL matches if it has the required parameters and one of the `markers`, if there are any.
 * A marker is `name` or `name=value`, and links get the first one.
 */
function define<Entries extends v.ObjectEntries>(folder: Folder, entries: Entries, ...markers: string[]) {
  return { folder, schema: v.object(entries), markers: markers.map((marker) => marker.split('=')) };
}

/** The first matching route of a folder applies. The last one matches every URL. */
const routes = {
  /** With `start=cluster`, the room has no teacher and runs Raft at once, or the editor's draft of `play`. */
  host: define('', { name: text, start: optionalText, play: optionalText, ...roomOptions }, 'host=1'),
  watch: define('', { room: roomCode, ...roomOptions }, 'watch=1'),
  /** With `holder`, the tab runs that member's spare node. */
  join: define('', { room: roomCode, name: text, holder: optionalText, ...roomOptions }),
  /** With `room`, this is an invitation. */
  home: define('', { room: v.nullish(roomCode, null), ...roomOptions }),

  checkPhone: define('check/', { room: roomCode, key: roomOptions.key }),
  checkHost: define('check/', {}, 'host=1'),
  check: define('check/', {}),

  /** `view=reference` shows the reference solution. The offline file includes the editor. */
  editor: define(
    isOfflineFile ? 'playground/' : 'editor/',
    { assignment: optionalText, stage: optionalText, view: optionalText },
    ...(isOfflineFile ? ['assignment'] : []),
  ),

  /** A still picture of a lesson's step, or of the run in the fragment. `figure` is `png` or `embed`. */
  figure: define('playground/', {
    lesson: optionalText,
    step: partId,
    trial: optionalText,
    headline: optionalText,
    tabs: optional(parseTabs),
    play: optionalText,
    panel: optionalText,
    figure: text,
    theme: optionalText,
    lang: optionalText,
  }),
  lab: define('playground/', { lab: text, round: partId }),
  /** `plan` is the number of the class plan's item whose wording applies. */
  lesson: define('playground/', {
    lesson: text,
    step: partId,
    choices: optional(parseChoices),
    plan: optionalCount,
  }),
  /**
   * Without `seed` and `answers`, the learner's latest attempt continues. `v` is the version of Quorate that made the
   * link, because another version may replay it differently.
   */
  quiz: define('playground/', {
    quiz: v.pipe(
      text,
      v.transform((name) => name || 'raft'),
    ),
    seed: optionalCount,
    answers,
    v: optionalText,
  }),
  /** `summary` is a unit's name, or `comparison`. */
  summary: define('playground/', { summary: text }),
  /** The teacher's sheet for the lab or the lesson with this id. */
  sheet: define('playground/', { sheet: text, plan: optionalCount }),
  /** The simulator prints links with `seed`, and defines their other parameters in `parseSeedQuery`. */
  recording: define('playground/', {}, 'recording', 'seed'),
  /**
   * `play` is the assignment whose draft runs. With `protocol`, that protocol starts at once, or its counterexample
   * for the topic `show`.
   */
  playground: define('playground/', {
    tabs: v.pipe(text, v.transform(parseTabs)),
    play: optionalText,
    protocol: optionalText,
    show: optionalText,
    v: optionalText,
  }),
  contents: define('playground/', {}),
};

type Page = keyof typeof routes;
type Schema<Name extends Page> = (typeof routes)[Name]['schema'];

/** A parsed URL. Missing and invalid parameters have their default values. */
export type Route<Name extends Page = Page> = Name extends Page
  ? Readonly<{ page: Name } & v.InferOutput<Schema<Name>>>
  : never;

/** The parameters of a link to a page. Those with a default value are optional. */
export type RouteParams<Name extends Page> = {
  readonly [Key in keyof v.InferInput<Schema<Name>>]: v.InferOutput<Schema<Name>>[Key &
    keyof v.InferOutput<Schema<Name>>];
};

let currentFolder: Folder = '';

/** Sets the folder of this page's HTML file. Every entry point except the home page's must call it first. */
export function setCurrentFolder(folder: Folder): void {
  currentFolder = folder;
}

/** Parses a query string of this page's HTML file, by default the current one. */
export function parseRoute(search = location.search): Route {
  const params = Object.fromEntries(new URLSearchParams(search));
  const hasMarker = ([name = '', value]: readonly string[]): boolean =>
    value === undefined ? name in params : params[name] === value;
  for (const [page, { folder, schema, markers }] of Object.entries(routes)) {
    if (folder !== currentFolder || (markers.length > 0 && !markers.some(hasMarker))) continue;
    const parsed = v.safeParse(schema, params);
    if (parsed.success) return { page, ...parsed.output } as Route;
  }
  throw new Error(`No route matches ${search}.`);
}

/** Returns a page's URL, relative to this page. It omits parameters that have their default values. */
export function formatRoute<Name extends Page>(page: Name, params: RouteParams<Name>): string {
  const { folder, schema, markers } = routes[page];
  const values: { readonly [name: string]: unknown } = params;
  const query = new URLSearchParams(markers[0]?.join('='));
  for (const [name, entry] of Object.entries<v.GenericSchema>(schema.entries)) {
    const value = formatValue(values[name]);
    if (value !== null && value !== formatValue(v.safeParse(entry, undefined).output)) query.set(name, value);
  }
  const path = folder === currentFolder ? '' : `${currentFolder && '../'}${folder}`;
  if (String(query) !== '') return `${path}?${query}`;
  // An empty URL would keep the current query string.
  return path || (isOfflineFile ? '?' : './');
}

function formatValue(value: unknown): string | null {
  if (value === null || value === undefined) return null;
  if (typeof value !== 'object') return String(value);
  return (Array.isArray(value) ? value : Object.entries(value).map((pair) => pair.join('-'))).join('.');
}
