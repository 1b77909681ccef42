import * as v from 'valibot';
import { maxVoters, OptionsError, type ProtocolManifest } from '../core/index.js';

/**
 * Maximum length of a user's source code. It duplicates `programLimits.sourceLength`, because importing that
 * would add the SDK to every page's initial download.
 */
export const maxSourceLength = 64_000;

/** A user's source code, with the id of the assignment that it solves. */
export const submissionSchema = v.object({
  assignment: v.pipe(v.string(), v.regex(/^[a-z-]{1,64}$/)),
  source: v.pipe(v.string(), v.maxLength(maxSourceLength)),
});
/** A user's code, as `{assignment, source}`. */
export type Submission = Readonly<v.InferOutput<typeof submissionSchema>>;

const optionsSchema = v.strictObject({
  assignment: v.optional(submissionSchema.entries.assignment, 'ping'),
  /**
   * The source code that every voter runs, or null if each voter runs the code that its own user has written.
   */
  source: v.nullish(submissionSchema.entries.source, null),
  /** The member of a room without a teacher who has started `source`. It is a label, and grants nothing. */
  author: v.exactOptional(v.pipe(v.string(), v.maxLength(64))),
});
export type CustomOptions = Readonly<v.InferOutput<typeof optionsSchema>>;

/** The manifest of the protocol that runs a user's program. Its implementation is in `shared/grader/src/programs`. */
export const customManifest = {
  name: 'custom',
  kind: 'custom',
  instances: { server: { runsAt: 'servers' } },
  voters: { min: 2, max: maxVoters, canChange: false },
  parseOptions(given: unknown): CustomOptions {
    const parsed = v.safeParse(optionsSchema, given);
    if (parsed.success) return parsed.output;
    throw new OptionsError(
      `custom takes an assignment's id as assignment, and at most ${maxSourceLength} characters as source`,
    );
  },
  freeClusterOptions: () => ({}),
  faultModel: {},
  invariants: {},
} satisfies ProtocolManifest<unknown, CustomOptions>;
