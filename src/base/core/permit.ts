// A Permit is the capability to change a host. Only the Runner creates one, which test/architecture.test.ts enforces,
// so monitoring code cannot change anything.

/** Represents one confirmed plan. It is created only in src/engine/runner/permit.ts. */
export class Permit {
  readonly runId: string;
  readonly planHash: string;

  constructor(runId: string, planHash: string) {
    this.runId = runId;
    this.planHash = planHash;
  }
}
