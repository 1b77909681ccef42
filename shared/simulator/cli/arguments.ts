import { availableParallelism } from 'node:os';
import { InvalidArgumentError, Option } from 'commander';

/** Returns a parser for a command-line option that must be an integer from `min` to `max`. */
export function createIntegerOptionParser(min: number, max: number): (text: string) => number {
  return (text) => {
    const number = text.trim() === '' ? Number.NaN : Number(text);
    if (!Number.isSafeInteger(number) || number < min || number > max) {
      throw new InvalidArgumentError(`Expected an integer from ${min} to ${max}.`);
    }
    return number;
  };
}

/** Returns a parser for a comma-separated list of integers from `min` to `max`. */
export function createIntegerListParser(min: number, max: number): (text: string) => number[] {
  return (text) => text.split(',').map(createIntegerOptionParser(min, max));
}

export function createWorkersOption(): Option {
  return new Option('--workers <n>', 'number of threads')
    .argParser(createIntegerOptionParser(1, 256))
    .default(availableParallelism(), 'one per core');
}
