// JSON that may be damaged: a line cut off by a full disk or a lost connection.

/** undefined where the text is no JSON, which no schema takes: the caller says what that means. */
export function jsonOrUndefined(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return undefined;
    throw thrown;
  }
}
