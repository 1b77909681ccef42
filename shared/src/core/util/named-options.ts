import { OptionsError } from '../protocol.js';

/** The default value and inclusive range of an integer option. */
export type IntegerOptionSpec = { readonly defaultValue: number; readonly min: number; readonly max: number };

/** A parser for the nested options of an underlying layer, such as a failure detector. */
export type NestedOptionsParser<Options> = (given: unknown) => Options;

/**
 * The specification of each option, by name. A flag is specified by its default value. A choice is specified
 * by the list of allowed strings, of which the first is the default.
 */
type OptionSpecs = {
  readonly [name: string]: IntegerOptionSpec | boolean | readonly string[] | NestedOptionsParser<unknown>;
};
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
 * Validates user-supplied options against their specifications and fills in defaults. Throws `OptionsError`
 * if one is invalid. `defaults` overrides the specifications' defaults.
 */
export function parseNamedOptions<const Names extends OptionSpecs>(
  protocol: string,
  known: Names,
  given: unknown,
  defaults: { readonly [name: string]: unknown } = {},
): Parsed<Names> {
  const fields = asRecord(given);
  const names = Object.keys(known);
  for (const name of Object.keys(fields)) {
    if (!names.includes(name)) {
      throw new OptionsError(`${protocol} has no option "${name}": use ${names.join(', ')}.`);
    }
  }
  const parsed = Object.fromEntries(
    Object.entries<OptionSpecs[string]>(known).map(([name, option]) => [
      name,
      read(name, option, fields[name] ?? defaults[name]),
    ]),
  );
  return parsed as Parsed<Names>;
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

function asRecord(given: unknown): { readonly [name: string]: unknown } {
  if (given === undefined || given === null) return {};
  if (typeof given !== 'object' || Array.isArray(given)) {
    throw new OptionsError('Options must be an object such as {"retransmitMs": 200}.');
  }
  return given as { readonly [name: string]: unknown };
}
