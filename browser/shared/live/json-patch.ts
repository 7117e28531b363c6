// Applies the JSON Patch (RFC 6902) of a delta frame to the previous cluster status.

import jsonPatch, {type Operation} from 'fast-json-patch';

export type Patch = readonly Operation[];

/**
 * Returns a patched copy of the document. Throws if the patch does not apply, which means that the page has missed a
 * frame, or if a path leads into a prototype.
 */
export function applyPatch(document: unknown, patch: Patch): unknown {
  const [validate, mutateDocument, banPrototypeModifications] = [true, false, true];
  return jsonPatch.applyPatch(document, [...patch], validate, mutateDocument, banPrototypeModifications).newDocument;
}
