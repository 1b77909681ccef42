import { signNextDocumentVersion } from '../document/sign-document.js';
import { applyDocumentChange } from './apply-change.js';

/** The code that creates a document's next version. It is not in the first download. */
export const authoring = { apply: applyDocumentChange, signRoomDocument: signNextDocumentVersion };
export type Authoring = typeof authoring;
