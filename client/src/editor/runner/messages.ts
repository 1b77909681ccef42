import type {
  AssignmentLanguage,
  CourseDefinition,
  Recording,
  RunSpec,
  TestProgress,
  TestResult,
  Violation,
} from '@quorate/grader/assignments';

export type TestTask = {
  /** The id of a built-in assignment, or a course's assignment file. */
  readonly assignment: string | { readonly source: string };
  /** The IDs of the tests to run. Testing stops at the first failure. Without any, only the assignment is loaded. */
  readonly tests: readonly string[];
  /** A specific run to replay instead of the runs that the test would generate, or null. */
  readonly replay: RunSpec | null;
};

/** The only message that a worker receives. Without a task, it compiles the source and does not run it. */
export type Job = {
  readonly source: string;
  readonly language: AssignmentLanguage;
  readonly task: (TestTask & { readonly wasm: Uint8Array }) | null;
};

export type WorkerMessage =
  | { readonly kind: 'compiling' }
  | { readonly kind: 'course'; readonly definition: CourseDefinition }
  /** A course's assignment file has a mistake, which ends the job. */
  | { readonly kind: 'mistake'; readonly reason: string; readonly line: number | null }
  | { readonly kind: 'compiled'; readonly script: string }
  | ({ readonly kind: 'progress'; readonly test: string } & TestProgress)
  | { readonly kind: 'result'; readonly result: TestResult }
  /** The replay of a run that did not fail. A failure is its own replay. */
  | { readonly kind: 'recording'; readonly recording: Recording }
  /** `error` says why the program could not be loaded. */
  | { readonly kind: 'done'; readonly error: Violation | null }
  /** The worker itself failed, for example because the browser has too little memory. */
  | { readonly kind: 'crashed'; readonly reason: string };
