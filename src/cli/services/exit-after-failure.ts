// Ends the process of a web service that has failed.

const timeToPrintErrorMs = 1_000;

/** A client that keeps reconnecting would keep the process alive without a listener, and systemd would not restart it. */
export async function exitAfterFailure(service: Promise<number>): Promise<number> {
  try {
    return await service;
  } catch (error) {
    // The caller may not have set the code yet, because it first loads the modules that describe the error.
    setTimeout(() => process.exit(process.exitCode ?? 1), timeToPrintErrorMs).unref();
    throw error;
  }
}
