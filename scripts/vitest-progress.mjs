import process from 'node:process';

/** Prints a dot for each test file. Vitest's own `dot` reporter prints one for each of thousands of tests. */
export default class ProgressReporter {
  #files = 0;

  onTestModuleEnd() {
    process.stdout.write(++this.#files % 80 === 0 ? '·\n' : '·');
  }
}
