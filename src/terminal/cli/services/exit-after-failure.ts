// Ends the process of a web service that has failed.

const timeToPrintErrorMs = 1_000;

/** A client that keeps reconnecting would keep the process alive without a listener, and systemd would not restart it. */
export async function exitAfterFailure(service: Promise<number>): Promise<number> {
  try {
    return await service;
  } catch (error) {
    // On a busy host, the caller might otherwise still be loading this module when the time is up.
    await import('../print-error.ts');
    setTimeout(() => process.exit(), timeToPrintErrorMs).unref();
    throw error;
  }
}
