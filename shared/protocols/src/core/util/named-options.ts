import { type AnyProtocolManifest, OptionsError } from '../protocol.js';

/** The default value and inclusive range of an integer option. */
export type IntegerOptionSpec = { readonly defaultValue: number; readonly min: number; readonly max: number };

/** The size limits of a protocol, by name. The simulator shrinks them so that rare code paths run often. */
type LimitSpecs = { readonly [name: string]: IntegerOptionSpec };

export type Limits<Specs extends LimitSpecs> = { readonly [Name in keyof Specs]: number };

/** A parser for the nested options of an underlying layer, such as a failure detector. */
export type NestedOptionsParser<Options> = (given: unknown) => Options;

/**
 * The specification of each option, by name. A flag is specified by its default value. A choice is specified
 * by the list of allowed strings, of which the first is the default.
 */
type OptionSpecs = {
  readonly [name: string]: IntegerOptionSpec | boolean | readonly string[] | NestedOptionsParser<unknown>;
};
type Fields = { readonly [name: string]: unknown };
type Parsed<Names extends OptionSpecs> = {
  readonly [Name in keyof Names]: Names[Name] extends NestedOptionsParser<infer Options>
    ? Options
    : Names[Name] extends boolean
      ? boolean
      : Names[Name] extends readonly (infer Choice)[]
        ? Choice
        : number;
};

/**
 * Validates options and limits against their specifications and fills in defaults. Throws `OptionsError` if one
 * is invalid. `defaults` overrides the specifications' defaults.
 */
export function parseNamedOptions<
  const Names extends OptionSpecs,
  const Specs extends LimitSpecs = Record<never, never>,
>(
  protocol: string,
  known: Names,
  given: unknown,
  { limits, defaults = {} }: { readonly limits?: Specs; readonly defaults?: Fields } = {},
): Parsed<Names> & Limits<Specs> {
  const fields = asRecord(given);
  rejectUnknown(protocol, omitLimits(fields, limits), known);
  const parsed = Object.fromEntries(
    Object.entries<OptionSpecs[string]>({ ...known, ...limits }).map(([name, option]) => [
      name,
      read(name, option, fields[name] ?? defaults[name]),
    ]),
  );
  return parsed as Parsed<Names> & Limits<Specs>;
}

/**
 * Validates the options that a user or another tab has supplied, and fills in defaults. Unlike the protocol's
 * `parseOptions`, it neither accepts nor returns limits. Throws `OptionsError` if an option is invalid.
 */
export function parsePublicOptions(
  { name, parseOptions, limits }: Pick<AnyProtocolManifest, 'name' | 'parseOptions' | 'limits'>,
  given: unknown,
): Fields {
  const options = omitLimits(parseOptions(omitLimits(given, limits)), limits);
  rejectUnknown(name, asRecord(given), options);
  return options;
}

/** Returns a copy of `options` without the fields that `limits` names. */
export function omitLimits(options: unknown, limits: Fields = {}): Fields {
  return Object.fromEntries(
    Object.entries(asRecord(options)).filter(([name]) => !Object.hasOwn(limits, name)),
  );
}

function rejectUnknown(protocol: string, given: Fields, known: Fields): void {
  const names = Object.keys(known);
  const unknown = Object.keys(given).find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new OptionsError(`${protocol} has no option "${unknown}": use ${names.join(', ')}.`);
}

function read(name: string, option: OptionSpecs[string], given: unknown): unknown {
  if (typeof option === 'function') return option(given);
  if (typeof option === 'boolean') return flag(name, option, given);
  return 'min' in option ? number(name, option, given) : choice(name, option, given);
}

function choice(name: string, choices: readonly string[], given: unknown): string {
  const found = choices.find((each) => each === (given ?? choices[0]));
  if (found === undefined) throw new OptionsError(`${name} must be one of ${choices.join(', ')}.`);
  return found;
}

function number(name: string, { defaultValue, min, max }: IntegerOptionSpec, given: unknown): number {
  const value = given ?? defaultValue;
  if (typeof value !== 'number' || !Number.isInteger(value) || value < min || value > max) {
    throw new OptionsError(`${name} must be a whole number from ${min} to ${max}.`);
  }
  return value;
}

function flag(name: string, defaultValue: boolean, given: unknown): boolean {
  const value = given ?? defaultValue;
  if (typeof value !== 'boolean') throw new OptionsError(`${name} must be true or false.`);
  return value;
}

function asRecord(given: unknown): Fields {
  if (given === undefined || given === null) return {};
  if (typeof given !== 'object' || Array.isArray(given)) {
    throw new OptionsError('Options must be an object such as {"retransmitMs": 200}.');
  }
  return given as Fields;
}
