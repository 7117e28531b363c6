// The error for a state that is known to be damaged, as opposed to one that cannot be reached or written just now.

/** Only this error leads `status` to suggest an older generation. */
export class DamagedStateError extends Error {}
