import { applyDocumentChange } from './apply-change.js';
import { signNextDocumentVersion } from './sign-document.js';

/** The code that creates a document's next version. It is not in the first download. */
export const authoring = { apply: applyDocumentChange, signRoomDocument: signNextDocumentVersion };
export type Authoring = typeof authoring;
